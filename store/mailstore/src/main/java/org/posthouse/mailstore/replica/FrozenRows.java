package org.posthouse.mailstore.replica;

import java.util.SortedMap;
import java.util.function.Function;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.index.Index;
import org.posthouse.mailstore.index.Meta;
import org.posthouse.mailstore.index.RowSource;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.replication.HeldLock;

/// A replica's rows as they were after one log entry. It may be kept for hours: the replica can go on, and can be
/// closed or replaced, after which reading fails.
public final class FrozenRows implements RowSource, AutoCloseable {
    private final StorageGroup group;
    private final Index index;
    private final Index.View view;
    private final Meta meta;

    public FrozenRows(StorageGroup group) {
        this.group = group;
        try (var _ = group.use();
                var _ = HeldLock.take(group.state)) {
            index = group.index();
            view = index.scanView();
            meta = group.meta().copy();
        }
    }

    public Meta meta() {
        return meta;
    }

    /// As [StorageGroup#use].
    ///
    /// @throws StoreException `NOT_OPEN` if the replica was closed or replaced
    public HeldLock use() {
        return group.use(index);
    }

    @Override
    public void scan(byte[] prefix, byte[] from, Index.Visitor visitor) {
        try (var _ = use()) {
            view.scan(prefix, from, visitor);
        }
    }

    public <T> T read(Function<Index.View, T> reader) {
        try (var _ = use()) {
            return reader.apply(view);
        }
    }

    /// The closed segments by number.
    public SortedMap<Integer, Rows.SegmentRow> segments() {
        return SegmentTable.all(this);
    }

    /// The bytes that live bodies take in segments.
    public long storedBytes() {
        return meta.segmentLive
                + segments().values().stream().mapToLong(Rows.SegmentRow::live).sum();
    }

    @Override
    public void close() {
        try (var _ = use()) {
            index.release(view);
        } catch (StoreException _) {
            // The view was closed with its index.
        }
    }
}
