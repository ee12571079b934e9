package org.posthouse.frontend;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.posthouse.smtp.IncomingPolicy;
import org.posthouse.smtp.PolicySource;

/// A front end's copy of the policy for incoming mail. While mail comes, one session a second asks any
/// node for the policy; the newest that was heard holds, also while no node answers.
final class IncomingClient implements PolicySource {
    private static final Duration FRESH = Duration.ofSeconds(1);

    private final Locator locator;

    private final AtomicReference<IncomingPolicy> newest = new AtomicReference<>();
    private final AtomicLong askedAt = new AtomicLong(System.nanoTime());

    IncomingClient(Locator locator) {
        this.locator = locator;
    }

    @Override
    public IncomingPolicy policy() throws IOException {
        long then = askedAt.get();
        long now = System.nanoTime();
        if (newest.get() == null) {
            learn(Locator.Limits.DEFAULT.patience());
        } else if (now - then > FRESH.toNanos() && askedAt.compareAndSet(then, now)) {
            try {
                learn(FRESH);
            } catch (IOException _) {
                // The links say in the log which nodes are away.
            }
        }
        return newest.get();
    }

    @Override
    public IncomingPolicy pollPolicy() throws IOException {
        if (newest.get() == null) {
            return locator.incomingPolicy(FRESH);
        }
        learn(FRESH);
        return newest.get();
    }

    @Override
    public IncomingPolicy policyOrNone() {
        try {
            return newest.get() == null ? pollPolicy() : policy();
        } catch (IOException _) {
            return IncomingPolicy.NONE;
        }
    }

    private void learn(Duration deadline) throws IOException {
        IncomingPolicy told = locator.incomingPolicy(deadline);
        newest.updateAndGet(known -> (known == null || told.version() >= known.version()) ? told : known);
    }
}
