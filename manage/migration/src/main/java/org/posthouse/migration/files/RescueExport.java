package org.posthouse.migration.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IORunnable;
import org.posthouse.calendars.CalendarRecords;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.CollectionSettings;
import org.posthouse.calendars.ExportedCollections;
import org.posthouse.calendars.files.ItemImport;
import org.posthouse.delivery.rules.SieveScripts;
import org.posthouse.formats.JsonMappers;
import org.posthouse.mail.Flags;
import org.posthouse.mailstore.HeldMail;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.Queued;
import org.posthouse.mailstore.erased.ErasedMail;
import org.posthouse.mailstore.erased.Tombstones;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.rescue.RescuedStore;
import org.posthouse.mailstore.rescue.RescuedStore.Body;
import org.posthouse.mailstore.rescue.RescuedStore.Folder;
import org.posthouse.replication.RescueFindings;

/// Writes a [RescuedStore] to files that the imports read. Unlike [FileExport], it holds no list of messages and goes
/// on after a loss. It writes no UIDs, since clients may know later ones than the store does.
public final class RescueExport {
    private static final Pattern UNSAFE = Pattern.compile("[%/\\p{Cc}\\p{Cf}]|^\\.");

    private final RescuedStore store;
    private final Path to;
    private final Path lostAndFound;
    private final RescueFindings findings;
    private final Tombstones erasures;
    private long erased;
    private long messages;
    private long items;
    private long found;

    /// @param items events, tasks and contacts
    /// @param found whole messages in lost+found
    public record Counts(long messages, long items, long found) {
        public Counts plus(Counts more) {
            return new Counts(messages + more.messages, items + more.items, found + more.found);
        }
    }

    private record Envelope(String sender, List<String> recipients, boolean held) {}

    /// @param to gets `queue`, and for each account a folder with `Maildir` and `sieve`
    /// @param erasures what is left out; the store's own are added to it
    public RescueExport(RescuedStore store, Path to, Path lostAndFound, RescueFindings findings, Tombstones erasures) {
        this.erasures = erasures;
        this.store = store;
        this.to = to;
        this.lostAndFound = lostAndFound;
        this.findings = findings;
    }

    /// Returns the folder for an account or an address.
    public static Path folderOf(Path parent, String name) {
        String safe = UNSAFE.matcher(name)
                .replaceAll(match -> HexFormat.of()
                        .withPrefix("%")
                        .withUpperCase()
                        .formatHex(match.group().getBytes(UTF_8)));
        return FileNames.resolve(parent, FileNames.shortened(safe));
    }

    public Counts run() throws IOException {
        attempt("the list of erased mail", "entries", () -> erasures.addMail(store.records(Mailbox.SHARED)));
        for (String account : store.accounts()) {
            if (erasures.hasUser(account)) {
                passOver(account);
            } else {
                account(account);
            }
        }
        store.queued(this::queued);
        store.orphans(body -> {
            if (body.whole()) {
                move(body, lostAndFound.resolve("messages").resolve(body.id() + ".eml"));
                found++;
            } else {
                damaged(body, lostAndFound, "a message of an unknown folder");
            }
        });
        if (found > 0) {
            findings.lost(lostAndFound, "messages whose user and folder are unknown: " + found);
        }
        return new Counts(messages, items, found);
    }

    /// Returns how many messages were left out, because they were erased or quarantined.
    public long erased() {
        return erased;
    }

    /// A body that nobody asks for would go to lost+found.
    private void passOver(String account) {
        store.folders(
                account,
                folder -> store.messages(folder, message -> {
                    Body _ = store.body(message.bodyId(), message.size());
                    erased++;
                }));
    }

    private void account(String account) throws IOException {
        ErasedMail gone = erasures.mailOf(account, 0);
        Path home = account.equals(RescuedStore.NOBODY) ? lostAndFound : folderOf(to, account);
        try (ExportTarget target = new ExportTarget(home.resolve("Maildir"), false)) {
            target.directory("cur");
            Map<String, List<Folder>> byName = new TreeMap<>();
            store.folders(
                    account,
                    folder -> byName.computeIfAbsent(folder.name(), _ -> new ArrayList<>())
                            .add(folder));
            StringBuilder subscriptions = new StringBuilder(MaildirIndex.SUBSCRIPTIONS_HEAD);
            for (var each : byName.entrySet()) {
                String name = FileNames.shortened(FileNames.inMaildir(each.getKey()));
                maildir(account, each.getValue(), MaildirIndex.directory(name), target, gone);
                if (each.getValue().getFirst().subscribed()) {
                    subscriptions.append(name.replace('.', '\t')).append('\n');
                }
            }
            target.text(MaildirIndex.SUBSCRIPTIONS, subscriptions.toString());
            UserMail records = store.records(account);
            attempt(account, "calendars and contacts", () -> collections(records, target));
            attempt(account, "Sieve scripts", () -> scripts(records, home.resolve("sieve")));
            Map<Long, String> names = new TreeMap<>();
            byName.forEach((name, folders) -> folders.forEach(folder -> names.put(folder.id(), name)));
            attempt(account, "settings", () -> RecordFile.write(records, true, names, target, RecordFile.NAME));
            target.complete();
        }
    }

    /// One user's invalid record must not keep the others' mail in.
    private void attempt(String account, String what, IORunnable export) throws IOException {
        try {
            export.run();
        } catch (RuntimeException e) {
            findings.lost(account, "cannot read all " + what + ": " + e.getMessage());
        }
    }

    private void maildir(String account, List<Folder> folders, String directory, ExportTarget target, ErasedMail gone)
            throws IOException {
        for (String part : List.of("cur", "new", "tmp")) {
            target.directory(directory + part);
        }
        String where = (account + " " + folders.getFirst().name()).strip();
        Set<String> used = new LinkedHashSet<>();
        LongAdder unlisted = new LongAdder();
        LongAdder flagless = new LongAdder();
        long before = messages;
        for (Folder folder : folders) {
            unlisted.add(folder.messages());
            store.messages(folder, message -> {
                unlisted.decrement();
                Instant date = Instant.ofEpochSecond(message.seconds());
                Body body = store.body(message.bodyId(), message.size());
                if (!gone.isEmpty() && store.isIn(gone, message, body)) {
                    erased++;
                    return;
                }
                if (!body.whole()) {
                    damaged(
                            body,
                            where,
                            "the message of " + date + " (UID " + message.uid() + ", " + message.size() + " bytes)");
                    return;
                }
                flagless.add(message.flags().isEmpty() ? 1 : 0);
                Flags flags = message.flags().orElse(Flags.NONE);
                used.addAll(flags.keywords());
                String name = String.format(
                        Locale.ROOT,
                        "%d.F%dU%010d.posthouse,S=%d",
                        Math.max(0, message.seconds()),
                        folder.id(),
                        message.uid(),
                        message.size());
                target.move(body.file(), directory + "cur/" + name + MaildirIndex.info(flags, fitting(used)), date);
                messages++;
            });
        }
        if (account.equals(RescuedStore.NOBODY)) {
            found += messages - before;
            messages = before;
        }
        target.text(directory + MaildirIndex.KEYWORDS, MaildirIndex.keywordLines(fitting(used)));
        fitting(used).forEach(used::remove);
        if (!used.isEmpty()) {
            findings.lost(where, "a Maildir has room for 26 keywords; left out: " + String.join(" ", used));
        }
        if (unlisted.sum() > 0) {
            findings.lost(where, "messages missing from the index: " + unlisted + "; see lost+found");
        }
        if (flagless.sum() > 0) {
            findings.lost(where, "messages that have lost their flags: " + flagless);
        }
    }

    private static List<String> fitting(Set<String> keywords) {
        return keywords.stream().limit(MaildirIndex.KEYWORDS_MAX).toList();
    }

    private void collections(UserMail records, ExportTarget target) throws IOException {
        Map<CollectionId, CollectionSettings> all = new ExportedCollections(records).all();
        String prefix = CalendarRecords.ITEMS.storedKey("");
        // Items may have outlived the record of their collection.
        records.memos(prefix, (key, text) -> {
            if (!key.equals(prefix) && CalendarRecords.ITEMS.parse(text).isPresent()) {
                all.computeIfAbsent(
                        CollectionId.ofKey(key.substring(prefix.length())),
                        id -> CollectionSettings.defaults(id.type()));
            }
        });
        List<ItemImport.Count> counts = HeldMail.isAccount(records.user())
                ? HeldItemFiles.write(records, target)
                : CollectionFiles.write(records, all, target);
        items += counts.stream().mapToLong(ItemImport.Count::items).sum();
    }

    private void scripts(UserMail records, Path folder) throws IOException {
        Map<String, byte[]> sources = new TreeMap<>();
        SieveScripts.SOURCES.forEach(records, "", sources::put);
        Set<String> active = new HashSet<>();
        SieveScripts.ACTIVE.forEach(records, "", (_, id) -> active.add(id));
        Map<String, String> stored = records.memos(SieveScripts.KIND.storedKey(""));
        // The import would take a script of this name for the active one.
        Set<String> taken = new HashSet<>(Set.of("dovecot"));
        for (var each : sources.entrySet()) {
            String id = each.getKey();
            String name = SieveScripts.KIND
                    .parse(stored.getOrDefault(SieveScripts.KIND.storedKey(id), ""))
                    .map(SieveScripts.Stored::name)
                    .orElse(id);
            Path file = scriptFile(Files.createDirectories(folder), taken.add(name) ? name : name + "-" + id, id);
            Files.write(file, each.getValue());
            if (active.contains(id)) {
                Files.createSymbolicLink(folder.resolve(".dovecot.sieve"), file.getFileName());
            }
        }
    }

    private static Path scriptFile(Path folder, String name, String id) {
        Path file = folderOf(folder, name + ".sieve");
        return file.toString().endsWith(".sieve") ? file : folderOf(folder, id + ".sieve"); // It was shortened.
    }

    private void queued(Queued message) throws IOException {
        Path queue = to.resolve("queue");
        List<String> recipients =
                message.onward().stream().map(Action.Onward::user).toList();
        Body body = store.body(message.bodyId(), message.length());
        if (!body.whole()) {
            damaged(body, queue, "the message from <" + message.sender() + "> to " + String.join(", ", recipients));
            return;
        }
        move(body, queue.resolve(message.number() + ".eml"));
        Files.write(
                queue.resolve(message.number() + ".json"),
                JsonMappers.INDENTED.writeValueAsBytes(new Envelope(
                        message.sender(), recipients, message.notes().held())));
        messages++;
    }

    private void damaged(Body body, Object where, String what) throws IOException {
        if (Files.size(body.file()) == 0) {
            findings.lost(where, what + " is unreadable");
        } else {
            Path file = lostAndFound.resolve("damaged").resolve(body.id() + ".part");
            move(body, file);
            findings.lost(where, what + " is damaged; its readable parts are in " + file);
        }
    }

    private static void move(Body body, Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.move(body.file(), file, StandardCopyOption.REPLACE_EXISTING);
    }
}
