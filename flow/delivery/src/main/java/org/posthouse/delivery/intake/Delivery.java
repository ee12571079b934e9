package org.posthouse.delivery.intake;

import java.util.Optional;
import org.posthouse.delivery.DeliveryHead;
import org.posthouse.delivery.MovedRecipients;
import org.posthouse.delivery.scanning.ScanDecisions;
import org.posthouse.delivery.scanning.ServerScanner;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.MailStore;

/// One message on its way into a store, on the owner. Every way in by SMTP begins here.
public sealed interface Delivery extends AutoCloseable permits StoreDelivery, ScannedDelivery {
    /// @param scanner empty where this store has scanned the message already
    /// @param seconds of its stamp
    /// @throws org.posthouse.mailstore.StoreException if the store is not open here
    static Delivery begin(
            MailStore store,
            DeliverySteps steps,
            Optional<ServerScanner> scanner,
            Attributes attributes,
            long seconds) {
        store.enter();
        // An earlier attempt may have been decided by an engine that has since been removed.
        return scanner.isEmpty()
                        || (scanner.get().trusts(attributes)
                                && !scanner.get().policies().checksEnvelopes()
                                && !ScanDecisions.anyAt(store, seconds))
                ? new StoreDelivery(store, steps)
                : new ScannedDelivery(store, steps, scanner.get());
    }

    /// Takes the next bytes; a failure is kept for [#finish].
    void write(byte[] bytes, int offset, int length);

    /// Commits the message.
    ///
    /// @param likeness by which the client's own repeat of it is known
    /// @param moved users of the head who get it through the queue
    StoreDelivery.Outcome finish(DeliveryHead head, Action.Likeness likeness, MovedRecipients moved);

    /// Commits a message whose recipients are looked up again if it has to be retried.
    default StoreDelivery.Outcome finish(DeliveryHead head, Action.Likeness likeness) {
        return finish(head, likeness, MovedRecipients.NONE);
    }

    @Override
    void close();
}
