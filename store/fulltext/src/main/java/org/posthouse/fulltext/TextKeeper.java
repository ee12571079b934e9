package org.posthouse.fulltext;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.service.Bodies;
import org.posthouse.mailstore.service.BodyFeed;

/// Brings a text index into agreement with the bodies of a replica, in bounded steps. Used by one thread.
final class TextKeeper implements AutoCloseable {
    static final int BODIES_AT_ONCE = 256;
    static final int BODIES_PER_SWEEP = 4_096;

    private static final long WINDOW_IDS_MAX = 1L << 40;
    private static final String BACKLOG_KEY = "backlog";
    private static final String SWEPT_KEY = "swept";

    private final Bodies bodies;
    private final TextIndex index;
    private final IndexPace pace;
    private final Indexer indexer;
    private final Backlog backlog;
    private final BlockKeeper blocks;
    private final RemovedBodies removed = new RemovedBodies();
    private final BodyFeed feed;
    private long window;
    private long swept;
    private long compared;
    private long added;
    private long released = Long.MAX_VALUE; // a body id

    /// @param index that nobody else writes to
    /// @param indexer is closed with this
    /// @param applied called after each log entry; returns at once
    TextKeeper(Bodies bodies, TextIndex index, Indexer indexer, IndexPace pace, Runnable applied) {
        this.bodies = bodies;
        this.index = index;
        this.pace = pace;
        this.indexer = indexer;
        this.window = indexer.bodiesAtOnce();
        this.backlog = index.committed(BACKLOG_KEY).map(Backlog::decode).orElseGet(Backlog::new);
        this.blocks = new BlockKeeper(index, backlog);
        this.swept = index.committed(SWEPT_KEY).map(Long::parseLong).orElse(0L);
        this.feed = bodies.feed(applied, removed::add);
    }

    /// How many bodies were put into the index.
    long added() {
        return added;
    }

    Backlog backlog() {
        return backlog;
    }

    /// As [BodyFeed#requireOpen].
    void requireOpen() {
        feed.requireOpen();
    }

    /// Drops removed bodies and puts new ones on the backlog.
    void poll() throws IOException {
        for (long body : removed.drain(backlog)) {
            index.remove(body);
        }
        BodyFeed.Head head = feed.head();
        if (!head.lineage().equals(backlog.lineage())) {
            index.refresh(); // Comparing must see every record of the old lineage.
        }
        backlog.advance(head);
    }

    /// Leaves the bodies above an id in the backlog for now.
    void release(long bodyId) {
        released = bodyId;
    }

    /// Whether the backlog has ids that are released.
    boolean hasWork() {
        return backlog.hasUpTo(released);
    }

    /// Ends a round.
    ///
    /// @return the id up to which others are not to wait for this index; a large message is worth waiting for
    long endRound() {
        long reached = backlog.finishedUpTo(released);
        indexer.reached(reached);
        return reached;
    }

    /// Indexes the newest bodies that are released, of which there must be some.
    void step() throws IOException {
        Backlog.Range range = backlog.newest(window, released);
        long before = compared;
        int atOnce = indexer.bodiesAtOnce();
        long reached = compare(range.first(), range.last(), atOnce);
        if (reached >= range.first()) {
            backlog.remove(range.first(), reached);
        }
        // Deleted mail and restores leave long runs of unused ids.
        window = compared == before && hasWork() ? Math.min(window * 2, WINDOW_IDS_MAX) : atOnce;
    }

    /// Compares the next few bodies of an endless round. That finds damaged records, bodies that were unreadable, and
    /// removals that the feed missed because the index was closed or the replica was filled by a copy.
    void sweep() throws IOException {
        if (backlog.comparedUpTo() == 0) {
            return; // An empty replica that is about to be refilled will need its records again.
        }
        long last = backlog.isEmpty() ? Long.MAX_VALUE : backlog.comparedUpTo();
        long reached = swept < last ? compare(swept + 1, last, BODIES_PER_SWEEP) : last;
        swept = reached == last ? 0 : reached;
        index.refresh();
        blocks.sweep();
    }

    /// Whether a [PostingBlock] may be missing.
    boolean lacksBlocks() {
        return blocks.hasWork();
    }

    void makeBlock() throws IOException {
        blocks.step();
        pace.worked();
    }

    /// @return the id up to which index and store now agree; below `first` if it was stopped
    private long compare(long first, long last, int bodiesMax) throws IOException {
        List<KeptBody> stored = bodies.kept(first - 1, last, bodiesMax);
        long reached = stored.size() == bodiesMax ? stored.getLast().bodyId() : last;
        SortedMap<Long, Long> indexed = index.marks(first, reached, bodiesMax);
        if (indexed.size() == bodiesMax) {
            reached = indexed.lastKey();
        }
        compared += stored.size() + indexed.size();
        for (KeptBody body : stored.reversed()) {
            if (pace.stopping()) {
                return first - 1;
            }
            Long mark = indexed.remove(body.bodyId());
            if (mark != null && mark != WordRecord.mark(body)) {
                index.remove(body.bodyId()); // It is of another body, which a wipe must learn of.
            }
            if (body.bodyId() <= reached && (mark == null || mark != WordRecord.mark(body)) && indexer.index(body)) {
                added++;
            }
            pace.worked();
        }
        for (long gone : indexed.keySet()) {
            index.remove(gone);
        }
        pace.worked();
        return reached;
    }

    /// Saves the index together with what is left to do.
    void commit() throws IOException {
        index.commit(Map.of(BACKLOG_KEY, backlog.encode(), SWEPT_KEY, Long.toString(swept)));
    }

    @Override
    public void close() {
        feed.close();
        indexer.close();
    }
}
