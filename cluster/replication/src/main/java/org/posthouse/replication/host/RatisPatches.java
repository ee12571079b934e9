package org.posthouse.replication.host;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.JvmPauseMonitor;
import org.apache.ratis.util.Timestamp;
import org.posthouse.replication.idle.ReplyExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All reflective access to the internals of Ratis 3.3.0. A patch that fails is logged once and not tried again;
/// Ratis' own code runs instead. Durability and consistency must never depend on a patch.
final class RatisPatches {
    private static final Logger LOG = LoggerFactory.getLogger(RatisPatches.class);

    /// Replaced only by tests.
    static volatile RatisPatches current = new RatisPatches(member -> member.setAccessible(true));

    enum Patch {
        WAKEUP("some writes will take up to 100 ms longer, and followers will use more CPU"),
        CHECKSUM("writing the log will use more CPU"),

        PAUSE_MONITOR("each replica will have one more thread"),
        GROUP_MANAGER("each replica will have one more thread"),
        REPLIES("followers will use more CPU"),
        ELECTION_TIMER("replicas that wait for their first election will use more CPU"),
        LOG_FILE("deleted mail will stay in a log file until that is full"),
        LISTENER_TIMER("a new replica may deadlock when it becomes a voter; if so, kill and restart its node");

        private final String consequence;

        Patch(String consequence) {
            this.consequence = consequence;
        }
    }

    private interface Action {
        void run() throws ReflectiveOperationException;
    }

    final Set<Patch> failed = ConcurrentHashMap.newKeySet();
    private final Consumer<AccessibleObject> opener;

    RatisPatches(Consumer<AccessibleObject> opener) {
        this.opener = opener;
    }

    /// Patches a running server, and checks early that [#stopTimer], [#resetElectionTimer] and [#closeLogFile]
    /// will work.
    ///
    /// @param finishHere see [ReplyExecutor]
    void serverStarted(RaftServer.Division division, ApplyPace pace, Predicate<Runnable> finishHere) {
        attempt(Patch.LISTENER_TIMER, this::stopMethod);
        attempt(Patch.WAKEUP, () -> {
            Object updater = ((Supplier<?>) read(division, "state", "stateMachineUpdater")).get();
            AwaitForSignal before = (AwaitForSignal) read(updater, "awaitForSignal");
            field(updater, "awaitForSignal").set(updater, pace);
            before.signal();
        });
        // It wakes twice a second, and RatisProperties leaves it nothing to do.
        attempt(Patch.PAUSE_MONITOR, () -> ((JvmPauseMonitor) read(division.getRaftServer(), "pauseMonitor")).stop());
        // It has made the server's one group, and no other is ever added.
        attempt(Patch.GROUP_MANAGER, () -> {
            var executor = (Supplier<?>) read(division.getRaftServer(), "implExecutor");
            ((ExecutorService) executor.get()).shutdown();
        });
        attempt(Patch.REPLIES, () -> {
            Field executor = field(division, "serverExecutor");
            executor.set(division, new ReplyExecutor((ExecutorService) executor.get(division), finishHere));
        });
        attempt(Patch.ELECTION_TIMER, () -> followerState(division));
        attempt(Patch.LOG_FILE, () -> read(division.getRaftLog(), "cache", "openSegment"));
    }

    /// Makes a follower's election timeout begin again. Takes no lock.
    void resetElectionTimer(RaftServer.Division division) {
        attempt(Patch.ELECTION_TIMER, () -> {
            Object follower = followerState(division);
            if (follower != null) {
                field(follower, "lastRpcTime").set(follower, Timestamp.currentTime());
            }
        });
    }

    private Object followerState(RaftServer.Division division) throws ReflectiveOperationException {
        return ((AtomicReference<?>) read(division, "role", "followerState")).get();
    }

    /// Installs a [LogChecksum] in the open log file. Call it on the log's writer thread, between entries.
    void replaceChecksum(RaftLog log) {
        attempt(Patch.CHECKSUM, () -> {
            Object file = read(log, "fileLogWorker", "out");
            Field checksum = field(file, "checksum");
            if (!(checksum.get(file) instanceof LogChecksum)) {
                checksum.set(file, new LogChecksum());
            }
        });
    }

    /// Closes the open log file if it has an entry, as Ratis does when it has installed a snapshot.
    void closeLogFile(RaftLog log, long index) {
        attempt(Patch.LOG_FILE, () -> {
            Object cache = read(log, "cache");
            Object writer = read(log, "fileLogWorker");
            Method close = method(writer, "closeLogSegment", LogSegment.class);
            Method roll = method(cache, "rollOpenSegment", boolean.class);
            try (var _ = ((RaftLogBase) log).writeLock()) {
                Object open = read(cache, "openSegment");
                if (((RaftLogBase) log).isOpened()
                        && open != null
                        && (long) read(open, "startIndex") <= index
                        && (long) read(open, "endIndex") >= index) {
                    close.invoke(writer, open);
                    roll.invoke(cache, false);
                }
            }
        });
    }

    private Method method(Object owner, String name, Class<?> parameter) throws NoSuchMethodException {
        Method method = owner.getClass().getDeclaredMethod(name, parameter);
        opener.accept(method);
        return method;
    }

    /// Marks a listener's timer thread as finished; see [ListenerTimer].
    void stopTimer(Thread timer) {
        attempt(Patch.LISTENER_TIMER, () -> {
            if (((CompletableFuture<?>) stopMethod().invoke(timer)).complete(null)) {
                LOG.info("Resolved a deadlock on {}", timer.getName());
            }
        });
    }

    private Method stopMethod() throws ReflectiveOperationException {
        Method stop =
                Class.forName("org.apache.ratis.server.impl.FollowerState").getDeclaredMethod("stopRunning");
        opener.accept(stop);
        return stop;
    }

    private void attempt(Patch patch, Action action) {
        try {
            if (!failed.contains(patch)) {
                action.run();
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            if (failed.add(patch)) {
                LOG.warn("Cannot apply the Ratis patch {}: {} ({})", patch, patch.consequence, e.toString());
            }
        }
    }

    Object read(Object root, String... path) throws ReflectiveOperationException {
        Object value = root;
        for (String name : path) {
            value = field(value, name).get(value);
        }
        return value;
    }

    private Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        opener.accept(field);
        return field;
    }
}
