package org.posthouse.sharing;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.posthouse.mailstore.Mailbox;

/// Shared mailboxes that have left one virtual server and are not in the catalog of the next yet. They stay listed, or
/// clients would drop their copies.
final class Departures {
    private static final Duration LISTED_FOR = Duration.ofMinutes(1);

    private final Map<Long, Departure> byNumber = new ConcurrentHashMap<>();

    /// @param mailbox with a transient id
    record Departure(String server, Mailbox mailbox, long untilNanos) {}

    void left(String server, Mailbox mailbox) {
        byNumber.put(mailbox.number(), new Departure(server, mailbox, System.nanoTime() + LISTED_FOR.toNanos()));
    }

    void arrived(long number) {
        byNumber.remove(number);
    }

    Collection<Departure> current() {
        byNumber.values().removeIf(each -> System.nanoTime() - each.untilNanos > 0);
        return byNumber.values();
    }
}
