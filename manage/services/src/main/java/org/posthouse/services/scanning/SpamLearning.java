package org.posthouse.services.scanning;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.flow.Scanning;
import org.posthouse.jobs.JobRunner;
import org.posthouse.link.LinkServices;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.quarantine.learning.Lessons;
import org.posthouse.quarantine.learning.Teacher;
import org.posthouse.scan.Engines;
import org.posthouse.scan.RspamdController;
import org.posthouse.services.Repeating;
import org.posthouse.wire.TrustedClock;

/// Runs a [Teacher] for each Rspamd that this node would scan with as an owner, and expires lessons.
public final class SpamLearning {
    /// The request is ignored.
    public static final JsonLinkCall<String, Status[]> STATUS =
            new JsonLinkCall<>("lessons-status", String.class, Status[].class, Duration.ofSeconds(30));

    private static final Duration EXPIRE_EVERY = Duration.ofMinutes(5);

    private final String node;
    private final NodeAgent agent;
    private final LessonService lessons;
    private final Map<RspamdController, Teacher> teachers = new ConcurrentHashMap<>();
    private final JobRunner runner = new JobRunner("lessons", Thread.ofVirtual().name("lessons")::start);

    /// See [Teacher.Progress].
    public record Status(String node, String controller, int spam, int ham, int pending, int skipped, String problem) {}

    public SpamLearning(String node, NodeAgent agent) {
        this.node = node;
        this.agent = agent;
        this.lessons = new LessonService(agent);
    }

    /// Whether any engine learns. Otherwise no lessons are recorded.
    public static boolean enabled(ClusterImage image) {
        return image.nodes().values().stream()
                .anyMatch(node -> controllers(image, node.name()).findAny().isPresent());
    }

    private static Stream<RspamdController> controllers(ClusterImage image, String node) {
        if (image.featureLevel() < ClusterImage.RULES_LEVEL
                || image.settings().get(MailSettings.SCAN_LESSON_DAYS) == 0
                || !image.nodes().containsKey(node)
                || image.nodes().get(node).witness()) {
            return Stream.empty();
        }
        return image.virtualServers().values().stream()
                .filter(server -> server.allows(node))
                .flatMap(server -> Scanning.enginesOf(server).stream())
                .flatMap(engine -> {
                    try {
                        return RspamdController.of(Engines.onNode(engine.properties(), node)).stream();
                    } catch (IllegalArgumentException _) {
                        return Stream.empty(); // The engine's health reports it.
                    }
                });
    }

    /// @param scratch for engines' temporary files
    public void start(LinkServices services, Path scratch) {
        lessons.register(services);
        STATUS.register(services, LinkServices::nodesAndOperators, _ -> status());
        EngineProbe.CALL.register(
                services,
                LinkServices::nodesAndFullOperators,
                probe -> probe.run(new ScanChecks(node, agent.image(), scratch)));
        Repeating.start("lessons", this::tick);
    }

    private void tick() {
        if (agent.closed()) {
            return;
        }
        currentTeachers().forEach((engine, teacher) -> runner.offer("teach " + engine.address(), teacher));
        for (String server : lessons.servers()) {
            agent.ownedStore(server).ifPresent(store -> runner.offer("expire " + server, () -> expire(store)));
        }
    }

    private Duration expire(MailStore store) {
        int days = agent.image().settings().get(MailSettings.SCAN_LESSON_DAYS);
        try {
            new Lessons(store).expire(TrustedClock.system().earliest().minus(Duration.ofDays(days)));
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.NOT_OPEN && e.kind() != StoreException.Kind.UNKNOWN) {
                throw e;
            }
        }
        return EXPIRE_EVERY;
    }

    private Map<RspamdController, Teacher> currentTeachers() {
        Set<RspamdController> wanted = controllers(agent.image(), node).collect(Collectors.toSet());
        teachers.keySet().retainAll(wanted);
        wanted.forEach(
                engine -> teachers.computeIfAbsent(engine, _ -> new Teacher(node, engine, lessons, System::nanoTime)));
        return teachers;
    }

    private Status[] status() {
        return currentTeachers().entrySet().stream()
                .map(each -> {
                    Teacher.Progress progress = each.getValue().progress();
                    Lessons.Count count = progress.count();
                    return new Status(
                            node,
                            each.getKey().address(),
                            count.spam(),
                            count.ham(),
                            count.pending(),
                            progress.skipped(),
                            progress.problem());
                })
                .sorted(Comparator.comparing(Status::controller))
                .toArray(Status[]::new);
    }
}
