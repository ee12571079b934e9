package org.posthouse.transport;

import java.io.IOException;
import java.io.InputStream;
import org.posthouse.mail.Octets;

/// A stored message with each line ended by CR LF, the last one too, and without the `Return-Path:` that it got for
/// mailboxes (RFC 5321 sections 2.3.8 and 4.4).
final class CanonicalLines extends InputStream {
    private static final int BLOCK_BYTES = 4 << 10;
    private static final String RETURN_PATH = "Return-Path:";

    private final InputStream in;
    private final byte[] raw = new byte[BLOCK_BYTES];
    private final byte[] block = new byte[2 * BLOCK_BYTES];
    private int at;
    private int filled;
    private byte before = '\n';
    private boolean begun;

    CanonicalLines(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        return fill() ? block[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, filled - at);
        System.arraycopy(block, at, into, from, count);
        at += count;
        return count;
    }

    private boolean fill() throws IOException {
        while (at == filled) {
            int count = in.readNBytes(raw, 0, raw.length);
            if (count == 0) {
                if (before == '\n' || before == '\r') {
                    return false;
                }
                raw[count++] = '\n';
            }
            at = 0;
            filled = 0;
            for (int i = begun ? 0 : behindReturnPath(count); i < count; i++) {
                int run = Octets.skipText(raw, i, count - 1) - i;
                if (run > 0) {
                    System.arraycopy(raw, i, block, filled, run);
                    filled += run;
                    i += run;
                    before = raw[i - 1];
                }
                byte octet = raw[i];
                if (octet == '\r' || (octet == '\n' && before != '\r')) {
                    block[filled++] = '\r';
                    block[filled++] = '\n';
                } else if (octet != '\n') {
                    block[filled++] = octet;
                }
                before = octet;
            }
            begun = true;
        }
        return true;
    }

    private int behindReturnPath(int count) {
        String begin = Octets.of(raw, 0, count);
        return begin.regionMatches(true, 0, RETURN_PATH, 0, RETURN_PATH.length()) ? begin.indexOf('\n') + 1 : 0;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
