package org.posthouse.mailstore.index;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.posthouse.mailstore.StoreException;
import org.posthouse.replication.health.DiskCheck;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushJobInfo;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// RocksDB as the storage group uses it: one column family, no log of its own. What is on its disk is always the
/// state at the end of some batch; before any of it gets there, `beforeFlush` has run (RocksDB picks the
/// memtables of a flush, calls the listener, then writes: db_impl_compaction_flush.cc,
/// `FlushMemTableToOutputFile`; only while it shuts down it calls no listener, so [#close] runs it itself).
public final class Index implements RowSource, AutoCloseable {
    /// What an idle index takes of the memory that all share ([StoreMemory]). With RocksDB's own choice, half a
    /// megabyte, 28 of them fill it, and each write is flushed.
    private static final int ARENA_BYTES = 32 << 10;

    private static final int MEMTABLES = 3;

    /// A flush has rows of every table, so merging it rewrites the whole level below. RocksDB would do so after four.
    private static final int FLUSHES_MERGED = 8;

    /// Of a memtable's size. A delivery looks for two rows that are not there.
    private static final double MEMTABLE_FILTER = 0.006;

    private static final int FLUSH_BYTES_MIN = 64 << 10; // RocksDB takes no less

    /// Of summaries, which are walked through by thousands, four would fit into RocksDB's own 4 kB: a fifth of the time
    /// went into finding the next block.
    private static final long BLOCK_BYTES = 16 << 10;

    private static final int WALK = 3; // so many rows are passed over in the time of one look-up

    private final Path folder;
    private final Runnable beforeFlush;
    private final long flushBytes;
    private final BloomFilter filter = new BloomFilter(10, false);
    private final AbstractEventListener listener;
    private final Options options;
    private final WriteOptions atOnce = new WriteOptions().setDisableWAL(true).setNoSlowdown(true);
    private final WriteOptions patiently = new WriteOptions().setDisableWAL(true);
    private final RocksDB db;
    private final IndexDamage damage;
    private final TableWipe wipe;
    private final StoreMemory memory;
    private final RowCache cache = new RowCache(this::get, () -> meter().rowsRead(1));
    private final Set<View> scanViews = ConcurrentHashMap.newKeySet();
    private final AtomicLong unflushedBatches = new AtomicLong();
    private long unflushedBytes; // of the applying thread

    private final List<Consumer<byte[]>> keyWatchers = new CopyOnWriteArrayList<>();

    /// Called for each row of a scan.
    public interface Visitor {
        /// @return whether to go on
        boolean row(byte[] key, byte[] value);
    }

    /// Rows as they were at one moment.
    public interface View extends RowSource, AutoCloseable {
        byte[] get(byte[] key);

        @Override
        default void scan(byte[] prefix, byte[] from, Visitor visitor) {
            scan(prefix, from, Keys.after(prefix), visitor);
        }

        /// @param end the first key that is not wanted
        void scan(byte[] prefix, byte[] from, byte[] end, Visitor visitor);

        @Override
        void close();
    }

    public Index(Path folder, StoreMemory memory, long flushBytes, Runnable beforeFlush) throws IOException {
        this.folder = folder;
        this.beforeFlush = beforeFlush;
        this.flushBytes = flushBytes;
        this.memory = memory;
        Files.createDirectories(folder);
        IndexDamage.requireCurrent(folder);
        damage = new IndexDamage(folder);
        listener = new AbstractEventListener(AbstractEventListener.EnabledEventCallback.ON_FLUSH_BEGIN) {
            @Override
            public void onFlushBegin(RocksDB flushing, FlushJobInfo info) {
                unflushedBatches.set(0);
                beforeFlush.run();
            }
        };
        options = hinted().setCreateIfMissing(true)
                .setWriteBufferSize(Math.max(flushBytes, FLUSH_BYTES_MIN))
                .setArenaBlockSize(ARENA_BYTES)
                .setMaxWriteBufferNumber(MEMTABLES)
                .setLevel0FileNumCompactionTrigger(FLUSHES_MERGED)
                .setMemtableWholeKeyFiltering(true)
                .setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER)
                .setWriteBufferManager(memory.writeBuffers())
                .setListeners(List.of(listener))
                .setTargetFileSizeBase(16L << 20)
                .setMaxBytesForLevelBase(64L << 20)
                .setMaxBackgroundJobs(2)
                .setMaxOpenFiles(128)
                .setMaxManifestFileSize(TableWipe.MANIFEST_BYTES_MAX)
                .setStatsDumpPeriodSec(0)
                .setKeepLogFileNum(2)
                .setMaxLogFileSize(1L << 20)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(memory.cache())
                        .setBlockSize(BLOCK_BYTES)
                        .setCacheIndexAndFilterBlocks(true)
                        .setPinL0FilterAndIndexBlocksInCache(true)
                        .setFilterPolicy(filter)
                        .setFormatVersion(5));
        try {
            db = RocksDB.open(options, folder.toString());
        } catch (RocksDBException e) {
            closeOptions();
            throw new IOException("the index in " + folder + " cannot be opened: " + e.getMessage(), e);
        }
        wipe = new TableWipe(db, folder, damage);
    }

    /// A memtable remembers for each table where its last row went; the next one mostly goes beside it. RocksDB's Java
    /// side has no setter for that.
    private static Options hinted() {
        Properties hint = new Properties();
        hint.setProperty("memtable_insert_with_hint_prefix_extractor", "fixed:1");
        try (DBOptions whole = new DBOptions();
                ColumnFamilyOptions family =
                        Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(hint))) {
            return new Options(whole, family);
        }
    }

    StoreMeter meter() {
        return memory.meter();
    }

    public RowCache cache() {
        return cache;
    }

    public byte[] get(byte[] key) {
        try {
            meter().rowsRead(1);
            return db.get(key);
        } catch (RocksDBException e) {
            throw damaged(e);
        }
    }

    /// Several rows, in the order of their keys; null where there is none.
    ///
    /// @param numbers that the keys differ by: where these lie close together a walk takes a fraction of the time
    public byte[][] get(byte[][] keys, long[] numbers) {
        boolean close = keys.length > 1 && numbers[numbers.length - 1] - numbers[0] < (long) WALK * keys.length;
        for (int i = 1; i < numbers.length && close; i++) {
            close = numbers[i] > numbers[i - 1];
        }
        return close ? walk(keys) : get(keys);
    }

    /// Several rows, in the order of their keys; null where there is none.
    public byte[][] get(byte[][] keys) {
        meter().rowsRead(keys.length);
        try {
            return keys.length == 0
                    ? keys
                    : db.multiGetAsList(Arrays.asList(keys)).toArray(new byte[0][]);
        } catch (RocksDBException e) {
            throw damaged(e);
        }
    }

    /// The same for keys of one length, in ascending order, passing over what lies between them.
    private byte[][] walk(byte[][] keys) {
        meter().rowsRead(keys.length);
        byte[][] values = new byte[keys.length][];
        try (RocksIterator rows = db.newIterator()) {
            byte[] key = new byte[keys[0].length];
            ByteBuffer found = ByteBuffer.wrap(key);
            byte[] scratch = new byte[4 << 10]; // Java allocates an array faster than JNI does.
            int next = 0;
            for (rows.seek(keys[0]); next < keys.length && rows.isValid(); rows.next()) {
                if (rows.key(found.clear()) != key.length || key[0] != keys[0][0]) {
                    break; // the table is at its end
                }
                int order = Arrays.compareUnsigned(keys[next], key);
                while (order < 0 && ++next < keys.length) {
                    order = Arrays.compareUnsigned(keys[next], key);
                }
                if (order == 0) {
                    int length = rows.value(scratch);
                    values[next++] = length <= scratch.length ? Arrays.copyOf(scratch, length) : rows.value();
                }
            }
            rows.status();
        } catch (RocksDBException e) {
            throw damaged(e);
        }
        return values;
    }

    public void write(WriteBatch batch) {
        try {
            unflushedBytes += batch.getDataSize();
            unflushedBatches.incrementAndGet();
            if (!written(batch)) {
                requireRoom();
                db.write(patiently, batch);
            }
            if (flushBytes < FLUSH_BYTES_MIN && unflushedBytes > flushBytes) {
                flush(false);
            }
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /// Only for local rows that no cache holds.
    void deleteRange(byte[] from, byte[] end) {
        try (WriteBatch batch = new WriteBatch()) {
            batch.deleteRange(from, end);
            write(batch);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /// An estimate for the flushed rows of a range, for which none of them is read.
    long bytesOnDisk(byte[] from, byte[] end) {
        try (Slice first = new Slice(from);
                Slice limit = new Slice(end)) {
            return db.getApproximateSizes(List.of(new Range(first, limit)), SizeApproximationFlag.INCLUDE_FILES)[0];
        }
    }

    /// @return false if it has to wait until others are flushed
    private boolean written(WriteBatch batch) throws RocksDBException {
        try {
            db.write(atOnce, batch);
            return true;
        } catch (RocksDBException e) {
            if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete) {
                return false;
            }
            throw e;
        }
    }

    /// Where what is in memory does not fit on the disk, RocksDB would wait for as long as that is so.
    private void requireRoom() {
        long room = folder.toFile().getUsableSpace();
        if (room < MEMTABLES * Math.max(flushBytes, FLUSH_BYTES_MIN)) {
            throw new UncheckedIOException(
                    "the index cannot be written", new IOException("its disk is full: " + room + " bytes are free"));
        }
    }

    /// Shows the rows as they are while one looks.
    @Override
    public void scan(byte[] prefix, byte[] from, Visitor visitor) {
        try (ReadOptions reading = new ReadOptions()) {
            scan(reading, prefix, from, Keys.after(prefix), visitor);
        }
    }

    /// Without the bound, RocksDB would step over what may be millions of deleted rows behind the last one.
    private void scan(ReadOptions reading, byte[] prefix, byte[] from, byte[] end, Visitor visitor) {
        try (Slice bound = new Slice(end);
                RocksIterator rows = db.newIterator(reading.setIterateUpperBound(bound))) {
            StoreMeter meter = meter();
            meter.rowsRead(1); // The seek costs as much as a look-up, even if it finds nothing.
            for (rows.seek(from); rows.isValid(); rows.next()) {
                meter.rowsRead(1);
                byte[] key = rows.key();
                if (!Keys.startsWith(key, prefix) || !visitor.row(key, rows.value())) {
                    return;
                }
            }
            rows.status();
        } catch (RocksDBException e) {
            throw damaged(e);
        }
    }

    /// A view of all rows at this moment.
    public View view() {
        return view(true);
    }

    private View view(boolean cached) {
        Snapshot snapshot = db.getSnapshot();
        ReadOptions reading = new ReadOptions().setSnapshot(snapshot);
        return new View() {
            @Override
            public byte[] get(byte[] key) {
                try {
                    meter().rowsRead(1);
                    return db.get(reading, key);
                } catch (RocksDBException e) {
                    throw damaged(e);
                }
            }

            @Override
            public void scan(byte[] prefix, byte[] from, byte[] end, Visitor visitor) {
                try (ReadOptions own = new ReadOptions(reading)) {
                    Index.this.scan(own.setFillCache(cached), prefix, from, end, visitor);
                }
            }

            @Override
            public void close() {
                reading.close();
                db.releaseSnapshot(snapshot);
                snapshot.close();
            }
        };
    }

    /// About how many writes a crash would undo.
    public long unflushedBatches() {
        return unflushedBatches.get();
    }

    /// Brings what was written so far to disk; `wait` or not for it.
    public void flush(boolean wait) {
        unflushedBytes = 0;
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(wait).setAllowWriteStall(true)) {
            db.flush(flush);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /// A view for long scans, which bypass the cache. It is closed with the index at the latest.
    public View scanView() {
        View view = view(false);
        scanViews.add(view);
        return view;
    }

    public void release(View scanView) {
        if (scanViews.remove(scanView)) {
            scanView.close();
        }
    }

    /// The files that make up the flushed index. None of them is deleted before [#releaseFiles].
    public RocksDB.LiveFiles holdFiles() {
        try {
            db.disableFileDeletions();
            return db.getLiveFiles(false);
        } catch (RocksDBException e) {
            releaseFiles();
            throw failed(e);
        }
    }

    public void releaseFiles() {
        try {
            db.enableFileDeletions();
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /// Names of the table files that make up the index now; a file of a name never changes.
    public List<String> tables() {
        return db.getLiveFilesMetaData().stream()
                .map(file -> file.fileName().substring(1))
                .toList();
    }

    /// Runs something while RocksDB writes nothing in the background.
    public void still(Runnable action) {
        try {
            db.pauseBackgroundWork();
            try {
                action.run();
            } finally {
                db.continueBackgroundWork();
            }
        } catch (RocksDBException e) {
            throw damaged(e);
        }
    }

    /// Those who are told each key that a transaction has written, on the thread that applies the log.
    public List<Consumer<byte[]>> keyWatchers() {
        return keyWatchers;
    }

    public Path folder() {
        return folder;
    }

    /// Reads everything and compares checksums.
    public void verify() throws IOException {
        try {
            db.verifyChecksum();
        } catch (RocksDBException e) {
            throw new IOException("the index in " + folder + " is damaged: " + e.getMessage(), e);
        }
    }

    /// What cannot be written for want of room is not damaged. Either way whoever applies an entry goes no further.
    private RuntimeException failed(RocksDBException e) {
        Optional<String> refusal = DiskCheck.refusal(folder);
        return refusal.isPresent()
                ? new UncheckedIOException(
                        "the index cannot be written, its disk rejects writes: " + refusal.get(), new IOException(e))
                : damaged(e);
    }

    public TableWipe wipe() {
        return wipe;
    }

    public IndexDamage damage() {
        return damage;
    }

    private StoreException damaged(RocksDBException e) {
        damage.note(e);
        return new StoreException(StoreException.Kind.CORRUPT, "the index cannot be read or written", e);
    }

    private void closeOptions() {
        options.close();
        listener.close();
        filter.close();
        atOnce.close();
        patiently.close();
    }

    @Override
    public void close() {
        try {
            beforeFlush.run();
            flush(true);
        } finally {
            scanViews.forEach(this::release);
            db.close();
            closeOptions();
        }
    }
}
