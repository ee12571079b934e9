package org.posthouse.mail;

import java.io.IOException;
import java.io.OutputStream;
import java.util.regex.Pattern;

/// Passes a message on without the fields of its header that name blind copies (RFC 5322 section 3.6.3).
final class BlindCopyFilter extends BlockOutput {
    /// Blanks before the colon were allowed once (RFC 5322 section 4.5).
    private static final Pattern BLIND = Pattern.compile("(?i)(resent-)?bcc[ \\t]*:?");

    private final OutputStream out;

    /// The beginning of a line, held back until its colon.
    private final byte[] start = new byte[LineSurvey.LINE_BYTES_MAX];

    private int held;
    private boolean inStart = true;
    private boolean dropping;
    private boolean inBody;

    private BlindCopyFilter(OutputStream out) {
        this.out = out;
    }

    static NewPart.Content around(NewPart.Content message) {
        return out -> {
            BlindCopyFilter filter = new BlindCopyFilter(out);
            message.copyTo(filter);
            if (filter.held > 0) {
                filter.endStart();
            }
        };
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int at = offset;
        int end = offset + length;
        while (at < end && !inBody) {
            int from = at;
            if (inStart) {
                start[held++] = bytes[at++];
                if (bytes[from] == ':' || bytes[from] == '\n' || held == start.length) {
                    endStart();
                }
            } else {
                while (at < end && !inStart) {
                    inStart = bytes[at++] == '\n';
                }
                if (!dropping) {
                    out.write(bytes, from, at - from);
                }
            }
        }
        out.write(bytes, at, end - at);
    }

    private void endStart() throws IOException {
        String text = Octets.of(start, 0, held);
        if (start[0] != ' ' && start[0] != '\t') { // else a folded line, which goes with its field
            dropping = BLIND.matcher(text).matches();
        }
        if (!dropping) {
            out.write(start, 0, held);
        }
        inBody = text.equals("\n") || text.equals("\r\n");
        inStart = text.endsWith("\n");
        held = 0;
    }
}
