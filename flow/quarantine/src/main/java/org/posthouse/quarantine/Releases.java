package org.posthouse.quarantine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.posthouse.delivery.DeliveryIds;
import org.posthouse.delivery.Incident;
import org.posthouse.delivery.SentCopies;
import org.posthouse.delivery.Trace;
import org.posthouse.mail.Flags;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.records.Records;

/// Lets a message out of quarantine. It is delivered before that is noted, under an id by which the store knows a
/// repeat: a release that failed can be repeated within an hour, and the message arrives once.
record Releases(Quarantine quarantine, Mailer mailer) {
    /// To those of its recipients who still wait for it.
    ///
    /// @param by who asks for it
    /// @return how many got it
    int release(long number, Predicate<Held.Recipient> whom, String by) {
        synchronized (quarantine.lock(number)) {
            Optional<Held> found = quarantine.message(number);
            List<Held.Recipient> some = found.stream()
                    .flatMap(message -> message.waiting().stream())
                    .filter(whom.and(
                            each -> each.origin() == null || mailbox(each).isPresent()))
                    .toList();
            if (some.isEmpty()) {
                return 0;
            }
            Held message = found.orElseThrow();
            boolean taken = message.incident().source() == Incident.Source.STORE;
            if (taken) {
                quarantine.inParallel(some.stream(), each -> putBack(message, each));
            } else {
                send(
                        message,
                        message.incident().sender(),
                        some.stream().map(Held.Recipient::onward).toList(),
                        new Attributes(message.attributes()));
            }
            Set<Held.Recipient> released = Set.copyOf(some);
            quarantine.update(message.with(message.recipients().stream()
                    .map(each -> released.contains(each) ? each.asReleased() : each)
                    .toList()));
            quarantine.trace(message, Trace.Event.RELEASED, Quarantine.users(some), "from quarantine, by " + by);
            if (taken) {
                quarantine.inParallel(some.stream(), each -> quarantine.execute(new Action.Forget(session(each))));
            }
            return some.size();
        }
    }

    /// Sends a copy to another address, with the empty sender. Its recipients still wait.
    int copy(Held message, String address, String by) {
        send(message, "", mailer.recipients(address), Attributes.NONE);
        quarantine.trace(message, Trace.Event.RELEASED, List.of(address), "a copy from quarantine, by " + by);
        return 1;
    }

    private void send(Held message, String sender, List<Action.Onward> recipients, Attributes attributes) {
        String cause = message.number() + " "
                + recipients.stream().map(Action.Onward::user).toList();
        try (MailStore.Body body = quarantine.body(message.number())) {
            mailer.send(
                    message.incident().id() + "." + DeliveryIds.of(cause).substring(0, 12),
                    sender,
                    Stream.of(
                                    recipients,
                                    mailer.site().journal().copies(sender, recipients, attributes),
                                    SentCopies.recipients(attributes))
                            .flatMap(List::stream)
                            .toList(),
                    attributes.without(Attributes.JUNK).with(mark(message)),
                    body.stream(0, body.length()));
        }
    }

    private static Attributes mark(Held message) {
        return message.incident().find().kind().equals(Incident.Find.VIRUS)
                ? Attributes.NONE.with(Attributes.RELEASED)
                : Attributes.NONE;
    }

    /// With its flags and date, under a new UID.
    private void putBack(Held message, Held.Recipient whom) {
        long mailbox = mailbox(whom).orElseThrow().id();
        Action.Copied copied = quarantine
                .store()
                .execute(
                        new CommandId(session(whom), 1, 0),
                        new Action.Copy(quarantine.mailboxId(), UidSet.of(message.number()), mailbox),
                        Records.DEADLINE);
        Flags flags = Flags.ofNames(whom.origin().flags()).plus(mark(message).flags());
        try {
            if (!flags.equals(Flags.NONE)) {
                Action.Stored _ = quarantine.execute(new Action.StoreFlags(
                        mailbox, UidSet.of(copied.to()), Action.Change.ADD, flags, OptionalLong.empty()));
            }
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.LIMIT) { // a mailbox without room for keywords has the message anyway
                throw e;
            }
        }
    }

    /// Where it was, or INBOX if that mailbox is gone; empty if the user is gone too, or it was nobody's.
    private Optional<Mailbox> mailbox(Held.Recipient whom) {
        MailStore store = quarantine.store();
        boolean here = mailer.isHere(whom.user()) || Mailbox.communal(whom.user());
        return store.mailbox(whom.origin().mailboxId())
                // A restore from backup gives mailboxes other ids.
                .filter(found -> found.user().equals(whom.user()) || !here)
                .or(() -> here ? store.mailbox(whom.user(), whom.origin().mailbox()) : Optional.empty())
                .or(() -> here ? store.mailbox(whom.user(), "INBOX") : Optional.empty());
    }

    private static UUID session(Held.Recipient whom) {
        return UUID.nameUUIDFromBytes(
                ("put back " + whom.origin().mailboxId() + " " + whom.origin().uid()).getBytes(UTF_8));
    }
}
