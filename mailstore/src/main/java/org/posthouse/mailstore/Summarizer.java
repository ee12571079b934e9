package org.posthouse.mailstore;

import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Makes the summaries that a replica lacks, oldest body first, so that a new owner has them before anybody asks. Part
/// of [Housekeeping]: where mail comes faster than its share of the time allows, it catches up later.
/// Also runs the index that is made from them ([AccountIndexing]).
final class Summarizer {
    /// Of each round, so a fiftieth of a processor.
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final int BODIES_AT_ONCE = 32;

    private final StoreService store;
    private final SummaryFormat format;
    private final Optional<AccountIndexing> indexing;
    private long lastBody;

    Summarizer(StoreService store, SummaryFormat format) {
        this.store = store;
        this.format = format;
        this.indexing = format.indexer().map(indexer -> new AccountIndexing(store, indexer));
    }

    /// Goes on for one round.
    void run() {
        long begun = System.nanoTime();
        boolean more;
        do {
            more = next();
        } while (more && System.nanoTime() - begun < ROUND_NANOS);
        indexing.ifPresent(AccountIndexing::run);
    }

    /// @return whether there may be more
    private boolean next() {
        long[] bodies = store.bodies().kept(lastBody, BODIES_AT_ONCE).stream()
                .mapToLong(KeptBody::bodyId)
                .toArray();
        if (bodies.length == 0) {
            return false;
        }
        byte[][] kept = store.summaries().get(bodies);
        SortedMap<Long, byte[]> made = new TreeMap<>();
        for (int i = 0; i < bodies.length; i++) {
            lastBody = bodies[i];
            if (kept[i] == null || !format.current(kept[i])) {
                try {
                    made.put(lastBody, format.make(store, lastBody));
                } catch (IOException | RuntimeException e) {
                    // Whoever reads that message meets the same, and tells. No message may fail all replicas' upkeep.
                    StorageGroup.LOG.debug("body {} gets no summary now", lastBody, e);
                }
            }
        }
        store.summaries().keep(made);
        return bodies.length == BODIES_AT_ONCE;
    }
}
