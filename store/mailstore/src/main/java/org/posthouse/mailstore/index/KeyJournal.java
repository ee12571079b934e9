package org.posthouse.mailstore.index;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import org.posthouse.mailstore.encoding.ByteReader;
import org.posthouse.mailstore.encoding.ByteWriter;
import org.posthouse.replication.HeldLock;

/// The keys of the replicated rows that recent log entries have changed, so that a copy need not compare the others.
/// Each row lists the keys that changed after the row before it, up to its own log index.
///
/// It is only a hint, since an earlier release leaves gaps in it. A copy checks its result by the digest.
public final class KeyJournal {
    private static final long BUDGET_BYTES_MIN = 1 << 20;

    /// The journal may take this fraction of the index. For more changes, comparing all rows costs no more.
    private static final int BUDGET_DIVISOR = 8;

    private static final byte[] TABLE = {Keys.JOURNAL};

    private KeyJournal() {}

    public static byte[] key(long logIndex) {
        return Keys.longKey(Keys.JOURNAL, Math.max(0, logIndex));
    }

    public static long logIndexOf(byte[] key) {
        return ByteBuffer.wrap(key).getLong(1);
    }

    public static byte[] encode(Collection<byte[]> keys) {
        ByteWriter out = new ByteWriter(256);
        keys.forEach(out::blob);
        return out.done();
    }

    public static void decode(byte[] value, Consumer<byte[]> keys) {
        ByteReader in = new ByteReader(value);
        while (!in.atEnd()) {
            keys.accept(in.blob());
        }
    }

    /// The log index after which changes are listed, if any are.
    public static Optional<Long> start(Index.View rows) {
        return rows.firstKey(TABLE, TABLE).map(KeyJournal::logIndexOf);
    }

    /// Drops the oldest quarter until the rest fits its budget.
    ///
    /// @param state the group's; it is not held while sizes are read from the disk
    public static void trim(Index index, long applied, Lock state) {
        long budget = Math.max(BUDGET_BYTES_MIN, index.bytesOnDisk(new byte[] {0}, TABLE) / BUDGET_DIVISOR);
        try (Index.View rows = index.view()) {
            long start = start(rows).orElse(applied);
            long kept = start;
            while (kept < applied && index.bytesOnDisk(key(kept), Keys.after(TABLE)) > budget) {
                kept += Math.ceilDiv(applied - kept, 4);
            }
            if (kept > start) {
                try (var _ = HeldLock.take(state)) {
                    index.deleteRange(key(start), key(kept));
                }
            }
        }
    }

    /// Drops the rows up to a log index. Under the group's `state`.
    public static void forget(Index index, long upto) {
        index.deleteRange(TABLE, key(upto + 1));
    }

    /// Under the group's `state`.
    public static void clear(Index index) {
        index.deleteRange(TABLE, Keys.after(TABLE));
    }
}
