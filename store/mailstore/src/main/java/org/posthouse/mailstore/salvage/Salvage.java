package org.posthouse.mailstore.salvage;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.posthouse.files.AtomicFiles;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.Limits;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MoveScope;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreLog;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.actions.Queued;
import org.posthouse.mailstore.actions.RestoreStep;
import org.posthouse.mailstore.apply.Ancestry;
import org.posthouse.mailstore.erased.ErasedMail;
import org.posthouse.mailstore.erased.Tombstones;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.move.StoredCopy;
import org.posthouse.mailstore.remote.FolderWriter;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.replica.StoreSource;
import org.posthouse.replication.Durable;

/// Delivers the mail of a [LostBranch] again, wherever its users are now. It may be interrupted and run again: each
/// message is imported under a key of its own, and so arrives once.
public final class Salvage {
    static final String KEY_PREFIX = "salvaged/";

    /// Has the number of the last queued message that was entered again.
    private static final String QUEUE_PROGRESS = "queue-progress";

    private static final int NAME_CHARS_MAX = 200;

    /// Finds the present store of an account.
    public interface Homes {
        /// @param account a user as the store names them, or a top-level folder
        /// @return empty if the account no longer exists, or its mail cannot be added to
        Optional<Home> of(MoveScope account) throws IOException;

        /// Returns what must not come back.
        default Tombstones erased() throws IOException {
            return new Tombstones();
        }
    }

    /// An account's mail at the owner of its virtual server.
    public record Home(String virtualServer, UserMail mail) {}

    /// @param delivered messages that are in their mailbox or in the queue again
    /// @param kept messages that could not be delivered, and are files in the folder
    public record Result(long delivered, long kept) {}

    private final LostBranch branch;
    private final RandomGenerator random;
    private final Homes homes;
    private final Path folder;
    private final Map<List<String>, List<UserMail.Folder>> presentFolders = new HashMap<>(); // by server and account
    private final Set<MoveScope> moved = new HashSet<>();
    private PresentAccount account; // the moved one that was last delivered to
    private Tombstones erasures; // set before any mail is delivered
    private long erased;
    private long delivered;
    private long kept;

    /// @param outvoted a replica that applies no more entries
    /// @param folder takes the messages that cannot be delivered, and the progress
    public Salvage(StorageGroup outvoted, Ancestry.Start fork, Homes homes, Path folder) {
        this.branch = new LostBranch(outvoted, fork);
        this.random = outvoted.settings().random();
        this.homes = homes;
        this.folder = folder;
        StoredCopy.scopes(StoreSource.of(outvoted))
                .forEach(scope -> scope.owners().forEach(owner -> moved.add(new MoveScope(owner, scope.folder()))));
    }

    /// Delivers what only these copies of moved mail have. They must be frozen or arriving, and their store may be
    /// open. Pass as many as possible, since each call uses up ids.
    public static Result merge(StorageGroup store, List<MoveScope> copies, Homes homes, Path folder)
            throws IOException {
        Salvage salvage =
                new Salvage(store, new Ancestry.Start(0, 0, store.meta().timeMillis, 0, List.of()), homes, folder);
        List<LostBranch.Folder> folders = copies.stream()
                .flatMap(scope -> salvage.branch.hidden(scope).stream())
                .toList();
        salvage.voidIds(Map.of(), folders);
        salvage.deliverAll(folders);
        salvage.addRecords(copies);
        return new Result(salvage.delivered, salvage.kept);
    }

    /// @param lostMoves those that the other branch has not completed; these users get their records too
    /// @throws IOException if it is to be run again later
    public Result run(List<MoveScope> lostMoves) throws IOException {
        Home server = homes.of(MoveScope.ofUser(Mailbox.SHARED))
                .orElseThrow(() -> new IOException("its virtual server was deleted"));
        List<LostBranch.Folder> folders = branch.folders();
        voidIds(Map.of(server.virtualServer(), server.mail()), folders);
        deliverAll(folders);
        addRecords(lostMoves);
        requeue(server.mail());
        return new Result(delivered, kept);
    }

    private void addRecords(List<MoveScope> scopes) throws IOException {
        for (MoveScope scope : scopes) {
            boolean wanted = scope.isUser() && !erasures.hasUser(scope.owner());
            for (String owner : wanted ? scope.owners() : List.<String>of()) {
                Optional<Home> home = homes.of(MoveScope.ofUser(owner));
                if (home.isPresent()) {
                    PresentAccount.addRecords(
                            StoreSource.of(branch.replica()), home.get().mail());
                }
            }
        }
    }

    private void deliverAll(List<LostBranch.Folder> folders) throws IOException {
        Comparator<LostBranch.Folder> byAccount =
                Comparator.comparing(each -> each.scope().toString());
        erasures = homes.erased();
        for (LostBranch.Folder found : folders.stream().sorted(byAccount).toList()) {
            LostBranch.Folder lost = withoutErased(found);
            Optional<Home> home = homes.of(lost.scope());
            if (!lost.arrived().isEmpty() && (home.isEmpty() || !deliver(lost, home.get()))) {
                for (MessageRow message : branch.messages(lost)) {
                    keep(lost.row().user + "/" + lost.row().name, message.bodyId());
                }
            }
        }
        if (erased > 0) {
            StoreLog.LOG.warn("The salvage has left out {} messages that were erased or quarantined since", erased);
        }
    }

    private LostBranch.Folder withoutErased(LostBranch.Folder lost) throws IOException {
        boolean whole = erasures.hasUser(lost.row().user);
        ErasedMail mail = erasures.mailOf(lost.row().user, 0);
        if (!whole && mail.isEmpty()) {
            return lost;
        }
        UidSet.Builder staying = new UidSet.Builder();
        for (MessageRow message : branch.messages(lost)) {
            if (whole || isIn(mail, message)) {
                erased++;
            } else {
                staying.add(message.uid());
            }
        }
        return new LostBranch.Folder(lost.row(), staying.build());
    }

    private boolean isIn(ErasedMail mail, MessageRow message) throws IOException {
        KeptBody kept = branch.body(message.bodyId()).kept(message.bodyId());
        try (OpenBody body = branch.replica().body(message.bodyId())) {
            ErasedMail.Bytes bytes = () -> body.stream(0, body.length());
            return mail.find(message.internalDateSeconds(), message.savedSeconds(), kept, bytes)
                    .isPresent();
        } catch (StoreException e) {
            e.rethrowUnless(StoreException.Kind.CORRUPT);
            return mail.mayHave(message.internalDateSeconds(), kept);
        }
    }

    /// Clients may know UIDs and states of the lost branch, to which the store has since given another meaning.
    ///
    /// @param forked the servers that skip ids even if no folder is renewed
    private void voidIds(Map<String, UserMail> forked, List<LostBranch.Folder> folders) throws IOException {
        Map<String, UserMail> servers = new TreeMap<>(forked);
        Map<String, SortedMap<Long, Long>> renewed = new HashMap<>();
        for (LostBranch.Folder lost : folders) {
            Optional<Home> home = homes.of(lost.scope());
            Optional<UserMail.Folder> same = home.isEmpty()
                    ? Optional.empty()
                    : present(lost, home.get()).filter(now -> now.uidValidity() == lost.row().uidValidity);
            if (same.isPresent()) {
                servers.putIfAbsent(home.get().virtualServer(), home.get().mail());
                renewed.computeIfAbsent(home.get().virtualServer(), _ -> new TreeMap<>())
                        .put(same.get().id(), same.get().uidValidity());
            }
        }
        for (Map.Entry<String, UserMail> each : servers.entrySet()) {
            var skip =
                    new RestoreStep.SkipAhead(branch.seconds(), renewed.getOrDefault(each.getKey(), new TreeMap<>()));
            each.getValue().execute(new Action.Restore(skip));
        }
    }

    /// The folder as it is now. One that has been renamed is known by its id and UIDVALIDITY.
    private Optional<UserMail.Folder> present(LostBranch.Folder lost, Home home) throws IOException {
        List<String> key = List.of(home.virtualServer(), home.mail().user());
        if (!presentFolders.containsKey(key)) {
            presentFolders.put(key, home.mail().folders());
        }
        List<UserMail.Folder> all = presentFolders.get(key);
        return all.stream()
                .filter(now -> now.id() == lost.row().id && now.uidValidity() == lost.row().uidValidity)
                // In another store, both may be those of an unrelated public folder.
                .filter(now ->
                        !moved.contains(lost.scope()) || lost.scope().equals(MoveScope.of(lost.row().user, now.name())))
                .findFirst()
                .or(() -> all.stream()
                        .filter(now -> now.name().equals(lost.row().name))
                        .findFirst());
    }

    /// @return false if the store refuses the mail for good
    private boolean deliver(LostBranch.Folder lost, Home home) throws IOException {
        UserMail mail = home.mail();
        String name = present(lost, home).map(UserMail.Folder::name).orElse(lost.row().name);
        Map<Long, String> deliveryIds = branch.deliveryIds(lost);
        long count = 0;
        try (FolderWriter writer = mail.writer(Action.ImportFolder.named(name))) {
            for (MessageRow message : lacking(lost, mail)) {
                String deliveryId = deliveryIds.get(message.uid());
                if (deliveryId == null || !mail.hasDelivery(name, deliveryId)) {
                    add(writer, key(lost, message), message);
                    count++;
                }
            }
            writer.finish();
        } catch (IOException | StoreException e) {
            requirePermanent(e, lost.row().user + "/" + name);
            return false;
        }
        delivered += count;
        return true;
    }

    /// Leaves out what the other end of a move has too.
    private List<MessageRow> lacking(LostBranch.Folder lost, UserMail mail) throws IOException {
        List<MessageRow> messages = branch.messages(lost);
        if (!moved.contains(lost.scope())) {
            return messages;
        }
        if (account == null || !account.scope.equals(lost.scope())) {
            account = new PresentAccount(lost.scope(), mail);
        }
        var there = account.among(messages.stream().map(this::content).toList());
        return messages.stream().filter(each -> !there.contains(content(each))).toList();
    }

    private PresentAccount.Content content(MessageRow message) {
        return new PresentAccount.Content(
                message.size(),
                message.internalDateSeconds(),
                branch.body(message.bodyId()).crc32c());
    }

    /// Both ends of a move may be salvaged at once, so a moved message has the same key in both.
    private String key(LostBranch.Folder lost, MessageRow message) {
        String origin = moved.contains(lost.scope())
                ? "moved/" + lost.row().number(branch.replica().meta().origin) + "/"
                        + content(message).crc32c()
                : branch.fork().openedMillis() + "/" + message.mailboxId();
        return KEY_PREFIX + origin + "/" + message.uid();
    }

    private void add(FolderWriter writer, String key, MessageRow message) throws IOException {
        var stamp = new Action.Stamp(message.internalDateSeconds(), message.zoneMinutes());
        try (OpenBody body = branch.replica().body(message.bodyId())) {
            writer.add(0, key, message.flags(), stamp, body.stream(0, body.length()));
        }
    }

    /// A message keeps its delivery id, by which the queue knows one that is entered twice.
    private void requeue(UserMail server) throws IOException {
        Path progress = folder.resolve(QUEUE_PROGRESS);
        long done = Files.exists(progress) ? Long.parseLong(Files.readString(progress)) : 0;
        for (Queued message : branch.queued()) {
            try {
                if (message.number() > done) {
                    enqueue(server, message);
                    AtomicFiles.write(progress, Long.toString(message.number()).getBytes(StandardCharsets.US_ASCII));
                }
                delivered++;
            } catch (IOException | StoreException e) {
                requirePermanent(e, "the queued message " + message.deliveryId());
                keep("queue", message.bodyId());
            }
        }
    }

    private void enqueue(UserMail server, Queued message) throws IOException {
        long id = random.nextLong();
        try (OpenBody body = branch.replica().body(message.bodyId())) {
            for (long offset = 0; offset == 0 || offset < body.length(); offset += Limits.INLINE_BYTES_MAX) {
                byte[] piece = body.stream(offset, Limits.INLINE_BYTES_MAX).readAllBytes();
                server.execute(new Action.Restore(
                        new RestoreStep.Stage(new Action.Piece(id, offset, new NewBody.Inline(piece)))));
            }
        }
        var held = new RestoreStep.Requeue(
                message.deliveryId(),
                new NewBody.Staged(
                        id, message.length(), branch.body(message.bodyId()).crc32c()),
                message.stamp(),
                message.sender(),
                message.onward(),
                message.attributes());
        Action<?> action = message.notes().held() ? new Action.Restore(held) : held.message();
        server.execute(action);
    }

    /// Returns only if trying again would not help.
    private static void requirePermanent(Exception failure, String what) throws IOException {
        Throwable cause = failure instanceof StoreException ? failure : failure.getCause();
        if (!(cause instanceof StoreException refusal) || UserMail.isTemporary(refusal)) {
            throw new IOException(what + ": " + failure.getMessage(), failure);
        }
        StoreLog.LOG.warn("Cannot deliver {} again: {}", what, failure.getMessage());
    }

    private void keep(String mailbox, long bodyId) throws IOException {
        String name = URLEncoder.encode(mailbox, StandardCharsets.UTF_8).replace("%40", "@");
        Path into = Files.createDirectories(
                folder.resolve("undelivered").resolve(name.substring(0, Math.min(name.length(), NAME_CHARS_MAX))));
        Path file = into.resolve(bodyId + ".eml");
        try (OpenBody body = branch.replica().body(bodyId);
                InputStream bytes = body.stream(0, body.length())) {
            Files.copy(bytes, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (StoreException e) {
            StoreLog.LOG.error("Cannot read message {} of {}: {}", bodyId, mailbox, e.getMessage());
            Files.writeString(file, "X-Posthouse-Error: the message is damaged\r\n\r\n");
        }
        Durable.syncFile(file);
        Durable.syncFolder(into);
        kept++;
    }
}
