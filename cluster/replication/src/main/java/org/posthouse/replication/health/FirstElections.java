package org.posthouse.replication.health;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// Staggers the elections of replicas that have just been opened. Many at once starve each other's new leaders, which
/// then lose their groups again. So they take turns to stand; meanwhile they vote, and follow any leader.
///
/// A replica that has known a working leader is never held back again, so failovers are not staggered.
public final class FirstElections {
    /// A replica that has just been opened. No method may block.
    public interface Starter {
        /// Whether it runs and has never known a leader that has committed an entry.
        boolean leaderless();

        /// Keeps it from standing, for as long as this is repeated.
        void holdBack();

        /// Lets it stand.
        void release();
    }

    private final int few;
    private final Supplier<Duration> gap;
    private final Duration turn;
    private final Deque<Starter> waiting = new ArrayDeque<>(); // under this, as all below
    private final Map<Starter, Long> standingSince = new LinkedHashMap<>();
    private long lastTurnNanos;
    private boolean watched;

    /// @param few so many need not wait for each other
    /// @param gap between the beginnings of two turns, as of now
    /// @param turn after this long, one that has found no majority goes to the end of the queue
    public FirstElections(int few, Supplier<Duration> gap, Duration turn) {
        this.few = few;
        this.gap = gap;
        this.turn = turn;
    }

    /// Queues a replica, for [#watch].
    public synchronized void add(Starter starter) {
        waiting.add(starter);
    }

    /// Has a thread give out turns until no replica is left. Returns at once.
    ///
    /// @param every well below the election timeout
    public synchronized void watch(Duration every) {
        if (!watched) {
            watched = true;
            Thread.ofPlatform().daemon().name("first-elections").start(() -> {
                while (step(System.nanoTime())) {
                    LockSupport.parkNanos(every.toNanos());
                }
            });
        }
    }

    /// @return whether any replica is left
    synchronized boolean step(long nowNanos) {
        for (var turns = standingSince.entrySet().iterator(); turns.hasNext(); ) {
            Map.Entry<Starter, Long> each = turns.next();
            if (!each.getKey().leaderless() || nowNanos - each.getValue() >= turn.toNanos()) {
                waiting.add(each.getKey());
                turns.remove();
            }
        }
        for (var queued = waiting.iterator(); queued.hasNext(); ) {
            Starter each = queued.next();
            if (!each.leaderless()) {
                each.release();
                queued.remove();
            }
        }
        while (!waiting.isEmpty() && isTurnDue(nowNanos)) {
            lastTurnNanos = nowNanos;
            waiting.element().release();
            standingSince.put(waiting.remove(), nowNanos);
        }
        waiting.forEach(Starter::holdBack);
        watched = !standingSince.isEmpty();
        return watched;
    }

    private boolean isTurnDue(long nowNanos) {
        return standingSince.size() + waiting.size() <= few
                || standingSince.isEmpty()
                || nowNanos - lastTurnNanos >= gap.get().toNanos();
    }
}
