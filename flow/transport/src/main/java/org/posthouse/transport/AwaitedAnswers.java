package org.posthouse.transport;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// The conversations in which a server has a whole message and its answer is not committed yet. The queue's next owner
/// would send those messages again, so a planned move waits for them, and no others get so far meanwhile.
final class AwaitedAnswers {
    private static final Duration WAIT_MAX = Duration.ofMillis(1500);
    /// A move that has not happened by then has failed.
    private static final Duration MOVE_MAX = Duration.ofSeconds(5);

    private final Set<Connections.Lent> awaited = new HashSet<>();
    private final LongSupplier nanos;
    private long movingUntil;

    AwaitedAnswers(LongSupplier nanos) {
        this.nanos = nanos;
        this.movingUntil = nanos.getAsLong();
    }

    /// @throws Dialer.NoWayException if the queue is about to move
    synchronized void requireStaying() throws Dialer.NoWayException {
        if (nanos.getAsLong() - movingUntil < 0) {
            throw new Dialer.NoWayException("its queue moves to another node");
        }
    }

    /// The last bytes of a message are to be sent.
    ///
    /// @throws Dialer.NoWayException if they must not be
    synchronized void begin(Connections.Lent lent) throws Dialer.NoWayException {
        requireStaying();
        awaited.add(lent);
    }

    /// What the server said is committed, or it will say nothing.
    synchronized void end(Connections.Lent lent) {
        if (awaited.remove(lent) && awaited.isEmpty()) {
            notifyAll();
        }
    }

    /// Waits until there are none, but not for a slow server.
    synchronized void beforeMove() {
        long until = nanos.getAsLong() + WAIT_MAX.toNanos();
        movingUntil = nanos.getAsLong() + MOVE_MAX.toNanos();
        try {
            while (!awaited.isEmpty() && until - nanos.getAsLong() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, until - nanos.getAsLong());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // whoever moves it is in a hurry
        }
    }
}
