package org.posthouse.mailstore.replica;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.LongFunction;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.PiecewiseInput;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreException.Kind;
import org.posthouse.mailstore.encoding.BodyCodec;
import org.posthouse.mailstore.encoding.Hashes;
import org.posthouse.mailstore.encoding.HeaderBlock;
import org.posthouse.mailstore.index.Index;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.mailstore.segments.BlankRecords;
import org.posthouse.mailstore.segments.SegmentRecord;
import org.posthouse.mailstore.segments.Segments;

/// An open body: its pieces, each in one segment record, and the piece read last. Every piece is checked when it
/// is read; that of a body of one piece when the body is opened. Segments stay readable until it is closed.
/// Used by one thread at a time.
///
/// A read that meets damage waits for the repair, and takes the piece from the repaired body.
public final class StoredBody implements OpenBody {
    private static final int ATTEMPTS = 3;
    private static final Duration REPAIR_WAIT_MAX = Duration.ofSeconds(10);

    private final StorageGroup group;
    private final Segments segments;
    private final long bodyId;
    private final List<Placed> pieces;
    private final long length;
    private int current = -1;
    private byte[] bytes = {}; // behind the header of a record
    private boolean compressed; // whether those still are
    private byte[] head = {};
    private FutureTask<byte[]> decompressing; // its only piece, by a helper; or null
    private Duration patience = Duration.ZERO;
    private StoredBody repaired; // null unless damage was met
    private boolean closed;

    private record Placed(long offset, Rows.Place place) {}

    /// @param record its bytes behind a record's header
    private record Plain(long bodyId, long offset, int size, byte[] record) implements Piece {
        @Override
        public long end() {
            return offset + size;
        }
    }

    private static final class UnreadableException extends IOException {
        UnreadableException(String what) {
            super(what);
        }
    }

    /// What is read when a body is opened.
    private enum Check {
        NOTHING,
        ONLY_PIECE,
        ALL_PIECES
    }

    private StoredBody(StorageGroup group, Segments segments, long bodyId, List<Placed> pieces, long length) {
        this.group = group;
        this.segments = segments;
        this.bodyId = bodyId;
        this.pieces = pieces;
        this.length = length;
    }

    public static StoredBody open(StorageGroup group, long bodyId) {
        return open(group, bodyId, null, Check.ONLY_PIECE, REPAIR_WAIT_MAX);
    }

    /// For another replica, whose own repair may be what this one would wait for.
    public static StoredBody openWithoutWaiting(StorageGroup group, long bodyId) {
        return open(group, bodyId, null, Check.ONLY_PIECE, Duration.ZERO);
    }

    /// Opens any of these, whose places it looks up now.
    public static LongFunction<OpenBody> opener(StorageGroup group, long[] bodyIds) {
        return opener(group, bodyIds, Check.ONLY_PIECE, REPAIR_WAIT_MAX)::apply;
    }

    /// The same for bodies that are only read by [#record].
    public static LongFunction<StoredBody> recordOpener(StorageGroup group, long[] bodyIds) {
        return opener(group, bodyIds, Check.NOTHING, REPAIR_WAIT_MAX);
    }

    /// The same for a reader that cannot take back half a body: all pieces are checked when it is opened.
    public static LongFunction<StoredBody> checkingOpener(StorageGroup group, long[] bodyIds, Duration patience) {
        return opener(group, bodyIds, Check.ALL_PIECES, patience);
    }

    private static LongFunction<StoredBody> opener(StorageGroup group, long[] bodyIds, Check check, Duration patience) {
        byte[][] rows = new byte[bodyIds.length][];
        byte[][] firsts = new byte[bodyIds.length][];
        for (int i = 0; i < bodyIds.length; i++) {
            rows[i] = Keys.body(bodyIds[i]);
            firsts[i] = Keys.place(bodyIds[i], 0);
        }
        try (var _ = group.use()) {
            rows = group.index().get(rows, bodyIds);
            firsts = group.index().get(firsts, bodyIds);
        }
        Map<Long, Placed> whole = new HashMap<>();
        for (int i = 0; i < bodyIds.length; i++) {
            Placed piece = whole(rows[i], firsts[i]);
            if (piece != null) {
                whole.put(bodyIds[i], piece);
            }
        }
        return bodyId -> open(group, bodyId, whole.get(bodyId), check, patience);
    }

    /// @param known where all of it was a moment ago; null to look it up
    private static StoredBody open(StorageGroup group, long bodyId, Placed known, Check check, Duration patience) {
        for (int attempt = 1; ; attempt++) {
            try {
                StoredBody body = tryOpen(group, bodyId, attempt == 1 ? known : null, check);
                body.patience = patience;
                return body;
            } catch (NoSuchFileException e) {
                // Compaction moved the bytes between the look into the index and the opening of the file.
                if (attempt == ATTEMPTS) {
                    return afterRepair(group, bodyId, "its segment is missing: " + e.getFile(), check, patience);
                }
            } catch (UnreadableException e) {
                return afterRepair(group, bodyId, e.getMessage(), check, patience);
            } catch (IOException e) {
                throw new StoreException(Kind.CORRUPT, "the message cannot be read on this replica", e);
            }
        }
    }

    /// Reports damage, and opens the body once it is repaired.
    private static StoredBody afterRepair(
            StorageGroup group, long bodyId, String what, Check check, Duration patience) {
        BodyRepairer repairer = group.settings().repairer();
        if (patience.isZero()) {
            repairer.request(bodyId, what);
        } else {
            Optional<KeptBody> wanted = find(StoreSource.of(group), bodyId);
            Optional<StorageGroup> healed = repairer.await(bodyId, what, patience);
            // After a refill, the id may mean other bytes.
            if (healed.isPresent() && wanted.equals(find(StoreSource.of(healed.get()), bodyId))) {
                return open(healed.get(), bodyId, null, check, Duration.ZERO);
            }
        }
        throw new StoreException(Kind.CORRUPT, "the message is damaged on this replica");
    }

    private static StoredBody tryOpen(StorageGroup group, long bodyId, Placed known, Check check) throws IOException {
        try (var _ = group.use()) {
            group.memory().meter().bodyOpened();
            List<Placed> pieces = known == null ? pieces(group, bodyId) : List.of(known);
            if (pieces.isEmpty()) {
                throw new StoreException(Kind.GONE, "the message body no longer exists");
            }
            Placed last = pieces.getLast();
            long length = last.offset + last.place.length();
            Segments segments = group.segments();
            int pinned = 0;
            boolean opened = false;
            try {
                for (; pinned < pieces.size(); pinned++) {
                    segments.pin(pieces.get(pinned).place.segment());
                }
                StoredBody body = new StoredBody(group, segments, bodyId, pieces, length);
                if (check == Check.ALL_PIECES || (check == Check.ONLY_PIECE && pieces.size() == 1)) {
                    for (int piece = pieces.size() - 1; piece >= 0; piece--) {
                        body.load(piece, body.readRecord(piece));
                    }
                }
                opened = true;
                return body;
            } catch (NoSuchFileException e) {
                int missing =
                        pieces.get(Math.min(pinned, pieces.size() - 1)).place.segment();
                if (SegmentTable.row(group.index(), missing) != null) { // Compaction deletes the row first.
                    segments.damaged().add(missing);
                }
                throw e;
            } finally {
                while (!opened && pinned > 0) {
                    segments.unpin(pieces.get(--pinned).place.segment());
                }
            }
        }
    }

    /// Most bodies have one piece, which two look-ups find; a walk over rows costs as much as ten.
    private static List<Placed> pieces(StorageGroup group, long bodyId) throws UnreadableException {
        Index index = group.index();
        byte[][] found = index.get(new byte[][] {Keys.body(bodyId), Keys.place(bodyId, 0)});
        Placed whole = whole(found[0], found[1]);
        if (whole != null) {
            return List.of(whole);
        }
        List<Placed> pieces = index.list(
                Keys.places(bodyId),
                (key, value) -> new Placed(ByteBuffer.wrap(key).getLong(9), Rows.Place.decode(value)));
        long placed = pieces.stream().mapToLong(piece -> piece.place.length()).sum();
        boolean incomplete = found[0] != null
                && (pieces.isEmpty() || placed != Rows.BodyRow.decode(found[0]).length());
        if (incomplete && index.get(Keys.body(bodyId)) != null) { // Otherwise it expired just now.
            throw new UnreadableException("its bytes are missing");
        }
        return pieces;
    }

    /// The piece that is all of the body, if the first one is; else null.
    private static Placed whole(byte[] bodyRow, byte[] firstPlace) {
        if (bodyRow == null || firstPlace == null) {
            return null;
        }
        Rows.Place first = Rows.Place.decode(firstPlace);
        return first.length() == Rows.BodyRow.decode(bodyRow).length() ? new Placed(0, first) : null;
    }

    private void load(int piece) {
        if (piece != current) {
            load(piece, stored(piece));
        }
    }

    private void load(int piece, byte[] record) {
        bytes = record;
        compressed = record.length
                < SegmentRecord.HEADER_BYTES + pieces.get(piece).place.length();
        current = piece;
    }

    private byte[] stored(int piece) {
        try {
            return record(piece);
        } catch (IOException e) {
            throw new StoreException(Kind.CORRUPT, "the message cannot be read on this replica", e);
        }
    }

    public int pieceCount() {
        return pieces.size();
    }

    /// A piece as a [SegmentRecord] and its bytes: as it is stored, unless it had to be repaired.
    public byte[] record(int piece) throws IOException {
        Placed wanted = pieces.get(piece);
        return intact(wanted, read(wanted));
    }

    private byte[] readRecord(int piece) throws IOException {
        Placed wanted = pieces.get(piece);
        if (piece == current && bytes.length == wanted.place.space()) {
            return bytes;
        }
        byte[] record = read(wanted);
        if (record == null) {
            throw new UnreadableException(unreadable(wanted));
        }
        return record;
    }

    /// Returns null if the record is damaged. A body that was deleted while it was open may have been wiped since.
    private byte[] read(Placed piece) throws IOException {
        byte[] record = segments.readPinned(piece.place, bodyId, piece.offset);
        if (record != null && BlankRecords.isBlank(record) && !isLive(piece)) {
            throw new StoreException(Kind.GONE, "the message body no longer exists");
        }
        return record;
    }

    private boolean isLive(Placed piece) {
        byte[] place = StoreSource.of(group).read(index -> index.get(Keys.place(bodyId, piece.offset)));
        return place != null && Rows.Place.decode(place).equals(piece.place);
    }

    private static String unreadable(Placed piece) {
        return "it cannot be read from segment " + piece.place.segment() + " at " + piece.place.position();
    }

    /// The length of [#records].
    public long recordBytes() {
        return pieces.stream().mapToLong(piece -> piece.place.space()).sum();
    }

    /// All its records as they are stored, for a body from [#checkingOpener].
    public InputStream records() {
        return new PiecewiseInput() {
            private int next;

            @Override
            protected byte[] nextPiece() throws IOException {
                return next < pieces.size() ? readRecord(next++) : new byte[0];
            }
        };
    }

    /// Returns what was read, or for null an uncompressed record of the same bytes. The repaired body may be cut
    /// into other pieces.
    private byte[] intact(Placed wanted, byte[] read) {
        if (read != null) {
            return read;
        }
        if (repaired == null) {
            repaired = afterRepair(group, bodyId, unreadable(wanted), Check.NOTHING, patience);
        }
        int size = wanted.place.length();
        byte[] record = new byte[SegmentRecord.HEADER_BYTES + size];
        int _ = repaired.read(wanted.offset, record, SegmentRecord.HEADER_BYTES, size);
        int sum = Hashes.crc32c(record, SegmentRecord.HEADER_BYTES, size);
        return ByteBuffer.wrap(record)
                .put(new SegmentRecord(bodyId, wanted.offset, size, size, sum, false).encode())
                .array();
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public byte[] head() {
        requireOpen();
        if (head.length == 0) {
            load(0);
            head = compressed ? HeaderBlock.read(bytes, SegmentRecord.HEADER_BYTES) : head;
        }
        return head;
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the body is closed");
        }
    }

    @Override
    public int read(long offset, byte[] into, int at, int count) {
        requireOpen();
        if (count > 0 && offset <= head.length - count) {
            System.arraycopy(head, (int) offset, into, at, count);
            return count;
        }
        int done = 0;
        while (done < count && offset + done < length) {
            long from = offset + done;
            int piece = pieceAt(from);
            decompress(piece);
            int start = (int) (from - pieces.get(piece).offset);
            int some = Math.min(count - done, pieces.get(piece).place.length() - start);
            System.arraycopy(bytes, SegmentRecord.HEADER_BYTES + start, into, at + done, some);
            done += some;
        }
        return done;
    }

    @Override
    public Optional<Piece> currentPiece() {
        if (current < 0 || compressed) {
            return Optional.empty();
        }
        Placed placed = pieces.get(current);
        return Optional.of(new Plain(bodyId, placed.offset, placed.place.length(), bytes));
    }

    @Override
    public void reuse(Piece piece) {
        if (piece instanceof Plain plain && plain.bodyId == bodyId) {
            int index = pieceAt(plain.offset);
            Placed placed = pieces.get(index);
            if (placed.offset == plain.offset && placed.place.length() == plain.size) { // A repair may cut it anew.
                load(index, plain.record);
            }
        }
    }

    /// Lets another processor decompress a body of one piece.
    void decompressAhead() {
        if (pieces.size() == 1 && compressed) {
            byte[] record = bytes;
            int plain = (int) length;
            decompressing = new FutureTask<>(() -> BodyCodec.decompress(record, SegmentRecord.HEADER_BYTES, plain));
            PiecesAhead.HELPERS.execute(decompressing);
        }
    }

    /// Cancels the helper's work if it is not done: repeating it is quicker than waiting.
    private boolean decompressedAhead() {
        return decompressing != null && !decompressing.cancel(false) && decompressing.state() == Future.State.SUCCESS;
    }

    private void decompress(int piece) {
        load(piece);
        if (compressed) {
            Placed wanted = pieces.get(piece);
            bytes = intact(
                    wanted,
                    decompressedAhead()
                            ? decompressing.resultNow()
                            : BodyCodec.decompress(bytes, SegmentRecord.HEADER_BYTES, wanted.place.length()));
            compressed = false;
        }
    }

    @Override
    public void send(long offset, long count, Taker taker) throws IOException {
        requireOpen();
        long end = offset + count;
        int first = pieceAt(offset);
        int last = pieceAt(end - 1);
        if (last - first < 2 || end > length) {
            OpenBody.super.send(offset, count, taker);
            return;
        }
        decompress(first);
        try (PiecesAhead ahead = new PiecesAhead()) {
            int next = first + 1;
            for (int piece = first; piece <= last; piece++) {
                for (; next <= last && ahead.hasRoom(); next++) {
                    ahead.add(stored(next), pieces.get(next).place.length());
                }
                Placed wanted = pieces.get(piece);
                byte[] plain = piece == first ? bytes : intact(wanted, ahead.take());
                bytes = new byte[0]; // A slow client is not to hold it too.
                current = -1;
                int to = (int) Math.min(wanted.place.length(), end - wanted.offset);
                for (int at = (int) Math.max(0, offset - wanted.offset); at < to; at += SEND_BYTES_MAX) {
                    taker.take(plain, SegmentRecord.HEADER_BYTES + at, Math.min(SEND_BYTES_MAX, to - at));
                }
            }
        }
    }

    private int pieceAt(long offset) {
        int low = 0;
        int high = pieces.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (pieces.get(middle).offset <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            if (decompressing != null) {
                decompressing.cancel(false);
            }
            pieces.forEach(piece -> segments.unpin(piece.place.segment()));
            if (repaired != null) {
                repaired.close();
            }
        }
    }

    @Override
    public void skipped(String why) {
        group.settings().runtime().skipped().accept(this, why);
    }

    /// Empty if no message has that body.
    public static Optional<KeptBody> find(StoreSource source, long bodyId) {
        byte[] value = source.read(index -> index.get(Keys.body(bodyId)));
        return Optional.ofNullable(value).map(row -> Rows.BodyRow.decode(row).kept(bodyId));
    }
}
