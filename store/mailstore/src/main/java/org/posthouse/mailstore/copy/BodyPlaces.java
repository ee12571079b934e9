package org.posthouse.mailstore.copy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.posthouse.mailstore.copy.CopyProtocol.BodyRequest;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.mailstore.replica.FrozenRows;
import org.posthouse.mailstore.replica.RowCursor;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.segments.BlankRecords;
import org.posthouse.mailstore.segments.SegmentRecord;
import org.posthouse.mailstore.segments.Segments;
import org.posthouse.replication.HeldLock;

/// Puts right where the bodies lie, in a working copy that was made from a damaged index. No peer knows that, since
/// each replica has its own segments.
final class BodyPlaces {
    private BodyPlaces() {}

    /// Once the replicated rows are right: drops the places that do not make up a whole body, marks the bodies without
    /// places as wanted, and counts what is alive in each segment.
    static void settle(StorageGroup copy) {
        closeSegment(copy);
        Map<Integer, Long> live = new HashMap<>();
        try (FrozenRows rows = new FrozenRows(copy)) {
            Map<Long, Long> uploads = new HashMap<>();
            for (RowCursor staged = RowCursor.table(rows, Keys.STAGED); staged.hasNext(); ) {
                Rows.StagedRow upload = Rows.StagedRow.decode(staged.next().value());
                uploads.put(upload.bodyId(), upload.length());
            }
            RowCursor bodies = RowCursor.table(rows, Keys.BODY);
            RowCursor places = RowCursor.table(rows, Keys.PLACE);
            while (places.hasNext()) {
                long id = Keys.bodyOf(places.key());
                while (bodies.before(Keys.body(id))) {
                    bodies.next();
                }
                long length = Arrays.equals(bodies.key(), Keys.body(id))
                        ? Rows.BodyRow.decode(bodies.next().value()).length()
                        : uploads.getOrDefault(id, -1L);
                List<RowCursor.Row> pieces = new ArrayList<>();
                while (places.before(Keys.places(id + 1))) {
                    pieces.add(places.next());
                }
                if (add(pieces) == length) {
                    pieces.stream()
                            .map(piece -> Rows.Place.decode(piece.value()))
                            .forEach(place -> live.merge(place.segment(), place.space(), Long::sum));
                } else {
                    copy.overwrite(work -> pieces.forEach(piece -> work.rows.writeLocal(piece.key(), null)));
                }
            }
            rows.segments()
                    .forEach((number, row) -> copy.overwrite(work -> work.rows.writeLocal(
                            Keys.segment(number),
                            new Rows.SegmentRow(row.length(), row.crc32c(), live.getOrDefault(number, 0L)).encode())));
        }
        MissingBodies.markAll(copy);
    }

    private static void closeSegment(StorageGroup copy) {
        try (var _ = HeldLock.take(copy.state)) {
            copy.closeSegment();
        }
    }

    /// The length of the pieces; negative if they do not follow each other.
    private static long add(List<RowCursor.Row> pieces) {
        long length = 0;
        for (RowCursor.Row piece : pieces) {
            if (!Arrays.equals(piece.key(), Keys.place(Keys.bodyOf(piece.key()), length))) {
                return Long.MIN_VALUE;
            }
            length += Rows.Place.decode(piece.value()).length();
        }
        return length;
    }

    /// Looks for bodies in the copy's own segments. It reads the header of every record, so it is the last resort.
    static void search(StorageGroup copy, Collection<BodyRequest> wanted) throws IOException {
        closeSegment(copy);
        Map<Long, Map<Long, Rows.Place>> found = new HashMap<>();
        wanted.forEach(body -> found.put(body.id(), new HashMap<>()));
        try (var _ = copy.use();
                FrozenRows rows = new FrozenRows(copy)) {
            Segments segments = copy.segments();
            for (Map.Entry<Integer, Rows.SegmentRow> segment : rows.segments().entrySet()) {
                for (long at = 0; at < segment.getValue().length(); ) {
                    SegmentRecord header = segments.header(segment.getKey(), at);
                    if (header == null) {
                        break;
                    }
                    Rows.Place place = header.at(segment.getKey(), at);
                    // A later record wins, since a refused entry's id is given again.
                    byte[] record = found.containsKey(header.bodyId())
                            ? segments.readRecord(place, header.bodyId(), header.offset())
                            : null;
                    if (record != null && !BlankRecords.isBlank(record)) {
                        found.get(header.bodyId()).put(header.offset(), place);
                    }
                    at += place.space();
                }
            }
            for (BodyRequest body : wanted) {
                take(copy, body, found.get(body.id()));
            }
        }
    }

    private static void take(StorageGroup copy, BodyRequest body, Map<Long, Rows.Place> found) throws IOException {
        Map<Long, Rows.Place> pieces = new TreeMap<>();
        CRC32C sum = new CRC32C();
        long length = 0;
        do {
            Rows.Place place = found.remove(length);
            byte[] record = place == null ? null : copy.segments().readRecord(place, body.id(), length);
            byte[] plain = record == null ? null : SegmentRecord.unpack(record);
            if (plain == null) {
                return;
            }
            pieces.put(length, place);
            sum.update(plain);
            length += plain.length;
        } while (length < body.length());
        if (length == body.length() && (int) sum.getValue() == body.crc32c()) {
            copy.overwrite(work -> {
                work.rows.writeLocal(Keys.wanted(body.id()), null);
                pieces.forEach((offset, place) -> {
                    work.rows.writeLocal(Keys.place(body.id(), offset), place.encode());
                    work.live(place, 1);
                });
            });
        }
    }
}
