package org.posthouse.calls;

import java.io.IOException;
import java.time.Duration;
import org.posthouse.jobs.Background;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.link.call.CallRefusedException.Reason;

/// The one loop that waits for an owner through a failover or a user's move.
///
/// @param patience no attempt begins later than this after the first
public record OwnerWait(Background background, Duration patience) {
    private static final Duration PAUSE_MIN = Duration.ofMillis(20);
    private static final Duration PAUSE_MAX = Duration.ofMillis(250);

    /// Finds the owner anew and asks it once.
    @FunctionalInterface
    public interface Attempt<A> {
        /// @throws CallRefusedException with `NOT_OWNER` if no owner was reached; with any other reason it is final
        /// @throws IOException if the outcome is unknown
        A make() throws IOException;
    }

    /// @param repeatable whether to go on after an attempt whose outcome is unknown
    /// @throws OwnerUnavailableException if no owner answered
    public <A> A run(boolean repeatable, Attempt<A> attempt) throws IOException {
        long begun = background.nanos();
        boolean outcomeUnknown = false;
        while (true) {
            IOException failure;
            try {
                return attempt.make();
            } catch (CallRefusedException e) {
                if (e.reason() != Reason.NOT_OWNER) {
                    throw e;
                }
                failure = e;
            } catch (IOException e) {
                failure = e;
                outcomeUnknown = true;
            }
            if (outcomeUnknown && !repeatable) {
                String message = failure.getMessage() + "; the change may have been made, check before you repeat it";
                throw new OwnerUnavailableException(message, failure, true);
            }
            long waited = background.nanos() - begun;
            if (waited >= patience.toNanos()) {
                throw new OwnerUnavailableException(failure.getMessage(), failure, outcomeUnknown);
            }
            background.pause(Duration.ofNanos(Math.clamp(waited / 10, PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos())));
        }
    }
}
