package org.posthouse.migration.files;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/// Lines with their ends, one character for each octet. A very long line comes in pieces.

final class OctetLines extends BufferedInputStream {
    private static final int PIECE_BYTES = 64 << 10;
    private static final String BOM = "\u00ef\u00bb\u00bf";

    private long number = 1;
    private boolean atLineStart = true;

    OctetLines(InputStream in) {
        super(in);
    }

    /// `""` at the end.
    String next() throws IOException {
        StringBuilder line = new StringBuilder();
        atLineStart = false;
        while (!atLineStart && line.length() < PIECE_BYTES && read() >= 0) {
            int from = pos - 1;
            int end = Math.min(count, from + PIECE_BYTES);
            byte[] octets = buf;
            while (pos < end && octets[pos - 1] != '\n') {
                pos++;
            }
            line.append(new String(octets, from, pos - from, StandardCharsets.ISO_8859_1));
            atLineStart = octets[pos - 1] == '\n';
        }
        if (!atLineStart && peek(0, 1).equals("\n")) { // CR and LF stay together
            line.append((char) read());
            atLineStart = true;
        }
        number += atLineStart ? 1 : 0;
        return line.toString();
    }

    /// What comes after so many more bytes, which are held in memory.
    String peek(int after, int length) throws IOException {
        mark(after + length + 1);
        try {
            if (readNBytes(after).length < after) {
                return "";
            }
            return new String(readNBytes(length), StandardCharsets.ISO_8859_1);
        } finally {
            reset();
            markpos = -1;
        }
    }

    /// Passes what editors put before a text: a byte-order mark and empty lines.
    void skipPreamble() throws IOException {
        if (peek(0, BOM.length()).equals(BOM)) {
            skipNBytes(BOM.length());
        }
        while (peek(0, 1).equals("\n") || peek(0, 2).equals("\r\n")) {
            next();
        }
    }

    /// Of the next line, from 1.
    long number() {
        return number;
    }

    boolean atLineStart() {
        return atLineStart;
    }

    static String chomp(String line) {
        return line.substring(0, line.length() - (line.endsWith("\r\n") ? 2 : line.endsWith("\n") ? 1 : 0));
    }
}
