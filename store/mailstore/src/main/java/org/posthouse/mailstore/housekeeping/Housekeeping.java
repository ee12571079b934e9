package org.posthouse.mailstore.housekeeping;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.Processors;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreLog;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.apply.Expiry;
import org.posthouse.mailstore.derived.Summarizer;
import org.posthouse.mailstore.index.KeyJournal;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.Meta;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.service.StoreService;
import org.posthouse.replication.HeldLock;

/// What a storage group does beside its work: on the owner, `Expire` entries; on every replica, compaction, scrubbing
/// and summaries. Driven by [#tick], which its caller calls about every second with its monotonic clock, and which
/// returns at once: the work is done in the background, one round at a time.
public final class Housekeeping implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration EXPIRE_TIMEOUT = Duration.ofSeconds(10);
    private static final int EXPIRE_ROWS_MAX = 1000;
    private static final int EXPIRE_ENTRIES_MAX = 50;
    private static final Duration ROUND_MAX = Duration.ofMinutes(5);
    private static final Duration EXPUNGED_ON_FULL_DISK = Duration.ofMinutes(10);
    private static final Duration SAVE_EVERY = Duration.ofMinutes(1);
    private static final Duration VERIFY_EVERY = Duration.ofSeconds(10);
    private static final Duration FLUSH_EVERY = Duration.ofSeconds(10);
    private static final int FLUSH_BATCHES_MIN = 50;
    private static final int FAILURES_MAX = 5;
    private static final AtomicLong APPLIED_IN_PROCESS = new AtomicLong();

    /// How often and how long.
    ///
    /// @param expireEvery between two `Expire` entries; a minute at most counts well, two minutes are the limit
    /// @param records how long records and staged bodies are kept
    /// @param expunged how long sessions can still read expunged messages and those of deleted mailboxes
    /// @param history how long a client may stay away and still be told what was expunged
    /// @param compactEvery between two looks for garbage
    /// @param scrubBytesPerSecond the lowest rate of scrubbing; 0 turns it off
    /// @param scrubPeriod the longest that a pass should take; zero for no limit
    public record Schedule(
            Duration expireEvery,
            Duration records,
            Duration expunged,
            Duration history,
            Duration compactEvery,
            long scrubBytesPerSecond,
            Duration scrubPeriod) {
        /// Unless the attendant's properties say otherwise.
        public static final Schedule DEFAULT = new Schedule(
                Duration.ofMinutes(1),
                Duration.ofHours(1),
                Duration.ofHours(1),
                Duration.ofDays(30),
                Duration.ofSeconds(30),
                1 << 20,
                Duration.ofDays(14));
    }

    private final StoreService store;
    private final StorageGroup group;
    private volatile Schedule schedule = Schedule.DEFAULT;
    private volatile Retention retention = Retention.NONE;
    private final BooleanSupplier processorsBusy;
    private final AtomicLong appliedByAll;
    private final Compaction compaction;
    private final HousekeepingProgress progress;
    private final SegmentRepair repair;
    private final Scrubber scrubber;
    private final Optional<Summarizer> summarizer;
    private volatile CompletableFuture<Void> round = CompletableFuture.completedFuture(null);
    private boolean closed; // under this
    private volatile long roundNanos; // when the round under way began
    private final AtomicInteger failures = new AtomicInteger(); // in a row
    private volatile String failure = "";

    // of the worker
    private Epoch epoch;
    private long epochNanos;
    private long expiredNanos;
    private long foldersNanos;
    private long savedNanos;
    private long verifiedNanos;
    private long flushedNanos;
    private boolean moreToExpire;
    private boolean crowded;
    private long scrubbedNanos;
    private boolean started;
    private long trimmedAt; // a log index
    private long appliedBefore;
    private long appliedByAllBefore;
    private int yielded; // rounds in a row

    /// For one virtual server's replica, regardless of the machine's load and disk.
    public Housekeeping(StoreService store) {
        this(store, () -> false, new AtomicLong(), () -> CompactionBudget.Space.UNLIMITED);
    }

    /// The same where it shares the processors with mail, that of the process' other replicas too.
    public static Housekeeping besideMail(StoreService store) {
        return new Housekeeping(
                store,
                Processors::busy,
                APPLIED_IN_PROCESS,
                () -> CompactionBudget.Space.of(store.group().folder()));
    }

    /// @param processorsBusy as [Processors#busy]
    /// @param appliedByAll to which each who shares the processors adds the entries that it has applied
    public Housekeeping(
            StoreService store,
            BooleanSupplier processorsBusy,
            AtomicLong appliedByAll,
            Supplier<CompactionBudget.Space> disk) {
        this.store = store;
        this.processorsBusy = processorsBusy;
        this.appliedByAll = appliedByAll;
        this.group = store.group();
        this.progress = new HousekeepingProgress(group.folder());
        CompactionCandidates candidates = new CompactionCandidates(group, progress);
        CompactionBudget budget = new CompactionBudget(disk, group.settings().reserveBytes());
        this.compaction = new Compaction(group, candidates, budget);
        this.repair = new SegmentRepair(group, budget);
        this.scrubber = new Scrubber(group, progress, candidates::addLegacy);
        this.summarizer = group.settings().summaries().map(format -> new Summarizer(store, format));
    }

    /// Goes by another schedule from now on.
    public void follow(Schedule changed) {
        schedule = changed;
    }

    /// Keeps so much deleted mail from now on; to be called before the first [#tick].
    public void retain(Retention changed) {
        retention = changed;
    }

    /// Lets due work be done, unless some is still under way.
    ///
    /// @param monotonicNanos as [Background#nanos]
    /// @param expires whether `Expire` entries may be proposed
    public synchronized void tick(long monotonicNanos, boolean expires) {
        if (closed || busy()) {
            return;
        }
        roundNanos = monotonicNanos;
        CompletableFuture<Void> begun = new CompletableFuture<>();
        round = begun;
        group.settings()
                .background()
                .startHeavy("housekeeping-" + group.folder().getFileName(), () -> {
                    try {
                        work(monotonicNanos, expires);
                        failures.set(0);
                    } catch (StoreException e) {
                        StoreLog.LOG.info("Housekeeping of {} deferred: {}", group.folder(), e.getMessage());
                    } catch (IOException | RuntimeException e) {
                        failure = e.toString();
                        failures.incrementAndGet();
                        StoreLog.LOG.warn("Housekeeping of {} failed, will retry.", group.folder(), e);
                    } finally {
                        begun.complete(null);
                    }
                });
    }

    /// Whether some is under way.
    boolean busy() {
        return !round.isDone();
    }

    /// What is wrong with it: that one round has taken too long, or that several have failed, one after the other.
    ///
    /// @param monotonicNanos as [Background#nanos]
    public Optional<String> trouble(long monotonicNanos) {
        long taken = monotonicNanos - roundNanos;
        if (busy() && taken > ROUND_MAX.toNanos()) {
            return Optional.of("one round of it has taken " + TimeUnit.NANOSECONDS.toSeconds(taken) + " s");
        }
        int inARow = failures.get();
        return inARow < FAILURES_MAX
                ? Optional.empty()
                : Optional.of("it failed " + inARow + " times in a row, last: " + failure);
    }

    /// The same, done when it returns: for tests.
    public void work(long nowNanos, boolean expires) throws IOException {
        if (!started) {
            started = true;
            verifiedNanos = nowNanos - VERIFY_EVERY.toNanos();
            flushedNanos = nowNanos;
            savedNanos = nowNanos;
            scrubbedNanos = nowNanos;
        }
        Schedule now = schedule;
        boolean yields = yields();
        verifyFiles(nowNanos);
        group.settings().repairer().review(nowNanos);
        expire(nowNanos, now, expires);
        try (var _ = HeldLock.take(group.upkeep)) {
            repair.round(nowNanos);
            compaction.round(nowNanos, now.compactEvery, crowded);
        }
        if (nowNanos - savedNanos >= SAVE_EVERY.toNanos()) {
            savedNanos = nowNanos;
            progress.save();
            trimJournal();
        }
        limitReplay(nowNanos);
        long nanos = Math.min(nowNanos - scrubbedNanos, TimeUnit.SECONDS.toNanos(10));
        scrubbedNanos = nowNanos;
        if (yields) {
            return;
        }
        try (var _ = HeldLock.take(group.upkeep)) {
            scrubber.round(now, TimeUnit.SECONDS.toMillis(store.earliestSeconds()), Duration.ofNanos(nanos));
        }
        if (store.hasRoom()) {
            summarizer.ifPresent(Summarizer::run);
        }
    }

    private void verifyFiles(long nowNanos) {
        if (nowNanos - verifiedNanos < VERIFY_EVERY.toNanos()) {
            return;
        }
        verifiedNanos = nowNanos;
        try (var _ = group.use()) {
            progress.verify();
            group.segments().damaged().verify();
        }
    }

    private void trimJournal() {
        long applied = group.applied().index();
        if (applied == trimmedAt || !store.hasRoom()) {
            return;
        }
        trimmedAt = applied;
        try (var _ = group.use()) {
            KeyJournal.trim(group.index(), applied, group.state);
        }
    }

    /// Flushes the index before its memtable is full. After a crash, the thousands of entries that fit there would be
    /// applied again, by code that is not compiled yet.
    private void limitReplay(long nowNanos) {
        if (nowNanos - flushedNanos < FLUSH_EVERY.toNanos() || !store.hasRoom()) {
            return;
        }
        try (var _ = group.use()) {
            if (group.index().unflushedBatches() >= FLUSH_BATCHES_MIN) {
                flushedNanos = nowNanos;
                group.index().flush(true);
            }
        }
    }

    /// Whether this round leaves the processors to the mail that comes in.
    private boolean yields() {
        long applied = group.applied().index();
        long byAll = appliedByAll.addAndGet(applied - appliedBefore);
        crowded = byAll != appliedByAllBefore && processorsBusy.getAsBoolean();
        appliedBefore = applied;
        appliedByAllBefore = byAll;
        yielded = crowded ? (yielded + 1) % Processors.SLOWER : 0;
        return yielded > 0;
    }

    private void expire(long nowNanos, Schedule by, boolean may) {
        Epoch current = group.gate().epoch().orElse(null);
        if (current == null || !current.equals(epoch)) {
            // Counting begins at the first look after this node's `Open` was applied: late, never early.
            epoch = current;
            epochNanos = nowNanos;
            expiredNanos = nowNanos;
            foldersNanos = nowNanos;
            return;
        }
        boolean due = nowNanos - expiredNanos >= by.expireEvery.toNanos();
        if (!may || !(due || (moreToExpire && yielded == 0))) {
            return;
        }
        moreToExpire = false;
        if (nowNanos - foldersNanos >= by.expireEvery.toNanos()) {
            foldersNanos = nowNanos;
            for (Action.Remove old : PublicExpiry.due(store, store.earliestSeconds())) {
                Action.Expunged _ = store.execute(CommandId.NONE, old, EXPIRE_TIMEOUT);
            }
        }
        if (!store.source().read(Expiry::anything)) {
            return;
        }
        if (due) {
            expiredNanos = nowNanos;
        }
        Retention kept = retention;
        boolean full = kept.shortBytes() > 0 || !store.hasRoom();
        Duration expunged =
                full && by.expunged.compareTo(EXPUNGED_ON_FULL_DISK) > 0 ? EXPUNGED_ON_FULL_DISK : by.expunged;
        // Rounds that work off a backlog must not purge for the same shortage again.
        for (Action.Purge purge : duePurges(due ? kept : new Retention(kept.time(), kept.userBytes(), 0))) {
            Action.Done _ = store.execute(CommandId.NONE, purge, EXPIRE_TIMEOUT);
        }
        long elapsed = TimeUnit.NANOSECONDS.toMillis(nowNanos - epochNanos);
        for (int i = 0; i < EXPIRE_ENTRIES_MAX; i++) {
            if (!store.expire(epoch, elapsed, by.records, expunged, by.history, EXPIRE_ROWS_MAX, EXPIRE_TIMEOUT)) {
                return;
            }
        }
        moreToExpire = true;
    }

    private List<Action.Purge> duePurges(Retention kept) {
        boolean room = store.hasRoom();
        try (var _ = group.use()) {
            List<Action.Purge> due = (room ? kept : Retention.NONE)
                    .due(group.index(), Meta.decode(group.index().get(Keys.meta())).elapsedMillis);
            if (!due.isEmpty() && (!room || kept.shortBytes() > 0)) {
                StoreLog.LOG.warn("Deleted mail in {} is purged early: a disk is nearly full.", group.folder());
            }
            return due;
        }
    }

    /// How far scrubbing is; returns at once.
    public ScrubStatus scrub() {
        return scrubber.status();
    }

    /// Waits for the work under way, 30 s at most. Does not interrupt it: an interrupt closes files.
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        group.settings().background().await(round, CLOSE_TIMEOUT);
        group.settings().repairer().forget();
        if (busy()) {
            StoreLog.LOG.warn("Housekeeping of {} is still busy.", group.folder());
        } else {
            progress.save();
        }
    }
}
