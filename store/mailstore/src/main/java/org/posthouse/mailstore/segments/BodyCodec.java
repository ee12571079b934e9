package org.posthouse.mailstore.segments;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.util.Native;
import java.io.File;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.posthouse.mailstore.StorageGroup;

/// Compresses pieces of bodies with zstd. Contexts are costly to create, so all threads share a pool of them.
public final class BodyCodec {
    /// Up to this size, level 1 is 1.5 times as fast as level 3 and needs 2% more space; above, up to 10% more.
    private static final int SMALL_BYTES_MAX = 16 << 10;

    private static final int POOLED_MAX = 2 * Runtime.getRuntime().availableProcessors() + 2;
    private static final Queue<ZstdCompressCtx> COMPRESSORS = new ArrayBlockingQueue<>(POOLED_MAX);
    private static final Queue<ZstdDecompressCtx> DECOMPRESSORS = new ArrayBlockingQueue<>(POOLED_MAX);

    private BodyCodec() {}

    /// Packages have the native library in their runtime. A checkout unpacks it beside RocksDB's, since /tmp may be
    /// mounted noexec; zstd-jni deletes the file as soon as it is loaded.
    public static void loadLibrary() {
        String folder = System.getenv("ROCKSDB_SHAREDLIB_DIR");
        if (folder != null) {
            try {
                Native.load(new File(folder));
            } catch (LinkageError e) {
                StorageGroup.LOG.debug("cannot load zstd from {}, trying the temporary folder", folder, e);
            }
        }
        Native.load();
        // The first use links the library's functions, for seconds on a busy machine. No log entry is to wait for that.
        int _ = compress(new byte[1], new byte[bound(1)]);
    }

    /// The size of the buffer that [#compress] needs.
    static int bound(int length) {
        return Math.toIntExact(Zstd.compressBound(length));
    }

    /// @return the length of the frame, which may exceed that of the piece
    static int compress(byte[] piece, byte[] into) {
        ZstdCompressCtx context = Objects.requireNonNullElseGet(COMPRESSORS.poll(), ZstdCompressCtx::new);
        try {
            return context.setLevel(piece.length <= SMALL_BYTES_MAX ? 1 : 3).compress(into, piece);
        } finally {
            if (!COMPRESSORS.offer(context)) {
                context.close();
            }
        }
    }

    /// Decompresses the frame that starts at `at` to the same offset of a new array.
    ///
    /// @return null if it is no frame of `length` bytes
    static byte[] decompress(byte[] stored, int at, int length) {
        byte[] piece = new byte[at + length];
        return decompress(stored, at, length, piece) ? piece : null;
    }

    /// The same into a given array.
    static boolean decompress(byte[] stored, int at, int length, byte[] piece) {
        ZstdDecompressCtx context = Objects.requireNonNullElseGet(DECOMPRESSORS.poll(), ZstdDecompressCtx::new);
        try {
            return context.decompressByteArray(piece, at, length, stored, at, stored.length - at) == length;
        } catch (ZstdException e) {
            StorageGroup.LOG.debug("invalid zstd frame", e);
            return false;
        } finally {
            if (!DECOMPRESSORS.offer(context)) {
                context.close();
            }
        }
    }
}
