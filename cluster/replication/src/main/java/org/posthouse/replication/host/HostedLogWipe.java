package org.posthouse.replication.host;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.raftlog.RaftLog;
import org.posthouse.replication.Durable;
import org.posthouse.replication.GroupMember.Follower;
import org.posthouse.replication.LogWipe;
import org.posthouse.replication.folder.GroupFolder;
import org.posthouse.replication.folder.LogInspector;
import org.posthouse.replication.snapshot.LogRetention;
import org.posthouse.replication.snapshot.Snapshots;

/// [LogWipe] on a running Ratis server.
record HostedLogWipe(GroupServer server, GroupFolder folder, Snapshots snapshots, LogRetention retention, Keeper keeper)
        implements LogWipe {
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(20);

    /// A member that has been silent for this long is not waited for.
    private static final long SILENT_MILLIS = 2000;

    private interface Condition {
        boolean holds() throws IOException;
    }

    @Override
    public Path snapshotFolders() {
        return folder.snapshots();
    }

    @Override
    public Mark mark() throws IOException {
        await(server.proposer().confirmLeadership());
        long index = server.proposer().mark();
        if (index < 0) {
            throw new IOException("the leader is changing");
        }
        boolean _ = soon(() -> log().getLastCommittedIndex() >= index
                && lacking(index).stream().allMatch(follower -> follower.lastHeardMillis() > SILENT_MILLIS));
        return new Mark(index, lacking(index).isEmpty());
    }

    private List<Follower> lacking(long index) {
        return server.membership().followers().stream()
                .filter(follower -> follower.matchIndex() < index)
                .toList();
    }

    @Override
    public long endFile(long index) throws IOException {
        if (isGone(index)) {
            return index;
        }
        RatisPatches.current.closeLogFile(log(), index);
        if (!soon(() -> fileEnd(index).isPresent() || isGone(index))) {
            throw new IOException("its log file is still open");
        }
        return fileEnd(index).orElse(index);
    }

    private OptionalLong fileEnd(long index) throws IOException {
        return LogInspector.closedFilesNewestFirst(folder.current()).stream()
                .mapToLong(file -> file[0])
                .filter(last -> last >= index)
                .min();
    }

    private boolean isGone(long index) {
        long start = log().getStartIndex();
        return start > index || start == RaftLog.INVALID_LOG_INDEX;
    }

    @Override
    public void drop(long upto) throws IOException {
        if (keeper instanceof WitnessKeeper) {
            if (!soon(() -> {
                keeper.tidy();
                return hasNoFile(upto);
            })) {
                throw new IOException("a witness keeps its log until all full replicas are up to date");
            }
            return;
        }
        if (retention.held() || snapshots.given()) {
            throw new IOException("another replica is being filled from this one");
        }
        if (!isGone(upto)) {
            // Ratis is not asked to run on an empty log.
            if (snapshots.newestIndex() < upto || server.machine().lastRead() <= upto) {
                throw new IOException("the replica is catching up");
            }
            await(log().purge(upto));
        }
        snapshots.cleanUp();
        Durable.deleteTree(snapshots.incoming());
        server.notes().write();
        if (!soon(() -> hasNoFile(upto))) {
            throw new IOException("its old log files are still there");
        }
        Durable.syncFolder(folder.current());
    }

    private boolean hasNoFile(long upto) throws IOException {
        return isGone(upto)
                && LogInspector.closedFilesNewestFirst(folder.current()).stream()
                        .noneMatch(file -> file[0] <= upto);
    }

    private RaftLog log() {
        return server.division().getRaftLog();
    }

    private static void await(CompletableFuture<?> work) throws IOException {
        try {
            var _ = work.copy()
                    .orTimeout(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new IOException("its log does not answer: " + e.getCause(), e);
        }
    }

    private static boolean holds(Condition condition) throws IOException {
        try {
            return condition.holds();
        } catch (NoSuchFileException _) {
            return false; // Ratis is renaming or deleting log files.
        }
    }

    private static boolean soon(Condition condition) throws IOException {
        long end = System.nanoTime() + WAIT_MAX.toNanos();
        while (!holds(condition)) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return true;
    }
}
