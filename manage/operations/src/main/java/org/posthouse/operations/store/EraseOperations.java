package org.posthouse.operations.store;

import static org.posthouse.admin.Permission.SEARCH_MAIL;
import static org.posthouse.admin.Restriction.USER_MAIL;
import static org.posthouse.operations.Op.Trait.CHANGE;
import static org.posthouse.operations.Op.Trait.TASK;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.posthouse.admin.BearerTokens;
import org.posthouse.admin.Caller;
import org.posthouse.backup.BackupResult;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.accounts.Tenures;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.tables.LegalHolds;
import org.posthouse.compliance.Erasure;
import org.posthouse.compliance.Erasures;
import org.posthouse.compliance.MailQuery;
import org.posthouse.compliance.UserSet;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.operations.client.Failures;
import org.posthouse.operations.client.Failures.UsageException;
import org.posthouse.operations.store.MailOperations.Besides;
import org.posthouse.operations.store.MailOperations.Found;
import org.posthouse.services.text.TextTable;

@Topic(
        name = "erase",
        restricted = USER_MAIL,
        help = "Erase a person or some mail from every node now, and get a receipt. This cannot be undone.",
        footer = {
            "%nExample:",
            "  posthouse erase person ann@example.org",
            "  posthouse erase mail --all-users --from eve@far.example"
        })
public final class EraseOperations {
    /// In polls, of which there are four a second. The first outlasts a failover.
    private static final int ABSENT_POLLS_MAX = 60;

    private static final int UNCHANGED_POLLS_MAX = 480;

    private EraseOperations() {}

    sealed interface Outcome permits Found, Account, ErasureReceipt {}

    public record Consent(
            @Arg(value = "--yes", help = "Carry out the erasure.")
            boolean yes,

            @Arg(value = "--background", help = "Do not wait for its end; see erase show.")
            boolean background) {}

    /// What erasing a person would take.
    ///
    /// @param state `present`, `removed`, or `none` if no account is kept
    /// @param messages with those that can be undeleted
    /// @param others the stored names of other removed users who had the address, and who stay
    public record Account(String person, String state, boolean held, long messages, long bytes, List<String> others)
            implements Outcome {
        @Override
        public String toString() {
            String what = state.equals("none")
                    ? "No account of " + person + " is kept. Add --yes to erase what may be left of a former one."
                    : (state.equals("removed") ? "The removed user " : "The user ") + person + " has "
                            + QuarantineText.messages(messages) + " (" + BackupResult.size(bytes) + "). "
                            + (held
                                    ? "A legal hold keeps the account, so nothing can be erased."
                                    : "Add --yes to erase the account with its mail, events, contacts and settings.");
            return others.isEmpty()
                    ? what
                    : what + "\nOther removed users had this address; erase each by its name: "
                            + String.join(", ", others);
        }
    }

    @Op(
            name = "erase person",
            needs = SEARCH_MAIL,
            is = {CHANGE, TASK},
            help = "Erase a present or removed user with all their data. Without --yes, only show what that takes.")
    public record Person(
            @Arg(value = "ADDRESS", help = "Or a name from the last column of 'user list --removed'.")
            String address,

            Consent consent)
            implements OperationRequest<Outcome> {
        @Override
        public Outcome run(Invocation call) throws IOException {
            ComplianceClient client = new ComplianceClient(call);
            ClusterImage image = client.image();
            DirectoryImage directory = image.directory();
            String name = directory.removed().containsKey(address) ? address : call.address(address);
            Optional<User> user = Optional.ofNullable(directory.users().get(name))
                    .or(() -> directory.removed(name).map(DirectoryImage.Removed::user));
            String person = user.map(User::address).orElse(name);
            if (user.isEmpty()) {
                requireFormerUser(directory, person);
            }
            call.control().requireAccount(person);
            Optional<Caller> caller = call.caller();
            if (user.isPresent() && caller.isPresent() && BearerTokens.actsFor(image, caller.get(), user.get())) {
                throw Failures.refused("that would lock you out; ask another administrator, or use the command line");
            }
            String stored = user.map(User::storedAs).orElse("");
            UserSet users = new UserSet(user.isEmpty() ? Set.of() : Set.of(stored), Set.of());
            Found mail = MailOperations.search(call, client, users, MailQuery.ALL, Besides.DELETED, 1);
            if (consent.yes) {
                var target = new Erasure.Target(users, MailQuery.ALL, stored);
                Set<String> domains = Set.of(Addresses.domain(person));
                long messages = user.isEmpty() ? -1 : mail.count();
                var heading = new Erasure.Heading(
                        MailOperations.newId(), client.caller(), 0, person, domains, List.of(), messages);
                return erase(call, new Erasures.Order(heading, target), consent);
            }
            List<String> others = directory.removed().values().stream()
                    .map(DirectoryImage.Removed::user)
                    .filter(each ->
                            each.address().equals(person) && !each.storedAs().equals(stored))
                    .map(User::storedAs)
                    .toList();
            String state = user.isEmpty() ? "none" : directory.removed().containsKey(stored) ? "removed" : "present";
            return new Account(person, state, LegalHolds.has(image, stored), mail.count(), mail.bytes(), others);
        }

        private static void requireFormerUser(DirectoryImage directory, String address) throws IOException {
            DirectoryImage.Domain domain = directory.domains().get(Addresses.domain(address));
            if (domain == null) {
                throw Failures.notFound(address + " has no account here; to erase the mail that names this address,"
                        + " use 'posthouse erase mail --all-users --text " + address + "'");
            }
            if (!domain.aliasOf().isEmpty()
                    || directory.aliases().containsKey(address)
                    || directory.lists().containsKey(address)
                    || directory.forwards().containsKey(address)) {
                throw Failures.refused(address + " is an alias, a list or a forward; name the user's own address");
            }
        }
    }

    @Op(
            name = "erase mail",
            needs = SEARCH_MAIL,
            is = {CHANGE, TASK},
            help = "Erase the messages that meet all conditions, with all their copies. Without --yes, only show them.")
    public record Mail(MailSelection which, QuarantineOperations.Max max, Consent consent)
            implements OperationRequest<Outcome> {
        @Override
        public Outcome run(Invocation call) throws IOException {
            if (which.query().equals(MailQuery.ALL)) {
                throw new UsageException("say which messages, such as with --from, --subject or --text");
            }
            ComplianceClient client = new ComplianceClient(call);
            UserSet users = which.users(call, client);
            if (!consent.yes || !which.ids().isEmpty()) { // The search also refuses ids from before a move.
                Found found = MailOperations.search(call, client, users, which.query(), Besides.DELETED, max.value());
                if (!consent.yes) {
                    return found;
                }
            }
            Set<String> domains = users.scopes().stream()
                    .map(scope -> UserSet.stored(client.image(), scope)
                            .map(user -> Addresses.domain(user.address()))
                            .orElse(scope))
                    .collect(Collectors.toCollection(TreeSet::new));
            List<String> skipped = MailOperations.skipped(client, users);
            var heading = new Erasure.Heading(MailOperations.newId(), client.caller(), 0, "", domains, skipped, -1);
            return erase(call, new Erasures.Order(heading, new Erasure.Target(users, which.query(), "")), consent);
        }

        @Override
        public Object text(Outcome outcome) {
            return outcome
                    + (outcome instanceof Found
                            ? " Add --yes to erase the matches, also in queues and quarantines, which are not listed."
                            : "");
        }
    }

    private static ErasureReceipt erase(Invocation call, Erasures.Order order, Consent consent) throws IOException {
        String id = order.heading().id();
        try {
            String _ = call.calls().call(Erasures.START, order);
        } catch (CallRefusedException e) {
            throw e.reason() == CallRefusedException.Reason.INVALID ? Failures.refused(e.getMessage()) : e;
        }
        call.hint("Erasure " + id + " continues even if this command ends.");
        ClusterImage image = call.image();
        Erasure erasure = find(call, image, id);
        for (int unchanged = 0; !erasure.finished() && !consent.background; unchanged++) {
            boolean absent = ErasureReceipt.absent(image, erasure).findAny().isPresent();
            if (unchanged >= (absent ? ABSENT_POLLS_MAX : UNCHANGED_POLLS_MAX)) {
                call.incomplete("the erasure goes on; 'posthouse erase show " + id + "' gives its receipt later");
                break;
            }
            ClusterControl.pause();
            Erasure before = erasure;
            image = call.image();
            erasure = find(call, image, id);
            unchanged = erasure.equals(before) ? unchanged : 0;
        }
        if (erasure.phase() == Erasure.Phase.HELD) {
            call.incomplete(order.heading().person() + " is on legal hold; see 'posthouse hold list'");
        }
        return ErasureReceipt.of(image, erasure);
    }

    private static Erasure find(Invocation call, ClusterImage image, String id) throws IOException {
        Optional<Caller> caller = call.caller();
        return Erasures.TABLE
                .get(image, id)
                .filter(erasure -> isVisible(image, caller, erasure.heading()))
                .orElseThrow(() -> Failures.notFound("no such erasure; see 'posthouse erase list'"));
    }

    /// A caller who is limited to domains sees the erasures within them, but not those of their former holders.
    private static boolean isVisible(ClusterImage image, Optional<Caller> caller, Erasure.Heading heading) {
        return caller.filter(Caller::limited).stream()
                .allMatch(limited -> heading.domains().stream()
                        .allMatch(domain ->
                                limited.sees(domain) && Tenures.since(image, domain) / 1000 <= heading.seconds()));
    }

    @Op(name = "erase list", needs = SEARCH_MAIL, help = "List the erasures, newest first.")
    public record ListAll() implements OperationRequest<List<ErasureReceipt>> {
        @Override
        public List<ErasureReceipt> run(Invocation call) throws IOException {
            ClusterImage image = call.image();
            Optional<Caller> caller = call.caller();
            return Erasures.TABLE
                    .all(image)
                    .filter(erasure -> isVisible(image, caller, erasure.heading()))
                    .map(erasure -> ErasureReceipt.of(image, erasure))
                    .sorted(Comparator.comparingLong(ErasureReceipt::startedSeconds)
                            .reversed())
                    .toList();
        }

        @Override
        public Object text(List<ErasureReceipt> receipts) {
            TextTable table = new TextTable("ID", "STARTED", "BY", "OF", "STATE");
            receipts.forEach(each -> QuarantineText.row(
                    table,
                    each.id(),
                    QuarantineText.time(each.startedSeconds()),
                    each.by(),
                    each.subject(),
                    each.state()));
            return receipts.isEmpty() ? "No erasures." : table;
        }
    }

    @Op(name = "erase show", needs = SEARCH_MAIL, help = "Show an erasure's receipt: what is gone, and what remains.")
    public record Show(@Arg("ID") String id) implements OperationRequest<ErasureReceipt> {
        @Override
        public ErasureReceipt run(Invocation call) throws IOException {
            ClusterImage image = call.image();
            return ErasureReceipt.of(image, find(call, image, id));
        }
    }
}
