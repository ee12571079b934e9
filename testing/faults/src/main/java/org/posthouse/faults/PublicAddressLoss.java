package org.posthouse.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.posthouse.bench.Table;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.MachineCluster;
import org.posthouse.testkit.Processes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The holder of a public address is lost while a client asks that address without pause.
@Command(
        name = "public-address",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Three front ends on machines of their own hold an address that clients know. Its holder is lost"
                + " by kill -9, by SIGSTOP, by cutting its network link, or drained; or the node that coordinates is"
                + " killed, which must change nothing. Prints the longest time without an answer at the address. Each"
                + " machine is a network namespace; that takes root.")
final class PublicAddressLoss extends Campaign {
    private static final List<String> OWN_FRONT_ENDS = List.of("f1", "f2", "f3");
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);
    private static final Duration STAY_LOST = Duration.ofSeconds(2);
    private static final double GOAL_MILLIS = 1_000;
    private static final int SMTP = 25;

    /// What happens to the holder.
    enum Way {
        /// Its process dies.
        KILL,
        /// Its process stops, and goes on later.
        FREEZE,
        /// Its network is cut, and comes back later.
        CUT,
        /// An operator drains it.
        DRAIN,
        /// Nothing; the node that coordinates is killed.
        COORDINATOR
    }

    @Option(names = "--rounds", defaultValue = "5", description = "Of each way. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--ways",
            split = ",",
            defaultValue = "KILL,FREEZE,CUT,DRAIN,COORDINATOR",
            description = "Of ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    private List<Way> ways = List.of();

    @Option(names = "--nodes", defaultValue = "3", description = "Default: ${DEFAULT-VALUE}.")
    private int nodes;

    private final Map<Way, Figures> silences = new EnumMap<>(Way.class);
    private List<String> frontEnds = List.of();

    @Override
    public String title() {
        return "the holder of a public address is lost by " + ways + ", " + rounds + " rounds";
    }

    @Override
    public Optional<String> missing() {
        return MachineCluster.missing();
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(5).plus(Duration.ofMinutes(1).multipliedBy((long) rounds * ways.size()));
    }

    @Override
    public boolean hasFault() {
        return rounds > 0;
    }

    @Override
    public void run() throws IOException {
        MachineCluster cluster = machines(folder -> MachineCluster.startWithoutFrontEnds(folder, nodes));
        frontEnds = cluster.status().frontEnds().stream()
                .map(ClusterStatus.FrontEnd::name)
                .toList();
        if (frontEnds.isEmpty()) {
            frontEnds = OWN_FRONT_ENDS;
            for (String frontEnd : frontEnds) {
                cluster.addFrontEnd(frontEnd);
            }
        }
        String address = cluster.spareAddress();
        report().say(
                        "%s",
                        cluster.command("front-end", "address", "add", address + "/24", "--wait")
                                .strip());
        try (Asking asking = Asking.start(address, SMTP)) {
            for (int round = 1; round <= rounds; round++) {
                for (Way way : ways) {
                    once(cluster, asking, round, way);
                }
            }
        }
        Table table = Figures.table("holder lost by");
        silences.forEach((way, figures) -> table.row(figures.row(way.toString())));
        report().figure("longest time without an answer by " + Figures.longest(silences));
        report().table("Longest time without an answer at the address", table);
        silences.forEach((way, figures) ->
                report().goal(figures.at(100) < GOAL_MILLIS, "%s: worst under %.0f ms: %s", way, GOAL_MILLIS, figures));
    }

    private void once(MachineCluster cluster, Asking asking, int round, Way way) throws IOException {
        letPass(upTo(Duration.ofSeconds(1)));
        String holder = asking.next(System.nanoTime(), "", ANSWER_LIMIT);
        String coordinator = way == Way.COORDINATOR ? cluster.status().cluster().coordinator() : "";
        long hit = System.nanoTime();
        switch (way) {
            case KILL -> cluster.kill(holder);
            case FREEZE -> Processes.signal(cluster.pid(holder), "STOP");
            case CUT -> cluster.cut(holder);
            case DRAIN -> {
                var _ = cluster.command("front-end", "drain", holder, "--after", "1");
            }
            case COORDINATOR -> cluster.kill(coordinator);
        }
        if (way == Way.COORDINATOR) {
            FaultEvidence.of(this, cluster).processEnded(coordinator, cluster.pid(coordinator));
        } else {
            String next = asking.next(hit, holder, ANSWER_LIMIT);
            report().fault(!next.equals(holder), "%s answers in place of %s", next, holder);
        }
        letPass(STAY_LOST);
        switch (way) {
            case KILL -> cluster.startFrontEnd(holder);
            case FREEZE -> Processes.signal(cluster.pid(holder), "CONT");
            case CUT -> cluster.mend(holder);
            case DRAIN -> {
                var _ = cluster.command("front-end", "resume", holder);
            }
            case COORDINATOR -> cluster.startNode(coordinator);
        }
        var _ = cluster.await("all are up again", SAFE_LIMIT, this::up);
        String now = asking.next(System.nanoTime(), "", ANSWER_LIMIT);
        double silence = asking.longestSilenceMillis(hit);
        silences.computeIfAbsent(way, _ -> new Figures()).add(silence);
        report().say(
                        "round %d, %s of %s: %s answers, longest time without an answer %.0f ms",
                        round, way, way == Way.COORDINATOR ? coordinator : holder, now, silence);
        report().expect(
                        now.equals(holder) == (way == Way.COORDINATOR),
                        way == Way.COORDINATOR ? "it stays at %s" : "it has left %s and does not go back unasked",
                        holder);
        List<String> holders = new ArrayList<>();
        for (String frontEnd : frontEnds) {
            if (cluster.addressesOf(frontEnd).contains(cluster.spareAddress() + "/")) {
                holders.add(frontEnd);
            }
        }
        report().expect(holders.equals(List.of(now)), "one machine has the address: %s", holders);
    }

    private boolean up(ClusterStatus status) {
        return status.nodes().stream().allMatch(ClusterStatus.Node::up)
                && status.frontEnds().size() == frontEnds.size()
                && status.frontEnds().stream().allMatch(each -> each.state().equals("up"));
    }
}
