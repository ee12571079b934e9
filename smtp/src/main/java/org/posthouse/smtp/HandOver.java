package org.posthouse.smtp;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.posthouse.link.Link;
import org.posthouse.link.LinkStream;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.MailStore;
import org.posthouse.wire.WireReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hands a message to the owner of its mailboxes over a link, once: a front end's messages, and those that go on from
/// a transport queue. The other side is [DeliverService].
public final class HandOver {
    /// An attribute of what comes from a queue: its sender has had a 250.
    static final String ACCEPTED = "accepted";

    private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);
    private static final int ANSWER_BYTES_MAX = 4096;
    private static final int STREAM_BYTES = 32 << 10;

    private HandOver() {}

    /// The bytes of a message.
    @FunctionalInterface
    public interface Content {
        /// Writes all of them.
        void copyTo(OutputStream out) throws IOException;
    }

    /// One message for mailboxes of one virtual server.
    ///
    /// @param deliveryId with a mailbox it names the delivery: the same id is delivered there once
    /// @param length of the content, in bytes
    public record Message(
            String deliveryId,
            String virtualServer,
            String sender,
            List<String> users,
            Action.Stamp stamp,
            long length,
            Attributes attributes,
            Content content) {
        private DeliveryHead head() {
            return new DeliveryHead(
                    deliveryId, virtualServer, sender, users, stamp, length, List.of(), attributes.with(ACCEPTED));
        }
    }

    /// Tries once.
    ///
    /// @return the owner's answer; empty if it said to try again, perhaps elsewhere
    /// @throws IOException if the outcome is not known
    public static Optional<Answer> to(Link owner, Message message, Duration answerWithin) throws IOException {
        DeliveryHead head = message.head();
        try (LinkStream stream = owner.open(head.opening(Map.of()))) {
            return over(stream, owner.peer(), head, message.content(), answerWithin);
        }
    }

    /// The same where this node is the owner.
    public static Optional<Answer> to(
            MailStore store, Outgoing outgoing, Optional<ServerScanner> scanner, Message message) throws IOException {
        try (Delivery delivery = Delivery.begin(store, outgoing, scanner, message.attributes())) {
            message.content().copyTo(new OutputStream() {
                @Override
                public void write(int octet) {
                    write(new byte[] {(byte) octet}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) {
                    delivery.write(bytes, offset, length);
                }
            });
            return delivery.finish(message.head(), Action.Likeness.NONE)
                            instanceof StoreDelivery.Outcome.Answered(Answer answer)
                    ? Optional.of(answer)
                    : Optional.empty();
        }
    }

    /// Tries once over a stream that was opened for it; the caller closes it.
    static Optional<Answer> over(
            LinkStream stream, String peer, DeliveryHead head, Content content, Duration answerWithin)
            throws IOException {
        stream.readTimeout(answerWithin);
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream.output(), STREAM_BYTES));
        head.writeTo(out);
        content.copyTo(out);
        head.writeTrailer(out);
        out.flush();
        stream.finish();
        byte[] line = new WireReader(stream.input()).readLine(ANSWER_BYTES_MAX);
        String text = new String(line, StandardCharsets.UTF_8);
        if (text.startsWith(DeliverService.ANSWER)) {
            return Optional.of(Answer.parse(text.substring(DeliverService.ANSWER.length())));
        }
        LOG.debug("{} says of {}: {}", peer, head.virtualServer(), text);
        return Optional.empty();
    }
}
