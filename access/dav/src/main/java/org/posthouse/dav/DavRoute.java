package org.posthouse.dav;

import org.posthouse.jmap.web.MailRouter;
import org.posthouse.jmap.web.MailRoutes;
import org.posthouse.jmap.web.MailVisit;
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
import org.posthouse.mailstore.StoreException;

/// CalDAV and CardDAV over HTTP.
final class DavRoute implements MailRoutes {
    @Override
    public void register(MailRouter router) {
        router.any(DavRoute::serves, DavRoute::serve);
    }

    static boolean serves(ServerRequest request) {
        return DavPaths.serves(
                request.prologue().method().text(), request.prologue().uriPath().rawPath());
    }

    private static void serve(MailVisit visit) throws IOException {
        var prologue = visit.request().prologue();
        DavRequest request = new DavRequest(
                prologue.method().text(),
                prologue.uriPath().rawPath(),
                visit::header,
                visit.body().readNBytes(Dav.BODY_BYTES_MAX + 1),
                visit.header(JmapRelay.REQUEST_ID).orElseThrow());
        DavResponse answer = visit.arrival().served().dav().answer(request, visit.user(), visit.store());
        if (request.method().equals("HEAD")) {
            long length = length(answer.body());
            ServerResponse response = begin(visit, answer);
            response.contentLength(length);
            response.send(new byte[0]);
            return;
        }
        if (answer.streamed()) {
            stream(visit, answer);
            return;
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        answer.body().write(body);
        begin(visit, answer).send(body.toByteArray());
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

    private static ServerResponse begin(MailVisit visit, DavResponse answer) {
        answer.headers().forEach(visit.response()::header);
        return visit.response().status(answer.status());
    }

    /// After a failure the stream is left unfinished, so that the front end repeats the request.
    private static void stream(MailVisit visit, DavResponse answer) throws IOException {
        ServerResponse response = begin(visit, answer);
        OutputStream out = visit.takesGzip()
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
