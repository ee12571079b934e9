package org.posthouse.faults.flow;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.faults.Campaign;
import org.posthouse.faults.FaultEvidence;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.ForeignSite;
import org.posthouse.testkit.FreePorts;
import org.posthouse.testkit.Host;
import org.posthouse.testkit.Postfix;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningCluster;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.ScriptedServer;
import org.posthouse.testkit.SmtpClient;
import org.posthouse.testkit.SmtpClient.Protocol;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Mail for another domain, while the owners of its queues are killed: a relay counts what arrives.
/// Every message that was taken in must, and twice only where a log says that an answer was lost.
@Command(
        name = "leaving",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "kill -9 of owners while users send to another domain, through a relay of the campaign; then every"
                        + " message is looked for there, and those that came twice are compared with what logs say.")
public final class Leaving extends Campaign {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration LEFT_WITHIN = Duration.ofMinutes(8);
    private static final int LOG_DEPTH = 3;
    private static final Pattern ANSWER_LOST = Pattern.compile(" (\\S+): answer lost: ");
    private static final Pattern SUBJECT = Pattern.compile("^Subject: (\\S+)", Pattern.MULTILINE);

    @Option(names = "--rounds", defaultValue = "10", description = "Owners killed. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--clients", defaultValue = "8", description = "Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(names = "--pause", defaultValue = "20", description = "Milliseconds between messages of one client (20).")
    private int pauseMillis;

    @Option(names = "--messages", description = "Send so many at least, spread over the rounds.")
    private int messages;

    @Option(names = "--postfix", description = "The relay is a real Postfix, with TLS (root).")
    private boolean postfix;

    @Option(
            names = "--ways",
            split = ",",
            defaultValue = "KILL",
            description = "What the rounds do in turn, of ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    private List<Way> ways = List.of();

    @Option(names = "--small", description = "Three nodes and one virtual server, so each kill hits all mail.")
    private boolean small;

    /// What happens in a round.
    enum Way {
        /// An owner is killed.
        KILL,
        /// A virtual server is moved.
        MOVE,
        /// A front end is drained.
        DRAIN
    }

    /// What has arrived since the last time.
    private interface Relay {
        List<String> collect() throws IOException;
    }

    private final Set<String> arrived = new HashSet<>();
    private final List<String> doubles = new ArrayList<>();
    private final Set<String> taken = ConcurrentHashMap.newKeySet();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final CountDownLatch stop = new CountDownLatch(1);

    @Override
    public String title() {
        return ways + " under mail that leaves the cluster, " + rounds + " rounds";
    }

    @Override
    public RunningSample.Layout layout() {
        return small ? new RunningSample.Layout(3, 1, ways.contains(Way.DRAIN) ? 2 : 1, 2, Map.of()) : super.layout();
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(20L + 3L * rounds);
    }

    @Override
    public Optional<String> missing() {
        return postfix ? super.missing().or(Postfix::missing) : super.missing();
    }

    @Override
    public void run() throws IOException {
        if (postfix) {
            try (Host host = Host.loopback(parent())) {
                ForeignSite site = ForeignSite.on(host, "far.example");
                int port = FreePorts.one();
                Postfix.receive(site, port);
                run(port, site::collect);
            }
        } else {
            try (ScriptedServer server = new ScriptedServer("127.0.0.1", 0, null, (_, _) -> null)) {
                run(server.port(), () -> List.copyOf(server.received).stream()
                        .skip((long) arrived.size() + doubles.size())
                        .map(ScriptedServer.Mail::text)
                        .toList());
            }
        }
    }

    private void run(int port, Relay relay) throws IOException {
        RunningSample cluster = start(layout());
        Files.writeString(cluster.folder().resolve("outgoing"), "127.0.0.1:" + port);
        var _ = cluster.command("user", "limit", "--default", "none");
        var _ = awaitSafe(cluster);
        InetSocketAddress door = cluster.submission(1);
        List<String> users = new ArrayList<>(new TreeMap<>(cluster.users()).keySet());
        List<Thread> senders = new ArrayList<>();
        for (int k = 0; k < clients; k++) {
            int number = k;
            senders.add(Thread.ofVirtual()
                    .name("leaving-" + k)
                    .start(() -> send(number, users.get(number % users.size()), door)));
        }
        try {
            for (int round = 0; round < rounds; round++) {
                letPass(Duration.ofSeconds(1).plus(upTo(Duration.ofSeconds(1))));
                // One more at least, so that each round has mail.
                awaitTaken(Math.max(taken.size() + 1L, (long) messages * (round + 1) / (rounds + 1)));
                once(cluster, round);
            }
            awaitTaken(messages);
        } finally {
            stop.countDown();
        }
        join(senders);
        report().say("%d messages were taken in, of %d others nobody knows", taken.size(), unanswered.get());
        awaitLeft(cluster, relay);
        judge(cluster);
    }

    private void awaitTaken(long count) throws IOException {
        long until = System.nanoTime() + LEFT_WITHIN.toNanos();
        while (taken.size() < count) {
            if (System.nanoTime() - until > 0) {
                throw new IOException("only " + taken.size() + " of " + count + " messages were taken in");
            }
            letPass(Duration.ofMillis(100));
        }
    }

    private void once(RunningSample cluster, int round) throws IOException {
        ClusterStatus before = awaitSafe(cluster);
        List<ClusterStatus.VirtualServer> servers = before.virtualServers();
        ClusterStatus.VirtualServer server = servers.get(random().nextInt(servers.size()));
        report().say("round %d, after %d messages", round + 1, taken.size());
        switch (ways.get(round % ways.size())) {
            case KILL -> {
                long pid = before.node(server.owner()).pid();
                report().expect(Processes.kill(pid), "%s (pid %d) killed", server.owner(), pid);
                letPass(Duration.ofSeconds(2));
                cluster.startNode(server.owner());
                FaultEvidence.of(this, cluster).ownerReplaced(server);
            }
            case MOVE -> {
                String said = cluster.command("move", server.name(), server.heir());
                report().say("%s", said.strip());
                FaultEvidence.of(this, cluster).ownerReplaced(server);
            }
            case DRAIN -> { // Clients are at the first one.
                report().say("%s", cluster.command("front-end", "drain", "f2").strip());
                Drains.expectShown(report(), cluster, "f2");
                var _ = cluster.command("front-end", "resume", "f2");
            }
        }
    }

    private void send(int number, String user, InetSocketAddress door) {
        int sent = 0;
        try {
            while (!stop.await(pauseMillis, TimeUnit.MILLISECONDS)) {
                try (SmtpClient client = SmtpClient.connect(Protocol.SMTP, door, LIMIT)) {
                    client.login(user, RunningCluster.PASSWORD);
                    do {
                        String id = Long.toHexString(seed()) + "-" + number + "-" + sent++;
                        String message =
                                "From: " + user + "\r\nSubject: " + id + "\r\n\r\n" + "some text\r\n".repeat(250);
                        var _ = client.deliver(
                                user, number + "@far.example", message.getBytes(StandardCharsets.US_ASCII));
                        taken.add(id);
                    } while (!stop.await(pauseMillis, TimeUnit.MILLISECONDS));
                } catch (IOException _) {
                    unanswered.incrementAndGet();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void join(List<Thread> senders) throws IOException {
        try {
            for (Thread sender : senders) {
                if (!sender.join(LIMIT.multipliedBy(2))) {
                    throw new IOException(sender.getName() + " did not end");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /// Until the queues are empty and nothing more comes: what is sent twice comes last.
    private void awaitLeft(RunningSample cluster, Relay relay) throws IOException {
        var _ = awaitSafe(cluster);
        long until = System.nanoTime() + LEFT_WITHIN.toNanos();
        boolean done = false;
        while (!done && System.nanoTime() - until < 0) {
            boolean empty = !cluster.command("queue", "list", "--max", "1").contains("far.example");
            letPass(Duration.ofSeconds(2));
            List<String> more = relay.collect();
            for (String message : more) {
                Matcher subject = SUBJECT.matcher(message);
                if (!subject.find()) {
                    throw new IOException("a message that nobody sent: " + message);
                }
                if (!arrived.add(subject.group(1))) {
                    doubles.add(message);
                }
            }
            done = empty && more.isEmpty() && arrived.containsAll(taken);
        }
        report().expect(
                        done,
                        "all has left: %s",
                        cluster.command("queue", "list", "--max", "5").strip());
    }

    private void judge(RunningSample cluster) throws IOException {
        List<String> lost =
                taken.stream().filter(id -> !arrived.contains(id)).sorted().toList();
        report().expect(!taken.isEmpty() && lost.isEmpty(), "each of %d messages arrived; not: %s", taken.size(), lost);
        List<String> logged = answersLost(cluster.folder());
        int told = logged.size();
        for (String message : doubles) {
            logged.stream().filter(message::contains).findFirst().ifPresent(logged::remove); // Received has the id
        }
        int explained = told - logged.size();
        report().expect(
                        explained == doubles.size(),
                        "%d came twice; %d of them are among the %d answers that logs call lost",
                        doubles.size(),
                        explained,
                        told);
        int copies = arrived.size() + doubles.size();
        report().expect(
                        copies <= taken.size() + unanswered.get() + told,
                        "%d copies in all, for %d taken, %d unanswered and %d answers lost",
                        copies,
                        taken.size(),
                        unanswered.get(),
                        told);
        if (!ways.contains(Way.KILL)) {
            report().expect(told == 0, "no answer is lost by what is planned");
        }
        report().figure(taken.size() + " messages, " + lost.size() + " lost, " + doubles.size() + " twice, " + told
                + " answers lost");
    }

    /// Delivery ids, each as often as it is logged.
    private static List<String> answersLost(Path folder) throws IOException {
        List<String> ids = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder, LOG_DEPTH)) {
            for (Path log : files.filter(file -> file.getParent().endsWith("log") && Files.isRegularFile(file))
                    .toList()) {
                try (Stream<String> all = Files.lines(log, StandardCharsets.ISO_8859_1)) {
                    all.map(ANSWER_LOST::matcher).filter(Matcher::find).forEach(line -> ids.add(line.group(1)));
                }
            }
        }
        return ids;
    }
}
