package org.posthouse.replication;

import java.lang.reflect.Field;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;

/// What senders and the thread that applies sleep on. Ratis' own forgets a signal that comes just before the wait
/// begins. The entry then waits for the next heartbeat, or 100 ms to be applied, and all later ones wait behind it.
final class Wakeup extends AwaitForSignal {
    private final Semaphore signals = new Semaphore(0);

    Wakeup() {
        super("wakeup");
    }

    /// Gives one to the thread that applies in a server that has started. Ratis has no setting for it.
    ///
    /// @throws IllegalStateException if Ratis is built otherwise than 3.3.0
    static void giveToApplier(RaftServer.Division division) {
        try {
            Object state = field(division, "state").get(division);
            Object updater = ((Supplier<?>) field(state, "stateMachineUpdater").get(state)).get();
            Field signal = field(updater, "awaitForSignal");
            AwaitForSignal before = (AwaitForSignal) signal.get(updater);
            signal.set(updater, new Wakeup());
            before.signal();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this is not the Ratis that Posthouse was made for", e);
        }
    }

    static Field field(Object of, String name) throws NoSuchFieldException {
        Field field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @Override
    public void await() throws InterruptedException {
        signals.acquire();
        signals.drainPermits();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        boolean signalled = signals.tryAcquire(time, unit);
        signals.drainPermits();
        return signalled;
    }

    @Override
    public void signal() {
        if (signals.availablePermits() == 0) {
            signals.release();
        }
    }
}
