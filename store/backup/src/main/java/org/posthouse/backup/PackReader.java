package org.posthouse.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IOBiConsumer;
import org.posthouse.formats.JsonMappers;
import org.posthouse.mailstore.Limits;
import org.posthouse.mailstore.PiecewiseInput;
import org.posthouse.mailstore.StoreRuntime;
import org.posthouse.mailstore.erased.Tombstones;
import org.posthouse.mailstore.segments.BodyFrame;

/// Reads files from packs, each checked before it is handed out. For one thread.
final class PackReader implements Closeable {
    private static final long CACHE_BYTES = 2L << 30;
    private static final int IN_MEMORY_BYTES_MAX = 1 << 20;

    final StoreRuntime runtime;
    private final PackCache cache;
    private final boolean tentative;
    private final ErasedFilter erased;
    private byte[] scratch; // null until it is needed

    /// The pack read last stays open for its next file; null while none is.
    private PackCache.Open current;

    PackReader(Repository repository) {
        this(repository, CACHE_BYTES);
    }

    PackReader(Repository repository, long cacheBytesBase) {
        this(
                new PackCache(repository, cacheBytesBase),
                repository.runtime(),
                false,
                new ErasedFilter(new Tombstones()));
    }

    /// One whose [#account]s lack what was erased.
    PackReader(Repository repository, Tombstones ledger) {
        this(new PackCache(repository, CACHE_BYTES), repository.runtime(), false, new ErasedFilter(ledger));
    }

    private PackReader(PackCache cache, StoreRuntime runtime, boolean tentative, ErasedFilter erased) {
        this.erased = erased;
        this.tentative = tentative;
        this.runtime = runtime;
        this.cache = cache;
    }

    /// One with the same cache, for another thread.
    PackReader fork() {
        return new PackReader(cache, runtime, tentative, erased);
    }

    /// One that throws [UnreadableHereException] in place of [DamagedException], so that no caller leaves mail out.
    static PackReader tentative(Repository repository) {
        return new PackReader(
                new PackCache(repository, CACHE_BYTES), repository.runtime(), true, new ErasedFilter(new Tombstones()));
    }

    /// Another node may be able to read the pack.
    static final class UnreadableHereException extends IOException {
        UnreadableHereException(String pack) {
            super(pack + " is missing or damaged on this node");
        }
    }

    /// @throws DamagedException if the file is not as it was written
    InputStream open(Point.Ref ref) throws IOException {
        try {
            return check(ref);
        } catch (WorkFile.ChangedException _) {
            return check(ref); // fetches the pack again
        }
    }

    private InputStream check(Point.Ref ref) throws IOException {
        CRC32C sum = new CRC32C();
        long size = 0;
        var small = new ByteArrayOutputStream(ref.size() <= IN_MEMORY_BYTES_MAX ? (int) ref.size() : 0);
        for (int at = 0; at < pieces(ref); at++) {
            byte[] piece = piece(ref, at);
            sum.update(piece);
            size += piece.length;
            if (ref.size() <= IN_MEMORY_BYTES_MAX) {
                small.writeBytes(piece);
            }
        }
        verify(ref, size, sum);
        return small.size() == size ? new ByteArrayInputStream(small.toByteArray()) : largeFile(ref);
    }

    /// Hands out a file in the pieces that a store keeps, each with the CRC-32C so far.
    /// They count only if this returns.
    ///
    /// @throws DamagedException if the file is not as it was written
    void frames(Point.Ref ref, IOBiConsumer<BodyFrame, Integer> each) throws IOException {
        scratch = scratch == null ? new byte[Limits.INLINE_BYTES_MAX] : scratch;
        CRC32C sum = new CRC32C();
        long size = 0;
        for (int at = 0; at < pieces(ref); at++) {
            BodyFrame frame = ref.frames().isEmpty() ? BodyFrame.compress(piece(ref, at)) : frame(ref, at);
            if (!frame.addTo(sum, scratch)) {
                throw damage(ref);
            }
            size += frame.length();
            each.accept(frame, (int) sum.getValue());
        }
        verify(ref, size, sum);
    }

    <T> T read(Point.Ref ref, Class<T> type) throws IOException {
        try (InputStream in = open(ref)) {
            return JsonMappers.COMPONENTS.readValue(in, type);
        }
    }

    /// Empty if it is damaged.
    <T> Optional<T> tryRead(Point.Ref ref, Class<T> type) throws IOException {
        try {
            return Optional.of(read(ref, type));
        } catch (DamagedException _) {
            return Optional.empty();
        }
    }

    ErasedFilter erased() {
        return erased;
    }

    /// Reads an account for a restore.
    ///
    /// @param user its name in the store
    Point.Account account(Point.Ref ref, String user) throws IOException {
        return erased.account(this, ref, user);
    }

    /// Reads a listing of an [#account].
    Point.Item[] items(Point.Ref listing) throws IOException {
        return erased.items(listing, read(listing, Point.Item[].class));
    }

    /// The same; none if the listing is damaged.
    Point.Item[] readableItems(Point.Ref listing) throws IOException {
        return erased.items(listing, allItems(listing));
    }

    /// The same with what was erased.
    Point.Item[] allItems(Point.Ref listing) throws IOException {
        return tryRead(listing, Point.Item[].class).orElse(new Point.Item[0]);
    }

    /// Packs in which damage was met.
    Set<String> damaged() {
        return cache.damaged;
    }

    @Override
    public void close() {
        if (current != null) {
            IOUtils.closeQuietly(current.channel());
            current = null;
        }
    }

    private static long pieces(Point.Ref ref) {
        return ref.frames().isEmpty()
                ? Math.max(1, Math.ceilDiv(ref.size(), Limits.INLINE_BYTES_MAX))
                : ref.frames().size() - 1;
    }

    private byte[] piece(Point.Ref ref, int at) throws IOException {
        long from = (long) at * Limits.INLINE_BYTES_MAX;
        return ref.frames().isEmpty()
                ? bytes(ref, ref.offset() + from, Math.min(Limits.INLINE_BYTES_MAX, ref.size() - from))
                : frame(ref, at).decompress().orElseThrow(() -> damage(ref));
    }

    private BodyFrame frame(Point.Ref ref, int at) throws IOException {
        long from = ref.frames().get(at);
        return BodyFrame.parse(bytes(ref, from, ref.frames().get(at + 1) - from))
                .orElseThrow(() -> damage(ref));
    }

    private byte[] bytes(Point.Ref ref, long from, long count) throws IOException {
        if (current == null || !ref.pack().equals(current.name())) {
            close();
            current = cache.open(ref.pack());
        }
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(count));
        while (bytes.hasRemaining()) {
            if (current.channel().read(bytes, from + bytes.position()) < 0) {
                throw damage(ref);
            }
        }
        return bytes.array();
    }

    private void verify(Point.Ref ref, long size, CRC32C sum) throws IOException {
        if (size != ref.size() || (int) sum.getValue() != ref.crc32c()) {
            throw damage(ref);
        }
    }

    private IOException damage(Point.Ref ref) {
        try {
            if (!cache.damaged.contains(ref.pack())) {
                verifyCached();
            }
        } catch (IOException e) {
            return e;
        }
        cache.damaged.add(ref.pack());
        return tentative ? new UnreadableHereException(ref.pack()) : new DamagedException(ref.pack());
    }

    private void verifyCached() throws IOException {
        try {
            current.file().verify(current.channel());
        } catch (WorkFile.ChangedException e) {
            cache.drop(current.name());
            close();
            throw e;
        }
    }

    /// Reads a checked file again, piece by piece.
    private InputStream largeFile(Point.Ref ref) {
        return new PiecewiseInput() {
            private final CRC32C sum = new CRC32C();
            private int next;

            @Override
            protected byte[] nextPiece() throws IOException {
                if (next == pieces(ref)) {
                    return new byte[0];
                }
                byte[] piece = piece(ref, next++);
                sum.update(piece);
                if (next == pieces(ref)) {
                    verify(ref, ref.size(), sum);
                }
                return piece;
            }
        };
    }
}
