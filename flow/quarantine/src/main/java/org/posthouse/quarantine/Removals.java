package org.posthouse.quarantine;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.posthouse.delivery.Heading;
import org.posthouse.delivery.Incident;
import org.posthouse.mail.Headers;
import org.posthouse.mail.Rights;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.RecordCodec;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.erased.Tombstone;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.Records;

/// Takes messages out of mailboxes and deleted mail into quarantine. The body is linked there first, then the record
/// is written with a mark, then the copies go, then the mark. Whoever finds a mark finishes the work.
record Removals(Quarantine quarantine, Site site) {
    static final RecordKind<Long> UNFINISHED =
            RecordKind.ofServer("quarantine/removing/", RecordCodec.NUMBER, RecordLifetime.TRANSIENT);

    /// @param id with which the ids in quarantine begin
    /// @param copies of one body
    /// @return those that were still there
    List<StoredMessage> take(String id, List<StoredMessage> copies, Incident.Find find) {
        return copies.stream()
                .gather(Gatherers.windowFixed(Incident.RECIPIENTS_MAX))
                .flatMap(some -> takeSome(id, some, find).stream())
                .toList();
    }

    private List<StoredMessage> takeSome(String id, List<StoredMessage> copies, Incident.Find find) {
        Optional<Long> linked = copies.stream()
                .filter(copy -> !copy.deleted())
                .flatMap(copy -> link(copy.row()).stream())
                .findFirst()
                .or(() -> copies.stream()
                        .filter(StoredMessage::deleted)
                        .findFirst()
                        .flatMap(copy -> quarantine.add(copy.row())));
        if (linked.isEmpty()) {
            return List.of();
        }
        long number = linked.get();
        List<Held.Recipient> recipients = copies.stream()
                .map(copy -> copy.asRecipient(quarantine.store()))
                .toList();
        Headers header = copies.getFirst().header(quarantine.store());
        Incident incident = new Incident(
                id + "." + site.virtualServer() + "." + number,
                quarantine.latest().getEpochSecond(),
                Incident.Source.STORE,
                StoredMessage.sender(header),
                "",
                Quarantine.users(recipients),
                Heading.of(header),
                copies.getFirst().row().size(),
                find,
                Incident.Outcome.QUARANTINED);
        Held message = new Held(number, incident, Attributes.NONE.all(), recipients);
        synchronized (quarantine.lock(number)) {
            quarantine.describe(message, UNFINISHED.putting(Long.toString(number), number));
            Set<Held.Recipient> removed = remove(message);
            if (removed.size() < recipients.size()) {
                // What its user has moved or deleted meanwhile must not come back with a release.
                quarantine.update(message.with(
                        recipients.stream().filter(removed::contains).toList()));
            }
            UNFINISHED.in(quarantine.store()).remove(Stream.of(Long.toString(number)));
            return copies.stream()
                    .filter(copy -> removed.contains(copy.asRecipient(quarantine.store())))
                    .toList();
        }
    }

    /// Finishes what a former owner, or a command that failed, has begun.
    void finish() {
        Records<Long> unfinished = UNFINISHED.in(quarantine.store());
        unfinished.all().forEach(number -> {
            synchronized (quarantine.lock(number)) {
                quarantine.message(number).ifPresent(this::remove);
                unfinished.remove(Stream.of(number.toString()));
            }
        });
    }

    private Optional<Long> link(MessageRow row) {
        return unlessGone(new Action.Copy(row.mailboxId(), UidSet.of(row.uid()), quarantine.mailboxId(), Rights.NONE))
                .map(copied -> copied.to().getFirst());
    }

    private Set<Held.Recipient> remove(Held message) {
        quarantine.note(Tombstone.Kind.TAKEN, message, message.recipients(), site);
        Set<Held.Recipient> removed = ConcurrentHashMap.newKeySet();
        quarantine.inParallel(
                message.recipients().stream(),
                each -> remove(each)
                        .filter(expunged -> !expunged.uids().isEmpty())
                        .ifPresent(_ -> removed.add(each)));
        return removed;
    }

    private Optional<Action.Expunged> remove(Held.Recipient whom) {
        Held.Origin origin = whom.origin();
        UidSet uid = UidSet.of(origin.uid());
        if (origin.deletion() != 0) {
            return Optional.of(quarantine.execute(new Action.Erase(whom.storedAs(), origin.deletion(), uid)));
        }
        long mailbox = site.origin(quarantine.store(), whom).map(Mailbox::id).orElse(origin.mailboxId());
        return unlessGone(new Action.Remove(mailbox, uid));
    }

    private <R> Optional<R> unlessGone(Action<R> action) {
        try {
            return Optional.of(
                    site.views().apply(quarantine.store()).execute(CommandId.NONE, action, Records.DEADLINE));
        } catch (StoreException e) {
            if (e.kind() == StoreException.Kind.GONE || e.kind() == StoreException.Kind.NO_SUCH_MAILBOX) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
