package org.posthouse.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.posthouse.mail.Headers;
import org.posthouse.mail.Octets;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.Queued;
import org.posthouse.mailstore.StoreException;
import org.posthouse.smtp.Dsn;
import org.posthouse.smtp.Trace;
import org.posthouse.transport.StatusNotification.Kind;
import org.posthouse.transport.StatusNotification.Recipient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides whether a sender is told something, and makes the notification: what is to be stored with the entry that
/// says why. Nobody is told who has asked not to be (RFC 3461 section 4.1), nor the empty sender.
final class DeliveryNotices {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryNotices.class);
    private static final int HEADER_BYTES_MAX = 64 << 10;
    /// Of a larger message the header is returned, whatever was asked (RFC 3461 section 6.2).
    private static final int RETURNED_BYTES_MAX = 128 << 10;

    private final Postmaster postmaster;

    DeliveryNotices(Postmaster postmaster) {
        this.postmaster = postmaster;
    }

    /// Tells who does not get a message.
    Optional<Action.Enqueue> failed(Queued message, List<Recipient> recipients) {
        recipients.forEach(each -> LOG.info(
                "{} from <{}> is not delivered to <{}>: {}",
                message.deliveryId(),
                message.sender(),
                each.whom().user(),
                each.told()));
        return notice(message, Kind.FAILED, recipients, Optional.empty());
    }

    /// Tells who has not got it yet.
    Optional<Action.Enqueue> delayed(Queued message, List<Recipient> recipients, Instant triedUntil) {
        return notice(message, Kind.DELAYED, recipients, Optional.of(triedUntil));
    }

    /// Tells who has it, or for whom it has gone where nobody will tell. It never fails: that a message is delivered
    /// has to be noted with or without.
    Optional<Action.Enqueue> succeeded(Queued message, Kind kind, List<Recipient> recipients) {
        try { // the sender of junk is probably forged
            return message.attributes().has(Attributes.JUNK)
                    ? Optional.empty()
                    : notice(message, kind, recipients, Optional.empty());
        } catch (StoreException e) {
            LOG.warn("The sender of {} is not told of its delivery: {}", message.deliveryId(), e.getMessage());
            return Optional.empty();
        }
    }

    /// Tells that a list has it: by an entry of its own, since that of the list holds the message for its members.
    void atList(Queued message, Action.Onward list) {
        Recipient told = new Recipient(list, Told.here(250, "2.0.0", "the list has it"), false);
        succeeded(message, Kind.DELIVERED, List.of(told)).ifPresent(postmaster::send);
    }

    private Optional<Action.Enqueue> notice(
            Queued message, Kind kind, List<Recipient> all, Optional<Instant> triedUntil) {
        List<Recipient> wanted = all.stream()
                .filter(each -> Dsn.wants(each.whom().attributes(), kind.event))
                .toList();
        if (message.sender().isEmpty() || wanted.isEmpty()) {
            return Optional.empty();
        }
        // A recipient is done with once, so the id is unique.
        String whom = wanted.getFirst().whom().user();
        String id = message.deliveryId()
                + (kind == Kind.DELAYED
                        ? ".delay"
                        : ".status."
                                + Long.toHexString(UUID.nameUUIDFromBytes(whom.getBytes(UTF_8))
                                        .getLeastSignificantBits()));
        boolean secret = message.attributes().has(Attributes.REQUIRE_TLS); // RFC 8689 section 5
        boolean whole = kind == Kind.FAILED
                && !secret
                && message.length() <= RETURNED_BYTES_MAX
                && message.attributes().get(Dsn.RET).orElse("").equals("FULL");
        byte[] text = new StatusNotification(postmaster.hostName(), message, kind, wanted, triedUntil)
                .text(
                        postmaster.header(id, message.sender(), kind.subject + ": your message", "auto-replied"),
                        returned(message, whole),
                        whole);
        Optional<Action.Enqueue> mail = postmaster.mail(
                id, message.sender(), text, secret ? Attributes.NONE.with(Attributes.REQUIRE_TLS) : Attributes.NONE);
        mail.ifPresent(_ -> Trace.note(message, Trace.Event.NOTIFIED, List.of(message.sender()), kind.subject));
        return mail;
    }

    /// The message or its header, as an octet string.
    private String returned(Queued message, boolean whole) {
        try (InputStream in = new BodyStream(postmaster.store().bodies().open(message.bodyId()), message.length())) {
            byte[] begin = in.readNBytes(whole ? RETURNED_BYTES_MAX : HEADER_BYTES_MAX);
            Headers header = Headers.of(begin);
            return Octets.of(begin, 0, whole ? begin.length : header.size() == 0 ? 0 : header.end(header.size() - 1));
        } catch (IOException e) {
            throw new StoreException(StoreException.Kind.CORRUPT, "the message cannot be read", e);
        }
    }
}
