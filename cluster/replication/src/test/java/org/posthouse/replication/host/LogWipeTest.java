package org.posthouse.replication.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.posthouse.replication.LogWipe;
import org.posthouse.replication.host.TestCluster.Node;
import org.posthouse.testkit.Wait;

/// Old entries leave the log's files of an idle group, and the group goes on.
class LogWipeTest extends WithCluster {
    private static boolean logHas(Node node, String text) throws IOException {
        try (Stream<Path> files = Files.walk(node.folder)) {
            for (Path log : files.filter(file -> file.getFileName().toString().matches("log_.*|spare-log"))
                    .toList()) {
                if (Files.readString(log, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns the end of the file that has all entries so far, once the log goes on behind it.
    private static long endFile(Node node, Node leader) throws IOException {
        long end = node.member.wipe().endFile(applied(node, leader.member.wipe().mark()));
        long _ = applied(node, leader.member.wipe().mark());
        return end;
    }

    private static long applied(Node node, LogWipe.Mark mark) {
        Wait.until("the mark", () -> node.member.view().applied().index() >= mark.index());
        return mark.index();
    }

    private static void wipe(Node node, Node leader) throws IOException {
        assertThat(logHas(node, "entry-3-")).isTrue();
        long end = endFile(node, leader);
        node.member.snapshot().join();
        node.member.wipe().drop(end);
        assertThat(logHas(node, "entry-3-")).isFalse();
    }

    @Test
    void leaderAndFollowerDropWhatAnAbsentMemberNeedsAndAllGoOnAfterACrash() throws Exception {
        cluster = new TestCluster(folder).formed(3);
        Node leader = cluster.leader();
        Node follower = cluster.others(leader).getFirst();
        Node away = cluster.others(leader).getLast();
        leader.member.keepLog(1 << 30, 0);
        away.stop();
        SnapshotTest.fill(leader, 0, 10);
        assertThat(leader.member.wipe().mark().everywhere()).isFalse();
        assertThatThrownBy(follower.member.wipe()::mark).isInstanceOf(IOException.class);

        wipe(follower, leader);
        wipe(leader, leader);

        SnapshotTest.fill(leader, 10, 20);
        away.restart();
        Wait.until("the member to catch up", () -> away.ledger.count() == 20);
        leader.crash();
        leader.restart();
        SnapshotTest.fill(cluster.leader(), 20, 30);
        Wait.until("all entries", () -> leader.ledger.count() == 30 && follower.ledger.count() == 30);
        assertThat(leader.ledger.copy()).isEqualTo(follower.ledger.copy());
    }

    @Test
    void aMemberRestartsWithAClosedFileAtTheEndOfItsLog() throws Exception {
        cluster = new TestCluster(folder).formed(1);
        Node node = cluster.leader();
        SnapshotTest.fill(node, 0, 10);
        long end = node.member.wipe().endFile(applied(node, node.member.wipe().mark()));
        assertThatThrownBy(() -> node.member.wipe().drop(end))
                .as("without a snapshot")
                .hasMessageContaining("catching up");

        node.crash();
        node.restart();
        SnapshotTest.fill(cluster.leader(), 10, 20);
        wipe(node, node);
        node.crash();
        node.restart();
        Wait.until("all entries", () -> node.ledger.count() == 20);
    }

    @Test
    void aWitnessDropsOnlyWhatAllFullReplicasHave() throws Exception {
        cluster = new TestCluster(folder).formedWithWitness();
        Node witness = cluster.node("w1");
        Wait.until(
                "a full replica to lead",
                () -> cluster.node("n1").leads() || cluster.node("n2").leads());
        Node leader = cluster.leader();
        SnapshotTest.fill(leader, 0, 10);
        long end = endFile(witness, leader);
        witness.member.covered(0, end);
        assertThatThrownBy(() -> witness.member.wipe().drop(end)).hasMessageContaining("a witness keeps its log");
        assertThat(logHas(witness, "entry-3-")).isTrue();

        witness.member.covered(end, end);
        witness.member.wipe().drop(end);
        assertThat(logHas(witness, "entry-3-")).isFalse();
    }
}
