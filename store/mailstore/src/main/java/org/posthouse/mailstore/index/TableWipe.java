package org.posthouse.mailstore.index;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/// Rewrites all files of an index, so that they keep nothing of deleted rows: tables hold their old versions, and the
/// manifest the first and last key of every table that there has been. Callers keep the index open.
public final class TableWipe {
    static final long MANIFEST_BYTES_MAX = 4L << 20; // each snapshot copies it
    private static final int MANIFEST_GROWTH_PERCENT = 500; // RocksDB's default

    private final RocksDB db;
    private final Path folder;
    private final IndexDamage damage;
    private CompactRangeOptions compacting; // under this
    private boolean cancelled; // under this

    TableWipe(RocksDB db, Path folder, IndexDamage damage) {
        this.db = db;
        this.folder = folder;
        this.damage = damage;
    }

    /// Returns the number of the last write.
    public long sequence() {
        return db.getLatestSequenceNumber();
    }

    /// Whether a view from before that write is open. RocksDB keeps the rows that it can see.
    public boolean isViewedBefore(long sequence) throws IOException {
        try {
            return db.getLongProperty("rocksdb.num-snapshots") > 0
                    && db.getLongProperty("rocksdb.oldest-snapshot-sequence") < sequence;
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    public long bytes() {
        return db.getLiveFilesMetaData().stream()
                .mapToLong(table -> table.size())
                .sum();
    }

    /// Returns the former files. RocksDB deletes them once nothing reads them.
    public List<Path> run() throws IOException {
        try (WriteOptions write = new WriteOptions().setDisableWAL(true);
                FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            db.flush(flush);
            List<Path> tables = files(".*\\.sst");
            compact();
            List<Path> manifests = files("MANIFEST-.*");
            // A manifest that is over its limit is replaced by the next flush.
            limitManifest(1, 0);
            try {
                db.delete(write, new byte[] {0});
                db.flush(flush);
            } finally {
                limitManifest(MANIFEST_BYTES_MAX, MANIFEST_GROWTH_PERCENT);
            }
            return Stream.concat(tables.stream(), manifests.stream()).toList();
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    private List<Path> files(String pattern) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.getFileName().toString().matches(pattern))
                    .toList();
        }
    }

    private void compact() throws RocksDBException {
        try (CompactRangeOptions options = new CompactRangeOptions()
                .setExclusiveManualCompaction(false)
                .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized)) {
            watch(options);
            try {
                db.compactRange(db.getDefaultColumnFamily(), null, null, options);
            } finally {
                watch(null);
            }
        }
    }

    private synchronized void watch(CompactRangeOptions options) {
        compacting = options;
        if (options != null) {
            options.setCanceled(cancelled);
        }
    }

    /// Ends a run, and all later ones, because the index is about to be closed.
    public synchronized void cancel() {
        cancelled = true;
        watch(compacting);
    }

    /// RocksDB can change both options while it runs, but its Java builder does not list them.
    private void limitManifest(long bytes, int growthPercent) throws RocksDBException, IOException {
        String[] names = {"max_manifest_file_size", "max_manifest_space_amp_pct"};
        String[] values = {Long.toString(bytes), Integer.toString(growthPercent)};
        try {
            Constructor<MutableDBOptions> options =
                    MutableDBOptions.class.getDeclaredConstructor(String[].class, String[].class);
            options.setAccessible(true);
            db.setDBOptions(options.newInstance(names, values));
        } catch (ReflectiveOperationException e) {
            throw new IOException("cannot renew the manifest in " + folder, e);
        }
    }

    private IOException failed(RocksDBException e) {
        boolean _ = damage.note(e);
        return new IOException("its index cannot be rewritten: " + e.getMessage(), e);
    }
}
