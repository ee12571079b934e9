package org.posthouse.mailstore.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.mailstore.Gate;
import org.posthouse.mailstore.StorageGroup;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.index.Index;
import org.posthouse.mailstore.index.Meta;
import org.posthouse.mailstore.index.RowCursor;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.replication.Durable;
import org.posthouse.replication.Position;
import org.posthouse.wire.AtomicFiles;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// The folder `copy/` of a replica, which a [ReplicaCopy] fills. It starts as hard links of the replica's files, so it
/// takes only the space of what is fetched, and the replica stays usable until the copy is complete. It is a storage
/// group of its own, and so survives a crash by the same rules.
public final class WorkingCopy {
    private static final String COPY = "copy";

    /// The files of the replica's previous incarnation, not yet verified.
    private static final String FORMER = "former";

    /// Being made or deleted.
    private static final String SCRATCH = "copy.tmp";

    private final StorageGroup replica;
    private final Path folder;
    private final StoreMemory memory;
    private StorageGroup open; // under this, which is taken before the replica's locks
    private boolean closed;

    public WorkingCopy(StorageGroup replica, Path folder, StoreMemory memory) {
        this.replica = replica;
        this.folder = folder;
        this.memory = memory;
    }

    /// Empties the folder of a closed replica that is to be refilled, but keeps its mail as the base of the next copy.
    public static void keepAsBase(Path folder) throws IOException {
        if (!exists(folder) && Files.exists(folder.resolve("index"))) {
            Path former = Files.createDirectory(folder.resolve(FORMER));
            for (String part : List.of("index", "segments")) {
                if (Files.exists(folder.resolve(part))) {
                    Files.move(folder.resolve(part), former.resolve(part));
                }
            }
        }
        try (Stream<Path> entries = Files.list(Files.createDirectories(folder))) {
            for (Path entry : entries.filter(path -> !path.endsWith(COPY) && !path.endsWith(FORMER))
                    .toList()) {
                Durable.deleteTree(entry);
            }
        }
        Durable.syncFolder(folder);
    }

    public static boolean exists(Path folder) {
        return Stream.of(COPY, FORMER).map(folder::resolve).anyMatch(Files::exists);
    }

    /// Opens it until [#release], making it first if there is none.
    synchronized StorageGroup open() throws IOException {
        if (closed) {
            throw new IOException("the replica is closed");
        }
        if (Files.exists(folder.resolve(FORMER))) {
            verifyFormer();
            rename(FORMER, COPY);
        } else if (Files.notExists(folder.resolve(COPY))) {
            Durable.deleteTree(folder.resolve(SCRATCH));
            replica.linkInto(Files.createDirectory(folder.resolve(SCRATCH)));
            rename(SCRATCH, COPY);
            return bookmark(open(COPY));
        }
        return open(COPY);
    }

    /// A replica's own rows are right as of its last entry.
    private static StorageGroup bookmark(StorageGroup copy) {
        Meta meta = copy.meta();
        if (!meta.applied.equals(Position.START)) {
            MissingBodies.unmarkSettled(copy);
            copy.overwrite(
                    work -> new CopyBookmark(meta.applied.index(), RowCursor.end(), meta.digest).write(work.rows));
            copy.prepareCheckpoint(); // flushes
        }
        return copy;
    }

    private StorageGroup open(String name) throws IOException {
        open = new StorageGroup(
                folder.resolve(name), memory, replica.settings().withCorrupt((_, _) -> {}), new Gate(name));
        open.open();
        return open;
    }

    /// That replica failed, perhaps because of its index. What it derived from its rows is dropped.
    private void verifyFormer() throws IOException {
        Index index = open(FORMER).index();
        try (WriteBatch batch = new WriteBatch()) {
            index.verify();
            batch.deleteRange(new byte[] {'a'}, RowCursor.end());
            index.write(batch);
        } catch (IOException | RocksDBException e) {
            throw new StoreException(StoreException.Kind.CORRUPT, e.getMessage(), e);
        } finally {
            release();
        }
    }

    private void rename(String from, String to) throws IOException {
        AtomicFiles.rename(folder.resolve(from), folder.resolve(to));
        Durable.syncFolder(folder);
    }

    /// Closes it. Its files stay.
    synchronized void release() {
        if (open != null) {
            open.close();
            open = null;
        }
    }

    /// Replaces it by an empty one, because its index is damaged.
    void startOver(Optional<Path> setAside) throws IOException {
        release();
        discard(setAside);
        Files.createDirectory(folder.resolve(COPY));
    }

    /// Removes it, unless it is in use: the replica has caught up.
    ///
    /// @param setAside where to move a previous incarnation's files that no copy has compared, if anywhere
    public synchronized void discard(Optional<Path> setAside) throws IOException {
        if (open != null || closed) {
            return;
        }
        if (setAside.isPresent() && Files.exists(folder.resolve(FORMER))) {
            Path target = Files.createTempDirectory(Files.createDirectories(setAside.get()), "store-");
            Files.move(folder.resolve(FORMER), target, StandardCopyOption.REPLACE_EXISTING);
        }
        for (String name : List.of(COPY, FORMER)) {
            if (Files.exists(folder.resolve(name))) {
                Durable.deleteTree(folder.resolve(SCRATCH));
                rename(name, SCRATCH);
            }
        }
        Durable.deleteTree(folder.resolve(SCRATCH));
    }

    /// The replica was restored from a snapshot, so it is a better base for the next copy than the last copy is.
    public void installed() throws IOException {
        if (Files.exists(folder.resolve(COPY))) {
            discard(Optional.empty());
        }
    }

    /// With the replica; a copy under way fails.
    public synchronized void close() {
        closed = true;
        release();
    }
}
