package org.posthouse.quarantine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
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
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.erased.Tombstone;
import org.posthouse.mailstore.records.Records;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.sharing.ClusterStores;
import org.posthouse.sharing.MessageTransfer;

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
                    .filter(whom.and(each -> each.origin() == null
                            ? mailer.site().currentName(each).isPresent()
                            : mailbox(each).isPresent()))
                    .toList();
            if (some.isEmpty()) {
                return 0;
            }
            Held message = found.orElseThrow();
            boolean taken = message.incident().source() == Incident.Source.STORE;
            if (taken) {
                quarantine.inParallel(some.stream(), each -> putBack(message, each));
                quarantine.note(Tombstone.Kind.RELEASED, message, some, mailer.site());
            } else {
                send(
                        message,
                        message.incident().sender(),
                        some.stream().map(Held.Recipient::user).toList(),
                        some.stream()
                                .flatMap(each -> mailer.site().currentName(each).map(each::onward).stream())
                                .toList(),
                        new Attributes(message.attributes()));
            }
            Set<Held.Recipient> released = Set.copyOf(some);
            quarantine.update(message.with(message.recipients().stream()
                    .map(each -> released.contains(each) ? each.asReleased() : each)
                    .toList()));
            quarantine.trace(message, Trace.Event.RELEASED, Quarantine.users(some), "from quarantine, by " + by);
            if (taken) {
                quarantine.inParallel(
                        some.stream(), each -> quarantine.execute(new Action.Forget(session(message, each))));
            }
            return some.size();
        }
    }

    /// Sends a copy to another address, with the empty sender. Its recipients still wait.
    int copy(Held message, String address, String by) {
        List<Action.Onward> recipients = mailer.recipients(address);
        send(message, "", recipients.stream().map(Action.Onward::user).toList(), recipients, Attributes.NONE);
        quarantine.trace(message, Trace.Event.RELEASED, List.of(address), "a copy from quarantine, by " + by);
        return 1;
    }

    /// @param names of the recipients, the same in each repeat
    private void send(
            Held message, String sender, List<String> names, List<Action.Onward> recipients, Attributes attributes) {
        String cause = message.number() + " " + names;
        try (OpenBody body = quarantine.body(message.number())) {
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

    /// With its flags and date, under a new UID. What its user had deleted is deleted again.
    private void putBack(Held message, Held.Recipient whom) {
        Mailbox to = mailbox(whom).orElseThrow();
        Flags flags = Flags.ofNames(whom.origin().flags()).plus(mark(message).flags());
        UidSet copy =
                copyOnce(new CommandId(session(message, whom), 1, 0), message, to, new Flags(flags.bits(), List.of()));
        try {
            if (!flags.equals(Flags.NONE) && !copy.isEmpty()) {
                Action.Stored _ = view().execute(
                                CommandId.NONE,
                                new Action.StoreFlags(to.id(), copy, Action.Change.ADD, flags, OptionalLong.empty()),
                                Records.DEADLINE);
            }
        } catch (StoreException e) {
            e.rethrowUnless(StoreException.Kind.LIMIT); // a mailbox without room for keywords has the message anyway
        }
        if (whom.origin().deletion() != 0) {
            Action.Expunged _ =
                    view().execute(CommandId.NONE, new Action.Remove(to.id(), copy, true), Records.DEADLINE);
        }
    }

    /// The command's record moves with the mailbox, so a repeat finds it on any virtual server.
    ///
    /// @param flags that a copy on another virtual server has at once
    /// @return the UID of the copy; none if it is not known
    private UidSet copyOnce(CommandId command, Held message, Mailbox to, Flags flags) {
        MailStore view = view();
        UidSet held = UidSet.of(message.number());
        try {
            if (!ClusterStores.isRemote(to.id())) {
                return UidSet.of(
                        view.execute(command, new Action.Copy(quarantine.mailboxId(), held, to.id()), Records.DEADLINE)
                                .to());
            }
            return view.execute(
                            command,
                            MessageTransfer.prepare(
                                    view, view.messages(quarantine.mailboxId(), held), to, _ -> flags, () -> {}),
                            Records.DEADLINE)
                    .uids();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (StoreException e) {
            e.rethrowUnless(StoreException.Kind.REPEAT_DIFFERS);
            return UidSet.EMPTY;
        }
    }

    private MailStore view() {
        return mailer.site().views().apply(quarantine.store());
    }

    /// Where it was, or INBOX if that mailbox is gone; empty if the user's mail is gone too, or it was nobody's.
    private Optional<Mailbox> mailbox(Held.Recipient whom) {
        MailStore store = quarantine.store();
        Site site = mailer.site();
        Optional<String> owner = site.currentName(whom)
                .filter(name -> Mailbox.communal(name) || site.home(name).isPresent());
        if (owner.isEmpty()) {
            return store.mailbox(whom.origin().mailboxId())
                    .filter(found -> site.home(found.user()).isEmpty());
        }
        boolean here = Mailbox.communal(owner.get()) || mailer.isHere(owner.get());
        return site.origin(store, whom)
                // A restore from backup gives mailboxes other ids.
                .or(() -> here
                        ? store.mailbox(whom.origin().mailboxId())
                                .filter(found -> found.user().equals(owner.get()))
                        : Optional.empty())
                .or(() -> view().mailbox(owner.get(), whom.origin().mailbox()))
                .or(() -> view().mailbox(owner.get(), "INBOX"));
    }

    /// The incident's id sets apart the mailbox ids of different virtual servers.
    private static UUID session(Held message, Held.Recipient whom) {
        return UUID.nameUUIDFromBytes(("put back " + message.incident().id() + " "
                        + whom.origin().mailboxId() + " " + whom.origin().uid())
                .getBytes(UTF_8));
    }
}
