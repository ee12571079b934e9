package org.posthouse.fulltext;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.posthouse.jobs.Background;
import org.posthouse.mailstore.Processors;

/// How fast the text index is made: a little work, then a rest, longer while mail comes in. One thread works.
final class IndexPace {
    private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long REST_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final int RESTS_WHILE_BUSY = 9; // for each unit of work: a tenth of the time is worked

    private final Background background;
    private final Consumer<Duration> rest;
    private final BooleanSupplier stopping;
    private volatile boolean busy;
    private long since;

    /// @param rest waits, unless the work is stopping
    IndexPace(Background background, Consumer<Duration> rest, BooleanSupplier stopping) {
        this.background = background;
        this.rest = rest;
        this.since = background.nanos();
        this.stopping = stopping;
    }

    /// Something else is done here now. Called very often.
    void busy() {
        if (!busy) {
            busy = true;
        }
    }

    /// Work begins: what was before is no work.
    void begin() {
        since = background.nanos();
    }

    /// Called after each bit of work; rests if it is time.
    void worked() {
        long worked = background.nanos() - since;
        if (worked < WORK_NANOS) {
            return;
        }
        long left = restAfter(worked, Processors::busy);
        do { // A long rest ends once no more mail comes in.
            busy = false;
            rest.accept(Duration.ofNanos(Math.min(left, REST_NANOS_MAX)));
            left -= REST_NANOS_MAX;
        } while (left > 0 && busy);
        begin();
    }

    /// The length of the rest that begins now. What was done meanwhile counts for this one only.
    long restAfter(long workedNanos, BooleanSupplier processorsBusy) {
        int slower = busy && processorsBusy.getAsBoolean() ? Processors.SLOWER : 1;
        int rests = busy ? RESTS_WHILE_BUSY : 1;
        busy = false;
        return slower * Math.min(REST_NANOS_MAX, workedNanos * rests);
    }

    /// Whether no more work is wanted.
    boolean stopping() {
        return stopping.getAsBoolean();
    }
}
