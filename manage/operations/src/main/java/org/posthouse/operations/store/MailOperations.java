package org.posthouse.operations.store;

import static org.posthouse.admin.Permission.SEARCH_MAIL;
import static org.posthouse.admin.Restriction.USER_MAIL;
import static org.posthouse.operations.Arg.Mark.DOWNLOAD;
import static org.posthouse.operations.Op.Trait.CHANGE;
import static org.posthouse.operations.Op.Trait.TASK;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.backup.BackupResult;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.compliance.ComplianceRequest;
import org.posthouse.compliance.MailQuery;
import org.posthouse.compliance.MailRemoval.Phase;
import org.posthouse.compliance.MailRemoval.Summary;
import org.posthouse.compliance.MailSearch;
import org.posthouse.compliance.MailSearch.Amount;
import org.posthouse.compliance.MailSearch.Hit;
import org.posthouse.compliance.ScanPosition;
import org.posthouse.compliance.UserSet;
import org.posthouse.formats.LogText;
import org.posthouse.mail.Flags;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.service.AccountScan;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.operations.client.Failures;
import org.posthouse.operations.client.Failures.UsageException;
import org.posthouse.operations.client.TransferClient;
import org.posthouse.services.text.TextTable;

@Topic(
        name = "mail",
        restricted = USER_MAIL,
        help = "Search, read and remove users' mail. Each use is in the audit log.",
        footer = {
            "%nExample:",
            "  posthouse mail search ann --subject invoice",
            "  posthouse mail remove --all-users --from eve@evil.example --since 2d"
        })
public final class MailOperations {
    private static final int SHOWN_BYTES_MAX = 64 << 10;
    private static final int ID_CHARS = 12;

    private MailOperations() {}

    /// @param held whether it was deleted, and a legal hold has preserved it
    /// @param deleted whether its user has deleted it, and could undelete it
    public record Match(
            String user,
            String id,
            String folder,
            boolean held,
            boolean deleted,
            long dateSeconds,
            long size,
            String from,
            String subject) {
        static Match of(Hit hit) {
            return new Match(
                    hit.user(),
                    hit.id(),
                    hit.folder(),
                    hit.held(),
                    hit.deletion() != 0,
                    hit.item().dateSeconds(),
                    hit.item().size(),
                    hit.from(),
                    hit.subject());
        }
    }

    sealed interface Outcome {}

    /// @param skipped users who may do more than the caller
    /// @param messages the newest, up to `--max`
    public record Found(long count, long bytes, int users, List<String> skipped, List<Match> messages)
            implements Outcome, EraseOperations.Outcome {
        @Override
        public String toString() {
            TextTable table = new TextTable("USER", "ID", "FOLDER", "RECEIVED", "FROM", "SUBJECT");
            messages.forEach(one -> QuarantineText.row(
                    table,
                    one.user,
                    one.id,
                    one.folder + (one.deleted ? " (deleted)" : ""),
                    QuarantineText.time(one.dateSeconds),
                    one.from,
                    one.subject));
            return count == 0
                    ? "No mail matches."
                    : table + (count > messages.size() ? "... --max lists more.\n\n" : "\n")
                            + ComplianceClient.amount(count, bytes, users) + ".";
        }
    }

    /// @param state `running`, `cancelled` or `done`
    /// @param unreadable messages that were skipped because they are damaged
    public record RemovalJob(String id, String by, long startedSeconds, String state, long removed, long unreadable)
            implements Outcome {
        static RemovalJob of(List<Summary> parts) {
            Summary first = Collections.min(parts, Comparator.comparing(Summary::phase));
            return new RemovalJob(
                    first.id(),
                    first.by(),
                    first.seconds(),
                    first.phase().name().toLowerCase(Locale.ROOT),
                    parts.stream().mapToLong(Summary::removed).sum(),
                    parts.stream().mapToLong(Summary::unreadable).sum());
        }

        @Override
        public String toString() {
            return "Removal " + id + " is " + state + ": " + QuarantineText.messages(removed) + " removed.";
        }
    }

    /// What a search covers besides users' folders.
    enum Besides {
        NOTHING,
        HELD,
        DELETED
    }

    private static void scan(
            Invocation call,
            ComplianceClient client,
            UserSet users,
            MailQuery query,
            Besides besides,
            int listedMax,
            Consumer<MailSearch.Page> each)
            throws IOException {
        long[] unreadable = {0};
        client.forEachHome(users.users(client.image(), true), server -> {
            for (ScanPosition at = ScanPosition.START; !at.equals(ScanPosition.END); ) {
                var page = client.ask(
                        server,
                        new ComplianceRequest.SearchMail(
                                users, query, besides == Besides.HELD, besides == Besides.DELETED, listedMax, at),
                        MailSearch.Page.class);
                each.accept(page);
                unreadable[0] += page.unreadable();
                reportUnreadable(call, unreadable[0]);
                at = page.next();
            }
        });
    }

    private static void reportUnreadable(Invocation call, long count) {
        if (count > 0) {
            call.incomplete(
                    QuarantineText.messages(count) + " could not be read; see 'posthouse status', and try again later");
        }
    }

    private static Found search(Invocation call, MailSelection which, Besides besides, int max) throws IOException {
        ComplianceClient client = new ComplianceClient(call);
        return search(call, client, which.users(call, client), which.query(), besides, max);
    }

    static Found search(
            Invocation call, ComplianceClient client, UserSet users, MailQuery query, Besides besides, int max)
            throws IOException {
        TreeSet<Hit> newest = new TreeSet<>(Hit.OLDEST_FIRST);
        Map<String, Amount> byUser = new HashMap<>();
        scan(call, client, users, query, besides, max, page -> {
            page.unlisted().forEach((user, amount) -> byUser.merge(user, amount, Amount::plus));
            for (Hit hit : page.hits()) {
                byUser.merge(hit.user(), Amount.of(hit), Amount::plus);
                if (newest.add(hit) && newest.size() > max) {
                    newest.removeFirst();
                }
            }
        });
        Amount all = byUser.values().stream().reduce(new Amount(0, 0), Amount::plus);
        return new Found(
                all.messages(),
                all.bytes(),
                byUser.size(),
                skipped(client, users),
                newest.reversed().stream().map(Match::of).toList());
    }

    static String newId() {
        return HexFormat.of().toHexDigits(new SecureRandom().nextLong(), ID_CHARS);
    }

    static List<String> skipped(ComplianceClient client, UserSet users) {
        return new UserSet(users.except(), Set.of())
                .users(client.image(), true)
                .map(User::address)
                .toList();
    }

    @Op(
            name = "mail search",
            needs = SEARCH_MAIL,
            is = TASK,
            help = "List the messages that meet all conditions, including those that a legal hold preserves.")
    public record Search(MailSelection which, QuarantineOperations.Max max) implements OperationRequest<Found> {
        @Override
        public Found run(Invocation call) throws IOException {
            return search(call, which, Besides.HELD, max.value());
        }
    }

    /// @param source its first 64 kB; `""` if it was saved
    public record Source(Match message, String source) {}

    @Op(name = "mail show", needs = SEARCH_MAIL, help = "Print or save a message. It stays unread for its user.")
    public record Show(
            @Arg("USER") String name,

            @Arg(value = "ID", help = "As listed by mail search.")
            String id,

            @Arg(value = "--save FILE", is = DOWNLOAD, help = "Write the message to a new file.")
            Optional<Path> file)
            implements OperationRequest<Source> {
        @Override
        public Source run(Invocation call) throws IOException {
            ComplianceClient client = new ComplianceClient(call);
            String owner = MailSelection.user(call, client, name).storedAs();
            try (var _ = MovePauses.forMailOf(call, Set.of(owner))) { // A body's id is valid in one store only.
                return read(call, new ComplianceClient(call));
            }
        }

        private Source read(Invocation call, ComplianceClient client) throws IOException {
            User user = MailSelection.user(call, client, name);
            List<Hit> hits = new ArrayList<>();
            scan(
                    call,
                    client,
                    UserSet.of(user.storedAs()),
                    MailQuery.ofIds(Set.of(id)),
                    Besides.HELD,
                    0,
                    page -> hits.addAll(page.hits()));
            if (hits.isEmpty()) {
                throw Failures.notFound(user.address() + " has no such message; it may have been moved");
            }
            AccountScan.Item item = hits.getFirst().item();
            var message =
                    new UserMail.Message(item.uid(), 0, Flags.NONE, new Action.Stamp(0, 0), item.size(), item.bodyId());
            StringBuilder source = new StringBuilder();
            TransferClient.of(call.control(), user).read(List.of(message), (_, body) -> {
                if (file.isPresent()) {
                    save(body, file.get());
                } else {
                    source.append(new String(body.readNBytes(SHOWN_BYTES_MAX), StandardCharsets.UTF_8));
                }
            });
            return new Source(Match.of(hits.getFirst()), source.toString());
        }

        private static void save(InputStream body, Path file) throws IOException {
            if (Files.exists(file) || !Files.isWritable(file.toAbsolutePath().getParent())) {
                throw new IOException(file + " exists already, or its folder is not writable");
            }
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            try (OutputStream out = Files.newOutputStream(file)) {
                body.transferTo(out);
            } catch (IOException e) {
                Files.delete(file);
                throw e;
            }
        }

        @Override
        public Object text(Source shown) {
            return file.isPresent()
                    ? "Saved to " + file.get() + "."
                    : shown.source
                                    .replace('\t', ' ')
                                    .lines()
                                    .map(LogText::plain)
                                    .collect(Collectors.joining("\n"))
                            + (shown.message.size > SHOWN_BYTES_MAX ? "\n... --save writes all of it." : "");
        }
    }

    public record FolderSize(String name, String specialUse, long messages, long bytes) {}

    @Op(name = "mail folders", needs = SEARCH_MAIL, help = "List a user's folders with their sizes.")
    public record ListFolders(@Arg("USER") String name) implements OperationRequest<List<FolderSize>> {
        @Override
        public List<FolderSize> run(Invocation call) throws IOException {
            ComplianceClient client = new ComplianceClient(call);
            return TransferClient.of(call.control(), client.image(), MailSelection.user(call, client, name))
                    .folders()
                    .stream()
                    .map(one -> new FolderSize(one.name(), one.specialUse(), one.messages(), one.bytes()))
                    .toList();
        }

        @Override
        public Object text(List<FolderSize> folders) {
            TextTable table = new TextTable("FOLDER", "USE", "MESSAGES", "SIZE");
            folders.forEach(one -> QuarantineText.row(
                    table, one.name, one.specialUse, "" + one.messages, BackupResult.size(one.bytes)));
            return table;
        }
    }

    @Op(
            name = "mail remove",
            needs = SEARCH_MAIL,
            is = {CHANGE, TASK},
            help = "Delete the messages that meet all conditions. Without --yes, only show them.")
    public record Remove(
            MailSelection which,
            QuarantineOperations.Max max,

            @Arg(
                    value = "--permanent",
                    help = "Do not keep them for undelete, nor copies that users have deleted. A legal hold still"
                            + " preserves them.")
            boolean permanent,

            @Arg(value = "--yes", help = "Carry out the removal.")
            boolean yes,

            @Arg(value = "--background", help = "Do not wait for its end; see mail jobs.")
            boolean background)
            implements OperationRequest<Outcome> {
        @Override
        public Outcome run(Invocation call) throws IOException {
            if (which.query().equals(MailQuery.ALL)) {
                throw new UsageException("say which messages, such as with --folder, --from, --subject or --before");
            }
            if (!yes) {
                return search(call, which, permanent ? Besides.DELETED : Besides.NOTHING, max.value());
            }
            ComplianceClient client = new ComplianceClient(call);
            UserSet users = which.users(call, client);
            skipped(client, users).forEach(user -> call.tell(user + " may do more than you, and is left out."));
            String id = newId();
            var start = new ComplianceRequest.StartRemoval(id, client.caller(), users, which.query(), permanent);
            Map<String, Summary> parts = new HashMap<>();
            Set<String> started = client.forEachHome(
                    users.users(client.image(), true), server -> parts.put(server, part(client, server, start, id)));
            if (started.isEmpty()) {
                throw Failures.notFound("there are no such users");
            }
            call.hint("Removal " + id + " continues even if this command ends; 'posthouse mail cancel " + id
                    + "' stops it.");
            client.forEach(started, server -> {
                while (!background && parts.get(server).phase() == Phase.RUNNING) {
                    ClusterControl.pause();
                    parts.put(server, part(client, server, new ComplianceRequest.ListRemovals(), id));
                }
            });
            RemovalJob job = RemovalJob.of(List.copyOf(parts.values()));
            reportUnreadable(call, job.unreadable);
            return job;
        }

        private static Summary part(
                ComplianceClient client, String server, ComplianceRequest<Summary[]> request, String id)
                throws IOException {
            return Stream.of(client.ask(server, request, Summary[].class))
                    .filter(one -> one.id().equals(id))
                    .findAny()
                    .orElseThrow(() -> Failures.notFound("removal " + id + " is no longer listed"));
        }

        @Override
        public Object text(Outcome outcome) {
            return outcome + (outcome instanceof Found found && found.count > 0 ? " Add --yes to remove them." : "");
        }
    }

    /// The newest first. A caller who is limited to domains sees only their own.
    private static List<RemovalJob> jobs(ComplianceClient client, ComplianceRequest<Summary[]> request)
            throws IOException {
        Map<String, List<Summary>> parts = new TreeMap<>();
        client.forEach(client.image().virtualServers().keySet(), server -> {
            for (Summary part : client.ask(server, request, Summary[].class)) {
                if (!client.limited() || part.by().equals(client.caller())) {
                    parts.computeIfAbsent(part.id(), _ -> new ArrayList<>()).add(part);
                }
            }
        });
        return parts.values().stream()
                .map(RemovalJob::of)
                .sorted(Comparator.comparingLong(RemovalJob::startedSeconds).reversed())
                .toList();
    }

    @Op(name = "mail jobs", needs = SEARCH_MAIL, help = "List running and recent removals.")
    public record ListJobs() implements OperationRequest<List<RemovalJob>> {
        @Override
        public List<RemovalJob> run(Invocation call) throws IOException {
            return jobs(new ComplianceClient(call), new ComplianceRequest.ListRemovals());
        }

        @Override
        public Object text(List<RemovalJob> jobs) {
            TextTable table = new TextTable("ID", "STARTED", "BY", "STATE", "REMOVED");
            jobs.forEach(job -> QuarantineText.row(
                    table, job.id, QuarantineText.time(job.startedSeconds), job.by, job.state, "" + job.removed));
            return jobs.isEmpty() ? "No removals." : table;
        }
    }

    @Op(
            name = "mail cancel",
            needs = SEARCH_MAIL,
            is = CHANGE,
            help = "Stop a removal. What it has removed stays removed.")
    public record Cancel(@Arg("ID") String id) implements OperationRequest<RemovalJob> {
        @Override
        public RemovalJob run(Invocation call) throws IOException {
            ComplianceClient client = new ComplianceClient(call);
            if (client.limited()) {
                find(jobs(client, new ComplianceRequest.ListRemovals()));
            }
            return find(jobs(client, new ComplianceRequest.CancelRemoval(id)));
        }

        private RemovalJob find(List<RemovalJob> jobs) throws IOException {
            return jobs.stream()
                    .filter(job -> job.id.equals(id))
                    .findAny()
                    .orElseThrow(() -> Failures.notFound("no such removal; see 'posthouse mail jobs'"));
        }
    }
}
