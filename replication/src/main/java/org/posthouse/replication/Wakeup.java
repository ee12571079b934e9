package org.posthouse.replication;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/// What an [EntrySender] sleeps on. Ratis' own forgets a signal that comes just before the wait begins, and the entry
/// then waits for the next heartbeat.
final class Wakeup extends AwaitForSignal {
    private final Semaphore signals = new Semaphore(0);

    Wakeup() {
        super("sender");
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
