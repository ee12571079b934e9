package org.posthouse.scan;

import java.io.IOException;
import java.io.Reader;

/// Reads the lines of iCalendar, of any length, without their folds (RFC 5545 section 3.1).
final class UnfoldedLines {
    private static final int END = -1;

    private final Reader in;
    private final char[] block = new char[4096];
    private int at;
    private int length;
    private boolean inLine;
    private int stop = END;

    UnfoldedLines(Reader in) {
        this.in = in;
    }

    /// Skips what is left of a line, and returns whether there is another.
    boolean nextLine() throws IOException {
        while (inLine) {
            var _ = read();
        }
        inLine = peek() != END;
        return inLine;
    }

    /// Returns the line's next character, or -1 at its end.
    int read() throws IOException {
        while (inLine && isBreak(peek())) {
            while (isBreak(peek())) {
                at++;
            }
            inLine = peek() == ' ' || peek() == '\t';
            at += inLine ? 1 : 0;
        }
        inLine = inLine && peek() != END;
        return inLine ? block[at++] : END;
    }

    /// Reads up to one of some characters outside quotation marks, and returns the beginning of that, unquoted.
    String until(String stops, int charsMax) throws IOException {
        StringBuilder text = new StringBuilder();
        boolean quoted = false;
        for (stop = read(); stop != END && (quoted || stops.indexOf(stop) < 0); stop = read()) {
            if (stop == '"') {
                quoted = !quoted;
            } else if (text.length() < charsMax) {
                text.append((char) stop);
            }
        }
        return text.toString();
    }

    /// The character at which [#until] has stopped; -1 for the end of the line.
    int stop() {
        return stop;
    }

    private static boolean isBreak(int character) {
        return character == '\r' || character == '\n';
    }

    /// Passes over NUL, so that UTF-16 is read even if nothing says that it is that.
    private int peek() throws IOException {
        while (length != END && (at == length || block[at] == 0)) {
            if (at < length) {
                at++;
            } else {
                at = 0;
                length = in.read(block);
            }
        }
        return length == END ? END : block[at];
    }
}
