package org.posthouse.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.ClusterStatus.VirtualServer;
import org.posthouse.testkit.MachineCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The disks of owners fill up and hang while others are well.
@Command(
        name = "sick-disks",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "The owner's disk fills up to a limit: vs1 moves, and no mail is refused. Then to the last byte, and is"
                        + " freed: the node is as good as before, also when another is lost at once. Then an owner's"
                        + " disk hangs while nobody writes, and then the coordinator's. Each node is a machine in a"
                        + " network namespace, with a disk of its own (root).")
final class SickDisks extends Campaign {
    private static final int LEFT_MEGABYTES = 200;
    private static final String SERVER = "vs1";
    private static final Duration HUNG_LIMIT = Duration.ofSeconds(30);

    @Option(
            names = "--full-seconds",
            defaultValue = "20",
            description = "How long it is full. Default: ${DEFAULT-VALUE}.")
    private int fullSeconds;

    @Mixin
    private LoadOptions load;

    @Override
    public String title() {
        return "disks that are full or hang";
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(25);
    }

    @Override
    public Optional<String> missing() {
        try {
            return MachineCluster.missingDisks(parent());
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    @Override
    public void run() throws IOException {
        MachineCluster cluster = machines(folder -> MachineCluster.start(folder, 3, 1, true));
        Ledger ledger = new Ledger();
        String full = awaitSafe(cluster).virtualServer(SERVER).orElseThrow().owner();
        try (Load running = Load.start(cluster, ledger, load.pace(), seed())) {
            letPass(Duration.ofSeconds(3));
            running.awaitFlow();
            cluster.fillDisk(full, LEFT_MEGABYTES);
            expectMoved(cluster, full, "full", SAFE_LIMIT);
            expectNamed(cluster, full, "full");
            running.stop();
            report().expect(running.refusals().isEmpty(), "no mail was refused meanwhile: %s", running.refusals());
        }
        try (Load running = Load.start(cluster, ledger, load.pace(), seed() + 1)) {
            cluster.fillDisk(full, 0);
            letPass(Duration.ofSeconds(fullSeconds));
            cluster.fillDisk(full, 0);
            FaultEvidence.of(this, cluster).diskFull(full);
            report().say("%s was full for %d s; it is killed, freed and started", full, fullSeconds);
            cluster.kill(full);
            FaultEvidence.of(this, cluster).processEnded(full, cluster.pid(full));
            cluster.freeDisk(full);
            cluster.startNode(full);
            ClusterStatus back = awaitSafe(cluster);
            expectTold(cluster, full);
            String lost = List.of("n1", "n2", "n3").stream()
                    .filter(node -> !node.equals(full))
                    .filter(node -> back.ownedBy(node).isEmpty())
                    .findFirst()
                    .orElseThrow();
            cluster.kill(lost);
            FaultEvidence.of(this, cluster).processEnded(lost, cluster.pid(lost));
            ClusterStatus two = cluster.await(
                    "two of three go on without " + lost,
                    SAFE_LIMIT,
                    now -> now.online()
                            && now.cluster().quorum().held()
                            && now.cluster().quorum().alive() == 2);
            report().expect(two.online(), "%s is lost too, and %s is online", lost, SERVER);
            cluster.startNode(lost);
            awaitSafe(cluster);
            running.stop();
        }
        String owner = awaitSafe(cluster).virtualServer(SERVER).orElseThrow().owner();
        whileHung(cluster, owner, node -> expectMoved(cluster, node, "slow", HUNG_LIMIT));
        String coordinator = awaitSafe(cluster).cluster().coordinator();
        whileHung(cluster, coordinator, node -> expectAnotherCoordinator(cluster, node));
        var _ = expectKept(cluster, ledger);
    }

    private void whileHung(MachineCluster cluster, String node, NamedAction check) throws IOException {
        cluster.hangDisk(node);
        try {
            check.act(node);
            // A write that meets a hung disk moves the server before the node's probe has judged the disk.
            ClusterStatus hung = cluster.await("status names the disk", HUNG_LIMIT, now -> namesSlowDisk(now, node));
            report().fault(namesSlowDisk(hung, node), "the disk of %s hangs", node);
            expectNamed(cluster, node, "slow");
        } finally {
            cluster.repairDisk(node);
        }
        var _ = cluster.await("the disk is well again", SAFE_LIMIT, now -> !namesSlowDisk(now, node));
    }

    private static boolean namesSlowDisk(ClusterStatus status, String node) {
        return status.troubles().stream().anyMatch(trouble -> trouble.what().contains(node + ": disk slow"));
    }

    private void expectAnotherCoordinator(MachineCluster cluster, String from) throws IOException {
        long begun = System.nanoTime();
        ClusterStatus after = cluster.await("another coordinator", HUNG_LIMIT, now -> now.nodes().stream()
                .map(ClusterStatus.Node::name)
                .anyMatch(
                        node -> !node.equals(from) && node.equals(now.cluster().coordinator())));
        report().say(
                        "%.1f s after the disk of %s hung, %s is the coordinator",
                        (System.nanoTime() - begun) / 1e9, from, after.cluster().coordinator());
    }

    private void expectMoved(MachineCluster cluster, String from, String why, Duration limit) throws IOException {
        long begun = System.nanoTime();
        ClusterStatus after = cluster.await(SERVER + " elsewhere", limit, now -> now.virtualServer(SERVER)
                .filter(VirtualServer::online)
                .filter(server -> !server.owner().equals(from))
                .isPresent());
        report().fault(
                        !after.ownedBy(from).contains(SERVER),
                        "%.1f s after the disk of %s is %s, %s has %s",
                        (System.nanoTime() - begun) / 1e9,
                        from,
                        why,
                        after.virtualServer(SERVER).orElseThrow().owner(),
                        SERVER);
    }

    private void expectNamed(MachineCluster cluster, String node, String why) throws IOException {
        String status = cluster.command("status");
        report().expect(status.contains(node + ": disk " + why), "status says so: %s", line(status, node + ":"));
    }

    private void expectTold(MachineCluster cluster, String node) throws IOException {
        List<String> lines = cluster.command("events", "--last", "1000")
                .lines()
                .filter(line -> line.contains("the disk of node " + node + " is full: "))
                .toList();
        report().expect(lines.size() == 1, "events has it once: %s", lines);
    }

    private static String line(String text, String with) {
        return text.lines().filter(line -> line.contains(with)).findFirst().orElse("nothing");
    }
}
