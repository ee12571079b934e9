package org.posthouse.cluster.coordinator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.Capability;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailMove;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.accounts.AddressingDecisions;
import org.posthouse.cluster.accounts.DirectoryDecisions;
import org.posthouse.cluster.accounts.FormerPlaces;
import org.posthouse.cluster.accounts.UserMentions;
import org.posthouse.cluster.accounts.UserReturn;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Decision;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.HistoryErased;
import org.posthouse.cluster.change.RegistryUpdated;
import org.posthouse.cluster.change.UpdateRegistry.Write;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.moves.MailMoves;
import org.posthouse.cluster.tables.LegalHolds;
import org.posthouse.cluster.tables.TableCleanup;
import org.posthouse.cluster.tables.TableKind.Removal;
import org.posthouse.cluster.values.Reply;

/// Decides what becomes of the mail of users who are removed. It stays where it is, under a name that nobody else
/// gets ([DirectoryImage.User#storedAs]), until it is deleted or handed over; the owner of its virtual server does
/// that, again and again until the coordinator has heard that it is done.
final class RemovedUsers {
    static final long KEPT_DAYS = 14;

    private RemovedUsers() {}

    static Decision remove(ClusterImage image, Command.RemoveUser command, long now) {
        String address = DirectoryDecisions.canonical(command.address());
        DirectoryImage directory = image.directory();
        DirectoryImage.User user = directory.users().get(address);
        if (user == null) {
            Optional<DirectoryImage.Removed> before = directory.removed(address);
            return before.isPresent() && command.mail().isPresent()
                    ? settle(image, before.get(), command, now)
                    : DirectoryDecisions.noUser(address);
        }
        if (user.inLdap()) {
            return DirectoryDecisions.fromLdap("user " + address);
        }
        Optional<Decision> named = AddressingDecisions.stillNamed(directory, address);
        if (named.isPresent()) {
            return named.get();
        }
        if (UserMentions.isArchive(image, user)) {
            return Decision.refused(
                    address + " gets journal reports; change or remove the rule in 'posthouse journal list' first");
        }
        var removed = new DirectoryImage.Removed(user.unlinked(), now, 0, false, "");
        Decision mail = settle(image, removed, command, now);
        if (!mail.reply().accepted()) {
            return mail;
        }
        return Decision.decided(
                        new Event.UserRemoved(address),
                        "user " + address + " removed; " + mail.reply().message())
                .and(mail.events())
                .and(UserMentions.removed(image, address))
                .and(TableCleanup.ofRemovedUser(image.registry(), user))
                .and(FormerPlaces.noted(image, user));
    }

    /// What is to become of the mail of somebody who is removed.
    private static Decision settle(
            ClusterImage image, DirectoryImage.Removed removed, Command.RemoveUser command, long now) {
        if (removed.due()) {
            return Decision.refused("the mail of " + removed.user().address() + " is being "
                    + (removed.heir().isEmpty() ? "deleted" : "handed over") + " already");
        }
        DirectoryImage.User user = removed.user();
        Command.Remains remains = command.mail().orElse(Command.Remains.KEEP_FOR_A_WHILE);
        boolean held = LegalHolds.has(image, user.storedAs());
        if (held && (remains == Command.Remains.DELETE || remains == Command.Remains.HAND_OVER)) {
            return Decision.refused(LegalHolds.refusal(user));
        }
        return switch (remains) {
            case KEEP_FOR_A_WHILE -> {
                long until = now + Duration.ofDays(KEPT_DAYS).toMillis();
                yield Decision.decided(
                        new Event.RemovedPut(new DirectoryImage.Removed(user, removed.at(), until, false, "")),
                        "the mail is kept for " + KEPT_DAYS + " days"
                                + (held ? ", or as long as its legal hold lasts," : "")
                                + " and then deleted; until then 'posthouse user" + " restore " + user.address()
                                + "' brings both back");
            }
            case KEEP ->
                Decision.decided(
                        new Event.RemovedPut(new DirectoryImage.Removed(user, removed.at(), 0, false, "")),
                        "the mail is kept until you delete it ('posthouse user remove " + user.address()
                                + " --delete-now'); 'posthouse user restore " + user.address() + "' brings both back");
            case DELETE ->
                Decision.decided(
                        new Event.RemovedPut(new DirectoryImage.Removed(user, removed.at(), now, true, "")),
                        "the mail cannot be restored, and leaves all files within "
                                + image.settings().get(MailSettings.ERASURE_DAYS) + " days; 'posthouse erase person "
                                + user.address() + "' does that now");
            case HAND_OVER -> handOver(image, removed, DirectoryDecisions.canonical(command.heir()), now);
        };
    }

    private static Decision handOver(ClusterImage image, DirectoryImage.Removed removed, String to, long now) {
        DirectoryImage.User user = removed.user();
        DirectoryImage.User heir = image.directory().users().get(to);
        if (heir == null || heir.storedAs().equals(user.storedAs())) {
            return Decision.refused("the mail cannot be handed over to " + to + ": there is no such user");
        }
        if (!heir.virtualServer().equals(user.virtualServer())) {
            return Decision.refused("the mail cannot be handed over to " + to + ", whose mailboxes are on "
                    + heir.virtualServer() + ": those of " + user.address() + " are on " + user.virtualServer()
                    + "; bring them together with 'posthouse user move' first");
        }
        return Decision.decided(
                new Event.RemovedPut(new DirectoryImage.Removed(user, removed.at(), now, true, heir.storedAs())),
                to + " gets the mail, as mailboxes below '" + user.address() + "'");
    }

    static Decision restore(ClusterImage image, Command.RestoreUser command) {
        String name = DirectoryDecisions.canonical(command.name());
        Optional<DirectoryImage.Removed> found = image.directory().removed(name);
        if (found.isEmpty()) {
            return Decision.refused("no removed user " + name
                    + ", or the mail is already deleted; 'posthouse user list --removed' shows who can be restored");
        }
        DirectoryImage.Removed removed = found.get();
        if (removed.due()) {
            return Decision.refused("the mail of " + name + " is being "
                    + (removed.heir().isEmpty() ? "deleted" : "handed over") + " already");
        }
        String address = command.as().isEmpty() ? removed.user().address() : DirectoryDecisions.canonical(command.as());
        String objection = DirectoryDecisions.objection(image, address);
        if (!objection.isEmpty()) {
            return Decision.refused(
                    objection + (command.as().isEmpty() ? "; another address can be given with '--as ADDRESS'" : ""));
        }
        if (!image.virtualServers().containsKey(removed.user().virtualServer())) {
            return Decision.refused("the mail of " + name + " was deleted with virtual server "
                    + removed.user().virtualServer());
        }
        return UserReturn.decide(image, removed.user().at(address).signedOutAfter(image.version()));
    }

    /// The owner has deleted the mail, or handed it over.
    static Decision settled(ClusterImage image, Command.ReportSettled command) {
        DirectoryImage.Removed removed = image.directory().removed().get(command.storeName());
        if (removed == null || !removed.due()) {
            return Decision.unchanged("that is known");
        }
        return command.failure().isEmpty()
                ? new Decision(gone(image, removed), Reply.done("noted"))
                : Decision.decided(
                        new Event.RemovedPut(
                                new DirectoryImage.Removed(removed.user(), removed.at(), 0, false, ""),
                                "the mail of " + removed.user().address() + " is kept: " + command.failure()),
                        "it is kept");
    }

    static Decision forget(ClusterImage image, Command.ForgetPerson command) {
        if (!image.has(Capability.ERASURE)) {
            return Decision.refused("this needs 'posthouse upgrade --finish' first");
        }
        List<Write> writes = new ArrayList<>(FormerPlaces.naming(image.registry(), command.storeName()));
        MailMoves.find(image, command.storeName())
                .filter(move -> move.phase().ended())
                .ifPresent(move -> writes.add(Write.remove(MailMove.TABLE, move.key())));
        return new Decision(
                List.of(new RegistryUpdated(writes, ""), new HistoryErased(command.address())),
                Reply.done("forgotten"));
    }

    private static List<Event> gone(ClusterImage image, DirectoryImage.Removed removed) {
        List<Event> events =
                new ArrayList<>(List.of(new Event.RemovedGone(removed.user().storedAs())));
        events.addAll(TableCleanup.ofUser(image.registry(), removed.user(), Removal.WITH_OWNER));
        return List.copyOf(events);
    }

    /// What has been kept for long enough is due; what went with its virtual server is gone.
    ///
    /// @param earliest the time that has certainly come
    static void plan(Draft draft, long earliest) {
        for (DirectoryImage.Removed removed :
                List.copyOf(draft.image().directory().removed().values())) {
            if (!draft.image().virtualServers().containsKey(removed.user().virtualServer())) {
                gone(draft.image(), removed).forEach(draft::add);
            } else if (!removed.due()
                    && removed.until() != 0
                    && removed.until() <= earliest
                    && !LegalHolds.has(draft.image(), removed.user().storedAs())) {
                draft.add(new Event.RemovedPut(removed.going()));
            }
        }
    }
}
