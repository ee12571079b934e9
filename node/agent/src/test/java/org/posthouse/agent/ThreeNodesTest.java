package org.posthouse.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Reply;
import org.posthouse.link.Link;
import org.posthouse.link.Opening;

/// What leaves a cluster as it was: one of three nodes for all of it.
@Timeout(600)
class ThreeNodesTest {
    @TempDir
    private static Path folder;

    private static TestCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = new TestCluster(folder, 3, 2);
        cluster.startAll();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void awaitWhole() {
        cluster.awaitWhole("vs1", "vs2");
    }

    @Test
    void allNodesStoppedAtOnceComeBackByThemselves() throws Exception {
        cluster.deliver("vs1", "one");
        cluster.deliver("vs2", "two");

        cluster.stopAll();
        cluster.startAll();

        cluster.awaitWhole("vs1", "vs2");
        assertThat(cluster.messages("vs1")).isEqualTo(1);
        assertThat(cluster.messages("vs2")).isEqualTo(1);
    }

    @Test
    void aReplicaThatSendsHeartbeatsButGetsNoEntriesIsNotSafe() throws Exception {
        cluster.stop("n3");
        cluster.deaf.add("n3");
        try {
            cluster.start("n3");
            String cut = "cannot reach n3 on its replication port (127.0.0.1:"
                    + cluster.image().nodes().get("n3").replicationPort() + ")";
            cluster.awaitStatus(cut, status -> status.virtualServers().stream()
                    .anyMatch(server ->
                            !server.survivesOwnerLoss() && server.reason().contains(cut)));
            Link link = cluster.operator("n1");
            cluster.await("the cut in the report", () -> new ClusterClient(link)
                    .status().hazards().stream()
                            .flatMap(hazards -> hazards.cuts().stream())
                            .anyMatch(one -> one.text().contains(cut)));
            // An earlier release does not ask for them, and would reject them.
            byte[] whole = link.call(new Opening("status", new TreeMap<>()), new byte[0], TestCluster.PATIENCE);
            assertThat(Compressed.unpack(whole))
                    .asString(StandardCharsets.UTF_8)
                    .doesNotContain("hazards");
        } finally {
            cluster.deaf.clear();
            cluster.stop("n3");
            cluster.start("n3");
        }
        cluster.awaitWhole("vs1", "vs2");
    }

    @Test
    void replicaConditionsAreSentOnlyOnRequest() throws Exception {
        Link link = cluster.operator("n1");
        cluster.await(
                "the conditions of all replicas",
                () -> new ClusterClient(link)
                                .status().virtualServers().stream()
                                        .flatMap(server -> server.replicas().stream())
                                        .filter(replica -> replica.scrub().isPresent())
                                        .count()
                        == 6);

        // The requests of earlier releases, which reject unknown fields.
        byte[] whole = link.call(new Opening("status", new TreeMap<>()), new byte[0], TestCluster.PATIENCE);
        byte[] local = link.call(
                new Opening("status", new TreeMap<>(Map.of("local", "true", "certificate", "true"))),
                new byte[0],
                TestCluster.PATIENCE);
        assertThat(Compressed.unpack(whole))
                .asString(StandardCharsets.UTF_8)
                .doesNotContain("catchUp", "scrub", "divergence", "busy");
        assertThat(local).asString(StandardCharsets.UTF_8).doesNotContain("conditions");
        assertThat(Json.read(local, StatusGatherer.Local.class).conditions()).isEmpty();
    }

    @Test
    void theCommandLineReachesTheCoordinatorThroughAnyNode() throws Exception {
        for (String node : List.of("n1", "n2", "n3")) {
            Link link = cluster.operator(node);
            ClusterClient client = new ClusterClient(link);
            String user = node + "@example.org";
            Reply added = client.submit(new Command.AddUser(user, "hash", Optional.empty(), 0), TestCluster.PATIENCE);
            assertThat(added.accepted()).as(added.message()).isTrue();
            assertThat(added.values().get("virtual-server")).isIn("vs1", "vs2");
            assertThat(client.image(TestCluster.PATIENCE).directory().users()).containsKey(user);
            // A heartbeat that is late shows in a status.
            cluster.await(node + " to say that both are whole", () -> client.status().virtualServers().stream()
                    .map(StatusReport.ServerStatus::survivesOwnerLoss)
                    .toList()
                    .equals(List.of(true, true)));
            Reply twice = client.submit(new Command.AddUser(user, "hash", Optional.empty(), 0), TestCluster.PATIENCE);
            assertThat(twice.accepted()).isFalse();
            assertThat(twice.message()).contains("exists already");
        }
    }
}
