package org.posthouse.mailstore.segments;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.posthouse.budget.LruMap;
import org.posthouse.mailstore.StoreLog;
import org.posthouse.mailstore.encoding.BodyCodec;
import org.posthouse.mailstore.encoding.Hashes;
import org.posthouse.mailstore.index.Meta;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.replication.Durable;
import org.posthouse.replication.HeldLock;
import org.posthouse.replication.Manifest;

/// The folder of body segments: append-only files named by number. One is open and grows by [#append]; all others are
/// closed, and are marked read-only once they are on disk. Only [BlankRecords] change them.
/// What a crash left behind the length that the
/// index notes is cut off at the next start, and the file is closed then.
///
/// Appending belongs to the thread that applies the log; [#sync] and reading to any thread. Which records are alive
/// is the index' business, not this class'.
public final class Segments implements Closeable {
    private static final int OPEN_FILES_MAX = 64;

    private final Path folder;
    private final AtomicInteger next = new AtomicInteger(1);
    private final ReentrantLock syncLock = new ReentrantLock();
    private final List<Writing> unsynced = new ArrayList<>(); // under syncLock
    private final ReentrantLock filesLock = new ReentrantLock();
    private final LruMap<Integer, Reading> files = LruMap.ofSize(Integer.MAX_VALUE); // under filesLock
    private final List<Integer> deferred = new ArrayList<>(); // under filesLock
    private final Set<Integer> changedRows = ConcurrentHashMap.newKeySet();
    private final DamagedSegments damaged;
    private int deferrals; // under filesLock
    private IOException syncFailure; // under syncLock
    private Writing open; // of the applying thread

    /// One closed segment, as it goes into its row.
    public record Closed(int number, long length, int crc32c) {}

    /// A file being written: the open segment, or one that compaction makes.
    public static final class Writing {
        public final int number;
        final Path file;
        public final FileChannel channel;
        final CRC32C crc = new CRC32C();
        public volatile long length;
        volatile long synced; // bytes known to be on stable storage
        private byte[] frame = {}; // of the writing thread
        private boolean named; // under syncLock: whether the folder knows it on disk
        private boolean finished; // under syncLock: nothing more will be written

        Writing(int number, Path file, FileChannel channel) {
            this.number = number;
            this.file = file;
            this.channel = channel;
        }
    }

    private static final class Reading {
        final Path file;
        FileChannel channel;
        int users;
        boolean dropped;

        Reading(Path file, FileChannel channel) {
            this.file = file;
            this.channel = channel;
        }
    }

    public Segments(Path folder) throws IOException {
        this.folder = folder;
        Files.createDirectories(folder);
        damaged = new DamagedSegments(folder.resolveSibling(DamagedSegments.FILE));
    }

    /// Every read that fails adds its segment to these.
    public DamagedSegments damaged() {
        return damaged;
    }

    /// Notes for [CompactionCandidates] that a segment's row is being written or deleted.
    public void rowChanged(int number) {
        changedRows.add(number);
    }

    public List<Integer> takeChangedRows() {
        List<Integer> taken = List.copyOf(changedRows);
        taken.forEach(changedRows::remove);
        return taken;
    }

    public Path file(int number) {
        return folder.resolve(HexFormat.of().toHexDigits(number) + ".seg");
    }

    /// The number that the next new segment gets.
    public int next() {
        return next.get();
    }

    /// Numbers below are not given again.
    public void nextAtLeast(int number) {
        next.accumulateAndGet(number, Math::max);
    }

    /// Numbers of the files that are there.
    public Set<Integer> numbers() throws IOException {
        Set<Integer> numbers = new TreeSet<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "*.seg")) {
            for (Path file : found) {
                numbers.add(numberOf(file));
            }
        }
        return numbers;
    }

    public static int numberOf(Path file) {
        String name = file.getFileName().toString();
        return Integer.parseInt(name.substring(0, name.length() - 4), 16);
    }

    public long lengthOnDisk(int number) throws IOException {
        try {
            return Files.size(file(number));
        } catch (NoSuchFileException _) {
            return -1;
        }
    }

    /// Starts a new file. With `open` it becomes the one that [#append] writes to.
    public Writing begin() throws IOException {
        int number = next.getAndIncrement();
        Path file = file(number);
        Writing writing = new Writing(
                number, file, FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
        try {
            pin(number); // Should the file be deleted, what is written to it can still be read and rewritten.
        } catch (IOException e) {
            writing.channel.close();
            throw e;
        }
        try (var _ = HeldLock.take(syncLock)) {
            unsynced.add(writing);
        }
        return writing;
    }

    /// The number of the open segment, 0 if there is none.
    public int openNumber() {
        return open == null ? 0 : open.number;
    }

    /// How far the open segment reaches.
    public long openLength() {
        return open == null ? 0 : open.length;
    }

    /// Appends to the open segment, starting one if there is none.
    ///
    /// @param level the store's, which decides the record's format
    public Rows.Place append(long bodyId, long offset, byte[] bytes, int crc32c, int level) throws IOException {
        return append(open(), bodyId, offset, bytes, crc32c, level);
    }

    private Writing open() throws IOException {
        if (open == null) {
            open = begin();
        }
        return open;
    }

    /// Appends to a file that one is writing.
    public Rows.Place append(Writing to, long bodyId, long offset, byte[] bytes, int crc32c, int level)
            throws IOException {
        boolean legacy = level < Meta.LEVEL_OF_COMPRESSION;
        if (!legacy) {
            int bound = BodyCodec.bound(bytes.length);
            if (to.frame.length < bound) {
                to.frame = new byte[bound];
            }
            int stored = BodyCodec.compress(bytes, to.frame);
            if (stored < bytes.length) {
                int sum = Hashes.crc32c(to.frame, 0, stored);
                return write(to, new SegmentRecord(bodyId, offset, bytes.length, stored, sum, false), to.frame, 0);
            }
        }
        return write(to, new SegmentRecord(bodyId, offset, bytes.length, bytes.length, crc32c, legacy), bytes, 0);
    }

    /// Appends a record from [#readRecord] to the open segment, unchanged.
    ///
    /// @return null if it is damaged
    public Rows.Place appendRecord(byte[] record) throws IOException {
        SegmentRecord header = SegmentRecord.verify(record);
        return header == null ? null : write(open(), header, record, SegmentRecord.HEADER_BYTES);
    }

    /// Appends a compressed record of another store to the open segment, as a piece of a body here.
    public Rows.Place appendRecord(long bodyId, long offset, byte[] record) throws IOException {
        SegmentRecord was = SegmentRecord.decode(record);
        var header = new SegmentRecord(bodyId, offset, was.length(), was.storedLength(), was.crc32c(), false);
        return write(open(), header, record, SegmentRecord.HEADER_BYTES);
    }

    /// The same for a frame that is shorter than its piece.
    public Rows.Place appendFrame(long bodyId, long offset, BodyFrame frame) throws IOException {
        byte[] stored = frame.bytes();
        var header = new SegmentRecord(bodyId, offset, frame.length(), stored.length, Hashes.crc32c(stored), false);
        return write(open(), header, stored, 0);
    }

    /// Appends a header and its stored bytes, which start at `at`.
    public static Rows.Place write(Writing to, SegmentRecord header, byte[] stored, int at) throws IOException {
        byte[] encoded = header.encode();
        ByteBuffer[] record = {ByteBuffer.wrap(encoded), ByteBuffer.wrap(stored, at, header.storedLength())};
        Rows.Place place = header.at(to.number, to.length);
        long left = place.space();
        while (left > 0) {
            left -= to.channel.write(record);
        }
        to.crc.update(encoded, 0, encoded.length);
        to.crc.update(stored, at, header.storedLength());
        to.length = place.position() + place.space();
        return place;
    }

    /// Closes the open segment, if there is one: later bytes go to a new one. Its bytes reach the disk by the
    /// next [#sync].
    ///
    /// @return its row without its live bytes, or null
    public Closed closeOpen() {
        Writing closed = open;
        open = null;
        return closed == null ? null : closed(closed);
    }

    /// What a finished file's row says.
    public static Closed closed(Writing writing) {
        return new Closed(writing.number, writing.length, (int) writing.crc.getValue());
    }

    /// After a start: cuts a file off behind `length` and reads its checksum.
    public Closed cut(int number, long length) throws IOException {
        Path file = file(number);
        if (Files.size(file) > length) {
            mark(file, true);
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(length);
                channel.force(true);
            }
        }
        mark(file, false);
        return new Closed(number, length, Manifest.crc32c(file(number)));
    }

    /// A file that is not writable is closed and on disk for good; see [StoreContents].
    public static void mark(Path file, boolean writable) {
        if (!file.toFile().setWritable(writable)) {
            StoreLog.LOG.debug("the mode of {} cannot be changed", file);
        }
    }

    /// Brings every byte written so far to stable storage. After one failure it always fails: the kernel may have
    /// dropped the bytes, and would report success.
    public void sync() throws IOException {
        syncLock.lock();
        try {
            if (syncFailure != null) {
                throw new IOException("an earlier sync failed: " + syncFailure, syncFailure);
            }
            boolean fresh = false;
            for (Writing writing : unsynced) {
                long written = writing.length; // what is written during the force is forced again
                if (written > writing.synced) {
                    writing.channel.force(false);
                    writing.synced = written;
                }
                fresh |= !writing.named;
            }
            if (fresh) {
                Durable.syncFolder(folder);
            }
            Iterator<Writing> each = unsynced.iterator();
            while (each.hasNext()) {
                Writing writing = each.next();
                writing.named = true;
                if (writing.finished && writing.synced == writing.length) {
                    writing.channel.close();
                    mark(writing.file, false);
                    each.remove();
                    if (Files.notExists(writing.file)) {
                        damaged.add(writing.number);
                    }
                    unpin(writing.number);
                }
            }
        } catch (IOException e) {
            syncFailure = syncFailure == null ? e : syncFailure;
            throw e;
        } finally {
            syncLock.unlock();
        }
    }

    /// The same, and a failure is reported before anybody else can sync.
    public void sync(Consumer<Throwable> failed) throws IOException {
        syncLock.lock();
        try {
            sync();
        } catch (IOException | RuntimeException e) {
            failed.accept(e);
            throw e;
        } finally {
            syncLock.unlock();
        }
    }

    /// Gives up a file that could not be written whole: it must not take up room on a disk that is full.
    public void abandon(Writing writing) throws IOException {
        try (var _ = HeldLock.take(syncLock)) {
            unsynced.remove(writing);
            writing.channel.close();
            unpin(writing.number);
            delete(writing.number, false);
        }
    }

    /// How much of each file not let go yet is known to be on stable storage.
    public Map<Integer, Long> synced() {
        try (var _ = HeldLock.take(syncLock)) {
            return unsynced.stream().collect(Collectors.toMap(writing -> writing.number, writing -> writing.synced));
        }
    }

    /// Says that a file is written no more: the next [#sync] lets go of it.
    public void writtenUp(int number) {
        rowChanged(number);
        try (var _ = HeldLock.take(syncLock)) {
            unsynced.stream().filter(writing -> writing.number == number).forEach(writing -> writing.finished = true);
        }
    }

    /// Keeps a segment's file readable until [#unpin], even if it is deleted meanwhile.
    ///
    /// @throws NoSuchFileException also if the disk cannot open it
    public void pin(int number) throws IOException {
        try (var _ = HeldLock.take(filesLock)) {
            Reading reading = files.get(number).orElse(null);
            if (reading == null) {
                Path file = file(number);
                reading = new Reading(file, openToRead(file));
                files.put(number, reading);
            }
            reading.users++;
            evict();
        }
    }

    private FileChannel openToRead(Path file) throws IOException {
        try {
            return FileChannel.open(file, StandardOpenOption.READ);
        } catch (IOException e) {
            FileChannel.open(folder.getParent()).close(); // throws if the process is out of descriptors
            throw new NoSuchFileException(file.toString(), null, e.toString());
        }
    }

    public void unpin(int number) {
        try (var _ = HeldLock.take(filesLock)) {
            Reading reading = files.get(number).orElse(null);
            if (reading != null && --reading.users == 0 && reading.dropped) {
                files.remove(number);
                closeQuietly(reading);
            }
            evict();
        }
    }

    private void evict() {
        files.trim(OPEN_FILES_MAX, this::mayClose).forEach(Segments::closeQuietly);
    }

    /// The channel of a damaged segment's deleted file is its last copy.
    private boolean mayClose(int number, Reading reading) {
        return reading.users == 0 && !(damaged.contains(number) && Files.notExists(reading.file));
    }

    private static void closeQuietly(Reading reading) {
        try {
            reading.channel.close();
        } catch (IOException e) {
            // Only read from: nothing can be lost by a failing close.
            StoreLog.LOG.debug("closing {}", reading.file, e);
        }
    }

    /// Reads and verifies a whole record as it is stored. The segment need not be pinned.
    ///
    /// @return null if a checksum is wrong, the file ends early or the disk cannot read it
    /// @throws NoSuchFileException if the segment was deleted
    public byte[] readRecord(Rows.Place place, long bodyId, long offset) throws IOException {
        pin(place.segment());
        try {
            return readPinned(place, bodyId, offset);
        } finally {
            unpin(place.segment());
        }
    }

    public byte[] readPinned(Rows.Place place, long bodyId, long offset) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(place.space())];
        SegmentRecord record = readFully(place.segment(), place.position(), ByteBuffer.wrap(bytes))
                ? SegmentRecord.verify(bytes)
                : null;
        boolean whole = record != null
                && record.bodyId() == bodyId
                && record.offset() == offset
                && record.length() == place.length();
        if (!whole) {
            damaged.add(place.segment());
        }
        return whole ? bytes : null;
    }

    /// The header of the record at a position, or null if it is damaged or the file is missing.
    public SegmentRecord header(int number, long position) throws IOException {
        try {
            pin(number);
        } catch (NoSuchFileException _) {
            damaged.add(number);
            return null;
        }
        try {
            byte[] bytes = new byte[SegmentRecord.HEADER_BYTES];
            SegmentRecord header =
                    readFully(number, position, ByteBuffer.wrap(bytes)) ? SegmentRecord.decode(bytes) : null;
            if (header == null) {
                damaged.add(number);
            }
            return header;
        } finally {
            unpin(number);
        }
    }

    private boolean readFully(int number, long position, ByteBuffer into) throws IOException {
        FileChannel channel = channel(number);
        long at = position;
        while (into.hasRemaining()) {
            int count;
            try {
                count = channel.read(into, at);
            } catch (ClosedChannelException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                // Another reader was interrupted, which closes the file under everybody's feet.
                channel = channel(number);
                continue;
            } catch (IOException e) {
                if (!damaged.contains(number)) {
                    StoreLog.LOG.warn("Cannot read {} at {}: {}", file(number), at, e.getMessage());
                }
                return false;
            }
            if (count < 0) {
                return false;
            }
            at += count;
        }
        return true;
    }

    private FileChannel channel(int number) throws IOException {
        try (var _ = HeldLock.take(filesLock)) {
            Reading reading = files.get(number).orElseThrow();
            if (!reading.channel.isOpen()) {
                reading.channel = FileChannel.open(reading.file, StandardOpenOption.READ);
            }
            return reading.channel;
        }
    }

    /// Keeps all files in the folder until each call is matched by [#resumeDeletes].
    public void deferDeletes() {
        try (var _ = HeldLock.take(filesLock)) {
            deferrals++;
        }
    }

    public void resumeDeletes() {
        filesLock.lock();
        try {
            deferrals--;
            while (deferrals == 0 && !deferred.isEmpty()) {
                delete(deferred.removeLast());
            }
        } catch (IOException e) {
            StoreLog.LOG.warn("Cannot delete a segment in {}, will retry at the next start.", folder, e);
        } finally {
            filesLock.unlock();
        }
    }

    /// Deletes a segment's file; who has it pinned reads on.
    public void delete(int number) throws IOException {
        delete(number, true);
    }

    private void delete(int number, boolean deferrable) throws IOException {
        try (var _ = HeldLock.take(filesLock)) {
            if (deferrable && deferrals > 0) {
                deferred.add(number);
                return;
            }
            Files.deleteIfExists(file(number));
            Reading reading = files.get(number).orElse(null);
            if (reading != null) {
                reading.dropped = true;
                if (reading.users == 0) {
                    files.remove(number);
                    closeQuietly(reading);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        syncLock.lock();
        try {
            sync();
        } finally {
            for (Writing writing : unsynced) {
                writing.channel.close();
            }
            unsynced.clear();
            open = null;
            syncLock.unlock();
        }
        try (var _ = HeldLock.take(filesLock)) {
            files.forEach((_, reading) -> closeQuietly(reading));
            files.clear();
            deferred.clear();
        }
    }
}
