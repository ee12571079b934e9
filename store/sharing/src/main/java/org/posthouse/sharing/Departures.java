package org.posthouse.sharing;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.posthouse.jobs.Background;
import org.posthouse.mailstore.Mailbox;

/// Shared mailboxes that have left one virtual server and are not in the catalog of the next yet. They stay listed, or
/// clients would drop their copies.
final class Departures {
    private static final Duration LISTED_FOR = Duration.ofMinutes(1);

    private final Map<Long, Departure> byNumber = new ConcurrentHashMap<>();
    private final Background background;
    private final Runnable changed;

    /// @param mailbox with a transient id
    record Departure(String server, Mailbox mailbox, Map<String, String> settings, long untilNanos) {}

    /// @param changed called when some have expired
    Departures(Background background, Runnable changed) {
        this.background = background;
        this.changed = changed;
    }

    void left(String server, Mailbox mailbox, Map<String, String> settings) {
        byNumber.put(
                mailbox.number(), new Departure(server, mailbox, settings, background.nanos() + LISTED_FOR.toNanos()));
    }

    void arrived(long number) {
        byNumber.remove(number);
    }

    Collection<Departure> current() {
        if (byNumber.values().removeIf(each -> background.nanos() - each.untilNanos > 0)) {
            changed.run();
        }
        return byNumber.values();
    }
}
