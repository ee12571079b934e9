package org.posthouse.mailstore.housekeeping;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.posthouse.jobs.Background;
import org.posthouse.mailstore.Processors;
import org.posthouse.mailstore.StoreLog;
import org.posthouse.mailstore.index.Index;
import org.posthouse.mailstore.index.KeyJournal;
import org.posthouse.mailstore.replica.ReplicaFolder;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.replication.HeldLock;

/// Takes all that a replica has deleted out of its segments, its index and its snapshots (docs/design/erasure.md).
public final class StoreWipe {
    private static final Duration READERS_WAIT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    /// Takes a snapshot, or waits for the one that is being taken.
    public interface Snapshotter {
        void take() throws IOException;
    }

    private interface Condition {
        boolean holds() throws IOException;
    }

    private final StorageGroup group;
    private final Path snapshotFolders;
    private final Snapshotter snapshots;
    private final Background background;
    private final boolean urgent;
    private long restedNanos;

    /// @param urgent whether it goes on at full speed while the processors are busy
    public StoreWipe(StorageGroup group, Path snapshotFolders, Snapshotter snapshots, boolean urgent) {
        this.snapshotFolders = snapshotFolders;
        this.group = group;
        this.snapshots = snapshots;
        this.background = group.settings().background();
        this.urgent = urgent;
    }

    /// Blocks until it is done.
    ///
    /// @param upto an applied entry; the journal forgets the keys that were changed until then
    /// @throws IOException if it has to wait; what was overwritten is not written again
    public SegmentWipe.Result run(long upto) throws IOException {
        SegmentWipe.Result result;
        try (SegmentWipe segments = new SegmentWipe(group, snapshotFolders)) {
            requireOnlyStore();
            snapshot();
            restedNanos = background.nanos();
            result = segments.run(this::rest);
        }
        long indexBytes = rewriteIndex(upto);
        snapshot();
        StoreLog.LOG.info(
                "Wiped {}: wrote {} kB over deleted mail, and {} kB of index.",
                group.folder(),
                result.writtenBytes() >> 10,
                indexBytes >> 10);
        return result;
    }

    private void requireOnlyStore() throws IOException {
        if (group.beingReplaced() || ReplicaFolder.isBeingRepaired(group.folder())) {
            throw new IOException("the replica is being copied or repaired");
        }
        if (ReplicaFolder.isHeld(group.folder())) {
            throw new IOException("a backup or an export is reading it");
        }
    }

    /// The first may have begun earlier.
    private void snapshot() throws IOException {
        group.segmentsDeleted(0, true);
        snapshots.take();
        snapshots.take();
    }

    private void rest() {
        if (!urgent && Processors.busy()) {
            background.sleep(Duration.ofNanos(background.nanos() - restedNanos).multipliedBy(Processors.SLOWER - 1));
        }
        restedNanos = background.nanos();
    }

    private long rewriteIndex(long upto) throws IOException {
        Index index;
        long sequence;
        try (var _ = group.use();
                var _ = HeldLock.take(group.state)) {
            index = group.index();
            KeyJournal.forget(index, upto);
            sequence = index.wipe().sequence();
        }
        await("a move or a copy is reading its index", () -> {
            try (var _ = group.use(index)) {
                return !index.wipe().isViewedBefore(sequence);
            }
        });
        List<Path> former;
        long bytes;
        try (var _ = group.use(index)) {
            // The snapshot keeps the old tables until the new ones are whole.
            long needed = 2 * index.wipe().bytes() + group.settings().reserveBytes();
            if (group.folder().toFile().getUsableSpace() < needed) {
                throw new IOException(
                        "rewriting its index needs " + Math.ceilDiv(needed, 1 << 20) + " MB of free space");
            }
            former = index.wipe().run();
            bytes = index.wipe().bytes();
        }
        await("old files of its index are still in use", () -> former.stream().noneMatch(Files::exists));
        return bytes;
    }

    private void await(String otherwise, Condition condition) throws IOException {
        long begun = background.nanos();
        while (!condition.holds()) {
            if (background.nanos() - begun > READERS_WAIT.toNanos()) {
                throw new IOException(otherwise);
            }
            background.pause(POLL);
        }
    }
}
