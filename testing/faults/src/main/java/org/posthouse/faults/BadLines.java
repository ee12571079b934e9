package org.posthouse.faults;

import static org.posthouse.faults.ReplicaProbe.SERVER;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.posthouse.faults.runner.Fault;
import org.posthouse.faults.runner.MailLoad;
import org.posthouse.faults.runner.Rounds;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.ClusterStatus.VirtualServer;
import org.posthouse.testkit.MachineCluster;
import org.posthouse.testkit.MachineLink;
import org.posthouse.testkit.SiteLink;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Lines between nodes that are slow, or forget their connections, but are not dead.
@Command(
        name = "lines",
        description = "A large message comes while the third voter is behind a slow line: the line carries it once,"
                + " and status says \"safe\" only afterwards. Firewalls forget all connections for replication. Either"
                + " fault also meets the owner's death. Machines are network namespaces; that takes root.")
final class BadLines extends Rounds {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int REPLICATION_PORT = 2800;
    private static final Duration ROUND_TRIP = Duration.ofMillis(20);
    private static final Duration PAUSE_GOAL = Duration.ofSeconds(2);

    /// For `status` to notice that a voter lags, and for the voter to apply what it has got.
    private static final Duration GRACE = Duration.ofSeconds(3);

    /// A connection that has replaced another is given more time for so long.
    private static final Duration CALM = Duration.ofSeconds(10);

    /// Beside the message, a line carries heartbeats and headers of packets.
    private static final double CARRIED_RATIO_MAX = 1.4;

    enum Way {
        /// The owner is killed as soon as the slow voter counts again.
        SLOW,
        /// The owner is killed while the slow voter lacks most of the message.
        SLOW_KILL,
        FORGET,
        FORGET_KILL
    }

    @Option(
            names = "--ways",
            split = ",",
            description = "Each round has all. Of ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Way> ways = List.of(Way.values());

    @Option(names = "--megabits", defaultValue = "5", description = "Of the slow line. Default: ${DEFAULT-VALUE}.")
    private int megabits;

    @Option(names = "--large-bytes", defaultValue = "30000000", description = "Default: ${DEFAULT-VALUE}.")
    private int largeBytes;

    @Mixin
    private final MailLoad mail = new MailLoad(this);

    private int sent;

    BadLines() {
        super(1);
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(10L + 8L * rounds() * ways.size());
    }

    @Override
    public Optional<String> missing() {
        if (megabits < 1 || timeFor(largeBytes).compareTo(GRACE.multipliedBy(3)) < 0) {
            return Optional.of("the large message must take the line at least " + 3 * GRACE.toSeconds() + " s");
        }
        return MachineCluster.missing().or(SiteLink::missing);
    }

    private Duration timeFor(long bytes) {
        return Duration.ofNanos(bytes * 8_000 / megabits);
    }

    @Override
    protected Fault.Needs needs() {
        return Fault.Needs.MACHINES;
    }

    @Override
    protected void play() throws IOException {
        mail.stop(); // It flows only while a pause is measured, since the bytes on a line are counted.
        for (Way way : everyRound(ways)) {
            switch (way) {
                case SLOW, SLOW_KILL -> slowLine(way == Way.SLOW_KILL);
                case FORGET, FORGET_KILL -> forget(way == Way.FORGET_KILL);
            }
            for (String node : NODES) {
                if (machines().ended(node, Duration.ZERO)) {
                    machines().start(node);
                }
            }
        }
        awaitSafe();
    }

    private void slowLine(boolean killAtOnce) throws IOException {
        VirtualServer before = awaitSafe().server(SERVER);
        String third = before.third();
        MachineLink link = machines().link(third);
        try (Closeable _ = link.delay(ROUND_TRIP, megabits)) {
            long start = link.bytes();
            String id = Long.toHexString(seed()) + "-large-" + sent++;
            ledger().deliver(cluster().door(25), SAFE_LIMIT, id, "user1@example.org", largeBytes);
            Duration left = timeFor(largeBytes - (link.bytes() - start));
            report().fault(left.compareTo(GRACE) > 0, "%s is %d s of its line behind", third, left.toSeconds());
            if (killAtOnce) {
                Duration goal = left.multipliedBy(5).dividedBy(4).plus(PAUSE_GOAL);
                measurePause("a failover that waits for " + third, goal, () -> kill(before.owner()));
            } else {
                expectTrueStatus(third, link);
            }
            long carried = link.bytes() - start;
            report().expect(
                            carried < CARRIED_RATIO_MAX * largeBytes,
                            "the line carried the message once: %.1f MB for %.1f MB",
                            carried / 1e6,
                            largeBytes / 1e6);
            if (!killAtOnce) {
                VirtualServer safe = awaitSafe().server(SERVER);
                measurePause("a failover on a slow line", PAUSE_GOAL, () -> kill(safe.owner()));
            }
        }
    }

    /// Once `status` says "safe" again, the line must have next to nothing left to carry.
    private void expectTrueStatus(String third, MachineLink link) throws IOException {
        letPass(GRACE);
        var _ = machines().await(third + " counts again", SAFE_LIMIT.plus(timeFor(largeBytes)), ClusterStatus::safe);
        long whenSafe = link.bytes();
        ThreeReplicas replicas = new ThreeReplicas(this, machines());
        replicas.awaitCaughtUp(replicas.on(third));
        long later = link.bytes() - whenSafe;
        report().expect(
                        timeFor(later).compareTo(GRACE) < 0,
                        "status said \"safe\" only when %s had the message: %d kB followed",
                        third,
                        later / 1000);
    }

    private void forget(boolean kill) throws IOException {
        letPass(CALM.plus(upTo(Duration.ofSeconds(1))));
        VirtualServer before = awaitSafe().server(SERVER);
        measurePause(kill ? "a failover on forgotten connections" : "forgotten connections", PAUSE_GOAL, () -> {
            int forgotten = 0;
            for (String node : NODES) {
                forgotten += machines().room().forgetConnections(node, REPLICATION_PORT);
            }
            report().fault(forgotten >= 12, "%d connections are forgotten: two from each node to each", forgotten);
            if (kill) {
                kill(before.owner());
            }
        });
    }

    private void measurePause(String of, Duration goal, Step fault) throws IOException {
        mail.start();
        long begun = System.nanoTime();
        fault.run();
        boolean served = mail.load()
                .next(SERVER, System.nanoTime(), SAFE_LIMIT.plus(goal))
                .isPresent();
        report().expect(served, "mail flows again after %s", of);
        letPass(GRACE); // A second pause could follow.
        long millis = Math.round(mail.pauseMillis(begun));
        mail.stop();
        report().figure(of + ": " + millis + " ms");
        report().goal(millis < goal.toMillis(), "%s: no mail for %d ms (goal: %d)", of, millis, goal.toMillis());
    }
}
