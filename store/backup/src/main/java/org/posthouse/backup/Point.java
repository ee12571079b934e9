package org.posthouse.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.mailstore.actions.Queued;
import org.posthouse.mailstore.service.StoreSnapshot;

/// A restore point's [PointManifest] without its packs, and the records that it leads to (docs/design/backup.md).
///
/// @param cluster a [Configuration]
/// @param servers by storage group
/// @param audit an [AuditBackup.Index]
public record Point(BackupResult.Summary summary, Ref cluster, Map<String, Server> servers, Optional<Ref> audit) {
    /// A point's id is its time.
    public static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    Point(BackupResult.Summary summary, Ref cluster, Map<String, Server> servers) {
        this(summary, cluster, servers, Optional.empty());
    }

    /// A file in a pack.
    ///
    /// @param offset of its bytes in the tar archive
    /// @param frames in a zstd pack: where the file's first frame begins in the compressed archive, and where each
    ///     ends
    record Ref(
            String pack,
            String file,
            long offset,
            long size,
            int crc32c,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Long> frames) {
        static final Comparator<Ref> ORDER = Comparator.comparing(Ref::pack).thenComparingLong(Ref::offset);

        Ref {
            frames = frames == null ? List.of() : frames;
        }

        Ref(String pack, String file, long offset, long size, int crc32c) {
            this(pack, file, offset, size, crc32c, List.of());
        }
    }

    /// @param size and `sha256`: of the encrypted object
    /// @param content bytes of all its files
    /// @param used bytes of those that this point needs
    public record Pack(long size, String sha256, long content, long used) {
        Pack using(long bytes) {
            return new Pack(size, sha256, content, bytes);
        }
    }

    /// @param keys that nodes keep outside the image, by kind
    record Configuration(ClusterImage image, Map<String, String> keys) {}

    /// @param lineage the same for two snapshots in which ids mean the same
    /// @param accounts each an [Account], by name in the store
    /// @param queue each an array of [Waiting]
    record Server(
            String lineage,
            StoreSnapshot.Header store,
            Map<String, Ref> accounts,
            List<Memos> memos,
            List<Ref> queue) {}

    /// @param listings by [#key]
    record Account(StoreSnapshot.Account mailbox, Map<String, Listing> listings) {
        static final Account NONE = new Account(new StoreSnapshot.Account(List.of(), List.of(), List.of()), Map.of());

        Ref items(StoreSnapshot.Folder folder, StoreSnapshot.Page page) {
            return listings.get(key(folder, page)).items;
        }

        static String key(StoreSnapshot.Folder folder, StoreSnapshot.Page page) {
            return folder.id() + "-" + page.firstUid();
        }
    }

    /// The messages of a page.
    ///
    /// @param items an array of [Item]
    /// @param bodies their bytes by pack
    record Listing(StoreSnapshot.Page page, Ref items, Map<String, Long> bodies) {
        long bytes() {
            return bodies.values().stream().reduce(0L, Long::sum);
        }

        /// Whether messages of its page are missing: in a restore point, those that were damaged in the store.
        boolean incomplete() {
            return equals(stale());
        }

        /// The same without messages of so many bytes, for a restore.
        Listing less(long fewer) {
            return new Listing(stale().page, items, Map.of(items.pack(), bytes() - fewer));
        }

        /// Matches no page, so a later run reuses only its bodies.
        Listing stale() {
            return new Listing(new StoreSnapshot.Page(page.firstUid(), page.messages(), -1), items, bodies);
        }
    }

    record Item(StoreSnapshot.Message message, Ref eml) {}

    record Waiting(Queued envelope, Ref eml) {}

    /// @param texts [Texts]
    record Memos(StoreSnapshot.MemoPage page, Ref texts) {}

    record Texts(SortedMap<String, String> memos) {}

    static Instant time(String id) {
        return TIME.parse(id, Instant::from);
    }

    static String lineage(ClusterImage image, StoreSnapshot.Header store) {
        return image.id() + "/" + store.generation();
    }

    /// The server that held a user's mail.
    ///
    /// @param likeliest is asked first, since a point of an earlier release may have one name on several
    Optional<String> holder(String storedAs, String likeliest) {
        return Stream.concat(Stream.of(likeliest), servers.keySet().stream())
                .filter(group -> servers.containsKey(group)
                        && servers.get(group).accounts.containsKey(storedAs))
                .findFirst();
    }

    /// The server that held each user's table. A user who has only calendars or contacts, as a room does, has no
    /// account.
    Map<String, String> tableHolders() {
        Map<String, String> holders = new HashMap<>();
        servers.forEach((group, server) -> server.memos.forEach(memos -> holders.put(memos.page.table(), group)));
        return holders;
    }

    String id() {
        return summary.id();
    }

    /// Words the problem of a point that was made before a recovery had settled some mail.
    String mayLack(String mail) {
        return "restore point " + id() + " may lack " + mail + ", where a recovery has interrupted a move";
    }
}
