package org.posthouse.operations.disclosure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.admin.Caller;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.DeletedItems;
import org.posthouse.calendars.ExportedCollections;
import org.posthouse.calendars.HeldItems;
import org.posthouse.calendars.LostItem;
import org.posthouse.calendars.StoredItem;
import org.posthouse.calls.Calls;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.accounts.Tenures;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.tables.LegalHolds;
import org.posthouse.cluster.tables.MovingUsers;
import org.posthouse.compliance.AddressScan;
import org.posthouse.compliance.AddressScan.Mention;
import org.posthouse.compliance.AddressScan.State;
import org.posthouse.compliance.ComplianceCall;
import org.posthouse.compliance.ComplianceRequest;
import org.posthouse.compliance.ScanPosition;
import org.posthouse.compliance.UserSet;
import org.posthouse.directory.Redirect;
import org.posthouse.http.DeniedException;
import org.posthouse.jobs.Background;
import org.posthouse.mail.Flags;
import org.posthouse.mailstore.HeldMail;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreRuntime;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.access.DomainFolders;
import org.posthouse.operations.client.TransferClient;
import org.posthouse.operations.disclosure.Dossier.Kind;
import org.posthouse.operations.disclosure.Dossier.Row;
import org.posthouse.quarantine.Listed;
import org.posthouse.quarantine.QuarantineCall;
import org.posthouse.quarantine.QuarantineFilter;
import org.posthouse.quarantine.QuarantineRequest;
import org.posthouse.sharing.MailTransfers;
import org.posthouse.undo.ActivityList;
import org.posthouse.undo.ActivityList.LoginSummary;
import org.posthouse.undo.LoginSelection;
import org.posthouse.undo.UndoFeature;

/// Searches the virtual servers for a [Person], as far as the caller may read them. [LogDisclosure] has the rest.
final class Disclosure {
    /// As many as a quarantine holds.
    private static final int LISTED_MAX = 100_000;

    private static final Pattern FOLD = Pattern.compile("\\r?\\n[ \\t]");
    private static final Pattern ESCAPED_LINE_END = Pattern.compile("\\\\[nN]");

    private final Invocation call;
    private final Person person;
    private final Dossier dossier;
    private final Optional<Caller> limited;
    private ClusterImage image;
    private ClusterImage whole;
    private Calls calls;

    Disclosure(Invocation call, Person person, Dossier dossier) throws IOException {
        this.call = call;
        this.person = person;
        this.dossier = dossier;
        this.limited = call.caller().filter(Caller::limited);
    }

    void search() throws IOException {
        UserSet seen = new UserSet(
                limited.map(caller -> Set.copyOf(caller.domains())).orElse(Set.of(UserSet.CLUSTER)), Set.of());
        Set<String> owners = seen.users(call.image(), true).map(User::storedAs).collect(Collectors.toSet());
        try (var _ = call.control()
                .movePause(
                        owner -> owners.contains(owner) || Mailbox.communal(owner),
                        () -> dossier.gap("mail that is being moved may have been missed"))
                .begin(Background.system(), true)) {
            image = call.image().named();
            whole = call.control().uncutImage();
            calls = call.calls().startingFrom(image);
            Set<String> except = new HashSet<>();
            for (User user : seen.users(image, true).toList()) {
                if (!mayReach(user.address())) {
                    except.add(user.storedAs());
                } else if (MovingUsers.there(image, user)) {
                    dossier.gap(user.address() + " has not moved in yet; the old server may have more");
                }
            }
            UserSet users = new UserSet(seen.scopes(), except);
            for (VirtualServer server : image.virtualServers().values()) {
                if (server.wanted()) {
                    dossier.attempt(server.name(), () -> search(server.name(), users));
                } else {
                    dossier.gap(server.name() + " is offline");
                }
            }
        }
        new LogDisclosure(call, image, person, dossier).search();
    }

    private boolean mayReach(String address) throws IOException {
        try {
            call.control().requireAccount(address);
            return true;
        } catch (DeniedException _) {
            dossier.gap("the account of " + address + ", who may do more than you");
            return false;
        }
    }

    /// Whether mail on its way is in the caller's reach, by the addresses that send or get it.
    private boolean mayRead(Stream<String> holders, long seconds) throws IOException {
        List<String> ours = holders.map(each -> Addresses.spelledAsIn(whole.directory(), each.toLowerCase(Locale.ROOT)))
                .filter(each -> image.directory().domains().containsKey(Addresses.domain(each)))
                .filter(each -> limited.isEmpty() || Tenures.since(whole, each) / 1000 <= seconds)
                .toList();
        for (String address : ours) {
            if (mayReach(address)) {
                return true;
            }
        }
        return ours.isEmpty() && limited.isEmpty();
    }

    private void search(String server, UserSet users) throws IOException {
        messages(server, users, true); // First, since delivery takes mail from there to the folders.
        quarantine(server);
        messages(server, users, false);
        for (User user : users.users(image, true)
                .filter(each -> each.virtualServer().equals(server))
                .toList()) {
            items(server, user);
            if (user.storedAs().equals(person.storedAs())) {
                dossier.addAccount(TransferClient.of(call.control(), image, user), call::hint);
                if (user.equals(image.directory().users().get(user.address()))) {
                    logins(user);
                }
            }
        }
    }

    private UserMail account(String server, String storedAs) {
        return MailTransfers.onServer(calls, server, storedAs, StoreRuntime.system());
    }

    private void messages(String server, UserSet users, boolean queued) throws IOException {
        UserMail bodies = account(server, Mailbox.PUBLIC); // A body's id is valid in the whole store.
        long unreadable = 0;
        for (ScanPosition at = ScanPosition.START; !at.equals(ScanPosition.END); ) {
            var request = new ComplianceRequest.FindAddresses(users, person.addresses(), person.storedAs(), queued, at);
            AddressScan.Page page = new ComplianceCall<>(server, request).make(calls, AddressScan.Page.class);
            unreadable += page.unreadable();
            for (Mention each : page.found()) {
                try {
                    message(each, bodies);
                } catch (IOException e) {
                    if (!isLost(e)) {
                        throw e;
                    }
                    dossier.gap(e.getMessage());
                }
            }
            at = page.next();
        }
        if (unreadable > 0) {
            dossier.gap(server + ": " + unreadable + " damaged messages could not be read");
        }
    }

    /// Whether only one message is gone or damaged, so that the search can go on.
    private static boolean isLost(Throwable failure) {
        return failure instanceof StoreException refusal
                ? !UserMail.isTemporary(refusal)
                : failure.getCause() != null && isLost(failure.getCause());
    }

    private void message(Mention found, UserMail bodies) throws IOException {
        String owner = found.state() == State.QUEUED ? "" : found.holders().getFirst();
        boolean readable = owner.isEmpty()
                ? mayRead(found.holders().stream(), found.seconds())
                : !Mailbox.communal(owner)
                        || limited.map(caller -> DomainFolders.isOf(found.place(), caller.domains()))
                                .orElse(true);
        if (!readable) {
            return;
        }
        Kind kind = switch (found.state()) {
            case IN_FOLDER -> Kind.MAIL;
            case DELETED -> Kind.DELETED_MAIL;
            case HELD -> Kind.HELD_MAIL;
            case QUEUED -> Kind.QUEUED_MAIL;
        };
        String account = UserSet.stored(image, owner).map(User::address).orElse(owner);
        Row row = new Row(kind, found.seconds() * 1000, account, found.place(), found.from(), found.subject());
        if (kind == Kind.MAIL && owner.equals(person.storedAs())) {
            dossier.add(row, found.size(), Dossier.ACCOUNT);
        } else {
            var message = new UserMail.Message(0, 0, Flags.NONE, new Action.Stamp(0, 0), found.size(), found.bodyId());
            dossier.add(
                    row, found.size(), ".eml", out -> bodies.read(List.of(message), (_, body) -> body.transferTo(out)));
        }
    }

    private void quarantine(String server) throws IOException {
        Set<String> listed = new HashSet<>();
        for (Kind kind : List.of(Kind.QUARANTINED_MAIL, Kind.SCAN_INCIDENT)) {
            for (String address : person.addresses()) {
                for (QuarantineFilter filter : List.of(
                        new QuarantineFilter("", address, "", "", "", "", 0),
                        new QuarantineFilter("", "", address, "", "", "", 0))) {
                    Listed[] all = ask(
                            server,
                            kind == Kind.SCAN_INCIDENT
                                    ? new QuarantineRequest.Incidents(filter, LISTED_MAX)
                                    : new QuarantineRequest.Messages(filter, true, LISTED_MAX),
                            Listed[].class);
                    if (all.length == LISTED_MAX) {
                        dossier.gap(server + ": only the latest " + LISTED_MAX + " incidents are listed");
                    }
                    for (Listed each : all) {
                        Stream<String> holders = Stream.of(each.recipients(), each.released(), List.of(each.account()))
                                .flatMap(List::stream)
                                .map(Redirect::addressIn);
                        if (listed.add(each.id()) && mayRead(holders, each.seconds())) {
                            quarantined(server, kind, each);
                        }
                    }
                }
            }
        }
    }

    private void quarantined(String server, Kind kind, Listed found) throws IOException {
        Row row = new Row(
                kind,
                found.seconds() * 1000,
                "",
                found.id() + " (" + found.kind() + ")",
                found.from(),
                found.subject());
        if (kind == Kind.SCAN_INCIDENT) {
            dossier.add(row);
            return;
        }
        dossier.add(row, found.bytes(), ".eml", out -> {
            long at = 0;
            byte[] piece;
            do {
                piece = ask(server, new QuarantineRequest.Read(found.id(), at), byte[].class);
                out.write(piece);
                at += piece.length;
            } while (piece.length > 0);
        });
    }

    private <R> R ask(String server, QuarantineRequest<R> request, Class<R> type) throws IOException {
        return QuarantineCall.ask(calls, server, call.control().operator(), request, type);
    }

    private void items(String server, User user) throws IOException {
        UserMail mail = account(server, user.storedAs());
        ExportedCollections collections = new ExportedCollections(mail);
        for (var each : collections.all().entrySet()) {
            String title = each.getValue().displayName().orElse(each.getKey().name());
            collections.forEachItem(each.getKey(), item -> item(user, each.getKey(), title, item, true));
        }
        try {
            DeletedItems.forEach(mail, lost -> lost(user, lost, " (deleted)"));
            if (LegalHolds.has(image, user.storedAs())) {
                HeldItems.forEach(
                        account(server, HeldMail.account(user.storedAs())), lost -> lost(user, lost, " (held)"));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void lost(User user, LostItem lost, String state) {
        try {
            item(user, lost.collection(), lost.folder() + state, lost.item(), false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @param current whether an export of its account has it
    private void item(User user, CollectionId id, String place, StoredItem item, boolean current) throws IOException {
        String text = item.text();
        boolean own = user.storedAs().equals(person.storedAs());
        if (own
                || person.isIn(ESCAPED_LINE_END
                        .matcher(FOLD.matcher(text).replaceAll(""))
                        .replaceAll(" "))) {
            Row row = new Row(
                    id.type() == CollectionId.Type.CALENDAR ? Kind.EVENT_OR_TASK : Kind.CONTACT,
                    item.summary().modifiedSeconds() * 1000,
                    user.address(),
                    place,
                    "",
                    DeletedItems.title(id, item));
            if (own && current) {
                dossier.add(row, item.summary().bytes(), Dossier.ACCOUNT);
            } else {
                dossier.add(
                        row,
                        item.summary().bytes(),
                        id.type().ending(),
                        out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
            }
        }
    }

    private void logins(User user) throws IOException {
        var query = new UndoFeature.Query(user.address(), new LoginSelection(List.of(), 0), 1);
        List<LoginSummary> logins = calls.call(UndoFeature.LIST, query).logins();
        if (logins.size() == ActivityList.LOGINS_MAX) {
            dossier.gap("only the latest " + logins.size() + " logins are listed");
        }
        for (LoginSummary each : logins) {
            if (each.user().equals(user.address())) {
                String text = (each.device() + " first seen " + Instant.ofEpochSecond(each.firstSeconds())).strip();
                dossier.add(new Row(
                        Kind.LOGIN, each.lastSeconds() * 1000, user.address(), each.protocol(), each.address(), text));
            }
        }
    }
}
