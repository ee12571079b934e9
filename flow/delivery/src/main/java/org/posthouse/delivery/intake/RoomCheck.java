package org.posthouse.delivery.intake;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.posthouse.delivery.Answer;
import org.posthouse.delivery.Quotas;
import org.posthouse.delivery.Targets;
import org.posthouse.directory.FolderAddress;
import org.posthouse.link.Link;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Mailbox;

/// Asks whether mailboxes have room for a message, without sending it.
public final class RoomCheck {
    /// A field of the call `recipient`.
    static final String DELIVERY = "delivery";

    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private RoomCheck() {}

    /// Why one of them does not take it now.
    ///
    /// @param deliveryId a mailbox that already has this delivery needs no room; `""` for a new message
    /// @throws StoreException if the store is not open here
    public static Optional<Answer> in(
            MailStore store, Quotas quotas, List<String> users, long size, String deliveryId) {
        return Targets.refusal(store, quotas, users, size)
                .filter(_ -> deliveryId.isEmpty() || !users.stream().allMatch(user -> has(store, user, deliveryId)));
    }

    private static boolean has(MailStore store, String user, String deliveryId) {
        return store.mailboxes(FolderAddress.of(user).isPresent() ? Mailbox.PUBLIC : user).stream()
                .anyMatch(mailbox -> store.deliveries().reached(mailbox.id(), deliveryId));
    }

    /// The same at another node.
    ///
    /// @throws IOException if it cannot say now
    public static Optional<Answer> at(
            Link owner, String virtualServer, List<String> users, long size, String deliveryId) throws IOException {
        Opening question = new Opening(
                DeliverService.RECIPIENT,
                new TreeMap<>(
                        Map.of("virtual-server", virtualServer, "size", Long.toString(size), DELIVERY, deliveryId)));
        byte[] request = String.join("\n", users).getBytes(StandardCharsets.UTF_8);
        String said = new String(owner.call(question, request, DEADLINE), StandardCharsets.UTF_8);
        if (said.startsWith(DeliverService.RETRY)) {
            throw new IOException(said);
        }
        return said.startsWith(DeliverService.ANSWER)
                ? Optional.of(Answer.parse(said.substring(DeliverService.ANSWER.length())))
                : Optional.of(Answer.OVER_QUOTA).filter(_ -> said.equals("full"));
    }
}
