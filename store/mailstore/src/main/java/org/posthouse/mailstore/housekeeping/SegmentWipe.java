package org.posthouse.mailstore.housekeeping;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.Rows.Place;
import org.posthouse.mailstore.index.Rows.SegmentRow;
import org.posthouse.mailstore.index.Transaction;
import org.posthouse.mailstore.replica.FrozenRows;
import org.posthouse.mailstore.replica.SegmentTable;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.segments.BlankRecords;
import org.posthouse.mailstore.segments.SegmentRecord;
import org.posthouse.mailstore.segments.Segments;
import org.posthouse.replication.Durable;
import org.posthouse.replication.HeldLock;

/// Overwrites the records that were dead at one moment, in place, so that it writes no more than was deleted. The
/// newest snapshot shares the files, and must be from after that moment.
public final class SegmentWipe implements AutoCloseable {
    private static final byte[] WIPED = {Keys.WIPED};

    private final StorageGroup group;
    private final Path snapshots;
    private final FrozenRows rows;
    private long writtenBytes;
    private int shared;
    private int damaged;

    /// @param shared segments that were left, because another store or an operator's copy links to them
    /// @param damaged segments that were left for their repair
    public record Result(long writtenBytes, int shared, int damaged) {}

    /// Fixes the moment. No compaction is under way then, which could carry a dead record to a later segment.
    ///
    /// @param snapshots holds the folders of the replica's snapshots
    public SegmentWipe(StorageGroup group, Path snapshots) {
        this.group = group;
        this.snapshots = snapshots;
        try (var _ = HeldLock.take(group.upkeep);
                var _ = group.use();
                var _ = HeldLock.take(group.state)) {
            group.closeSegment();
            rows = new FrozenRows(group);
        }
    }

    /// Wipes each segment whose row has changed since its last wipe.
    ///
    /// @param between runs after each of them
    public Result run(Runnable between) throws IOException {
        Map<Integer, SegmentRow> segments = rows.segments();
        for (Map.Entry<Integer, SegmentRow> segment : segments.entrySet()) {
            SegmentRow row = segment.getValue();
            byte[] note = rows.read(view -> view.get(Keys.wiped(segment.getKey())));
            if (row.live() < row.length() && !Arrays.equals(note, row.encode())) {
                wipe(segment.getKey(), row);
                between.run();
            }
        }
        for (byte[] key : rows.list(WIPED, (key, _) -> key)) {
            if (!segments.containsKey(Keys.segmentOf(key))) {
                note(key, null);
            }
        }
        return new Result(writtenBytes, shared, damaged);
    }

    private void wipe(int number, SegmentRow row) throws IOException {
        try (var _ = HeldLock.take(group.upkeep);
                var _ = rows.use()) {
            if (SegmentTable.row(group.index(), number) == null) {
                return; // Compaction has deleted it, and the next snapshot drops its link.
            }
            Optional<Map<Long, SegmentRecord>> dead = deadRecords(number, row);
            if (dead.isEmpty()) {
                damaged++;
                return;
            }
            // A snapshot that is being made changes the links, so a second look may be needed.
            Optional<List<Path>> files = ownFiles(number);
            files = files.isPresent() ? files : ownFiles(number);
            if (files.isEmpty()) {
                shared++;
                return;
            }
            for (Path file : files.get()) {
                overwrite(file, dead.get());
            }
            note(Keys.wiped(number), row.encode());
        }
    }

    /// By position; empty if the segment is damaged.
    private Optional<Map<Long, SegmentRecord>> deadRecords(int number, SegmentRow row) throws IOException {
        Segments segments = group.segments();
        Map<Long, SegmentRecord> dead = new LinkedHashMap<>();
        for (long position = 0; position < row.length(); ) {
            SegmentRecord header = segments.header(number, position);
            if (header == null) {
                return Optional.empty();
            }
            Place place = header.at(number, position);
            byte[] live = rows.read(view -> view.get(Keys.place(header.bodyId(), header.offset())));
            if ((live == null || !Place.decode(live).equals(place)) && header.storedLength() > Integer.BYTES) {
                dead.put(position + SegmentRecord.HEADER_BYTES, header);
            }
            position += place.space();
        }
        return segments.damaged().contains(number) ? Optional.empty() : Optional.of(dead);
    }

    /// Returns the segment's file and its copies in snapshots. Empty if something else links to one: a record that is
    /// dead here may be all that a replica which was set aside has of a message.
    private Optional<List<Path>> ownFiles(int number) throws IOException {
        Path live = group.segments().file(number);
        List<Path> names = new ArrayList<>(List.of(live));
        for (Path snapshot : Durable.list(snapshots)) {
            names.add(snapshot.resolve("segments").resolve(live.getFileName()));
        }
        Map<Object, Path> files = new HashMap<>();
        int foreignLinks = 0;
        for (Path name : names) {
            try {
                Map<String, Object> inode = Files.readAttributes(name, "unix:fileKey,nlink");
                foreignLinks +=
                        files.putIfAbsent(inode.get("fileKey"), name) == null ? (int) inode.get("nlink") - 1 : -1;
            } catch (NoSuchFileException e) {
                if (name.equals(live)) {
                    throw e;
                }
            }
        }
        return foreignLinks > 0 ? Optional.empty() : Optional.of(List.copyOf(files.values()));
    }

    /// Compares whole records, since a crash may have left a part of one.
    private void overwrite(Path file, Map<Long, SegmentRecord> dead) throws IOException {
        if (!file.toFile().setWritable(true)) {
            throw new IOException("cannot write to " + file);
        }
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            Segments.mark(file, false);
            for (Map.Entry<Long, SegmentRecord> record : dead.entrySet()) {
                byte[] blank = BlankRecords.of(record.getValue());
                byte[] present = new byte[blank.length];
                out.seek(record.getKey());
                out.readFully(present);
                if (!Arrays.equals(present, blank)) {
                    out.seek(record.getKey());
                    out.write(blank);
                    writtenBytes += blank.length;
                }
            }
            out.getFD().sync();
        } catch (IOException e) {
            // After a failed sync the page cache would show blanks that the disk lacks. The repair rewrites the file.
            group.segments().damaged().add(Segments.numberOf(file));
            throw e;
        }
    }

    private void note(byte[] key, byte[] value) {
        try (var _ = rows.use();
                var _ = HeldLock.take(group.state);
                Transaction change = new Transaction(group.index(), group.hotRows())) {
            change.writeLocal(key, value);
            group.writeLocal(change);
        }
    }

    @Override
    public void close() {
        rows.close();
    }
}
