package org.posthouse.transport;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.delivery.Answer;
import org.posthouse.delivery.Dsn;
import org.posthouse.delivery.Outgoing;
import org.posthouse.delivery.Trace;
import org.posthouse.directory.Redirect;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Queued;

/// Queues mail for one recipient at an old server or a primary MX as if [Expansion] had run, so it is stored once. The
/// loop check and its header field follow when the message leaves. Several recipients are still expanded, since each
/// needs a field of its own.
///
/// @param next commits the message
public record DirectRelay(Outgoing next, IntSupplier featureLevel) implements Outgoing {
    /// A flag of a recipient: the stored message lacks the [LoopField] of its relay.
    private static final String UNMARKED = "no-loop-field";

    @Override
    public Optional<Answer> refusal(String virtualServer) {
        return next.refusal(virtualServer);
    }

    @Override
    public Action.Delivered enqueue(MailStore store, Action.Enqueue message, Duration deadline) {
        Optional<Redirect> relay =
                message.onward().size() == 1 && featureLevel.getAsInt() >= ClusterImage.THROUGHPUT_LEVEL
                        ? Redirect.of(message.onward().getFirst().user()).filter(Redirect::relays)
                        : Optional.empty();
        if (relay.isEmpty()) {
            return next.enqueue(store, message, deadline);
        }
        Redirect by = relay.get();
        Action.Delivered delivered = next.enqueue(store, expanded(message, by), deadline);
        Trace.note(
                message.local().deliveryId(),
                Trace.Event.FORWARDED,
                message.sender(),
                List.of(by.address()),
                "by " + by.told());
        return delivered;
    }

    private static Action.Enqueue expanded(Action.Enqueue message, Redirect by) {
        Action.Onward whom = message.onward().getFirst();
        Attributes own =
                whom.attributes().without(Attributes.BLIND).with(UNMARKED).with(Attributes.STANDS_FOR, whom.user());
        if (by.kind() == Redirect.Kind.MIGRATION) {
            own = own.with(QueueView.OLD_SERVER);
        }
        if (message.attributes().senderSuspect()) {
            own = own.without(Dsn.NOTIFY);
        }
        return new Action.Enqueue(
                message.local(),
                message.sender(),
                List.of(new Action.Onward(whom.address(), by.address(), own)),
                message.attributes().with(Attributes.FORWARDED_BY, by.name()));
    }

    /// The field that a message has yet to be checked for, and to be given.
    static Optional<LoopField> missingField(Queued message, Action.Onward whom) {
        return whom.attributes().has(UNMARKED)
                ? message.attributes().get(Attributes.FORWARDED_BY).map(LoopField::of)
                : Optional.empty();
    }
}
