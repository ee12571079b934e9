package org.posthouse.fulltext;

import java.io.IOException;
import org.posthouse.mail.WholeAddress;
import org.posthouse.mailstore.OpenMessage;

/// Looks for a whole address in a message's header and texts.
public final class AddressFinder {
    private AddressFinder() {}

    public static boolean isIn(OpenMessage message, WholeAddress address) throws IOException {
        WholeAddress.Scan scan = address.scan();
        TextSearch.Sink sink = new TextSearch.Sink() {
            @Override
            public boolean take(char[] folded, int length) {
                for (int at = 0; at < length; at++) {
                    scan.take(folded[at]);
                }
                return !scan.found();
            }

            @Override
            public void end() {
                scan.end();
            }
        };
        boolean _ = TextSearch.walkHeaders(message.headers(), sink) && TextSearch.walkBody(message, sink);
        return scan.found();
    }
}
