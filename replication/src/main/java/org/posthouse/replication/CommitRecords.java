package org.posthouse.replication;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Has a leader note in its log how far that is committed, which [LogInspector] and [Recovery] read there. Ratis does
/// so after each commit, at the price of a second flush for each write. Here a record is followed by a pause, and one
/// more stands for all commits of that.
final class CommitRecords {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ScheduledExecutorService timer;
    private final Runnable record;
    private final AtomicBoolean due = new AtomicBoolean();
    private volatile long pausedUntil = System.nanoTime();

    /// @param record appends one; waits while the log's queue is full
    CommitRecords(ScheduledExecutorService timer, Runnable record) {
        this.timer = timer;
        this.record = record;
    }

    /// An entry that is no such record was committed.
    void committed() {
        if (!due.get() && System.nanoTime() - pausedUntil >= 0) {
            write();
        } else {
            later();
        }
    }

    /// Has one written within a pause.
    void later() {
        if (!due.get() && due.compareAndSet(false, true)) {
            var _ = timer.schedule(
                    () -> Thread.ofVirtual().name("commit-record").start(() -> {
                        due.set(false);
                        write();
                    }),
                    PAUSE.toNanos(),
                    TimeUnit.NANOSECONDS);
        }
    }

    private void write() {
        pausedUntil = System.nanoTime() + PAUSE.toNanos();
        record.run();
    }
}
