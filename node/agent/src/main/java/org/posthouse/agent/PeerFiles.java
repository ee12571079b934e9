package org.posthouse.agent;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Links;
import org.posthouse.link.Opening;

/// Bytes that one node asks another for, on a stream of their own. The first byte of the answer is 0; what cannot be
/// given ends the stream with a reason instead.
final class PeerFiles {
    private static final Duration LINK_WAIT = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
    private static final int BUFFER_BYTES = 64 << 10;

    private PeerFiles() {}

    /// Finds what is asked for.
    @FunctionalInterface
    interface Source {
        InputStream open(Opening asked) throws IOException;
    }

    /// Gives what a peer has asked for.
    static void give(LinkStream stream, Source source) throws IOException {
        try (InputStream file = source.open(stream.opening())) {
            OutputStream out = stream.output();
            out.write(0);
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = file.read(buffer); count >= 0; count = file.read(buffer)) {
                out.write(buffer, 0, count);
            }
            stream.close();
        } catch (IOException | RuntimeException e) {
            stream.reset(String.valueOf(e.getMessage()));
        }
    }

    /// Asks a node; to be closed by the caller. A request with a field `file` gets a bulk connection.
    ///
    /// @param what for the error
    static InputStream ask(Links links, String node, Opening asked, String what) throws IOException {
        return ask(links, node, asked, what, READ_TIMEOUT);
    }

    static InputStream ask(Links links, String node, Opening asked, String what, Duration silenceMax)
            throws IOException {
        String peer = "node:" + node;
        LinkStream stream = asked.fields().containsKey("file")
                ? links.openBulk(peer, asked)
                : links.await(peer, LINK_WAIT).open(asked);
        try {
            stream.readTimeout(silenceMax);
            if (stream.input().read() != 0) {
                throw new IOException(node + " did not begin to send " + what);
            }
        } catch (IOException | RuntimeException e) {
            stream.close();
            throw e;
        }
        return new FilterInputStream(stream.input()) {
            @Override
            public void close() {
                stream.close();
            }
        };
    }
}
