package org.posthouse.transport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.posthouse.cluster.directory.MailingList;
import org.posthouse.delivery.DeliveryPlan;
import org.posthouse.delivery.DirectRelay;
import org.posthouse.delivery.Dsn;
import org.posthouse.delivery.Trace;
import org.posthouse.delivery.senders.UserSenders;
import org.posthouse.directory.Redirect;
import org.posthouse.directory.Redirects;
import org.posthouse.directory.Redirects.Expanded;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Queued;

/// Sends a queued message on for a [Redirect]. One entry takes it off the queue for the redirect and queues a new one
/// for those behind it, so that happens once, whichever owner is lost when. The new one has the same bytes below a few
/// more fields; what only other servers need is done as it leaves ([Forwarded]).
///
/// What cannot go on stays in a mailbox here and says why: its sender may be forged, and gets no bounce.
final class Expansion {

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /// An attribute of a recipient: the name of the further user's forward that led to it.
    private static final String VIA = "via";

    static final String KEPT = "X-Posthouse-Not-Forwarded";
    private static final String JUNK_STAYS = "junk does not leave the cluster";

    private final MailStore store;
    private final Redirects redirects;
    private final Queued message;
    private final Action.Onward whom;
    private final Redirect redirect;
    private final StoredHeader header;
    private final LoopField loopField;

    Expansion(MailStore store, Redirects redirects, Queued message, Action.Onward whom) throws IOException {
        this.store = store;
        this.redirects = redirects;
        this.message = message;
        this.whom = whom;
        this.redirect = Redirect.of(whom.user()).orElseThrow();
        this.header = new StoredHeader(store, message);
        this.loopField = LoopField.of(redirect.name());
    }

    /// @param atList hears that a list takes the message, while that is still in the queue
    /// @return why it has failed for good; empty if it is done with
    /// @throws IOException if it is to be tried again
    Optional<Told> run(Runnable atList) throws IOException {
        Expanded behind = redirects.expand(redirect);
        Attributes judged = redirect.ofUser()
                ? new UserSenders(store, redirect.address())
                        .apply(message.deliveryId(), message.sender(), message.attributes())
                : message.attributes();
        boolean junk = judged.has(Attributes.JUNK);
        List<String> recipients = behind.recipients().stream()
                .filter(each -> !junk || redirect.relays() || redirects.isOurs(each))
                .toList();
        Optional<String> obstacle = obstacle(behind, recipients);
        if (obstacle.isEmpty()) {
            Action.Enqueue next =
                    behind.list().isPresent() ? distributed(behind, recipients) : forwarded(behind, recipients);
            Trace.note(
                    message,
                    Trace.Event.FORWARDED,
                    recipients,
                    "by " + redirect.told()
                            + (recipients.size() < behind.recipients().size() ? "; " + JUNK_STAYS : ""));
            behind.list().ifPresent(_ -> atList.run());
            commit(Optional.of(next));
            return Optional.empty();
        }
        Trace.note(
                message,
                Trace.Event.KEPT,
                behind.keeper().stream().toList(),
                "not sent on by " + redirect.told() + ", since " + obstacle.get());
        if (behind.keeper().isPresent()) {
            String field = KEPT + ": by " + redirect.told() + ", since " + obstacle.get() + "\r\n";
            commit(Optional.of(copy(
                    message.sender(),
                    field,
                    _ -> false,
                    onward(behind, List.of(behind.keeper().get())),
                    message.attributes())));
        } else if (redirect.keepsCopy()) {
            commit(Optional.empty());
        } else {
            return Optional.of(Told.here(554, recipients.isEmpty() ? "5.1.1" : "5.4.6", obstacle.get()));
        }

        return Optional.empty();
    }

    private Optional<String> obstacle(Expanded behind, List<String> recipients) throws IOException {
        if (loopField.isIn(header)) {
            return Optional.of(LoopField.LOOP);
        }
        if (!header.whole() && !redirect.relays()) {
            return Optional.of("its header is too long");
        }
        if (behind.list().isPresent()) {
            if (message.sender().isEmpty() || ListFields.isAutomaticReply(header)) {
                return Optional.of("it is a bounce or an automatic reply");
            }
            if (!redirects.mayPost(
                    redirect.address(),
                    message.sender(),
                    message.attributes().get(Attributes.ACCOUNT).orElse(""))) {
                return Optional.of("its sender may not post there");
            }
        }
        if (recipients.isEmpty()) {
            return Optional.of(behind.recipients().isEmpty() ? "nobody is behind that address" : JUNK_STAYS);
        }
        return Optional.empty();
    }

    private Action.Enqueue forwarded(Expanded behind, List<String> recipients) throws IOException {
        String sender = redirect.kind() == Redirect.Kind.BOUNCE ? "" : message.sender();
        return copy(sender, loopField.line(), _ -> false, onward(behind, recipients), message.attributes());
    }

    /// Notifications name the address that the sender wrote to.
    private List<Action.Onward> onward(Expanded behind, List<String> recipients) {
        // The next server must not confirm delivery to a sender whom we would not tell.
        Attributes attributes = redirect.keepsCopy() || message.attributes().senderSuspect()
                ? whom.attributes().without(Dsn.NOTIFY)
                : whom.attributes();
        return recipients.stream()
                .map(each -> recipient(behind, whom.address(), each, attributes))
                .toList();
    }

    /// A list is the end of the sender's envelope (RFC 5321 section 3.9.2, RFC 3461 section 5.2.7.1).
    private Action.Enqueue distributed(Expanded behind, List<String> members) throws IOException {
        MailingList list = behind.list().orElseThrow();
        Attributes attributes = message.attributes().without(Dsn.RET, Dsn.ENVID, Attributes.FORGED);
        return copy(
                list.ownerAddress(),
                loopField.line() + ListFields.of(list),
                ListFields::isOne,
                members.stream()
                        .map(each -> recipient(behind, member(behind, each), each, Attributes.NONE))
                        .toList(),
                ListFields.areSigned(header) ? attributes.without(Attributes.DKIM_ALIGNED) : attributes);
    }

    /// A list's owner knows members by their addresses here, not by where they forward to.
    private static String member(Expanded behind, String name) {
        return Optional.ofNullable(behind.forwards().get(name))
                .map(Redirect::address)
                .orElse(name);
    }

    private Action.Onward recipient(Expanded behind, String given, String name, Attributes inherited) {
        Attributes attributes = redirects.isOurs(name) ? inherited : inherited.without(Attributes.BLIND);
        Redirect via = behind.forwards().get(name);
        if (via != null && via.keepsCopy()) {
            // It shares its envelope sender with others, so a later bounce cannot be directed to its user.
            attributes = attributes.with(VIA, via.name()).with(Dsn.NOTIFY, "NEVER");
        } else if (via != null && !redirect.keepsCopy()) {
            attributes = attributes.with(VIA, via.name());
        }
        return new Action.Onward(
                given,
                name,
                redirects.isOnOldServer(name)
                        ? attributes.without(Attributes.BLIND).with(DirectRelay.OLD_SERVER)
                        : attributes);
    }

    /// The user's forward that a queued recipient is, or came from.
    static Optional<Redirect> forwardOf(Queued message, Action.Onward whom) {
        return Stream.of(
                        Optional.of(whom.user()),
                        whom.attributes().get(VIA),
                        message.attributes().get(Attributes.FORWARDED_BY))
                .flatMap(name -> name.flatMap(Redirect::of).stream())
                .filter(Redirect::ofUser)
                .findFirst();
    }

    private Action.Enqueue copy(
            String sender, String fields, Predicate<String> dropped, List<Action.Onward> onward, Attributes attributes)
            throws IOException {
        try (MailStore.Upload upload = store.upload();
                InputStream in = header.open(
                        "Return-Path: <" + sender + ">\r\n" + fields, dropped.or("return-path"::equals), "")) {
            in.transferTo(upload);
            if (BouncedOriginal.isIn(message)) {
                BouncedOriginal.copy(store, message, upload);
            }
            String id = id(message.deliveryId(), whom.user());
            Attributes forwarded = attributes.with(Attributes.FORWARDED_BY, redirect.name());
            return new DeliveryPlan(id, sender, List.of(), onward, forwarded, message.stamp()).entry(upload.finish());
        }
    }

    private void commit(Optional<Action.Enqueue> next) {
        Action.Done _ = store.execute(
                CommandId.NONE, new Action.Passed(message.number(), List.of(whom.user()), next), DEADLINE);
    }

    /// Begins with the id that the door gave, and does not grow from step to step.
    static String id(String parent, String purpose) {
        return parent.split("\\.", 2)[0] + "." + hash(parent + " " + purpose);
    }

    static String hash(String text) {
        return Long.toUnsignedString(
                UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits(),
                Character.MAX_RADIX);
    }
}
