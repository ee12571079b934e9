package org.posthouse.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.commons.io.file.PathUtils;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.Gate;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.StorageGroup;
import org.posthouse.mailstore.StoreMemory;
import org.posthouse.mailstore.StoreService;
import org.posthouse.mailstore.StoreSettings;
import org.posthouse.mailstore.StoreSnapshot;
import org.posthouse.mailstore.StoreSnapshot.Folder;
import org.posthouse.mailstore.UserMail;
import org.posthouse.replication.LocalLog;

/// Restores a point into scratch stores, a few accounts at a time, by the code of a real restore. The result is
/// compared with the counts of the source, and message by message with what the live store still has from then.
record Drill(Repository repository, PackReader reader, ResultDraft report) {
    private static final long BATCH_BYTES = 256 << 20;

    void run(Point point, ClusterImage image, HeldSnapshots snapshots) throws IOException {
        if (reader.tryRead(point.cluster(), Point.Configuration.class).isEmpty()) {
            report.problem(
                    "the configuration cannot be read from " + point.cluster().pack());
        }
        for (var server : point.servers().entrySet()) {
            Point.Server saved = server.getValue();
            Optional<StoreSnapshot> source = Optional.empty();
            if (image.virtualServers().containsKey(server.getKey())
                    && saved.lineage()
                            .equals(Point.lineage(
                                    image, snapshots.of(server.getKey()).header()))) {
                source = Optional.of(snapshots.of(server.getKey()));
            } else {
                report.notes.add(
                        server.getKey() + " is not the store that was backed up, so it is compared by counts only.");
            }
            Iterator<String> users = saved.accounts().keySet().stream()
                    .filter(user -> !user.equals(ServerRestore.QUARANTINE))
                    .iterator();
            do {
                batch(saved, users, source);
            } while (users.hasNext());
        }
    }

    private void batch(Point.Server saved, Iterator<String> users, Optional<StoreSnapshot> source) throws IOException {
        Path folder = repository.work().resolve("scratch");
        // The node's own mail needs room too, and a failure here must not halt the process.
        StoreSettings settings = StoreSettings.defaults()
                .withReserveBytes(repository.work().toFile().getUsableSpace() / 2)
                .withFatal(_ -> {});
        try (StoreMemory memory = new StoreMemory();
                StorageGroup scratch = new StorageGroup(folder, memory, settings, new Gate("drill"))) {
            StoreService store = StoreService.openAlone(scratch, new LocalLog(scratch));
            Map<String, StoreSnapshot.Account> accounts = new TreeMap<>();
            try (StoreSnapshot empty = StoreSnapshot.of(scratch)) {
                ServerRestore restore = new ServerRestore(
                        saved, reader, user -> UserMail.local(store, user), empty, Duration.ZERO, report);
                long end = report.bytes() + BATCH_BYTES;
                while (users.hasNext() && report.bytes() < end) {
                    String user = users.next();
                    restore.account(user, "", false).ifPresent(account -> accounts.put(user, account.mailbox()));
                }
                if (!users.hasNext()) {
                    restore.quarantine();
                    restore.news();
                    restore.services();
                }
            }
            try (StoreSnapshot restored = StoreSnapshot.of(scratch)) {
                for (var account : accounts.entrySet()) {
                    compare(account.getKey(), account.getValue(), restored, source);
                }
            }
        }
        PathUtils.deleteDirectory(folder);
    }

    private void compare(
            String user, StoreSnapshot.Account saved, StoreSnapshot restored, Optional<StoreSnapshot> source)
            throws IOException {
        Map<String, Folder> copies = MailRestore.byName(restored.account(user));
        Map<Long, Folder> originals = source.isEmpty()
                ? Map.of()
                : source.get().account(user).folders().stream().collect(Collectors.toMap(Folder::id, folder -> folder));
        for (Folder folder : MailRestore.restorable(saved.folders())) {
            Folder copy = copies.get(folder.name());
            if (copy == null || !facts(copy).equals(facts(folder)) || !goesOn(user, folder, copy)) {
                report.problem(MailRestore.shown(user, folder) + " does not come back as it was");
                continue;
            }
            for (StoreSnapshot.Page page : originals.containsKey(folder.id())
                    ? originals.get(folder.id()).pages()
                    : List.<StoreSnapshot.Page>of()) {
                Map<Long, StoreSnapshot.Message> back = restored.messages(copy.id(), page.firstUid()).stream()
                        .collect(Collectors.toMap(StoreSnapshot.Message::uid, message -> message));
                UidSet wrong = UidSet.of(source.get().messages(folder.id(), page.firstUid()).stream()
                        .filter(message ->
                                message.uid() < folder.uidNext() && !same(message, back.get(message.uid()), folder))
                        .map(StoreSnapshot.Message::uid)
                        .toList());
                if (!wrong.isEmpty()) {
                    report.problem(MailRestore.shown(user, folder) + ": UIDs " + wrong + " differ from the live store");
                }
            }
        }
    }

    /// Public folders skip UIDs ([RestoredNumbers]).
    private static boolean goesOn(String user, Folder saved, Folder copy) {
        return user.equals(Mailbox.PUBLIC) ? copy.uidNext() >= saved.uidNext() : copy.uidNext() == saved.uidNext();
    }

    private static List<Object> facts(Folder folder) {
        return List.of(
                folder.messages(),
                folder.bytes(),
                folder.specialUse(),
                folder.acl(),
                MailRestore.withoutFirstId(folder.metadata()));
    }

    private static boolean same(StoreSnapshot.Message original, StoreSnapshot.Message copy, Folder saved) {
        return copy != null
                && MailRestore.mark(original) == MailRestore.mark(copy)
                && (original.modSeq() > saved.highestModSeq()
                        || Set.copyOf(original.flags()).equals(Set.copyOf(copy.flags())));
    }
}
