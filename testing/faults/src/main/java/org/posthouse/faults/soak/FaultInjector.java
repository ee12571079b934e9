package org.posthouse.faults.soak;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.posthouse.faults.Campaign;
import org.posthouse.faults.CampaignReport;
import org.posthouse.faults.runner.Blow;
import org.posthouse.faults.runner.Fault;
import org.posthouse.faults.runner.Runner;
import org.posthouse.faults.soak.ClientHistory.Step;
import org.posthouse.faults.soak.FaultSchedule.Planned;
import org.posthouse.faults.soak.FaultSchedule.Target;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.MachineCluster;
import org.posthouse.testkit.MachineRoom;
import org.posthouse.testkit.Processes;

/// Does the faults of a [FaultSchedule] to the machines of a [Soak] run, and mends them.
final class FaultInjector {
    static final List<String> NODES = List.of("n1", "n2", "n3");
    static final List<String> FRONT_ENDS = List.of("f1", "f2");
    static final List<String> MACHINES =
            Stream.concat(NODES.stream(), FRONT_ENDS.stream()).toList();

    private static final Duration BETWEEN_STALLS = Duration.ofMillis(200);

    private final Campaign campaign;
    private final MachineCluster cluster;
    private final MachineRoom room;
    private final ClientHistory history;
    private final CampaignReport report;
    private final CountDownLatch stop;

    /// Nodes that may halt, since their disks failed them (docs/operate.md).
    private final Set<String> mayHalt = ConcurrentHashMap.newKeySet();

    /// @param stop cuts every fault short
    FaultInjector(Campaign campaign, MachineCluster cluster, ClientHistory history, CountDownLatch stop) {
        this.campaign = campaign;
        this.cluster = cluster;
        this.room = cluster.room();
        this.history = history;
        this.report = campaign.report();
        this.stop = stop;
    }

    /// The machine that has this part now.
    static String machine(Target target, ClusterStatus status) {
        List<String> ownersFirst = Stream.concat(
                        status.virtualServers().stream().map(ClusterStatus.VirtualServer::owner), NODES.stream())
                .filter(NODES::contains)
                .distinct()
                .toList();
        return switch (target) {
            case FIRST_OWNER -> ownersFirst.get(0);
            case SECOND_OWNER -> ownersFirst.get(1);
            case SPARE_NODE -> ownersFirst.get(2);
            case FIRST_FRONT_END -> FRONT_ENDS.get(0);
            case SECOND_FRONT_END -> FRONT_ENDS.get(1);
        };
    }

    /// Waits for a fault's time, does it, lets it last, and mends it. Several machines may suffer at once.
    void suffer(Planned fault, String machine, ClusterStatus status) throws IOException {
        if (Campaign.stopped(stop, fault.after())) {
            return;
        }
        restartIfEnded(machine);
        String what = fault.kind() + " for " + fault.lasting().toMillis() + " ms"
                + (fault.amount().isZero() ? "" : ", by " + fault.amount().toMillis() + " ms");
        report.say("%s (%s): %s", machine, fault.target(), what);
        history.write(machine, Step.FAULT, what);
        if (fault.kind().ofDisk()) {
            mayHalt.add(machine);
        } else {
            mayHalt.remove(machine);
        }
        long end = System.nanoTime() + fault.lasting().toNanos();
        boolean stalled = false;
        Runner.Step mend = switch (fault.kind()) {
            case KILL -> strike(Fault.KILL, machine, status);
            case FREEZE -> strike(Fault.FREEZE, machine, status);
            case CUT -> strike(Fault.CUT, machine, status);
            case PARTITION -> strike(Fault.NODES, machine, status);
            case FULL_DISK -> {
                cluster.fillDisk(machine, 0);
                yield () -> cluster.freeDisk(machine);
            }
            case CLOCK_JUMP -> {
                cluster.setClock(machine, fault.amount());
                yield () -> cluster.setClock(machine, Duration.ZERO);
            }
            case SLOW_DISK -> {
                stalled = stall(machine, fault.amount(), end);
                yield () -> {};
            }
        };
        report.fault(shows(fault, machine, stalled), "%s shows its %s", machine, fault.kind());
        var _ = Campaign.stopped(stop, Duration.ofNanos(end - System.nanoTime()));
        history.write(machine, Step.MENDED, fault.kind().toString());
        mend.run();
    }

    /// @return what takes the fault away
    private Runner.Step strike(Fault fault, String machine, ClusterStatus status) throws IOException {
        return new Blow(campaign, cluster, fault, machine, status).strike()::undo;
    }

    private boolean shows(Planned fault, String machine, boolean stalled) throws IOException {
        long pid = cluster.pid(machine);
        return switch (fault.kind()) {
            case KILL -> !Processes.alive(pid);
            case FREEZE -> Symptoms.soon(() -> Symptoms.frozen(pid));
            case CUT -> Symptoms.unreachable(room.address(machine));
            case PARTITION -> Symptoms.soon(() -> Symptoms.dropsPackets(pid));
            case FULL_DISK -> Symptoms.full(disk(machine));
            case CLOCK_JUMP ->
                Symptoms.soon(() -> Symptoms.clockIsOff(pid, cluster.folder().resolve(machine + ".clock")));
            case SLOW_DISK -> stalled;
        };
    }

    private File disk(String node) {
        return room.folder(node).toFile();
    }

    /// @return whether a write waited throughout each stall
    private boolean stall(String node, Duration each, long endNanos) throws IOException {
        boolean stalled = true;
        do {
            cluster.hangDisk(node);
            Thread write = Symptoms.touch(disk(node));
            var _ = Campaign.stopped(stop, each);
            stalled &= write.isAlive();
            cluster.repairDisk(node);
        } while (!Campaign.stopped(stop, BETWEEN_STALLS) && System.nanoTime() - endNanos < 0);
        return stalled;
    }

    /// Starts a process that ended by itself, as its service manager would.
    void restartIfEnded(String machine) throws IOException {
        if (cluster.ended(machine, Duration.ZERO)) {
            history.write(machine, Step.NOTE, "has ended by itself");
            report.expect(mayHalt.contains(machine), "%s ends by itself only after a fault of its disk", machine);
            cluster.start(machine);
        }
    }
}
