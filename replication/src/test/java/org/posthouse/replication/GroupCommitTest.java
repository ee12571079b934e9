package org.posthouse.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.replication.TestCluster.Node;
import org.posthouse.testkit.Wait;

/// What writes share: batches, commit records, and the sender's wake-ups.
class GroupCommitTest {
    @TempDir
    Path folder;

    @Test
    void whatComesWhileABatchIsUnderWayIsTheNextOne() {
        List<List<Proposal>> batches = new CopyOnWriteArrayList<>();
        GroupCommit commit = new GroupCommit(batches::add);
        List<Proposal> all =
                IntStream.range(0, 4).mapToObj(_ -> new Proposal(new byte[1])).toList();
        all.subList(0, 3).forEach(commit::add);
        assertThat(batches).containsExactly(all.subList(0, 1));

        all.get(0).answer.completeExceptionally(new IOException("refused"));
        Wait.until("the second batch", () -> batches.size() == 2);
        assertThat(batches.getLast()).isEqualTo(all.subList(1, 3));

        all.get(1).answer.complete(null);
        all.get(2).answer.complete(null);
        commit.add(all.get(3));
        Wait.until("the third batch", () -> batches.size() == 3);
        assertThat(batches.getLast()).containsExactly(all.get(3));
    }

    @Test
    void whatWaitsBehindABatchThatFindsNoMajorityIsRefusedAndInNoLog() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).calm().formed(3, 2)) {
            Node leader = cluster.leader();
            leader.propose("a");
            cluster.others(leader).forEach(Node::stop);
            CompletableFuture<byte[]> first = leader.member.propose(new byte[1]);
            CompletableFuture<byte[]> behind = leader.member.propose(new byte[1]);
            Wait.until("both to be answered", () -> first.isDone() && behind.isDone());
            assertThat(first).isCompletedExceptionally();
            assertThat(behind.exceptionNow())
                    .isInstanceOfSatisfying(ReplicationException.class, e -> assertThat(e.kind())
                            .isNotEqualTo(ReplicationException.Kind.UNKNOWN));
        }
    }

    @Test
    void aSignalBeforeTheWaitCountsOnce() throws InterruptedException {
        Wakeup wakeup = new Wakeup();
        wakeup.signal();
        wakeup.signal();
        assertThat(wakeup.await(0, TimeUnit.MILLISECONDS)).isTrue();
        assertThat(wakeup.await(0, TimeUnit.MILLISECONDS)).isFalse();
    }

    @Test
    void batchesKeepTheirOrderReachEveryReplicaAndEndInACommitRecord() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).calm().formed(3, 2)) {
            Node leader = cluster.leader();
            List<CompletableFuture<byte[]>> answers = IntStream.rangeClosed(1, 300)
                    .mapToObj(k -> leader.member.propose(("e" + k).getBytes(StandardCharsets.UTF_8)))
                    .toList();
            for (int k = 1; k <= answers.size(); k++) {
                assertThat(answers.get(k - 1).join())
                        .asString(StandardCharsets.UTF_8)
                        .isEqualTo(k + ":e" + k);
            }
            for (Node node : cluster.nodes.values()) {
                Wait.until(node + " to apply all", () -> node.ledger.count() == answers.size());
                node.awaitCommitRecord();
            }
        }
    }
}
