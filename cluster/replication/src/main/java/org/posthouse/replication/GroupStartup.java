package org.posthouse.replication;

import java.io.IOException;
import java.nio.file.Path;
import org.posthouse.replication.damage.IntactEntries;
import org.posthouse.replication.damage.LastState;
import org.posthouse.replication.damage.NewLog;
import org.posthouse.replication.snapshot.SnapshotBuilder;
import org.posthouse.replication.snapshot.SnapshotCheck;
import org.posthouse.replication.snapshot.Snapshots;
import org.posthouse.wire.damage.DamageLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes a group's log and replica ready for its Ratis server: the log is looked through, and the replica is at least
/// where the newest snapshot is.
///
/// A damaged log is repaired if the replica has applied the damaged entries: it takes a snapshot, and the log begins
/// anew behind that. Otherwise the member may have lost what it acknowledged, and never runs again under its id.
///
/// @param group for the log
record GroupStartup(GroupName group, GroupFolder folder, Snapshots snapshots, ReplicatedState replica) {
    private static final Logger LOG = LoggerFactory.getLogger(GroupStartup.class);

    /// After a start of the process.
    ///
    /// @throws DamagedReplicaException if the folder cannot be used
    void first() throws IOException {
        prepare(true);
        // Ratis renames raft-meta without forcing the folder to disk; a rename not forced yet is forced here.
        Durable.syncFolder(folder.current());
    }

    /// After the server was stopped, while the replica stayed open.
    ///
    /// @throws DamagedReplicaException if the folder cannot be used
    void again() throws IOException {
        Recovery.finishRenewal(folder);
        prepare(false);
    }

    private void prepare(boolean opens) throws IOException {
        folder.requireTrusted();
        LogInspector.Findings log;
        try {
            log = LogInspector.inspect(folder.current(), newest());
        } catch (DamagedReplicaException e) {
            restoreIfBehind(opens ? replica.openAsItIs() : replica.applied());
            repair(e.getMessage());
            return;
        }
        restoreIfBehind(opens ? replica.open() : replica.applied());
        if (opens && replica.applied().index() > Math.max(log.last(), snapshots.newestIndex())) {
            repair("the log ends at entry " + log.last() + ", before what the replica has applied (" + replica.applied()
                    + "): the log is truncated");
        }
    }

    private Position newest() {
        return snapshots.newest().map(Snapshots.Whole::position).orElse(Position.START);
    }

    private void restoreIfBehind(Position position) throws IOException {
        if (position.index() < snapshots.newestIndex()) {
            Snapshots.Whole whole = snapshots.newest().orElseThrow();
            LOG.info("{}: the replica is at {}; restoring the snapshot at {}", group, position, whole.position());
            SnapshotCheck.verify(whole.folder(), name -> replica.checksItself(whole.folder(), name));
            replica.restore(whole.folder(), whole.position());
        }
    }

    private void repair(String damage) throws IOException {
        if (!replica.keepsState()) {
            throw new DamagedReplicaException(damage);
        }
        Path current = folder.current();
        Position applied = replica.applied();
        IntactEntries intact = IntactEntries.in(current);
        RaftMeta.Seen seen = new RaftMeta.Seen(applied);
        intact.read(-1, Long.MAX_VALUE, seen::take);
        RaftMeta.check(current, seen, true);

        long reach = intact.reach(applied.index());
        long committed = LastState.committed(current);
        // Other voters count on uncommitted entries too, of which only the log's own end tells.
        boolean endKnown = (intact.endsWhole() && intact.last() == reach)
                || (committed >= 0
                        && RaftMeta.alone(current, seen, folder.identity().self()));
        if (!endKnown || reach < Math.max(committed, intact.last())) {
            folder.distrust(damage);
            throw new DamagedReplicaException(damage);
        }
        takeSnapshot();
        Recovery.replaceLog(folder, to -> {
            NewLog log = new NewLog(to);
            intact.read(applied.index(), reach, log);
            log.finish();
            RaftMeta.copy(current, seen, to);
        });
        DamageLog.repaired(folder.path(), "Its log was rewritten, and nothing is lost: " + damage + ".");
    }

    /// Opens the replica of a damaged log and takes a snapshot of it, from which a [Recovery] goes on.
    void secure() throws IOException {
        restoreIfBehind(replica.openAsItIs());
        takeSnapshot();
    }

    private void takeSnapshot() throws IOException {
        if (replica.applied().index() > snapshots.newestIndex()) {
            SnapshotBuilder files = snapshots.builder();
            try {
                replica.prepareCheckpoint();
                replica.beginCheckpoint(files).finish();
                snapshots.complete(files, replica.applied());
            } finally {
                snapshots.discard(files);
            }
        }
    }
}
