package org.posthouse.mailstore.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.posthouse.mailstore.StorageGroup;
import org.posthouse.wire.AtomicFiles;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/// Remembers that an index is damaged, in a file that goes when the index is replaced. Thread-safe.
public final class IndexDamage {
    private static final String FILE = "DAMAGED";

    private final Path folder;
    private volatile boolean found;

    /// @param folder of the index
    public IndexDamage(Path folder) {
        this.folder = folder;
        this.found = Files.exists(folder.resolve(FILE));
    }

    /// Never waits for the disk.
    public boolean found() {
        return found;
    }

    /// Notes a failure of RocksDB if it means damage, unlike a full disk or too many open files.
    ///
    /// @return whether it does
    public boolean note(RocksDBException failure) {
        Status.Code code = failure.getStatus() == null
                ? Status.Code.Undefined
                : failure.getStatus().getCode();
        String message = String.valueOf(failure.getMessage());
        boolean unreadable = message.contains("No such file") || message.contains("While pread");
        boolean damage = code == Status.Code.Corruption || code == Status.Code.NotSupported || unreadable;
        if (damage && !found) {
            StorageGroup.LOG.error("The index in {} is damaged: {}", folder, message);
            try {
                AtomicFiles.write(folder.resolve(FILE), (message + "\n").getBytes(UTF_8));
            } catch (IOException e) {
                StorageGroup.LOG.warn("Cannot note that in {}: {}", folder, e.toString());
            }
            found = true;
        }
        return damage;
    }

    /// Reads one table and compares its checksums.
    public static void verifyTable(Path table) throws RocksDBException {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(table.toString());
            reader.verifyChecksum();
        }
    }

    /// The same for all tables of an index that is not open.
    public static void verifyTables(Path folder) throws IOException {
        try (DirectoryStream<Path> tables = Files.newDirectoryStream(folder, "*.sst")) {
            for (Path table : tables) {
                verifyTable(table);
            }
        } catch (RocksDBException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Without its file `CURRENT`, RocksDB would begin an empty index and delete the tables.
    static void requireCurrent(Path folder) throws IOException {
        try (DirectoryStream<Path> tables = Files.newDirectoryStream(folder, "*.sst")) {
            if (tables.iterator().hasNext() && Files.notExists(folder.resolve("CURRENT"))) {
                throw new IOException(folder.resolve("CURRENT") + " is missing");
            }
        }
    }
}
