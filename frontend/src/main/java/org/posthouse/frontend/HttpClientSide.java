package org.posthouse.frontend;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpVersion;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.ProtocolException;
import org.apache.hc.core5.http.RequestHeaderFieldsTooLargeException;
import org.apache.hc.core5.http.impl.EnglishReasonPhraseCatalog;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestParser;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.message.BasicHttpResponse;
import org.posthouse.wire.Duplex;

/// A client's HTTP connection, one request at a time. Takes HTTP/1.0 too, which health checks and proxies still speak.
final class HttpClientSide {
    private static final int HEAD_BYTES_MAX = 16 << 10;
    private static final Duration HEAD_WITHIN = Duration.ofSeconds(75);
    private static final Duration BODY_WITHIN = Duration.ofMinutes(2);
    private static final String TOO_LARGE = "a request's body has at most " + HttpRelay.BODY_BYTES_MAX + " bytes";
    private static final Pattern TOKEN = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");
    private static final Pattern TARGET = Pattern.compile("/[^\\x00-\\x20\\x7f]*");
    private static final Pattern VALUE = Pattern.compile("[^\\x00\\r\\n]*");

    private final Duplex client;
    private final Bounded in = new Bounded();
    private final SessionInputBufferImpl buffer = HttpFraming.buffer();
    private HttpRequest request;
    private long length; // of its body; negative if that is chunked
    private boolean last;

    HttpClientSide(Duplex client) {
        this.client = client;
    }

    /// Reads the head of a request, and answers it if it is malformed.
    ///
    /// @return false if the connection is to be closed
    boolean nextRequest() throws IOException {
        if (last) {
            return false;
        }
        last = true;
        request = new BasicHttpRequest("GET", "/");
        in.allow(HEAD_BYTES_MAX, HEAD_WITHIN);
        try {
            request = new DefaultHttpRequestParser(HttpFraming.LIMITS).parse(buffer, in);
            if (request == null) {
                return false;
            }
            check();
            if (length <= HttpRelay.BODY_BYTES_MAX) {
                last = old() || says("Connection", "close");
                return true;
            }
            sendProblem(413, TOO_LARGE);
        } catch (RequestHeaderFieldsTooLargeException | MessageConstraintException _) {
            sendProblem(431, "the request's head is too large");
        } catch (HttpException | IllegalArgumentException _) {
            sendProblem(400, "the request is not valid HTTP/1.1");
        }
        return false;
    }

    private void check() throws HttpException {
        if (old() && !request.containsHeader("Host")) {
            request.setHeader("Host", "localhost");
        }
        if (!TOKEN.matcher(request.getMethod()).matches()
                || request.getPath() == null
                || !TARGET.matcher(request.getPath()).matches()
                || !Stream.of(request.getHeaders())
                        .allMatch(header -> TOKEN.matcher(header.getName()).matches()
                                && VALUE.matcher(header.getValue()).matches())) {
            throw new ProtocolException("a character that is not allowed");
        }
        long given = HttpFraming.length(request);
        length = given == ContentLengthStrategy.UNDEFINED ? 0 : given;
    }

    /// Without the query.
    String path() {
        return request.getPath().split("\\?", 2)[0];
    }

    /// Whether the request may be sent a second time.
    boolean repeatable() {
        return length == 0 && (request.getMethod().equals("GET") || headOnly());
    }

    /// Passes the request to a node and its response back.
    ///
    /// @return the status
    int forward(HttpNodeSide node) throws IOException, HttpNodeSide.LostException {
        node.send(HttpFraming.head(
                request.getMethod() + " " + request.getPath() + " HTTP/1.1", request, length < 0, false));
        if (length != 0 && !old() && says("Expect", "100-continue")) {
            send("HTTP/1.1 100 Continue\r\n\r\n".getBytes(US_ASCII));
        }
        in.allow(HttpRelay.BODY_BYTES_MAX, BODY_WITHIN);
        try {
            HttpFraming.copy(HttpFraming.body(length, buffer, in), length < 0, node::send);
        } catch (MessageConstraintException _) {
            sendProblem(413, TOO_LARGE);
            return 413;
        } catch (MalformedChunkCodingException _) {
            sendProblem(400, "the request's chunks are malformed");
            return 400;
        }
        HttpNodeSide.Response response = node.response();
        int status = response.head().getCode();
        boolean body = !headOnly() && status != 204 && status != 304;
        boolean chunked = body && response.length() < 0 && !old();
        sendHead(response.head(), chunked);
        if (body) {
            HttpFraming.copy(response.body(), chunked, this::send);
        }
        return status;
    }

    void sendText(String line) throws IOException {
        sendOwn(200, "text/plain", line + "\n");
    }

    /// @param detail has nothing that JSON would escape
    void sendProblem(int status, String detail) throws IOException {
        sendOwn(
                status,
                "application/problem+json",
                "{\"type\":\"about:blank\",\"title\":\"" + reason(status) + "\",\"status\":" + status + ",\"detail\":\""
                        + detail + "\"}");
    }

    private void sendOwn(int status, String type, String body) throws IOException {
        last |= length != 0; // Its body may be unread.
        HttpResponse head = new BasicHttpResponse(status);
        head.setHeader("Content-Type", type);
        head.setHeader("Content-Length", body.length());
        head.setHeader("Cache-Control", "no-store");
        sendHead(head, false);
        if (!headOnly()) {
            send(body.getBytes(US_ASCII));
        }
    }

    private void sendHead(HttpResponse head, boolean chunked) throws IOException {
        send(HttpFraming.head("HTTP/1.1 " + head.getCode() + " " + reason(head.getCode()), head, chunked, last));
    }

    private void send(byte[] part) throws IOException {
        client.output().write(part);
        client.output().flush();
    }

    private static String reason(int status) {
        return EnglishReasonPhraseCatalog.INSTANCE.getReason(status, Locale.ROOT);
    }

    private boolean old() {
        return request.getVersion().lessEquals(HttpVersion.HTTP_1_0);
    }

    private boolean headOnly() {
        return request.getMethod().equals("HEAD");
    }

    private boolean says(String header, String word) {
        return Stream.of(request.getHeaders(header))
                .anyMatch(each -> each.getValue().toLowerCase(Locale.ROOT).contains(word));
    }

    /// Limits a whole head or body, however slowly it comes.
    private final class Bounded extends InputStream {
        private int bytesLeft;
        private long endNanos;

        void allow(int bytes, Duration within) {
            bytesLeft = bytes;
            endNanos = System.nanoTime() + within.toNanos();
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int count) throws IOException {
            Duration left = Duration.ofNanos(endNanos - System.nanoTime());
            if (left.toMillis() < 1) {
                throw new SocketTimeoutException("the request takes too long");
            }
            if (bytesLeft == 0) {
                throw new MessageConstraintException("the request is too large");
            }
            client.readTimeout(left);
            int read = client.input().read(into, offset, Math.min(count, bytesLeft));
            bytesLeft -= Math.max(0, read);
            return read;
        }
    }
}
