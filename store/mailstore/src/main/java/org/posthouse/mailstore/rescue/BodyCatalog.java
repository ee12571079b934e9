package org.posthouse.mailstore.rescue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.zip.CRC32C;
import org.posthouse.mailstore.Limits;
import org.posthouse.mailstore.encoding.ByteWriter;
import org.posthouse.mailstore.encoding.Hashes;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.mailstore.remains.ScratchRows;
import org.posthouse.mailstore.segments.BlankRecords;
import org.posthouse.mailstore.segments.BodyFrame;
import org.posthouse.mailstore.segments.SegmentRecord;
import org.posthouse.replication.DamagedFiles;
import org.posthouse.replication.RescueFindings;

/// Finds a body where the index says, in any intact records of the segments and their snapshots, or in the log.
final class BodyCatalog {
    /// Like [Keys#PLACE], for records that a scan has found. Their segment is a position in [#files].
    private static final byte SCANNED = 's';

    private static final byte TAKEN_ID = 't';
    private static final byte TAKEN_CONTENT = 'c';

    private final ScratchRows rows;
    private final LoggedBodies logged;
    private final Path spool;
    private final List<Path> files = new ArrayList<>();
    private final Map<Integer, Path> byNumber = new HashMap<>();
    private long highestId;

    /// What was written to the spool.
    private static final class Copied {
        final CRC32C sum = new CRC32C();
        long length;
        int lastPiece;
        boolean hasHoles;

        int crc32c() {
            return (int) sum.getValue();
        }

        boolean matches(Rows.BodyRow row) {
            return length == row.length() && crc32c() == row.crc32c();
        }
    }

    /// @param rows has the index' rows of [Keys#PLACE]
    BodyCatalog(ScratchRows rows, LoggedBodies logged, Path spool) {
        this.rows = rows;
        this.logged = logged;
        this.spool = spool;
    }

    /// Adds a replica's segments. A later record replaces an earlier one, since a refused entry's id is given again.
    void scan(Path replica, RescueFindings findings) {
        for (Path file : DamagedFiles.list(replica.resolve("segments"), "\\p{XDigit}{8}\\.seg", findings)) {
            Path earlier =
                    byNumber.put(HexFormat.fromHexDigits(file.getFileName().toString(), 0, 8), file);
            if (earlier == null || !isLink(earlier, file)) {
                files.add(file);
                scan(DamagedFiles.read(file));
            }
        }
    }

    private void scan(byte[] bytes) {
        boolean aligned = true; // Behind a damaged header, what looks like a record may be part of a message.
        for (int at = 0; at <= bytes.length - SegmentRecord.HEADER_BYTES; ) {
            int start = at + SegmentRecord.HEADER_BYTES;
            SegmentRecord header = SegmentRecord.decode(Arrays.copyOfRange(bytes, at, start));
            if (header == null || header.length() > Limits.INLINE_BYTES_MAX) {
                aligned = false;
                at++;
                continue;
            }
            int stored = header.storedLength();
            byte[] key = Keys.place(header.bodyId(), header.offset());
            key[0] = SCANNED;
            if (stored <= bytes.length - start
                    && Hashes.crc32c(bytes, start, stored) == header.crc32c()
                    && (aligned || rows.get(key) == null)) {
                if (!BlankRecords.isBlank(bytes, start, stored)) {
                    rows.put(key, new Rows.Place(files.size() - 1, at, header.length(), stored).encode());
                }
                highestId = Math.max(highestId, header.bodyId());
            }
            at = start + stored;
        }
    }

    private static boolean isLink(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException _) {
            return false;
        }
    }

    long highestId() {
        return highestId;
    }

    int nextSegment() {
        return byNumber.keySet().stream().reduce(0, Math::max) + 1;
    }

    /// Returns the body of a message, which is no orphan from now on.
    RescuedStore.Body take(long id, long length, Optional<Rows.BodyRow> row) throws IOException {
        rows.put(Keys.longKey(TAKEN_ID, id), new byte[0]);
        if (row.isPresent() && copy(Keys.PLACE, id, length).matches(row.get())) {
            return taken(id, length, row.get().crc32c());
        }
        Copied found = copy(SCANNED, id, length);
        if (row.map(found::matches).orElse(!found.hasHoles && found.length == length)) {
            return taken(id, length, found.crc32c());
        }
        Optional<Path> inLog =
                row.isEmpty() ? Optional.empty() : logged.find(length, row.get().crc32c());
        if (inLog.isEmpty()) {
            return new RescuedStore.Body(id, spool, false);
        }
        Files.copy(inLog.get(), spool, StandardCopyOption.REPLACE_EXISTING);
        return taken(id, length, row.get().crc32c());
    }

    private RescuedStore.Body taken(long id, long length, int crc32c) {
        rows.put(contentKey(length, crc32c), new byte[0]);
        return new RescuedStore.Body(id, spool, true);
    }

    private static byte[] contentKey(long length, int crc32c) {
        return new ByteWriter()
                .octet(TAKEN_CONTENT)
                .number(length)
                .fixed32(crc32c)
                .done();
    }

    /// Visits the bodies from an id on that were not taken, also not under another id.
    void orphans(
            long firstId, LongFunction<Optional<Rows.BodyRow>> bodyRows, RescuedStore.Taker<RescuedStore.Body> taker) {
        long[] next = {firstId};
        rows.forEach(SCANNED, (key, _) -> {
            long id = Keys.bodyOf(key);
            if (id < next[0] || rows.get(Keys.longKey(TAKEN_ID, id)) != null) {
                return;
            }
            next[0] = id + 1;
            Copied found = copy(SCANNED, id, Long.MAX_VALUE);
            // Without a row, only a short piece shows that the body ends there.
            boolean whole = bodyRows.apply(id)
                    .map(found::matches)
                    .orElse(!found.hasHoles && found.lastPiece < Limits.INLINE_BYTES_MAX);
            if (found.length > 0 && rows.get(contentKey(found.length, found.crc32c())) == null) {
                taker.take(whole ? taken(id, found.length, found.crc32c()) : new RescuedStore.Body(id, spool, false));
            }
        });
    }

    private Copied copy(byte table, long id, long length) throws IOException {
        Copied copied = new Copied();
        try (OutputStream out = Files.newOutputStream(spool)) {
            rows.forEach(Keys.longKey(table, id), (key, value) -> {
                long offset = ByteBuffer.wrap(key).getLong(1 + Long.BYTES);
                if (offset < length) {
                    byte[] piece = piece(table, Rows.Place.decode(value)).orElse(new byte[0]);
                    copied.hasHoles |= offset != copied.length || piece.length == 0;
                    copied.length += piece.length;
                    copied.lastPiece = piece.length;
                    copied.sum.update(piece);
                    out.write(piece);
                }
            });
        }
        return copied;
    }

    /// A place from the index is read without its header, which may be the damaged part. The body's checksum decides.
    private Optional<byte[]> piece(byte table, Rows.Place place) {
        Path segment = table == SCANNED ? files.get(place.segment()) : byNumber.get(place.segment());
        if (segment == null) {
            return Optional.empty();
        }
        byte[] record = new byte[(int) place.space()];
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "r")) {
            file.seek(place.position());
            file.readFully(record);
        } catch (IOException _) {
            return Optional.empty();
        }
        if (table == SCANNED) {
            return Optional.ofNullable(SegmentRecord.unpack(record));
        }
        byte[] stored = Arrays.copyOfRange(record, SegmentRecord.HEADER_BYTES, record.length);
        return place.compressed() ? new BodyFrame(place.length(), stored).decompress() : Optional.of(stored);
    }
}
