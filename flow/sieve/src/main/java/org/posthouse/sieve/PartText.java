package org.posthouse.sieve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.posthouse.mail.Charsets;
import org.posthouse.mail.HtmlText;

/// A range of a message as text to match. A short one is decoded once; a long one is read in windows for each test.
final class PartText {
    private static final int OPEN_STEPS = 1_000;

    private final MessagePart.Tree tree;
    private final long start;
    private final long end;
    private final Coding coding;
    private final UnaryOperator<String> trim;
    private Operand cached;

    /// @param text whether to convert from `charset`; other octets stay as they are
    record Coding(String transferEncoding, boolean text, String charset, boolean html) {
        static final Coding NONE = new Coding(null, false, null, false);
    }

    PartText(MessagePart.Tree tree, long start, long end, Coding coding, UnaryOperator<String> trim) {
        this.tree = tree;
        this.start = start;
        this.end = Math.max(start, end);
        this.coding = coding;
        this.trim = trim;
    }

    /// Whether any window of the text passes a test.
    ///
    /// @param overlap characters that a window repeats of the one before; -1 to test only the first
    boolean anyWindow(ScriptRun run, int overlap, Predicate<Operand> test) {
        // Charged even if cached, so that no recipient's result depends on another's script.
        run.spend(OPEN_STEPS + (end - start) * (coding.text() ? 3 : 1));
        if (cached != null) {
            return test.test(cached);
        }
        InputStream bytes = tree.message.decoded(start, end, coding.transferEncoding());
        try (Reader reader = new InputStreamReader(bytes, coding.text() ? Charsets.of(coding.charset()) : ISO_8859_1)) {
            HtmlText html = coding.html() ? new HtmlText(false) : null;
            StringBuilder window = new StringBuilder();
            for (boolean first = true; ; first = false) {
                boolean more = fill(reader, html, window);
                String text = trim.apply(window.toString());
                Operand value = new Operand(coding.text() ? Utf8Octets.of(text) : text);
                if (first && !more && tree.reserveCache(value.octets.length())) {
                    cached = value;
                }
                boolean passed = test.test(value);
                if (passed || !more || overlap < 0) {
                    return passed;
                }
                window.delete(0, Math.max(0, window.length() - overlap));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @return whether more may follow
    private boolean fill(Reader reader, HtmlText html, StringBuilder window) throws IOException {
        char[] chars = new char[Math.clamp(end - start, 2, 8192)];
        int full = window.length() + SieveLimits.BODY_WINDOW_CHARS;
        while (window.length() < full) {
            int count = reader.read(chars);
            if (count < 0) {
                if (html != null) {
                    html.end(window);
                }
                return false;
            }
            String piece = new String(chars, 0, count);
            if (html == null) {
                window.append(piece);
            } else {
                html.read(piece, window);
            }
        }
        return true;
    }
}
