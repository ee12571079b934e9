package org.posthouse.fulltext;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.posthouse.mail.MimePart;
import org.posthouse.mail.TransferDecoder;
import org.posthouse.mailstore.OpenMessage;

/// The bytes of a part, with its transfer encoding undone. It fails only unchecked.
final class PartStream extends InputStream {
    private static final int CHUNK_BYTES = 16 << 10;

    private final OpenMessage message;
    private final MimePart part;
    private final TransferDecoder decoder;
    private final byte[] raw;
    private final byte[] plain;
    private final ByteBuffer decoded;
    private long at;

    PartStream(OpenMessage message, MimePart part) {
        this.message = message;
        this.part = part;
        this.decoder = TransferDecoder.of(part.headers().first("Content-Transfer-Encoding"));
        this.raw = new byte[Math.clamp(part.bodyLength(), 1, CHUNK_BYTES)]; // a message may have thousands of parts
        this.plain = new byte[raw.length + TransferDecoder.HELD_BYTES_MAX];
        this.decoded = ByteBuffer.wrap(plain, 0, 0);
        this.at = part.bodyStart();
    }

    @Override
    public int read() {
        return fill() ? decoded.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int from, int length) {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, decoded.remaining());
        decoded.get(into, from, count);
        return count;
    }

    private boolean fill() {
        while (!decoded.hasRemaining() && at < part.bodyEnd()) {
            int taken = message.read(part, at, raw, 0, (int) Math.min(raw.length, part.bodyEnd() - at));
            if (taken <= 0) {
                throw new UncheckedIOException(new IOException("body ends early"));
            }
            at += taken;
            decoded.clear().limit(decoder.decode(raw, 0, taken, plain));
        }
        return decoded.hasRemaining();
    }
}
