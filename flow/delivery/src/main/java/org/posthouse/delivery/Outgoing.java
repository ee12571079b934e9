package org.posthouse.delivery;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.posthouse.delivery.rules.RuleDelivery;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;

/// Whether virtual servers take mail that leaves the cluster.
@FunctionalInterface
public interface Outgoing {
    /// Every one refuses it.
    Outgoing NONE = _ -> Optional.of(Answer.RELAYING_DENIED);

    /// Why a virtual server on this node takes none, as it is told to the client; empty if it does.
    Optional<Answer> refusal(String virtualServer);

    /// Commits a message of a client that goes through the queue.
    ///
    /// @throws StoreException as [MailStore#execute] does
    default Action.Delivered enqueue(MailStore store, Action.Enqueue message, Duration deadline) {
        return store.execute(CommandId.NONE, message, deadline);
    }

    /// Empty unless Sieve has a say in a delivery.
    default Optional<RuleDelivery> rules(MailStore store, DeliveryHead head) {
        return Optional.empty();
    }

    /// Hears of a message that is in mailboxes, before its sender does; of each repeat too.
    ///
    /// @throws StoreException if the delivery is to be repeated
    default void delivered(MailStore store, Arrived message) {}

    /// The same for the calendar part of a message whose author is verified.
    default void deliveredCalendar(MailStore store, CalendarPart part, List<String> users) {}
}
