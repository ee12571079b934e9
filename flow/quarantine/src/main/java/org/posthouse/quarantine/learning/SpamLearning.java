package org.posthouse.quarantine.learning;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.Scanning;
import org.posthouse.feature.EraseStep;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.jobs.JobRunner;
import org.posthouse.jobs.Tick;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.scan.Engines;
import org.posthouse.scan.RspamdController;

/// Runs a [Teacher] for each Rspamd that this node would scan with as an owner, and expires lessons.
public final class SpamLearning implements Feature {
    /// Asks a node how far its teachers have come. The request is ignored.
    public static final LinkCall<String, Status[]> STATUS = LinkCall.json(
                    "lessons-status", String.class, Status[].class)
            .from(LinkServices::nodesAndOperators)
            .mayRepeat();

    private static final Duration EXPIRE_EVERY = Duration.ofMinutes(5);

    private final LocalNode node;
    private final LessonCalls lessons;
    private final Map<RspamdController, Teacher> teachers = new ConcurrentHashMap<>();
    private final JobRunner runner;

    /// One engine's [Teacher.Progress].
    public record Status(String node, String controller, int spam, int ham, int pending, int skipped, String problem) {}

    public SpamLearning(LocalNode node) {
        this.node = node;
        this.lessons = new LessonCalls(node);
        this.runner = node.background().lightJobRunner("lessons");
    }

    /// Whether any engine learns. Otherwise no lessons are recorded.
    public static boolean enabled(ClusterImage image) {
        return image.nodes().values().stream()
                .anyMatch(node -> controllers(image, node.name()).findAny().isPresent());
    }

    private static Stream<RspamdController> controllers(ClusterImage image, String node) {
        if (image.settings().get(MailSettings.SCAN_LESSON_DAYS) == 0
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

    @Override
    public List<EraseStep> eraseSteps() {
        return List.of(new EraseStep("spam lessons", scope -> new Lessons(scope.store()).removeOrphans(Instant.MAX)));
    }

    @Override
    public List<Offer> calls() {
        return Stream.concat(lessons.offers().stream(), Stream.of(STATUS.answeredBy((_, _) -> status())))
                .toList();
    }

    @Override
    public List<Tick> ticks() {
        return List.of(new Tick("lessons", Duration.ofSeconds(2), this::tick));
    }

    private void tick() {
        currentTeachers().forEach((engine, teacher) -> runner.offer("teach " + engine.address(), teacher));
        for (String server : lessons.servers()) {
            node.store(server).ifPresent(store -> runner.offer("expire " + server, () -> expire(store)));
        }
    }

    private Duration expire(MailStore store) {
        int days = node.image().settings().get(MailSettings.SCAN_LESSON_DAYS);
        // A node that is away for less than this still learns from mail that is deleted at once.
        Duration orphaned = Duration.ofDays(node.image().settings().get(MailSettings.ERASURE_DAYS))
                .dividedBy(3);
        try {
            new Lessons(store).expire(node.clock().earliest().minus(Duration.ofDays(days)));
            long _ = new Lessons(store).removeOrphans(node.clock().earliest().minus(orphaned));
        } catch (StoreException e) {
            e.rethrowUnless(StoreException.Kind.NOT_OPEN, StoreException.Kind.UNKNOWN);
        }
        return EXPIRE_EVERY;
    }

    private Map<RspamdController, Teacher> currentTeachers() {
        Set<RspamdController> wanted = controllers(node.image(), node.name()).collect(Collectors.toSet());
        teachers.keySet().retainAll(wanted);
        wanted.forEach(engine -> teachers.computeIfAbsent(
                engine, _ -> new Teacher(node.name(), engine, lessons, node.background()::nanos)));
        return teachers;
    }

    private Status[] status() {
        return currentTeachers().entrySet().stream()
                .map(each -> {
                    Teacher.Progress progress = each.getValue().progress();
                    Lessons.Count count = progress.count();
                    return new Status(
                            node.name(),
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
