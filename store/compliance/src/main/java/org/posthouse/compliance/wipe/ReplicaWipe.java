package org.posthouse.compliance.wipe;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Replica;
import org.posthouse.cluster.ReplicaSet;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.WipeStep.Remainder;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.mailstore.housekeeping.SegmentWipe;
import org.posthouse.mailstore.housekeeping.StoreWipe;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.replication.GroupMember;
import org.posthouse.replication.LogWipe.Mark;
import org.posthouse.replication.Position;

/// Wipes this node's files of one Raft group: a replica's store, snapshots and log, or a witness' log.
final class ReplicaWipe {
    private static final LinkCall<String, Mark> MARK =
            LinkCall.json("wipe-mark", String.class, Mark.class).mayRepeat();
    private static final LinkCall<Wanted, Boolean> SNAPSHOT =
            LinkCall.json("wipe-snapshot", Wanted.class, Boolean.class).mayRepeat();
    private static final Duration CATCH_UP_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    /// A witness needs a snapshot at this entry or later.
    record Wanted(String group, long index) {}

    private final LocalNode node;
    private final String group;
    private Mark mark;

    ReplicaWipe(LocalNode node, String group) {
        this.node = node;
        this.group = group;
    }

    static List<Offer> calls(LocalNode node) {
        return List.of(
                MARK.answeredBy((_, group) ->
                        new ReplicaWipe(node, group).member().wipe().mark()),
                SNAPSHOT.answeredBy((_, wanted) -> {
                    ReplicaWipe asked = new ReplicaWipe(node, wanted.group());
                    if (node.replica(wanted.group()).isPresent()) {
                        asked.snapshotAt(wanted.index());
                    }
                    return true;
                }));
    }

    /// Asks the leader how far the group is.
    ///
    /// @param patient whether to wait for a member that is away, which would otherwise lose the log it needs
    void mark(boolean patient) throws IOException {
        mark = askLeader();
        if (patient && !mark.everywhere()) {
            throw new IOException("another replica is away");
        }
    }

    /// Waits until the replica has applied all that was deleted before the mark.
    void catchUp() throws IOException {
        awaitApplied(mark.index());
    }

    /// Returns what had to stay.
    List<Remainder> run(String name, boolean urgent) throws IOException {
        List<Remainder> remains = new ArrayList<>();
        Optional<StorageGroup> store = node.replica(group);
        if (store.isPresent()) {
            var wipe = new StoreWipe(store.get(), member().wipe().snapshotFolders(), this::snapshot, urgent);
            SegmentWipe.Result result = wipe.run(mark.index());
            if (result.shared() > 0) {
                remains.add(
                        left(result.shared(), name, "a replica that was set aside, or a copy, has hard links to them"));
            }
            if (result.damaged() > 0) {
                remains.add(left(result.damaged(), name, "they are damaged, and wait for their repair"));
            }
        }
        long end = member().wipe().endFile(mark.index());
        awaitApplied(Math.max(end + 1, askLeader().index()));
        if (store.isPresent() || group.equals(ClusterImage.CLUSTER_GROUP)) {
            snapshotAt(end);
        } else {
            askForSnapshots(end);
        }
        member().wipe().drop(end);
        return remains;
    }

    private static Remainder left(int segments, String name, String why) {
        return new Remainder(segments + " of the segment files of " + name, Optional.empty(), why);
    }

    private Mark askLeader() throws IOException {
        String leader = member().view()
                .leader()
                .orElseThrow(() -> new IOException("it has no leader"))
                .node();
        return leader.equals(node.name())
                ? member().wipe().mark()
                : node.calls().callNode(leader, MARK, group);
    }

    private void askForSnapshots(long index) throws IOException {
        for (Replica other :
                node.image().replicas(group).map(ReplicaSet::replicas).orElse(List.of())) {
            if (node.link(other.node()).isPresent()) {
                boolean _ = node.calls().callNode(other.node(), SNAPSHOT, new Wanted(group, index));
            }
        }
    }

    private void awaitApplied(long index) throws IOException {
        long begun = node.background().nanos();
        while (member().view().applied().index() < index) {
            if (node.background().nanos() - begun > CATCH_UP_MAX.toNanos()) {
                throw new IOException("the replica is catching up");
            }
            node.background().pause(POLL);
        }
    }

    /// The first snapshot may be one that had begun earlier.
    private void snapshotAt(long index) throws IOException {
        awaitApplied(index);
        for (int i = 0; i < 2 && member().view().snapshotIndex() < index; i++) {
            snapshot();
        }
    }

    private void snapshot() throws IOException {
        try {
            Position _ = member().snapshot().join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        }
    }

    private GroupMember member() throws IOException {
        return node.member(group).orElseThrow(() -> new IOException("the replica is not running"));
    }
}
