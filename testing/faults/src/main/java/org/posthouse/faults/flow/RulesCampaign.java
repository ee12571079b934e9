package org.posthouse.faults.flow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.posthouse.faults.Campaign;
import org.posthouse.faults.FaultEvidence;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningCluster;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.SmtpClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The owner is killed while a user's script files, redirects and replies, and is replaced all the time. Each version
/// marks what it does, so every message must show all actions of exactly one version, once.
@Command(
        name = "rules",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "kill -9 of the owner under Sieve scripts that file, redirect and reply while being edited;"
                + " each action must have happened once.")
public final class RulesCampaign extends Campaign {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String USER = "user1@example.org";
    private static final String COLLEAGUE = "user2@example.org";
    private static final String SENDER = "user3@example.org";
    private static final int CLIENTS = 8;
    private static final Pattern SUBJECT = Pattern.compile("Subject: (\\S+)(.*)");

    private static final String ACTING = """
        require ["fileinto", "variables", "editheader", "vacation-seconds"];
        fileinto "#";
        if header :matches "subject" "*" {
            vacation :seconds 0 :subject "${1} #" "away";
            deleteheader "subject";
            addheader "Subject" "${1} #";
            redirect "user2@example.org";
        }
        """;

    private static final List<String> SCRIPTS =
            List.of(ACTING.replace("#", "A"), ACTING.replace("#", "B"), "require \"fileinto\"; fileinto \"C\";");

    /// Of each script.
    private static final List<List<String>> OUTCOMES =
            List.of(List.of("A", "redirect A", "reply A"), List.of("B", "redirect B", "reply B"), List.of("C"));

    @Option(names = "--rounds", defaultValue = "10", description = "Owners killed. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger edits = new AtomicInteger();

    @Override
    public String title() {
        return "kill -9 of the owner under Sieve scripts, " + rounds + " rounds";
    }

    @Override
    public RunningSample.Layout layout() {
        return new RunningSample.Layout(3, 1, 1, 3, Map.of());
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(5L + 3L * rounds);
    }

    @Override
    public void run() throws IOException {
        RunningSample cluster = start(layout());
        cluster.command("settings", "set", "security-notices", "off");
        try (ImapClient client = login(cluster, USER)) {
            for (List<String> outcome : OUTCOMES) {
                client.command("CREATE " + outcome.getFirst());
            }
        }
        edit(cluster);
        for (int round = 1; round <= rounds; round++) {
            once(cluster);
            report().say("round %d: %d messages, %d edits", round, acknowledged.size(), edits.get());
        }
        var _ = awaitSafe(cluster);
        long until = System.nanoTime() + LIMIT.toNanos();
        while (cluster.command("queue", "list", "--max", "1").contains("example.org")) {
            if (System.nanoTime() - until > 0) {
                throw new IOException("the queue does not drain");
            }
            letPass(Duration.ofMillis(200));
        }
        judge(cluster);
        expectDigestsAgree(cluster);
    }

    /// Clients send without a pause, so that the kill hits deliveries between their log entries.
    private void once(RunningSample cluster) throws IOException {
        ClusterStatus before = awaitSafe(cluster);
        String owner = before.virtualServers().getFirst().owner();
        InetSocketAddress door = cluster.submission(1);
        CountDownLatch stop = new CountDownLatch(1);
        List<String> tasks = new ArrayList<>(List.of("kill", "edit"));
        IntStream.range(0, CLIENTS).forEach(k -> tasks.add("client " + k));
        forEach(tasks, task -> {
            switch (task) {
                case "kill" -> {
                    try {
                        awaitProgress();
                        letPass(upTo(Duration.ofMillis(300)));
                        report().expect(Processes.kill(before.node(owner).pid()), "%s killed", owner);
                        awaitProgress();
                    } finally {
                        stop.countDown();
                    }
                }
                case "edit" -> {
                    while (!stopped(stop, Duration.ofMillis(20))) {
                        edit(cluster);
                    }
                }
                default -> send(door, stop);
            }
        });
        FaultEvidence.of(this, cluster).ownerReplaced(before.virtualServers().getFirst());
        cluster.startNode(owner);
    }

    private void awaitProgress() throws IOException {
        int messages = acknowledged.size() + 4 * CLIENTS;
        int versions = edits.get() + 2;
        long until = System.nanoTime() + LIMIT.toNanos() / 2;
        while (acknowledged.size() < messages || edits.get() < versions) {
            if (System.nanoTime() - until > 0) {
                throw new IOException("deliveries or edits have stopped");
            }
            letPass(Duration.ofMillis(10));
        }
    }

    private void edit(RunningSample cluster) throws IOException {
        Path file =
                Files.writeString(cluster.folder().resolve("main.sieve"), SCRIPTS.get(edits.get() % SCRIPTS.size()));
        var _ = cluster.command("sieve", "put", USER, file.toString(), "--activate");
        edits.incrementAndGet();
    }

    /// Behind a front end, no message may fail.
    private void send(InetSocketAddress door, CountDownLatch stop) throws IOException {
        try (SmtpClient client = SmtpClient.connect(SmtpClient.Protocol.SMTP, door, LIMIT)) {
            client.login(SENDER, RunningCluster.PASSWORD);
            while (stop.getCount() > 0) {
                String id = "m" + sent.incrementAndGet();
                String text = "From: " + SENDER + "\r\nTo: " + USER + "\r\nSubject: " + id + "\r\n\r\ntext\r\n";
                var _ = client.deliver(SENDER, USER, text.getBytes(UTF_8));
                acknowledged.add(id);
            }
        }
    }

    private void judge(RunningSample cluster) throws IOException {
        Map<String, List<String>> found = new TreeMap<>();
        acknowledged.forEach(id -> found.put(id, new ArrayList<>()));
        for (String folder : List.of("INBOX", "A", "B", "C")) {
            read(cluster, USER, folder, folder, found);
        }
        read(cluster, COLLEAGUE, "INBOX", "redirect", found);
        read(cluster, SENDER, "INBOX", "reply", found);
        List<Integer> counts = OUTCOMES.stream()
                .map(each -> Collections.frequency(found.values(), each))
                .toList();
        report().expect(!counts.contains(0), "each version of the script has acted: %s times", counts);
        found.values().removeIf(OUTCOMES::contains);
        report().expect(
                        found.isEmpty(),
                        "each message has the actions of one version, once; not: %s",
                        found.entrySet().stream().limit(10).toList());
        report().figure(acknowledged.size() + " messages, " + edits + " edits, " + found.size() + " wrong");
    }

    private static void read(
            RunningSample cluster, String user, String folder, String action, Map<String, List<String>> found)
            throws IOException {
        try (ImapClient client = login(cluster, user)) {
            if (client.select(folder).exists() > 0) {
                client.fetch(true, "1:*", "(BODY.PEEK[HEADER.FIELDS (SUBJECT)])", answer -> SUBJECT.matcher(
                                new String(answer.literals().getFirst(), UTF_8))
                        .results()
                        .forEach(subject -> found.computeIfAbsent(subject.group(1), _ -> new ArrayList<>())
                                .add(action + subject.group(2))));
            }
        }
    }

    private static ImapClient login(RunningSample cluster, String user) throws IOException {
        return ImapClient.login(cluster.imapDoor(user), user, RunningCluster.PASSWORD, LIMIT);
    }
}
