package org.posthouse.dav;

import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.LongAdder;
import java.util.zip.GZIPOutputStream;
import org.posthouse.frontend.DavPaths;
import org.posthouse.frontend.JmapRelay;
import org.posthouse.http.HttpRequests;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;

/// Carries CalDAV and CardDAV requests between HTTP and [Dav].
public record DavRoute(Dav dav) {
    /// Whether a request is one for DAV.
    public static boolean serves(ServerRequest request) {
        return DavPaths.serves(
                request.prologue().method().text(), request.prologue().uriPath().rawPath());
    }

    /// Answers a request of a user who has logged in.
    public void serve(ServerRequest http, ServerResponse response, String user, MailStore store) throws IOException {
        DavRequest request = new DavRequest(
                http.prologue().method().text(),
                http.prologue().uriPath().rawPath(),
                name -> HttpRequests.header(http, name),
                HttpRequests.body(http).readNBytes(Dav.BODY_BYTES_MAX + 1),
                HttpRequests.header(http, JmapRelay.REQUEST_ID).orElseThrow());
        DavResponse answer = dav.answer(request, user, store);
        if (request.method().equals("HEAD")) {
            long length = length(answer.body());
            begin(response, answer).contentLength(length);
            response.send(new byte[0]);
            return;
        }
        if (answer.streamed()) {
            stream(begin(response, answer), answer, HttpRequests.takesGzip(http));
            return;
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        answer.body().write(body);
        begin(response, answer).send(body.toByteArray());
    }

    private static long length(DavResponse.Body body) throws IOException {
        LongAdder bytes = new LongAdder();
        body.write(new OutputStream() {
            @Override
            public void write(int octet) {
                bytes.increment();
            }

            @Override
            public void write(byte[] octets, int offset, int length) {
                bytes.add(length);
            }
        });
        return bytes.sum();
    }

    private static ServerResponse begin(ServerResponse response, DavResponse answer) {
        answer.headers().forEach(response::header);
        return response.status(answer.status());
    }

    /// After a failure the stream is left unfinished, so that the front end repeats the request.
    private static void stream(ServerResponse response, DavResponse answer, boolean gzip) throws IOException {
        OutputStream out = gzip
                ? new GZIPOutputStream(
                        response.header("Content-Encoding", "gzip").outputStream(), 16 << 10)
                : response.outputStream();
        try {
            answer.body().write(out);
        } catch (StoreException e) {
            throw new CloseConnectionException("response aborted", e);
        }
        out.close();
    }
}
