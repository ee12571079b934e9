package org.posthouse.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.agent.validation.MachineReading;
import org.posthouse.agent.validation.NodeTest;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.ClusterSettings;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.link.Authority;
import org.posthouse.support.Catalog;
import org.posthouse.support.ClusterFacts;
import org.posthouse.support.NodeFacts;
import org.posthouse.support.Report;
import org.posthouse.support.Rule;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.tls.TlsIdentity;

/// A cluster in one process is validated: what its nodes tell, and that all of them are on one machine.
@Timeout(300)
class ValidationTest extends WithCluster {
    @Test
    void theCertificateForClientsIsJudgedAtThePorts(@TempDir Path tls) throws IOException {
        Authority.create(tls, "test")
                .issueServer(
                        List.of("mail.test"),
                        tls.resolve(TlsIdentity.SERVER_KEY_FILE),
                        tls.resolve(TlsIdentity.SERVER_CHAIN_FILE));
        assertThat(MachineReading.certificates(tls))
                .singleElement()
                .matches(one -> one.of().endsWith("ca.pem"));
    }

    @Test
    void aFolderIsClosedByAnyFolderOnTheWayToIt() throws IOException {
        Path within = Files.createDirectories(folder.resolve("node/store"));
        Files.setPosixFilePermissions(within, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThat(NodeTests.closed(within)).isTrue();
        // What is above it is not the test's to open.
        assertThat(NodeTests.closed(Path.of("/usr"))).isFalse();
    }

    @Test
    void theNodesOfOneMachineAndOneThatIsDownAreFoundAndNamed() throws Exception {
        cluster = new TestCluster(folder, 3, 1);
        cluster.startAll();
        cluster.awaitWhole("vs1");
        List<String> progress = new CopyOnWriteArrayList<>();
        // A node that is too slow for a test's time limit is asked again, as an operator would.
        AtomicReference<ClusterFacts> gathered = new AtomicReference<>();
        Wait.until(
                "all nodes to answer in time",
                () -> {
                    progress.clear();
                    gathered.set(gather("n1", Arrays.asList(NodeTest.values()), progress::add));
                    return progress.size() == 10
                            && gathered.get().paths().stream().allMatch(path -> path.linked());
                },
                () -> progress + ", " + gathered.get().paths());
        ClusterFacts facts = gathered.get();
        assertThat(progress).hasSize(10).first().isEqualTo("test 1 of 10: machine");
        assertThat(facts.nodes()).hasSize(3).allSatisfy(node -> {
            assertThat(node.answered()).isTrue();
            assertThat(node.place().loopback()).contains(true);
            assertThat(node.folder().fsync().map(NodeFacts.Fsync::count))
                    .hasValueSatisfying(count -> assertThat(count).isPositive());
            assertThat(node.platform().kernel()).isPresent();
            assertThat(node.folderClosed()).as("JUnit makes closed ones").contains(true);
            assertThat(node.certificates())
                    .hasValueSatisfying(all -> assertThat(all).isNotEmpty());
        });
        assertThat(facts.paths()).hasSize(6).allSatisfy(path -> {
            assertThat(path.linked()).isTrue();
            assertThat(path.sent()).isEqualTo(20);
            assertThat(path.replicationPort()).contains(true);
        });
        Report report = Report.of(facts, Catalog.builtIn(), System.currentTimeMillis(), "a test");
        assertThat(finding(report, "nodes-on-machines-of-their-own"))
                .startsWith("n1, n2 and n3: all nodes are on one machine");
        assertThat(finding(report, "replicas-apart"))
                .isEqualTo("vs1: its replicas on n1, n2 and n3 are on one machine and one disk");
        try (var files = Files.walk(folder)) {
            assertThat(files.filter(file -> file.toString().endsWith("validate.tmp")))
                    .isEmpty();
        }

        // One that is down is a finding, and the others are validated.
        String down = cluster.heir("vs1");
        cluster.stop(down);
        String alive = cluster.owner("vs1");
        cluster.await(down + " alone to be silent and without links", () -> {
            ClusterFacts left = gather(alive, List.of(NodeTest.MACHINE, NodeTest.PATHS), _ -> {});
            Report then = Report.of(left, Catalog.builtIn(), System.currentTimeMillis(), "a test");
            return finding(then, "nodes-answer").equals(down + ": it does not answer")
                    && finding(then, "pairs-linked").contains("has no link to " + down);
        });
    }

    private ClusterFacts gather(String through, List<NodeTest> tests, Consumer<String> progress) throws IOException {
        ClusterClient client = new ClusterClient(cluster.operator(through));
        return new FactsGatherer(client::validate, progress)
                .gather(cluster.image(through).named(), tests, List.of());
    }

    private static String finding(Report report, String rule) {
        return report.with(Rule.Outcome.BROKEN).stream()
                .filter(verdict -> verdict.rule().equals(rule))
                .flatMap(verdict -> verdict.findings().stream())
                .map(finding -> finding.subject() + ": " + finding.text())
                .findFirst()
                .orElse("");
    }

    @Test
    void theScheduleIsKeptByTheCoordinatorsClock() {
        long hour = 3_600_000L;
        ClusterImage never = image(new ClusterSettings(-1, "", Optional.empty()));
        ClusterImage first = image(ClusterSettings.NONE);
        ClusterImage again = image(new ClusterSettings(
                2, "", Optional.of(new ClusterSettings.Validation(100 * hour, "limited", List.of()))));
        assertThat(ScheduledValidation.due(never, 1000 * hour)).isFalse();
        assertThat(ScheduledValidation.due(first, 1000 * hour)).isTrue();
        assertThat(ScheduledValidation.due(again, 101 * hour)).isFalse();
        assertThat(ScheduledValidation.due(again, 102 * hour)).isTrue();
        assertThat(ScheduledValidation.due(again, 99 * hour))
                .as("the clock was set back")
                .isTrue();
    }

    private static ClusterImage image(ClusterSettings settings) {
        ClusterImage planned = new FirstPlan(
                        "id",
                        "acme",
                        List.of(new FirstPlan.PlannedNode("n1", "127.0.0.1", 1, 2, "")),
                        List.of(),
                        List.of())
                .image(0);
        return new ClusterImage(
                planned.id(),
                planned.name(),
                planned.version(),
                planned.featureLevel(),
                planned.nodes(),
                planned.clusterGroup(),
                planned.virtualServers(),
                planned.directory(),
                planned.history(),
                planned.answers(),
                planned.certificates(),
                planned.names(),
                settings,
                planned.frontEnds(),
                planned.mailFlow(),
                planned.registry());
    }

    @Test
    void whatLinuxTellsIsRead() throws Exception {
        Path proc = Files.createDirectories(folder.resolve("proc/self"));
        Files.writeString(proc.resolve("mountinfo"), """
                26 1 254:0 / / rw,relatime - ext4 /dev/vda rw,discard
                40 26 8:17 / /mail rw,noatime shared:3 - xfs /dev/sdb1 rw,nobarrier
                """);
        Files.writeString(proc.resolve("limits"), "Max open files            1024                 4096      files\n");
        Path net = Files.createDirectories(folder.resolve("proc/net"));
        Files.writeString(net.resolve("tcp"), """
                  sl  local_address rem_address   st
                   0: 00000000:0185 00000000:0000 0A 00000000:00000000
                   1: 0100007F:027C 0100007F:9999 01 00000000:00000000
                """);
        Path queue = Files.createDirectories(folder.resolve("sys/dev/block/8:17/queue"));
        Files.writeString(queue.resolve("write_cache"), "write through\n");
        MachineReading reading = new MachineReading(folder);
        MachineReading.Mount mount = reading.mount(Path.of("/mail/n1")).orElseThrow();
        assertThat(mount.type()).isEqualTo("xfs");
        assertThat(mount.options()).containsExactly("rw", "noatime", "nobarrier");
        assertThat(reading.mount(Path.of("/mailbox")).orElseThrow().type()).isEqualTo("ext4");
        assertThat(reading.queue("8:17", "write_cache")).contains("write through");
        assertThat(reading.limits().openFiles()).contains(1024L);
        Files.writeString(folder.resolve("proc/meminfo"), "MemTotal: 8192 kB\n");
        Files.writeString(folder.resolve("proc/self/cgroup"), "0::/pod/node\n");
        Path group = Files.createDirectories(folder.resolve("sys/fs/cgroup/pod/node"));
        Files.writeString(group.resolve("memory.max"), "max\n");
        assertThat(reading.memoryForThisProcess()).contains(8L << 20);
        Files.writeString(group.resolveSibling("memory.max"), "4194304\n");
        assertThat(reading.memoryForThisProcess()).as("in a container").contains(4L << 20);
        assertThat(reading.duties()).hasSize(1).first().asString().contains("port 389");
        assertThat(MachineReading.network(new byte[] {10, 1, 2, (byte) 200}, 25))
                .isEqualTo("10.1.2.128/25");
    }

    @Test
    void aVolumeIsEncryptedIfAllUnderItIs() throws IOException {
        device("8:1", "");
        device("253:0", "CRYPT-LUKS2-0f3c-mail", "8:1");
        device("253:1", "LVM-abc", "253:0");
        device("253:2", "LVM-def", "253:0", "8:1");
        device("253:3", "CRYPT-VERITY-77-root", "8:1");
        MachineReading reading = new MachineReading(folder);
        assertThat(List.of("253:0", "253:1"))
                .allSatisfy(device -> assertThat(reading.encrypted(device)).contains(true));
        assertThat(List.of("8:1", "253:2", "253:3"))
                .allSatisfy(device -> assertThat(reading.encrypted(device)).contains(false));
        assertThat(reading.encrypted("0:41")).isEmpty();
    }

    private void device(String number, String uuid, String... below) throws IOException {
        Path device = folder.resolve("sys/dev/block/" + number);
        Files.writeString(Files.createDirectories(device.resolve("dm")).resolve("uuid"), uuid + "\n");
        for (String each : below) {
            Files.writeString(
                    Files.createDirectories(device.resolve("slaves/d" + each)).resolve("dev"), each + "\n");
        }
    }
}
