package org.posthouse.mailstore.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.OpenedBy;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreException.Kind;
import org.posthouse.mailstore.StoreLog;
import org.posthouse.mailstore.apply.ActionRules;
import org.posthouse.mailstore.apply.Ancestry;
import org.posthouse.mailstore.apply.ApplyEntry;
import org.posthouse.mailstore.apply.ApplyResult;
import org.posthouse.mailstore.apply.Entry;
import org.posthouse.mailstore.apply.Work;
import org.posthouse.mailstore.index.Digest;
import org.posthouse.mailstore.index.FormerLayout;
import org.posthouse.mailstore.index.HotRows;
import org.posthouse.mailstore.index.Index;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.Meta;
import org.posthouse.mailstore.index.RecentDigests;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.mailstore.index.Transaction;
import org.posthouse.mailstore.segments.Segments;
import org.posthouse.mailstore.segments.WriteBehind;
import org.posthouse.mailstore.views.Views;
import org.posthouse.replication.Durable;
import org.posthouse.replication.HeldLock;
import org.posthouse.replication.Position;
import org.posthouse.replication.ReplicatedState;
import org.posthouse.replication.SnapshotBuilder;

/// One replica of a storage group: the state machine that applies its log. docs/design/store.md has the rules that
/// make a crash harmless; they live here and in [Index] and [Segments]:
///
/// 1. The index on disk never points at a body that is not: before RocksDB writes anything, [#syncIfOpen] syncs
///    the segments. If that fails, there or elsewhere, the process halts.
/// 2. A checkpoint closes the open segment, flushes, and only links closed files. No live record changes after its
///    file was closed, nor does the file's checksum.
/// 3. At start the live index is used only if every segment reaches the length that the index notes for it. What cannot
///    be opened because the disk takes nothing is not damaged, and stays.
///
/// Locks: `state` is held while an entry is applied and by whoever changes the index otherwise (compaction,
/// repair) or takes a view into the cache; `life` is held for reading by whoever uses index or segments, and
/// for writing while they are opened, replaced or closed. `upkeep` keeps a wipe and a round of housekeeping apart.
/// Take `upkeep` before `life`, and `life` before `state`.
public final class StorageGroup implements ReplicatedState {
    private static final long DELETED_BYTES_MAX = 1L << 30;

    private final Path folder;
    private final StoreMemory memory;
    private final StoreSettings settings;
    private final Gate gate;
    private final Views views;
    private final WorkingCopy workingCopy;
    private final KnownMailboxes knownMailboxes = new KnownMailboxes();
    private final PublicReads publicReads = new PublicReads(this);
    public final ReentrantLock state = new ReentrantLock();
    public final ReentrantLock upkeep = new ReentrantLock(true);
    private final ReentrantReadWriteLock life = new ReentrantReadWriteLock();
    private final TouchedMailboxes touched = new TouchedMailboxes();
    private final Watchers watchers = new Watchers();
    private final AtomicLong deletedBytes = new AtomicLong(); // that the newest snapshot still holds
    private final RecentDigests digests = new RecentDigests(); // under state
    private final HotRows hotRows = new HotRows(); // under state
    private final WriteBehind writeBehind = new WriteBehind(this::syncIfOpen); // under state
    private volatile Index index; // under life
    private volatile Segments segments; // under life
    private volatile Meta meta = new Meta(); // under state
    private volatile Position applied = Position.START;
    private volatile OpenedBy openedBy;
    private final AtomicLong accessVersion = new AtomicLong();

    /// @param folder the replica's own
    /// @param memory shared by the process' groups; stays the caller's
    /// @param gate told of what is applied
    public StorageGroup(Path folder, StoreMemory memory, StoreSettings settings, Gate gate) {
        this.folder = folder;
        this.memory = memory;
        this.settings = settings;
        this.gate = gate;
        this.workingCopy = new WorkingCopy(this, folder, memory);
        this.views = new Views(settings.viewMessagesMax());
    }

    // ---- opening and closing

    @Override
    public Position open() throws IOException {
        return open(true);
    }

    @Override
    public Position openAsItIs() throws IOException {
        return open(false);
    }

    private Position open(boolean mayRebuild) throws IOException {
        try (var _ = HeldLock.take(life.writeLock())) {
            Files.createDirectories(folder);
            Durable.deleteTree(folder.resolve(ReplicaFolder.HELD));
            new StoreOpening(folder, () -> openFiles(false), this::closeFiles).run(mayRebuild);
            return applied;
        }
    }

    /// @return why the state must not be used, or null
    private String openFiles(boolean restored) throws IOException {
        segments = new Segments(folder.resolve("segments"));
        index = FormerLayout.open(
                folder.resolve("index"), from -> new Index(from, memory, settings.flushBytes(), this::syncIfOpen));
        byte[] value = index.get(Keys.meta());
        if (value == null && index.any(new byte[0])) {
            return "the index does not say how far it is";
        }
        meta = value == null ? new Meta() : Meta.decode(value);
        if (restored) {
            SegmentTable.pad(this);
        }
        String shortened = SegmentTable.check(index, segments, meta);
        if (shortened != null) {
            return shortened;
        }
        SegmentTable.tidy(index, segments, meta);
        applied = meta.applied;
        digests.clear();
        views.clear();
        touched.forget(applied.index());
        hotRows.clear();
        publishOpenedBy();
        return null;
    }

    private void closeFiles() {
        knownMailboxes.forget();
        try {
            if (index != null) {
                index.close(); // may fail on a full disk: the log has what is not written then
            }
        } finally {
            index = null;
            try {
                if (segments != null) {
                    segments.close();
                }
            } catch (IOException e) {
                settings.fatal().accept(e);
            }
            segments = null;
        }
    }

    /// Crash rule 1. Runs on RocksDB's thread before it writes a memtable, and for [WriteBehind].
    public void syncIfOpen() {
        Segments open = segments; // closed after the index, and synced then
        try {
            if (open != null) {
                open.sync(settings.fatal());
            }
        } catch (IOException e) {
            StoreLog.LOG.debug("stopped after a fatal error", e);
        }
    }

    /// Brings all bodies to stable storage. If that fails the process ends, whoever asked for it: the kernel may have
    /// dropped what it could not write, and the next try would succeed and bring nothing to disk. So no other
    /// thread gets that try while the process is ending.
    public void sync() throws IOException {
        segments.sync(settings.fatal());
    }

    @Override
    public void close() {
        gate.closed("the storage group was closed on this node");
        workingCopy.close();
        cancelWipe();
        life.writeLock().lock();
        try {
            try {
                if (index != null) {
                    persistApplied();
                }
            } finally {
                closeFiles(); // An index that is left open keeps its lock until the process ends.
            }
        } catch (RuntimeException e) {
            StoreLog.LOG.warn("Closing {} failed; the next start replays what is missing from the log.", folder, e);
        } finally {
            life.writeLock().unlock();
        }
        watchers.closed();
    }

    /// A wipe would keep the index open until all of it is rewritten.
    private void cancelWipe() {
        Optional.ofNullable(index).ifPresent(open -> open.wipe().cancel());
    }

    // ---- applying

    @Override
    public byte[] apply(Position position, ByteBuffer bytes) {
        memory.meter().applying(bytes);
        int length = bytes.remaining();
        Entry entry = Entry.decode(bytes);
        Work work;
        byte[] answer;
        try (var _ = HeldLock.take(state)) {
            if (position.index() <= meta.applied.index()) {
                throw new IllegalStateException("entry " + position + " comes after " + meta.applied);
            }
            digests.note(meta, position.index());
            closeSegmentIfFull();
            Meta next = meta.copy();
            next.applied = position;
            next.timeMillis = ApplyEntry.timeAfter(meta, entry);
            try (Transaction rows = new Transaction(index, hotRows)) {
                work = new Work(index, segments, rows, next, position.index(), views::has);
                try {
                    answer = ApplyEntry.apply(work, entry);
                    touched.note(entry, work, next.uidsSkipped != meta.uidsSkipped);
                    commit(work);
                    if (entry instanceof Entry.Act act) {
                        knownMailboxes.applied(act.action(), work);
                    }
                } catch (StoreException refusal) {
                    if (refusal.kind() == Kind.CORRUPT) {
                        throw refusal;
                    }
                    answer = ApplyResult.refusal(refusal);
                    work = null;
                    meta.applied = position;
                }
            }
            applied = position;
            writeBehind.wrote(length);
        }
        if (work != null) {
            announce(work, entry, position);
        }
        return answer;
    }

    private void commit(Work work) {
        Meta next = work.meta;
        work.gather();
        work.rows.gather();
        next.digest = meta.digest + work.rows.digestChange();
        noteSegment(next);
        work.rows.commit(next);
        if (next.uidsSkipped != meta.uidsSkipped) {
            views.clear();
        }
        meta = next;
        work.mailboxes()
                .forEach((id, row) -> views.applied(row, work.viewChanges().get(id)));
    }

    private void noteSegment(Meta next) {
        next.segmentOpen = segments.openNumber();
        next.segmentLength = segments.openLength();
        next.segmentNext = segments.next();
    }

    private void announce(Work work, Entry entry, Position position) {
        switch (entry) {
            case Entry.Open open -> {
                publishOpenedBy();
                gate.openApplied(open.node(), openedBy.epoch(), position.term());
            }
            case Entry.Close _ -> {
                publishOpenedBy();
                if (!openedBy.open()) {
                    gate.closed("it was taken offline");
                }
            }
            case Entry.Recovered _ -> {
                knownMailboxes.forget();
                publishOpenedBy();
                gate.closed("a new generation has begun");
            }
            case Entry.Act act -> {
                if (ActionRules.changesAccess(act.action())) {
                    accessVersion.incrementAndGet();
                }
            }
            case Entry.Raise _ -> knownMailboxes.forget();
            case Entry.Stage _, Entry.Expire _ -> {}
        }
        watchers.applied(work);
    }

    public long accessVersion() {
        return accessVersion.get();
    }

    private void publishOpenedBy() {
        openedBy = meta.openIndex == 0 ? null : new OpenedBy(meta.epoch(), meta.openedBy, meta.openVersion, meta.open);
    }

    private void closeSegmentIfFull() {
        if (segments.openLength() > settings.segmentBytesMax()) {
            closeSegment();
        }
    }

    /// Closes the open segment: one batch of its own, so that it stays closed if the next entry is refused.
    public void closeSegment() {
        Segments.Closed closed = segments.closeOpen();
        try (Transaction rows = new Transaction(index, hotRows)) {
            Meta next = meta.copy();
            if (closed != null) {
                rows.writeLocal(
                        Keys.segment(closed.number()),
                        new Rows.SegmentRow(closed.length(), closed.crc32c(), meta.segmentLive).encode());
            }
            next.segmentLive = 0;
            noteSegment(next);
            rows.commit(next);
            meta = next;
        }
        if (closed != null) {
            segments.writtenUp(closed.number());
        }
    }

    @Override
    public void advance(Position position) {
        try (var _ = HeldLock.take(state)) {
            digests.note(meta, position.index());
            meta.applied = position;
            applied = position;
        }
    }

    /// Writes the position even if no entry has come since [#advance].
    private void persistApplied() {
        try (var _ = HeldLock.take(state);
                Transaction rows = new Transaction(index, hotRows)) {
            noteSegment(meta);
            rows.commit(meta);
        }
    }

    @Override
    public Position applied() {
        return applied;
    }

    /// The digest as of now, and before it some recent ones ([RecentDigests]).
    public List<Digest> digests() {
        try (var _ = HeldLock.take(state)) {
            return digests.list(meta);
        }
    }

    // ---- checkpoints

    @Override
    public void prepareCheckpoint() {
        try (var _ = use()) {
            index.flush(true);
        }
    }

    @Override
    public List<CheckpointFile> checkpoint(Path into) throws IOException {
        SnapshotBuilder files = new SnapshotBuilder(into);
        freeze(files).finish();
        return files.finish();
    }

    @Override
    public PendingCheckpoint beginCheckpoint(SnapshotBuilder into) throws IOException {
        if (ReplicaFolder.isBeingRepaired(folder) && index.damage().found()) {
            throw new IOException("its index is being repaired");
        }
        long deleted = deletedBytes.get();
        StoreCheckpoint checkpoint = freeze(into);
        return () -> {
            checkpoint.finish();
            deletedBytes.addAndGet(-deleted);
        };
    }

    /// Links the files into an empty folder, to be opened there. Unlike [#checkpoint], it reads none of them.
    public void linkInto(Path empty) throws IOException {
        SnapshotBuilder files = SnapshotBuilder.withoutChecksums(empty);
        prepareCheckpoint();
        freeze(files).finish();
        files.finish();
    }

    private StoreCheckpoint freeze(SnapshotBuilder into) throws IOException {
        try (var _ = use();
                var _ = HeldLock.take(state)) {
            closeSegment();
            index.flush(true);
            sync();
            return new StoreCheckpoint(this, into);
        }
    }

    /// Notes that segments were deleted. Their space is free only after the next snapshot.
    ///
    /// @param urgent whether that snapshot is due now
    public void segmentsDeleted(long bytes, boolean urgent) {
        deletedBytes.addAndGet(urgent ? DELETED_BYTES_MAX : bytes);
    }

    @Override
    public boolean appliesInBatches() {
        return true;
    }

    @Override
    public boolean wantsSnapshot() {
        return deletedBytes.get() >= DELETED_BYTES_MAX;
    }

    @Override
    public boolean checksItself(Path snapshot, String file) {
        return StoreCheckpoint.isCheckedBy(folder, snapshot, file);
    }

    /// Whether a copy from another replica shares the segments, so that compacting them would free nothing.
    public boolean beingReplaced() {
        return WorkingCopy.exists(folder);
    }

    /// Where a copy from another replica is made.
    public WorkingCopy workingCopy() {
        return workingCopy;
    }

    @Override
    public void restore(Path from, Position position) throws IOException {
        gate.closed("its state is being replaced by a snapshot");
        cancelWipe();
        try (var _ = HeldLock.take(life.writeLock());
                var _ = HeldLock.take(state)) {
            closeFiles();
            StoreCheckpoint.restore(from, folder);
            new StoreOpening(folder, () -> openFiles(true), this::closeFiles).run(false);
            if (meta.applied.index() > position.index()) {
                throw new IOException(
                        "the snapshot in " + from + " cannot be used: it is at " + meta.applied + ", not " + position);
            }
            meta.applied = position;
            applied = position;
            persistApplied();
        }
        watchers.wakeAll();
        workingCopy.installed();
    }

    /// A body as this replica has it, whoever owns the virtual server: for the repair of another replica.
    ///
    /// @throws StoreException `GONE` if it is not here, `CORRUPT` if it is damaged here too, `NOT_OPEN` if this
    ///     replica is closed
    public OpenBody body(long bodyId) {
        return StoredBody.openWithoutWaiting(this, bodyId);
    }

    /// Whether this thread holds a lock that a repair would wait for.
    public boolean blocksRepairs() {
        return state.isHeldByCurrentThread() || (life.getReadHoldCount() > 0 && life.hasQueuedThreads());
    }

    /// Keeps index and segments from being closed or replaced until the lock is given back.
    ///
    /// @throws StoreException `NOT_OPEN` if they are closed
    public HeldLock use() {
        HeldLock using = HeldLock.take(life.readLock());
        if (index == null) {
            using.close();
            throw new StoreException(Kind.NOT_OPEN, "the storage group is closed on this node");
        }
        return using;
    }

    /// As [#use], for work that has begun with this index.
    ///
    /// @throws StoreException `NOT_OPEN` if the replica was closed or replaced
    public HeldLock use(Index expected) {
        HeldLock using = use();
        if (index != expected) {
            using.close();
            throw new StoreException(Kind.NOT_OPEN, "the replica was replaced by a snapshot");
        }
        return using;
    }

    public Index index() {
        return index;
    }

    public StoreMemory memory() {
        return memory;
    }

    public HotRows hotRows() {
        return hotRows;
    }

    public Segments segments() {
        return segments;
    }

    public Views views() {
        return views;
    }

    public KnownMailboxes knownMailboxes() {
        return knownMailboxes;
    }

    public PublicReads publicReads() {
        return publicReads;
    }

    public StoreSettings settings() {
        return settings;
    }

    public Path folder() {
        return folder;
    }

    /// By which rules actions are applied.
    public int level() {
        return meta.level;
    }

    /// Under `state`, or to read what never changes again.
    public Meta meta() {
        return meta;
    }

    /// Writes changes of local rows in one batch; under `state`.
    public void writeLocal(Transaction rows) {
        rows.gather();
        noteSegment(meta);
        rows.commit(meta);
    }

    /// Changes rows in one batch, outside the log and the digest.
    public void overwrite(Consumer<Work> change) {
        try (var _ = use();
                var _ = HeldLock.take(state);
                Transaction rows = new Transaction(index, hotRows)) {
            Work work = new Work(index, segments, rows, meta.copy(), meta.applied.index(), _ -> false);
            change.accept(work);
            commit(work);
            closeSegmentIfFull();
        }
    }

    /// In a working copy: takes over the position and counters of the replica whose rows it now has.
    public void adopt(Meta source) {
        Meta next = source.copy();
        next.segmentLive = meta.segmentLive;
        meta = next;
    }

    public Ancestry ancestry() {
        return StoreSource.of(this).readView(Ancestry::read);
    }

    public Gate gate() {
        return gate;
    }

    /// Who opened the storage group last, if anybody did.
    public Optional<OpenedBy> openedBy() {
        return Optional.ofNullable(openedBy);
    }

    public TouchedMailboxes touched() {
        return touched;
    }

    public Watchers watchers() {
        return watchers;
    }
}
