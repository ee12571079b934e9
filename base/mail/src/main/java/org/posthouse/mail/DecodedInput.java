package org.posthouse.mail;

import java.io.IOException;
import java.io.InputStream;

/// A range of a message with its transfer encoding undone, read block by block.
public final class DecodedInput extends InputStream {
    /// The most that is read from the source at once.
    public static final int BLOCK_BYTES = 32 << 10;

    /// Reads the encoded message.
    @FunctionalInterface
    public interface Source {
        /// @return how many bytes were read, at least one; those beyond `wanted` are ignored
        int read(long at, byte[] into, int wanted) throws IOException;
    }

    private final Source source;
    private final TransferDecoder decoder;
    private final long end;
    private final byte[] encoded;
    private final byte[] decoded;
    private long at;
    private int taken;
    private int filled;

    /// @param encoding null for none
    public DecodedInput(Source source, long start, long end, String encoding) {
        this.source = source;
        this.decoder = TransferDecoder.of(encoding);
        this.at = start;
        this.end = end;
        this.encoded = new byte[Math.clamp(end - start, 0, BLOCK_BYTES)];
        this.decoded = new byte[encoded.length + TransferDecoder.HELD_BYTES_MAX];
    }

    private boolean fill() throws IOException {
        while (taken == filled && at < end) {
            int wanted = (int) Math.min(encoded.length, end - at);
            int count = Math.min(source.read(at, encoded, wanted), wanted);
            at += count;
            taken = 0;
            filled = decoder.decode(encoded, 0, count, decoded);
        }
        return taken < filled;
    }

    @Override
    public int read() throws IOException {
        return fill() ? decoded[taken++] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, filled - taken);
        System.arraycopy(decoded, taken, into, offset, count);
        taken += count;
        return count;
    }
}
