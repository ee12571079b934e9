package org.posthouse.migration.dav;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.IOUtils;
import org.posthouse.migration.RemoteTls;
import org.posthouse.wire.HttpConnection;
import org.posthouse.wire.HttpConnection.Response;
import org.posthouse.wire.LogText;
import org.posthouse.wire.SocketDeadline;
import org.posthouse.wire.TlsStreams;

/// Requests to an old DAV server. The password goes only to the host and port that the operator named, and without TLS
/// only to this machine.
public final class RemoteDav implements Closeable {
    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(5);
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(5);
    private static final int RESPONSE_BYTES_MAX = 64 << 20;
    private static final int REDIRECTS_MAX = 5;

    private final URI site;
    private final RemoteTls tls;
    private final DavLogin login;
    private volatile Socket socket = new Socket();
    private HttpConnection http;

    /// @param url where it came from, after redirects
    record Answer(URI url, int status, String body) {}

    /// What the server has refused; asking for something else would not help.
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String message) {
            super(message);
        }
    }

    /// @param site see [#url]
    public RemoteDav(URI site, RemoteTls tls, DavLogin login) {
        this.site = site;
        this.tls = tls;
        this.login = login;
    }

    /// @throws IOException unless the text is a host name or an HTTP URL
    public static URI url(String text) throws IOException {
        String form = "the DAV server's URL must be https://HOST[:PORT][/PATH], without a user or password";
        try {
            URI url = new URI(text.contains("://") ? text.strip() : "https://" + text.strip());
            if (!url.getScheme().matches("https?")
                    || url.getHost() == null
                    || url.getUserInfo() != null
                    || url.getPort() > 65_535) {
                throw new IOException(form);
            }
            return url.getRawPath().isEmpty() ? url.resolve("/") : url;
        } catch (URISyntaxException _) {
            throw new IOException(form);
        }
    }

    URI site() {
        return site;
    }

    /// Servers leave blanks and the like unescaped.
    static URI resolve(URI base, String href) throws IOException {
        StringBuilder escaped = new StringBuilder();
        for (byte octet : href.strip().replaceAll("%(?!\\p{XDigit}{2})", "%25").getBytes(UTF_8)) {
            boolean plain = octet > ' '
                    && octet < 0x7f
                    && "\"<>\\^`{|}#".indexOf(octet) < 0
                    && (href.contains("://") || "[]".indexOf(octet) < 0);
            escaped.append(
                    plain ? Character.toString(octet) : "%" + HexFormat.of().toHexDigits(octet));
        }
        try {
            return base.resolve(new URI(escaped.toString()));
        } catch (URISyntaxException e) {
            throw new IOException("the server sent an invalid URL: " + LogText.quoted(href), e);
        }
    }

    private static int port(URI url) {
        return url.getPort() >= 0 ? url.getPort() : "https".equals(url.getScheme()) ? 443 : 80;
    }

    /// Follows redirects within the site.
    Answer send(String method, URI target, int depth, String xml) throws IOException {
        URI url = target;
        for (int i = 0; i <= REDIRECTS_MAX; i++) {
            // Behind a proxy, servers often name themselves with http://. The request still goes by TLS.
            boolean same = site.getHost().equalsIgnoreCase(url.getHost())
                    && (port(url) == port(site) || (port(url) == 80 && port(site) == 443));
            if (!same) {
                throw new Refusal("it refers to " + LogText.quoted(url.toString())
                        + ", which gets no password unless you give that URL");
            }
            Map<String, String> headers = new HashMap<>();
            headers.put("Authorization", login.basic());
            headers.put("User-Agent", "Posthouse");
            headers.put("Depth", Integer.toString(depth));
            headers.put("Content-Type", "application/xml; charset=utf-8");
            Response response = exchange(method, url, headers, xml.getBytes(UTF_8));
            List<String> location = response.headers().getOrDefault("Location", List.of());
            if (response.status() == 401) {
                throw new Refusal("login rejected for " + LogText.quoted(login.name()));
            } else if (response.status() == 429 || response.status() == 503) {
                throw new Refusal("the server is busy (" + response.status() + "); import again later");
            } else if (response.status() / 100 != 3 || location.isEmpty()) {
                return new Answer(url, response.status(), response.body());
            }
            url = resolve(url, location.getFirst());
        }
        throw new IOException("too many redirects from " + target);
    }

    /// The server may have closed a connection that was idle.
    private Response exchange(String method, URI url, Map<String, String> headers, byte[] body) throws IOException {
        boolean fresh = http == null;
        if (fresh) {
            socket = new Socket();
        }
        try (SocketDeadline deadline = new SocketDeadline(ANSWER_WITHIN, socket)) {
            if (fresh) {
                http = new HttpConnection(connect(), RESPONSE_BYTES_MAX);
            }
            Response response = http.send(method, url, headers, body);
            deadline.cancel();
            if (!response.keepAlive()) {
                close();
                http = null;
            }
            return response;
        } catch (IOException e) {
            close();
            http = null;
            if (fresh) {
                throw e;
            }
        }
        return exchange(method, url, headers, body);
    }

    private Socket connect() throws IOException {
        String host = site.getHost().replaceAll("[\\[\\]]", "");
        InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port(site));
        boolean secure = site.getScheme().equals("https");
        if (!secure && !address.getAddress().isLoopbackAddress()) {
            throw new Refusal("no password is sent without TLS; use https://");
        }
        socket.connect(address, (int) CONNECT_WITHIN.toMillis());
        socket.setTcpNoDelay(true);
        if (!secure) {
            return socket;
        }
        TlsStreams streams = tls.start(socket, host);
        return new Socket() {
            @Override
            public InputStream getInputStream() {
                return streams.in();
            }

            @Override
            public OutputStream getOutputStream() {
                return streams.out();
            }
        };
    }

    @Override
    public void close() {
        IOUtils.closeQuietly(socket);
    }
}
