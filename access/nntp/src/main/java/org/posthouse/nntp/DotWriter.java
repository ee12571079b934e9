package org.posthouse.nntp;

import java.io.IOException;
import java.io.OutputStream;

/// Writes text as the lines of a multi-line block (RFC 3977 section 3.1.1): each ends with CR LF, and one that begins
/// with a dot gets another. A block has no other CR or LF, and no NUL, but mail may: there either of the first two
/// ends a line too, and NUL becomes a blank.
final class DotWriter {
    private final OutputStream out;
    private byte last;
    private long bytes;
    private long lines;

    /// @param before the byte before the first one: LF at the beginning of a line
    DotWriter(OutputStream out, byte before) {
        this.out = out;
        this.last = before;
    }

    void write(byte[] text, int from, int to) throws IOException {
        int copied = from;
        byte before = last;
        for (int at = from; at < to; at++) {
            if (before != '\r' && before != '\n') { // within a line, only what ends it and NUL matter
                while (at < to - 1 && (text[at] & 0xff) > '\r') {
                    at++;
                }
            }
            byte octet = text[at];
            if (before == '\r' && octet != '\n') {
                copied = insert(text, copied, at, '\n');
                bytes++;
                lines++;
                before = '\n';
            }
            if (octet == '\n') {
                if (before != '\r') {
                    copied = insert(text, copied, at, '\r');
                    bytes++;
                }
                lines++;
            } else if (octet == '.' && before == '\n') {
                copied = insert(text, copied, at, '.');
            } else if (octet == 0) {
                copied = insert(text, copied, at, ' ') + 1;
            }
            before = octet;
        }
        out.write(text, copied, to - copied);
        bytes += to - from;
        last = before;
    }

    /// Writes some of a text, and an octet behind it.
    ///
    /// @return `to`
    private int insert(byte[] text, int from, int to, char octet) throws IOException {
        out.write(text, from, to - from);
        out.write(octet);
        return to;
    }

    /// Ends the last line, if the text has not.
    void finish() throws IOException {
        if (last != '\n') {
            write(new byte[] {'\n'}, 0, 1);
        }
    }

    /// How many were written, without the stuffed dots.
    long bytes() {
        return bytes;
    }

    long lines() {
        return lines;
    }
}
