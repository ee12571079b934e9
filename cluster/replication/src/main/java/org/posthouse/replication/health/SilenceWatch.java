package org.posthouse.replication.health;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.posthouse.replication.HostedGroup;
import org.posthouse.replication.RaftLimits;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has this process succeed leaders that have fallen silent, in all groups in which it is the one to do so.
///
/// Ratis' follower looks only when a whole random timeout is over, and then sleeps another: it notices a leader
/// that is lost after one to four shortest timeouts, 2.25 on average. The spread is there so that not all stand at
/// once; but here one is named ([Succession]), and this thread has it ask the others after one and a half. It
/// elects nobody that the others would not: they must have heard nothing for the shortest timeout themselves.
/// Ratis' own timeouts run on, for when the successor is lost too.
public final class SilenceWatch {
    private static final Logger LOG = LoggerFactory.getLogger(SilenceWatch.class);
    private static final long LOOK_MILLIS_MIN = 2;
    private static final long LOOK_MILLIS_MAX = 50;

    private final Supplier<Iterable<HostedGroup>> groups;
    private final Silence silence;
    private final Thread thread;
    private final long electionMillis;

    /// Until when ([System#nanoTime]) a group's leader cannot have been silent for too long.
    private final Map<HostedGroup, Long> due = new WeakHashMap<>();

    private volatile boolean stopped;

    private SilenceWatch(Supplier<Iterable<HostedGroup>> groups, RaftLimits limits) {
        this.groups = groups;
        this.electionMillis = limits.electionMin().toMillis();
        this.silence =
                new Silence(limits.silence().toMillis(), limits.electionMin().toMillis() / 6, System.nanoTime());
        // A platform thread: native calls elsewhere may hold all carriers of virtual threads for a while.
        thread = Thread.ofPlatform().daemon().name("silence-watch").unstarted(this::run);
    }

    public static SilenceWatch start(Supplier<Iterable<HostedGroup>> groups, RaftLimits limits) {
        SilenceWatch watch = new SilenceWatch(groups, limits);
        watch.thread.start();
        return watch;
    }

    public void stop() {
        stopped = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        long pause = LOOK_MILLIS_MAX;
        while (!stopped) {
            long meant = System.nanoTime() + pause * 1_000_000;
            LockSupport.parkNanos(pause * 1_000_000);
            silence.woke(meant, System.nanoTime());
            pause = LOOK_MILLIS_MAX;
            for (HostedGroup group : groups.get()) {
                try {
                    pause = Math.min(pause, lookIfDue(group));
                } catch (RuntimeException e) {
                    LOG.warn("{}: leader liveness check failed", group.group(), e);
                }
            }
            pause = Math.max(pause, LOOK_MILLIS_MIN);
        }
    }

    private long lookIfDue(HostedGroup group) {
        long now = System.nanoTime();
        long left = (due.getOrDefault(group, now) - now) / 1_000_000;
        if (left < LOOK_MILLIS_MAX) { // Early: a leader that was heard meanwhile then costs no wake-up of its own.
            left = look(group);
            due.put(group, now + left * 1_000_000);
        }
        return left;
    }

    /// @return when to look again, in milliseconds
    private long look(HostedGroup group) {
        Optional<Succession> succession = group.succession();
        OptionalLong silent = succession.map(Succession::leaderSilentMillis).orElse(OptionalLong.empty());
        if (silent.isEmpty()) {
            return electionMillis; // it becomes the successor only by hearing from a leader
        }
        long left = silence.leftMillis(silent.getAsLong(), System.nanoTime());
        if (left > 0) {
            return left;
        }
        succession.get().succeedSilent();
        return LOOK_MILLIS_MAX;
    }
}
