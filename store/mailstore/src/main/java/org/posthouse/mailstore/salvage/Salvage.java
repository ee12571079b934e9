package org.posthouse.mailstore.salvage;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.FolderWriter;
import org.posthouse.mailstore.Limits;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.NewBody;
import org.posthouse.mailstore.Queued;
import org.posthouse.mailstore.RestoreStep;
import org.posthouse.mailstore.StorageGroup;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.UserMail;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.replication.Durable;
import org.posthouse.wire.AtomicFiles;

/// Delivers the mail of a [LostBranch] again, wherever its users are now. It may be interrupted and run again: each
/// message is imported under a key of its own, and so arrives once.
public final class Salvage {
    private static final String KEY_PREFIX = "salvaged/";

    /// Has the number of the last queued message that was entered again.
    private static final String QUEUE_PROGRESS = "queue-progress";

    private static final int NAME_CHARS_MAX = 200;

    /// Finds the present store of an account.
    public interface Homes {
        /// @param account as the store names it
        /// @return empty if the account no longer exists, or its mail cannot be added to
        Optional<Home> of(String account) throws IOException;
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
    private final Map<String, List<UserMail.Folder>> presentFolders = new HashMap<>(); // by account
    private long delivered;
    private long kept;

    /// @param outvoted a replica that applies no more entries
    /// @param folder takes the messages that cannot be delivered, and the progress
    public Salvage(StorageGroup outvoted, Ancestry.Start fork, Homes homes, Path folder) {
        this.branch = new LostBranch(outvoted, fork);
        this.random = outvoted.settings().random();
        this.homes = homes;
        this.folder = folder;
    }

    /// @throws IOException if it is to be run again later
    public Result run() throws IOException {
        Home server = homes.of(Mailbox.SHARED).orElseThrow(() -> new IOException("its virtual server was deleted"));
        List<LostBranch.Folder> folders = branch.folders();
        voidIds(server, folders);
        for (LostBranch.Folder lost : folders) {
            Optional<Home> home = homes.of(lost.row().user);
            if (!lost.arrived().isEmpty()
                    && (home.isEmpty() || !deliver(lost, home.get().mail()))) {
                for (MessageRow message : branch.messages(lost)) {
                    keep(lost.row().user + "/" + lost.row().name, message.bodyId());
                }
            }
        }
        requeue(server.mail());
        return new Result(delivered, kept);
    }

    /// Clients may know UIDs and states of the lost branch, to which the store has since given another meaning.
    private void voidIds(Home server, List<LostBranch.Folder> folders) throws IOException {
        Map<String, UserMail> servers = new TreeMap<>(Map.of(server.virtualServer(), server.mail()));
        Map<String, SortedMap<Long, Long>> renewed = new HashMap<>();
        for (LostBranch.Folder lost : folders) {
            Optional<Home> home = homes.of(lost.row().user);
            Optional<UserMail.Folder> same = home.isEmpty()
                    ? Optional.empty()
                    : present(lost, home.get().mail()).filter(now -> now.uidValidity() == lost.row().uidValidity);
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
    private Optional<UserMail.Folder> present(LostBranch.Folder lost, UserMail mail) throws IOException {
        if (!presentFolders.containsKey(mail.user())) {
            presentFolders.put(mail.user(), mail.folders());
        }
        List<UserMail.Folder> all = presentFolders.get(mail.user());
        return all.stream()
                .filter(now -> now.id() == lost.row().id && now.uidValidity() == lost.row().uidValidity)
                .findFirst()
                .or(() -> all.stream()
                        .filter(now -> now.name().equals(lost.row().name))
                        .findFirst());
    }

    /// @return false if the store refuses the mail for good
    private boolean deliver(LostBranch.Folder lost, UserMail mail) throws IOException {
        Optional<UserMail.Folder> present = present(lost, mail);
        String name = present.map(UserMail.Folder::name).orElse(lost.row().name);
        List<MessageRow> messages = branch.messages(lost);
        Map<Long, String> deliveryIds = branch.deliveryIds(lost);
        Set<List<Long>> there = present.isPresent() && messages.stream().anyMatch(this::cameByMove)
                ? sizesAndDates(mail, present.get())
                : Set.of();
        long count = 0;
        try (FolderWriter writer = mail.writer(Action.ImportFolder.named(name))) {
            for (MessageRow message : messages) {
                String deliveryId = deliveryIds.get(message.uid());
                boolean known = (deliveryId != null && mail.hasDelivery(name, deliveryId))
                        || (cameByMove(message)
                                && there.contains(List.of(message.size(), message.internalDateSeconds())));
                if (!known) {
                    add(writer, message);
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

    /// A move that only the lost branch has made is undone, so the user still has most of what it brought.
    private boolean cameByMove(MessageRow message) {
        return branch.body(message.bodyId()).firstNumber() != 0;
    }

    private static Set<List<Long>> sizesAndDates(UserMail mail, UserMail.Folder folder) throws IOException {
        Set<List<Long>> found = new HashSet<>();
        mail.allMessages(folder.id(), _ -> true)
                .forEach(each -> found.add(List.of(each.size(), each.stamp().seconds())));
        return found;
    }

    private void add(FolderWriter writer, MessageRow message) throws IOException {
        String key = KEY_PREFIX + branch.fork().openedMillis() + "/" + message.mailboxId() + "/" + message.uid();
        var stamp = new Action.Stamp(message.internalDateSeconds(), message.zoneMinutes());
        try (MailStore.Body body = branch.replica().body(message.bodyId())) {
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
        try (MailStore.Body body = branch.replica().body(message.bodyId())) {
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
        StorageGroup.LOG.warn("Cannot deliver {} again: {}", what, failure.getMessage());
    }

    private void keep(String mailbox, long bodyId) throws IOException {
        String name = URLEncoder.encode(mailbox, StandardCharsets.UTF_8).replace("%40", "@");
        Path into = Files.createDirectories(
                folder.resolve("undelivered").resolve(name.substring(0, Math.min(name.length(), NAME_CHARS_MAX))));
        Path file = into.resolve(bodyId + ".eml");
        try (MailStore.Body body = branch.replica().body(bodyId);
                InputStream bytes = body.stream(0, body.length())) {
            Files.copy(bytes, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (StoreException e) {
            StorageGroup.LOG.error("Cannot read message {} of {}: {}", bodyId, mailbox, e.getMessage());
            Files.writeString(file, "X-Posthouse-Error: the message is damaged\r\n\r\n");
        }
        Durable.syncFile(file);
        Durable.syncFolder(into);
        kept++;
    }
}
