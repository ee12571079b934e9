package org.posthouse.jobs;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a feature's jobs on this node. It has no queue: the feature keeps offering what its stored state shows as
/// unfinished. Thread-safe; no job is called under its lock.
public final class JobRunner {
    private static final Logger LOG = LoggerFactory.getLogger(JobRunner.class);

    private final String name;
    private final LongSupplier millis;
    private final Executor threads;
    private final Map<String, BackgroundJob> running = new ConcurrentHashMap<>();
    private final Map<String, Long> due = new HashMap<>(); // a running job's is MAX_VALUE, unless it was woken
    private final Map<String, Integer> occupied = new HashMap<>(); // by lane

    /// Limits how many jobs of one sort run at once.
    public record Lane(String name, int jobsMax) {}

    /// Product code gets its runners from [Background].
    public JobRunner(String name, LongSupplier millis, Executor threads) {
        this.name = name;
        this.millis = millis;
        this.threads = threads;
    }

    /// Whether the job is neither running nor pausing, and the lanes have room.
    public synchronized boolean ready(String key, Lane... lanes) {
        Long at = due.get(key);
        return !running.containsKey(key) && (at == null || at <= millis.getAsLong()) && haveRoom(lanes);
    }

    /// Starts a run if the job is [#ready].
    public void offer(String key, BackgroundJob job, Lane... lanes) {
        Slot slot;
        synchronized (this) {
            if (!ready(key, lanes)) {
                return;
            }
            slot = reserve(lanes).orElseThrow();
            running.put(key, job);
            due.put(key, Long.MAX_VALUE);
        }
        threads.execute(() -> run(key, job, slot));
    }

    private void run(String key, BackgroundJob job, Slot slot) {
        Duration pause = job.retryPause();
        try {
            pause = job.run();
        } catch (IOException | RuntimeException e) {
            LOG.error("{}: {} failed, will retry.", name, key, e);
        } finally {
            synchronized (this) {
                slot.release();
                running.remove(key);
                if (due.remove(key) != null && pause.isPositive()) {
                    postpone(key, pause);
                }
            }
            job.ended();
        }
    }

    /// Pauses a job that is not running.
    public synchronized void postpone(String key, Duration pause) {
        due.put(key, millis.getAsLong() + pause.toMillis());
    }

    /// Drops the job's pause, or the one after its current run. For a job that was changed or removed.
    public synchronized void wake(String key) {
        due.remove(key);
    }

    public void abortUnwanted() {
        running.values().forEach(BackgroundJob::abortIfUnwanted);
    }

    /// Admits work that runs once, for a caller who gets its result. Empty if a lane is full.
    public synchronized Optional<Slot> reserve(Lane... lanes) {
        if (!haveRoom(lanes)) {
            return Optional.empty();
        }
        count(List.of(lanes), 1);
        return Optional.of(new Slot(List.of(lanes)));
    }

    private boolean haveRoom(Lane... lanes) {
        for (Lane lane : lanes) {
            if (occupied.getOrDefault(lane.name, 0) >= lane.jobsMax) {
                return false;
            }
        }
        return true;
    }

    private synchronized void count(List<Lane> lanes, int change) {
        lanes.forEach(lane -> occupied.merge(lane.name, change, Integer::sum));
    }

    /// A place in some lanes, to be used exactly once.
    public final class Slot {
        private final List<Lane> lanes;

        private Slot(List<Lane> lanes) {
            this.lanes = lanes;
        }

        /// The place is free again before the result completes.
        public <R> CompletableFuture<R> run(Supplier<R> work) {
            return CompletableFuture.supplyAsync(work, threads).whenComplete((_, _) -> release());
        }

        private void release() {
            count(lanes, -1);
        }
    }
}
