package org.posthouse.fulltext;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import org.posthouse.mailstore.Bodies;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.OpenMessage;
import org.posthouse.mailstore.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings a text index into agreement with the bodies of a store. Used by one thread.
final class TextKeeper {
    private static final int BODIES_AT_ONCE = 512;
    /// How far behind the newest number one may come into being that was sent ahead.
    private static final int LATE_BODIES = 1_000;
    /// Text beyond which a message is read whenever it is searched: its words would be as long as itself.
    private static final int TEXT_CHARS_MAX = 16 << 20;

    /// Processor time for one message, of which a long one takes a second. What takes longer is read when searched.
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(TextKeeper.class);

    private final Bodies bodies;
    private final TextIndex index;
    private final IndexPace pace;
    private final Duration commitEvery;
    private final LongSupplier clockNanos;
    private final Set<Long> told = new HashSet<>(); // bodies of which the log says that they are not read yet
    private final Gatherer header = new Gatherer();
    private final Gatherer rest = new Gatherer();
    private long highest;
    private long added;
    private long committedNanos = System.nanoTime();
    private long untilNanos; // on the clock: for the message at hand

    /// @param index that nobody else writes to
    /// @param commitEvery how much time's work may be lost
    TextKeeper(Bodies bodies, TextIndex index, IndexPace pace, Duration commitEvery) {
        this(bodies, index, pace, commitEvery, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    }

    /// @param clockNanos by which a message takes too long
    TextKeeper(Bodies bodies, TextIndex index, IndexPace pace, Duration commitEvery, LongSupplier clockNanos) {
        this.bodies = bodies;
        this.index = index;
        this.pace = pace;
        this.commitEvery = commitEvery;
        this.clockNanos = clockNanos;
    }

    /// How many bodies were put into the index.
    long added() {
        return added;
    }

    /// Takes in what is new.
    ///
    /// @return false if it was stopped before it was through; the index is to be closed then
    boolean catchUp() throws IOException {
        return compare(Math.max(0, highest - LATE_BODIES));
    }

    /// Takes in what is missing, drops what died, and does anew what is another body than it was.
    ///
    /// @return as [#catchUp]
    boolean sweep() throws IOException {
        return compare(0);
    }

    private boolean compare(long from) throws IOException {
        pace.begin();
        long after = from;
        boolean more = true;
        while (more) {
            List<KeptBody> kept = bodies.kept(after, BODIES_AT_ONCE);
            more = kept.size() == BODIES_AT_ONCE;
            long last = more ? kept.getLast().bodyId() : Long.MAX_VALUE;
            SortedMap<Long, Long> known = index.marks(after, last);
            for (KeptBody body : kept) {
                Long mark = known.remove(body.bodyId());
                if (mark == null || mark != mark(body)) {
                    add(body, mark != null);
                }
                highest = Math.max(highest, body.bodyId());
                pace.worked();
                if (pace.stopping()) { // at once: making findable what was read so far takes a while
                    return false;
                }
            }
            index.remove(known.keySet());
            index.refresh();
            after = last;
            commitIfDue(); // making all of it anew may take days
        }
        return true;
    }

    /// Brings to disk what was done, if it is time.
    void commitIfDue() throws IOException {
        if (System.nanoTime() - committedNanos >= commitEvery.toNanos()) {
            index.commit(); // nothing where nothing has changed
            committedNanos = System.nanoTime();
        }
    }

    private static long mark(KeptBody body) {
        return body.length() << 32 ^ (body.crc32c() & 0xffffffffL);
    }

    private void add(KeptBody body, boolean replaces) throws IOException {
        switch (gather(body.bodyId())) {
            case WHOLE -> index.add(body.bodyId(), mark(body), replaces, header.tokens, rest.tokens);
            case TOO_MUCH, SET_ASIDE -> index.addUnsure(body.bodyId(), mark(body), replaces);
            case UNREADABLE -> {
                return;
            }
        }
        added++;
    }

    private enum Gathered {
        WHOLE,
        TOO_MUCH,
        SET_ASIDE,
        UNREADABLE
    }

    /// Whatever is wrong with one message, the others are indexed.
    private Gathered gather(long body) {
        header.clear();
        rest.clear();
        untilNanos = clockNanos.getAsLong() + LONGEST.toNanos();
        try (OpenMessage message = new OpenMessage(bodies, body)) {
            boolean whole = TextSearch.walkHeaders(message.headers(), header) && TextSearch.walkBody(message, rest);
            if (!whole && late()) {
                return setAside(body, "it takes longer than " + LONGEST.toSeconds() + " s", null);
            }
            return whole ? Gathered.WHOLE : Gathered.TOO_MUCH;
        } catch (StoreException e) {
            if (e.kind() == StoreException.Kind.GONE) {
                return Gathered.UNREADABLE; // as most that leave the queue: nothing to tell, or to look for
            }
            if (e.kind() != StoreException.Kind.CORRUPT) {
                throw e;
            }
            return unreadable(body, e);
        } catch (IOException e) {
            return unreadable(body, e);
        } catch (RuntimeException | StackOverflowError | AssertionError e) { // our mistake
            return setAside(body, e.toString(), e);
        }
    }

    private boolean late() {
        return clockNanos.getAsLong() > untilNanos;
    }

    private Gathered setAside(long body, String why, Throwable cause) {
        LOG.warn(
                "The message at {} is left out of the text index and read whenever it is searched: {}",
                bodies.whereabouts(body),
                why,
                cause);
        return Gathered.SET_ASIDE;
    }

    /// It is tried again with the next sweep; whoever searches it is told then what is wrong.
    private Gathered unreadable(long body, Exception e) {
        if (told.add(body)) {
            LOG.warn(
                    "The message at {} cannot be read and is not in the text index yet: {}",
                    bodies.whereabouts(body),
                    e.toString());
        }
        return Gathered.UNREADABLE;
    }

    /// Gathers words as long as there is not too much of them.
    private final class Gatherer implements TextSearch.Sink {
        final Tokens tokens = new Tokens();
        private long chars;

        void clear() {
            tokens.clear();
            chars = 0;
        }

        @Override
        public boolean take(char[] folded, int length) {
            tokens.add(folded, 0, length);
            chars += length;
            return chars <= TEXT_CHARS_MAX && !tokens.tooMany() && !late();
        }

        @Override
        public void end() {
            tokens.end();
        }
    }
}
