package org.posthouse.fulltext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.lucene.util.IORunnable;
import org.posthouse.feature.LocalNode;
import org.posthouse.fulltext.IndexLookup.Asked;
import org.posthouse.fulltext.documents.DocumentParser;
import org.posthouse.fulltext.documents.ParserUnavailableException;
import org.posthouse.jobs.Background;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.service.Bodies;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.replication.Durable;
import org.posthouse.replication.HeldLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The text index of one virtual server, kept up on every node that has a replica: a thread follows the store, and
/// searches ask. A change of owner does not touch it. Nothing waits for it: a search reads what is not indexed yet.
///
/// **What is trusted.** A body's id stands for the same bytes within a lineage ([Bodies#lineage]). Until a record has
/// been compared with the store in the current lineage, each search compares its mark before using it.
///
/// **What it costs.** The thread works half of the time at most, and less when others need the processors
/// ([IndexPace]), unless a move waits for it. It is closed as it was committed last: about a minute's work is
/// done again.
///
/// **Attachments** have a second index of this class, with its own thread, so that no parser delays the first. It
/// stays behind the first, which tells it the bodies without documents.
///
/// **Other replicas** stay behind the owner, and fetch what it has derived ([DerivedFetch]).
///
/// The work runs on one heavy thread, which is never interrupted: that would close Lucene's files.
public final class FullText implements AutoCloseable {
    private static final Duration COMMIT_EVERY = Duration.ofMinutes(1);
    private static final Duration GATHERING = Duration.ofSeconds(5);
    private static final Duration TRY_AGAIN_AFTER = Duration.ofSeconds(1);
    private static final Duration UNUSED_PAUSE_MAX = Duration.ofSeconds(10);
    private static final Duration HELD_PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration FAILED_AGAIN_AFTER = Duration.ofMinutes(10);
    private static final Duration START_DELAY = Duration.ofSeconds(10);
    private static final Duration CLOSED_WITHIN = Duration.ofSeconds(2);
    private static final Duration OPENED_WITHIN = Duration.ofSeconds(30);
    private static final String ATTACHMENTS = "+attachments";
    private static final int NEWS_BODIES = 1_000;
    /// A search reads so many bodies in a few milliseconds.
    private static final int READY_PENDING_MAX = 32;
    private static final Logger LOG = LoggerFactory.getLogger(FullText.class);

    private final String name;
    private final Path folder;
    private final Bodies bodies;
    private final BooleanSupplier unwanted;
    private final IndexSpace space;
    private final Duration gathering;
    private final Duration startDelay;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Background background;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final AtomicBoolean begun = new AtomicBoolean();
    private final DerivedCache derived = new DerivedCache();
    /// Each ends with why its wipe has failed, or with `""`.
    private final Queue<CompletableFuture<String>> wipes = new ConcurrentLinkedQueue<>();

    // These seven are set before it begins.
    private IndexPace pace;
    private String subject = "text";
    private String format = TextIndex.FORMAT;
    private Function<TextIndex, Indexer> indexer;
    private FullText attachments;
    private DerivedFetch.Owner owner = (_, _) -> Optional.empty();
    private LongSupplier reachedHere = () -> Long.MAX_VALUE;
    private volatile CompletableFuture<Void> wake = new CompletableFuture<>();
    private volatile boolean closed;
    private volatile boolean nudged;
    private volatile boolean working;
    private volatile boolean resumed; // The text index has ended a round.
    private volatile boolean behind = true;
    private volatile Asked asked;
    private volatile Throwable damage;
    private long failedAtNanos; // of the thread, 0 for never
    private boolean tight; // of the thread
    private boolean stalled; // of the thread

    /// @param name of the virtual server, for the log
    /// @param folder of the index; this process' own
    /// @param unwanted whether this node is to have no index, which is then deleted; see [#review]
    public FullText(String name, Path folder, MailStore store, Background background, BooleanSupplier unwanted) {
        this(name, folder, store.bodies(), background, unwanted, IndexSpace.of(folder), GATHERING, START_DELAY);
    }

    /// Makes an index of an open replica, which is always wanted.
    ///
    /// @param gathering how long it waits for more after something was applied
    /// @param startDelay how long it leaves the processors to a replica that has just opened
    public FullText(String name, Path folder, MailStore store, Duration gathering, Duration startDelay) {
        this(
                name,
                folder,
                store.bodies(),
                store.source().runtime().background(),
                () -> false,
                IndexSpace.of(folder),
                gathering,
                startDelay);
    }

    FullText(
            String name,
            Path folder,
            Bodies bodies,
            Background background,
            BooleanSupplier unwanted,
            IndexSpace space,
            Duration gathering,
            Duration startDelay) {
        this.name = name;
        this.folder = folder;
        this.bodies = bodies;
        this.unwanted = unwanted;
        this.space = space;
        this.gathering = gathering;
        this.startDelay = startDelay;
        this.background = background;
        this.pace = new IndexPace(IndexPace.threadTime(), this::rest, this::stopping);
        this.indexer = index -> new BodyIndexer(bodies, index, derived);
    }

    /// Also keeps an index of attached documents. To be called before [#begin].
    ///
    /// @param off whether that index is to be deleted; see [#review]
    public FullText withAttachments(DocumentParser parser, BooleanSupplier off) {
        BooleanSupplier either = () -> unwanted.getAsBoolean() || off.getAsBoolean();
        attachments =
                new FullText(name, attachmentsFolder(folder), bodies, background, either, space, gathering, startDelay);
        // Its work is done in the parser's process.
        attachments.pace = new IndexPace(background::nanos, attachments::rest, attachments::stopping);
        attachments.subject = "attachment";
        attachments.format = TextIndex.ATTACHMENTS_FORMAT;
        attachments.reachedHere = derived::reached;
        attachments.indexer = index -> new AttachmentIndexer(
                bodies, index, attachments.derived, derived, parser, () -> closed || either.getAsBoolean());
        return this;
    }

    /// Fetches what the owner has derived, while that is another node. To be called last before [#begin].
    public FullText fetchingOn(LocalNode node) {
        owner = DerivedCall.owner(node, name, false);
        attachments().ifPresent(index -> index.owner = DerivedCall.owner(node, name, true));
        return this;
    }

    DerivedCache derived() {
        return derived;
    }

    /// Has it ask at once whether it is still wanted, or is wanted again. While idle it asks only now and then.
    public void review() {
        wake.complete(null);
        attachments().ifPresent(FullText::review);
    }

    /// Says whether this node is about to take the virtual server over. If so, the index opens at once, and does not
    /// yield to mail.
    public void hurry(boolean wanted) {
        pace.hurry(wanted);
        wake.complete(null);
    }

    /// Whether searches would read hardly more here than on the owner, or no work could change that.
    public boolean ready() {
        return !behind;
    }

    /// Not inside the other, which earlier releases could then not delete.
    private static Path attachmentsFolder(Path folder) {
        return folder.resolveSibling(folder.getFileName() + ATTACHMENTS);
    }

    public Optional<FullText> attachments() {
        return Optional.ofNullable(attachments);
    }

    /// The virtual servers that have an index in a folder.
    public static List<String> namesIn(Path parent) throws IOException {
        return (Files.exists(parent) ? Durable.list(parent) : List.<Path>of())
                .stream()
                        .map(index -> index.getFileName().toString().replace(ATTACHMENTS, ""))
                        .distinct()
                        .toList();
    }

    /// Deletes an index that is not kept any more.
    public static void delete(Path folder) throws IOException {
        TextIndex.delete(folder);
        TextIndex.delete(attachmentsFolder(folder));
    }

    /// Returns once no file of this index, or of that of attachments, has anything of a body that was removed before.
    ///
    /// @throws IOException if an index does not open, or the disk has no room to rewrite it
    public void wipe() throws IOException {
        var done = new CompletableFuture<String>();
        wipes.add(done);
        wake.complete(null);
        long openNanos = background.nanos();
        while (!done.isDone()) {
            openNanos = asked == null ? openNanos : background.nanos();
            if (Files.notExists(folder)) {
                done.complete("");
            } else if (closed || background.nanos() - openNanos > OPENED_WITHIN.toNanos()) {
                done.complete("it is not open");
            }
            background.await(done, TRY_AGAIN_AFTER);
        }
        wipes.removeIf(CompletableFuture::isDone);
        if (!done.join().isEmpty()) {
            throw new IOException("the " + subject + " index of " + name + " cannot be wiped: " + done.join());
        }
        if (attachments != null) {
            attachments.wipe();
        }
    }

    /// Keeps the index from now on, whenever this node has a replica.
    public void begin() {
        if (!closed && begun.compareAndSet(false, true)) {
            background.startHeavy(name + " " + subject + " index", () -> {
                try {
                    run();
                } finally {
                    ended.complete(null);
                }
            });
            attachments().ifPresent(FullText::begin);
        }
    }

    /// Ends it for good, and waits a little until its files are closed.
    @Override
    public void close() {
        closed = true;
        wake.complete(null);
        attachments().ifPresent(FullText::close);
        if (begun.get()) {
            background.await(ended, CLOSED_WITHIN);
        }
    }

    private boolean stopping() {
        return closed;
    }

    // ---- asking

    /// Starts a search. A body that is not in the index is said to be unknown.
    ///
    /// @param check called now and then; what it throws ends the search
    /// @return empty where all messages have to be read
    Optional<Matches> find(TextQuery query, Runnable check) {
        return query.isEmpty() ? Optional.empty() : lookup().map(lookup -> lookup.matches(query, check));
    }

    /// @return empty while the index is not open
    Optional<IndexLookup> lookup() {
        return Optional.ofNullable(asked).map(now -> new IndexLookup(now, bodies, this::damaged));
    }

    private void damaged(Throwable failure) {
        asked = null;
        damage = failure;
        wake.complete(null);
    }

    /// Waits until everything that was applied before this call is in the index.
    ///
    /// @return false if it is not in time
    public boolean awaitCaughtUp(Duration within) throws InterruptedException {
        long left = within.toNanos();
        try (var _ = HeldLock.take(lock)) {
            while ((nudged || working || asked == null) && left > 0) {
                left = changed.awaitNanos(left);
            }
            return left > 0;
        }
    }

    // ---- keeping it

    /// On the thread that applies entries.
    private void applied() {
        pace.busy();
        if (!nudged) {
            nudged = true;
            wake.complete(null);
        }
    }

    private void run() {
        long usedNanos = background.nanos();
        while (!closed) {
            try {
                if (unwanted.getAsBoolean()) {
                    behind = false;
                    discard();
                } else if (hasReplica()) {
                    behind = true;
                    rest(startDelay, () -> pace.hurried() || !wipes.isEmpty());
                    keep();
                    usedNanos = background.nanos();
                }
                boolean recent = background.nanos() - usedNanos < COMMIT_EVERY.toNanos();
                park(background.untilPoll(recent ? TRY_AGAIN_AFTER : UNUSED_PAUSE_MAX));
            } catch (StoreException e) {
                usedNanos = background.nanos();
                LOG.debug("{}: {} indexing deferred, store unavailable: {}", name, subject, e.getMessage());
                rest(TRY_AGAIN_AFTER);
            } catch (TextIndex.InUseException e) {
                LOG.debug("{}: the {} index is locked, will retry: {}", name, subject, e.getMessage());
                rest(TRY_AGAIN_AFTER);
            } catch (IOException | RuntimeException | InternalError | AssertionError e) { // errors as above
                failed(e);
            }
        }
    }

    private void discard() throws IOException {
        if (Files.exists(folder)) {
            rest(startDelay); // A node that is starting may still be replaying old settings.
            if (!closed && unwanted.getAsBoolean()) {
                LOG.info("{}: deleting the {} index, which is no longer needed on this node", name, subject);
                TextIndex.delete(folder);
            }
        }
    }

    private boolean hasReplica() {
        try {
            String _ = bodies.lineage();
            return true;
        } catch (StoreException _) {
            return false;
        }
    }

    private void failed(Throwable failure) {
        behind = false;
        if (stopping()) {
            LOG.debug("{}: the {} index was not closed cleanly: {}", name, subject, failure.toString());
            return;
        }
        if (damage == null && !space.mayGrow()) {
            LOG.warn("{}: the {} index failed on a full disk, will retry: {}", name, subject, failure.toString());
            rest(FAILED_AGAIN_AFTER);
            return;
        }
        boolean again = failedAtNanos != 0 && background.nanos() - failedAtNanos < FAILED_AGAIN_AFTER.toNanos();
        failedAtNanos = background.nanos();
        LOG.warn(
                "{}: the {} index in {} cannot be used; rebuilding it{}. Searches do without it until then.",
                name,
                subject,
                folder,
                again ? " in " + FAILED_AGAIN_AFTER.toMinutes() + " minutes" : "",
                failure);
        try {
            TextIndex.delete(folder);
            if (!unwanted.getAsBoolean()) { // Otherwise it may have been deleted under this thread.
                TextIndex.reportRebuild(folder);
            }
        } catch (IOException e) {
            LOG.warn("{}: {} cannot be deleted: {}", name, folder, e.toString());
            again = true;
        }
        if (again) {
            rest(FAILED_AGAIN_AFTER);
        }
    }

    private void keep() throws IOException {
        if (closed || unwanted.getAsBoolean() || !hasReplica()) {
            return;
        }
        damage = null;
        nudged = true;
        try (TextIndex index = TextIndex.open(folder, format, space);
                TextKeeper keeper = new TextKeeper(bodies, index, indexer.apply(index), pace, this::applied)) {
            publish(index, keeper.backlog());
            derived.reached(0);
            follow(index, keeper);
        } finally {
            asked = null;
            derived.clear();
            announce(Long.MAX_VALUE);
        }
    }

    private void follow(TextIndex index, TextKeeper keeper) throws IOException {
        long commitNanos = background.nanos() + COMMIT_EVERY.toNanos();
        long newsAt = 0; // bodies added
        IndexScrubber scrubber = new IndexScrubber(folder, index, background.nanos());
        DerivedFetch fetch = new DerivedFetch(derived, owner, reachedHere);
        IndexWipe wipe = new IndexWipe(bodies, index, keeper, space, wipes);
        while (!closed && !unwanted.getAsBoolean()) {
            keeper.requireOpen();
            if (damage != null) {
                throw new IOException("a search has failed", damage);
            }
            scrub(scrubber);
            boolean due = background.nanos() - commitNanos >= 0;
            if (!nudged && !due && !wipe.wanted()) {
                long now = background.nanos();
                park(Duration.ofNanos(Math.min(commitNanos - now, scrubber.dueNanos() - now)));
                continue;
            }
            working = true;
            nudged = false;
            resumed = false;
            boolean worked = catchUp(keeper, fetch);
            boolean done = keeper.backlog().isEmpty() && !keeper.lacksBlocks();
            stalled &= !worked;
            if (due && worked && hasRoom()) {
                index.refresh();
                attempt(keeper::sweep);
            }
            workOn(wipe);
            if (closed) {
                return;
            }
            announce(keeper.endRound());
            publish(index, keeper.backlog());
            behind = !worked && !tight;
            if (due) {
                derived.expire();
            }
            boolean news = done && keeper.added() >= newsAt;
            if (due || news) {
                keeper.commit();
                commitNanos = background.nanos() + COMMIT_EVERY.toNanos();
            }
            index.showProgress(keeper.backlog().size());
            if (news) {
                newsAt = keeper.added() + NEWS_BODIES;
                LOG.info("{}: the {} index has caught up, {} bodies", name, subject, index.size());
            }
            idle(done);
            if (worked) {
                gather(done);
            } else if (tight) {
                rest(TRY_AGAIN_AFTER);
            }
        }
    }

    /// Wipes for a few seconds, whatever the pace: somebody may be waiting for a receipt.
    private void workOn(IndexWipe wipe) throws IOException {
        long end = background.nanos() + GATHERING.toNanos();
        while (wipe.wanted() && !closed && background.nanos() - end < 0) {
            derived.clear();
            if (!wipe.step()) {
                rest(HELD_PAUSE_MIN);
            }
        }
    }

    /// Lets more mail come, or the owner get on.
    private void gather(boolean done) {
        Duration time = done || gathering.compareTo(HELD_PAUSE_MIN) > 0 ? gathering : HELD_PAUSE_MIN;
        long soonest = background.nanos() + HELD_PAUSE_MIN.toNanos();
        rest(time, () -> resumed || pace.hurried());
        if (pace.hurried()) {
            rest(Duration.ofNanos(soonest - background.nanos()));
        }
    }

    /// Lets those go on who stay behind this index.
    private void announce(long reached) {
        derived.reached(reached);
        attachments().ifPresent(index -> {
            index.resumed = true;
            index.wake.complete(null);
        });
    }

    /// Works on the backlog for a few seconds, newest mail first.
    ///
    /// @return whether nothing is left but what is held back
    private boolean catchUp(TextKeeper keeper, DerivedFetch fetch) throws IOException {
        keeper.poll();
        keeper.release(fetch.release(keeper.backlog(), background.nanos()));
        behind |= keeper.hasWork() && keeper.backlog().size() > READY_PENDING_MAX;
        long end = background.nanos() + GATHERING.toNanos();
        pace.begin();
        while (keeper.hasWork() && !closed && background.nanos() - end < 0 && hasRoom()) {
            if (!attempt(keeper::step)) {
                break;
            }
        }
        while (!keeper.hasWork() && keeper.lacksBlocks() && !closed && background.nanos() - end < 0 && hasRoom()) {
            keeper.makeBlock();
        }
        return !keeper.hasWork();
    }

    /// @return false if the parser of documents was unavailable; the index stays in use, and the work is repeated
    private boolean attempt(IORunnable work) throws IOException {
        try {
            work.run();
            return true;
        } catch (ParserUnavailableException e) {
            if (!closed && !unwanted.getAsBoolean()) {
                if (!stalled) {
                    LOG.warn("{}: {} indexing paused, will retry: {}", name, subject, e.getMessage());
                }
                stalled = true;
                rest(startDelay);
            }
            return false;
        }
    }

    private void publish(TextIndex index, Backlog backlog) throws IOException {
        index.refresh();
        asked = new Asked(index, backlog.lineage(), backlog.comparedUpTo());
    }

    private void scrub(IndexScrubber scrubber) throws IOException {
        try {
            scrubber.step(background.nanos());
        } catch (IOException e) {
            damaged(e);
            throw e;
        }
    }

    /// Tells who waits.
    private void idle(boolean done) {
        try (var _ = HeldLock.take(lock)) {
            working = false;
            if (done) {
                changed.signalAll();
            } else {
                nudged = true; // as far as nothing was done
            }
        }
    }

    private boolean hasRoom() {
        boolean room = space.mayGrow();
        if (!room && !tight) {
            LOG.warn("{}: less than {} MB free, {} indexing paused", name, space.reserveBytes() >> 20, subject);
        }
        tight = !room;
        return room;
    }

    /// Until the time has passed or it is closed.
    private void rest(Duration time) {
        rest(time, () -> false);
    }

    private void rest(Duration time, BooleanSupplier over) {
        long end = background.nanos() + time.toNanos();
        for (long left = time.toNanos(); left > 0 && !closed && !over.getAsBoolean(); left = end - background.nanos()) {
            park(Duration.ofNanos(left));
        }
    }

    /// Waits until it is woken or the time has passed. Callers check their condition afterwards, so no wake-up is lost.
    private void park(Duration most) {
        if (!closed) {
            background.await(wake, most);
            wake = new CompletableFuture<>();
        }
    }
}
