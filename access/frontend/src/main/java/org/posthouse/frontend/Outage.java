package org.posthouse.frontend;

import java.time.Duration;

/// The time in which a session has no owner: when to try again, to tell the client, and to give up. For one thread.
final class Outage {
    /// How long a session waits for an owner (docs/design/sessions.md), and how often its client is told so.
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration NOTICE = Duration.ofSeconds(20);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);

    /// Before the owner that was just lost is tried again. Mostly another one is about to come, and says so; a
    /// thousand sessions that ask the old one meanwhile take the time that the new one needs.
    private static final Duration SAME_OWNER_PAUSE = Duration.ofMillis(200);

    /// Between two tries while the user's mail changes its virtual server.
    private static final Duration MOVING_PAUSE = Duration.ofMillis(30);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    private final long since = System.nanoTime();
    private final String cause;
    private long notice = since + NOTICE.toNanos();
    private Duration pause = SAME_OWNER_PAUSE;

    /// @param cause the node that was lost, and why
    Outage(String cause) {
        this.cause = cause;
    }

    String cause() {
        return cause;
    }

    /// When it began, by [System#nanoTime].
    long since() {
        return since;
    }

    Duration length() {
        return Duration.ofNanos(System.nanoTime() - since);
    }

    /// Whether it lasts longer than a failover, so that the user may have moved.
    boolean overdue() {
        return length().compareTo(LONGEST_PAUSE) > 0;
    }

    boolean tooLong() {
        return length().compareTo(PATIENCE) > 0;
    }

    /// When the same owner may be tried again, by [System#nanoTime].
    long nextTry(boolean moving) {
        return System.nanoTime() + (moving ? MOVING_PAUSE : pause).toNanos();
    }

    /// Doubles the pause, or resets it for another owner.
    void tried(boolean anotherOwner) {
        pause = anotherOwner ? FIRST_PAUSE : OwnerLogin.shorter(pause.multipliedBy(2), LONGEST_PAUSE);
    }

    /// Negative if a notice to the client is due.
    long nanosToNotice() {
        return notice - System.nanoTime();
    }

    void noticeSent() {
        notice = System.nanoTime() + NOTICE.toNanos();
    }
}
