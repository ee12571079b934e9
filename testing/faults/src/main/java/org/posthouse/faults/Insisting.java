package org.posthouse.faults;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.posthouse.faults.Ledger.Outcome;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.MarkedMessage;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RefusedException;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.SmtpClient;
import org.posthouse.testkit.SmtpClient.Protocol;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Clients that insist: each message goes to mailboxes on several virtual servers, and when its connection breaks its
/// client sends it again, byte for byte, through another front end, until it has an answer. Meanwhile front ends or
/// owners are killed. Every message must be in each of its mailboxes once.
@Command(
        name = "insisting",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "kill -9 of front ends, or of owners, under clients that repeat what was not answered, with"
                + " recipients on several virtual servers; then every message is looked for in every mailbox.")
final class Insisting extends Campaign {
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(6);
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(20);
    private static final Duration ONWARD_LIMIT = Duration.ofMinutes(3);
    private static final Duration STAY_DOWN = Duration.ofSeconds(2);
    private static final long AGAIN_MILLIS = 200;
    private static final int MORE_KILLS_MAX = 8;

    /// What is killed.
    enum Victim {
        FRONT_END,
        OWNER
    }

    @Option(names = "--rounds", defaultValue = "10", description = "Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--kill",
            split = ",",
            defaultValue = "FRONT_END,OWNER",
            description = "In turn (${DEFAULT-VALUE}).")
    private List<Victim> victims;

    @Option(names = "--clients", defaultValue = "16", description = "Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(names = "--recipients", defaultValue = "2", description = "Of each message. Default: ${DEFAULT-VALUE}.")
    private int recipients;

    @Option(names = "--pause", defaultValue = "20", description = "Milliseconds between messages of one client (20).")
    private int pauseMillis;

    private final AtomicInteger repeated = new AtomicInteger();
    private final CountDownLatch stop = new CountDownLatch(1);

    /// Front ends by SMTP port. The next client that sends a final dot there kills it, before it can answer.
    private final Map<Integer, ProcessHandle> doomed = new ConcurrentHashMap<>();

    @Override
    public String title() {
        return "kill -9 of " + victims + " under clients that insist, " + rounds + " rounds";
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(10L + 3L * rounds);
    }

    @Override
    public boolean hasFault() {
        return rounds > 0;
    }

    @Override
    public void run() throws IOException {
        RunningSample cluster = start(layout());
        long before = ledger().count(Outcome.ACKNOWLEDGED);
        var _ = awaitSafe(cluster);
        List<InetSocketAddress> doors = cluster.smtpDoors();
        Map<String, String> users = cluster.users();
        List<Thread> senders = new ArrayList<>();
        for (int k = 0; k < clients; k++) {
            int number = k;
            senders.add(Thread.ofVirtual().name("insisting-" + k).start(() -> send(number, doors, users)));
        }
        // A front end hides the loss of an owner, so only its own loss makes clients insist.
        boolean breaks = victims.stream().limit(rounds).anyMatch(Victim.FRONT_END::equals);
        try {
            for (int round = 0; round < rounds; round++) {
                once(cluster, round, victims.get(round % victims.size()));
            }
            // On a busy machine the answer may be quicker than the kill.
            for (int more = 0; breaks && repeated.get() == 0 && more < MORE_KILLS_MAX; more++) {
                once(cluster, rounds + more, Victim.FRONT_END);
            }
        } finally {
            stop.countDown();
        }
        join(senders);
        if (breaks) {
            report().fault(repeated.get() > 0, "%d messages were sent again because no answer came", repeated.get());
        }
        report().figure(repeated.get() + " messages sent again");
        awaitOnward(cluster);
        Ledger.Verdict verdict = expectKept(cluster, ledger());
        report().expect(verdict.sent(Outcome.REFUSED_FOR_GOOD) == 0, "no message was refused with 5xx");
        report().expect(verdict.sent(Outcome.ACKNOWLEDGED) > before, "some messages were acknowledged");
        expectDigestsAgree(cluster);
    }

    private void once(RunningSample cluster, int round, Victim victim) throws IOException {
        ClusterStatus before = awaitSafe(cluster);
        letPass(Duration.ofSeconds(1).plus(upTo(Duration.ofSeconds(1))));
        FaultEvidence evidence = FaultEvidence.of(this, cluster);
        String name;
        if (victim == Victim.FRONT_END) {
            ClusterStatus.FrontEnd each = before.frontEnds()
                    .get(round / victims.size() % before.frontEnds().size());
            name = each.name();
            ProcessHandle process = ProcessHandle.of(each.pid())
                    .orElseThrow(() -> new IOException(each.name() + " has ended by itself"));
            doomed.put(each.ports().get("smtp"), process);
            evidence.processEnded(name, each.pid());
            letPass(STAY_DOWN);
        } else {
            ClusterStatus.VirtualServer server = before.virtualServers()
                    .get(random().nextInt(before.virtualServers().size()));
            name = server.owner();
            long pid = before.node(name).pid();
            report().expect(Processes.kill(pid), "round %d: %s (pid %d) killed", round + 1, name, pid);
            letPass(STAY_DOWN);
            evidence.ownerReplaced(server);
        }
        lull().begin();
        cluster.startNode(name);
        if (victim == Victim.FRONT_END) { // a cluster is safe without it, but the mail is read through it
            var _ = cluster.await(name + " is heard again", ANSWER_LIMIT, now -> now.frontEnds().stream()
                    .allMatch(ClusterStatus.FrontEnd::heard));
        }
    }

    private void join(List<Thread> senders) throws IOException {
        try {
            for (Thread sender : senders) {
                if (!sender.join(ANSWER_LIMIT)) {
                    throw new IOException(sender.getName() + " did not end");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /// What was taken in for several virtual servers goes on by itself.
    private void awaitOnward(RunningSample cluster) throws IOException {
        long until = System.nanoTime() + ONWARD_LIMIT.toNanos();
        long lost = ledger().check(ReadBack.everything(cluster)).lost().count();
        while (lost > 0 && System.nanoTime() < until) {
            report().say("%d messages are still on their way", lost);
            letPass(Duration.ofSeconds(2));
            lost = ledger().check(ReadBack.everything(cluster)).lost().count();
        }
    }

    private void send(int number, List<InetSocketAddress> doors, Map<String, String> users) {
        Random random = new Random(seed() * 31 + number);
        List<String> all = new ArrayList<>(new TreeMap<>(users).keySet());
        try {
            for (int n = 0; !stop.await(pauseMillis, TimeUnit.MILLISECONDS); n++) {
                lull().lengthen(pauseMillis);
                List<String> to = new ArrayList<>();
                while (to.size() < Math.min(recipients, all.size())) {
                    String one = all.get(random.nextInt(all.size()));
                    if (!to.contains(one)) {
                        to.add(one);
                    }
                }
                String id = Long.toHexString(seed()) + "-" + number + "-" + n;
                ledger().note(id, to, insist(MarkedMessage.of(id, to.getFirst(), 3000), to, doors, number + n));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Outcome insist(byte[] message, List<String> to, List<InetSocketAddress> doors, int first)
            throws InterruptedException {
        boolean unanswered = false;
        long until = System.nanoTime() + ANSWER_LIMIT.toNanos();
        for (int attempt = 0; System.nanoTime() < until; attempt++) {
            InetSocketAddress door = doors.get((first + attempt) % doors.size());
            try (SmtpClient client = SmtpClient.connect(Protocol.SMTP, door, CONNECT_LIMIT)) {
                client.limit(ANSWER_LIMIT);
                client.open("load@example.org", to);
                if (unanswered) {
                    repeated.incrementAndGet();
                }
                unanswered = true;
                client.content(message);
                Optional.ofNullable(doomed.remove(door.getPort())).ifPresent(ProcessHandle::destroyForcibly);
                var _ = client.answers();
                return Outcome.ACKNOWLEDGED;
            } catch (RefusedException e) {
                if (!e.temporary()) {
                    return Outcome.REFUSED_FOR_GOOD;
                }
                unanswered = false;
                Thread.sleep(AGAIN_MILLIS);
            } catch (IOException _) {
                Thread.sleep(AGAIN_MILLIS); // the other front end, or this one when it is there again
            }
        }
        return Outcome.UNKNOWN;
    }
}
