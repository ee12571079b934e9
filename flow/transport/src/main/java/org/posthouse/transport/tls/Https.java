package org.posthouse.transport.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;
import org.posthouse.dns.MailDns;
import org.posthouse.mail.ContentValue;
import org.posthouse.transport.route.MxRoute;
import org.posthouse.transport.route.WayOut;
import org.posthouse.wire.HttpConnection;
import org.posthouse.wire.SocketDeadline;
import org.posthouse.wire.tls.TlsProfile;

/// Asks web servers that strangers name, and follows no redirect. The address that was checked is the one that is
/// connected to, which the JDK's client cannot promise: it asks DNS by itself.
///
/// @param port where a URI names none
/// @param patience for all of a request
public record Https(Supplier<WayOut> way, MailDns dns, Authorities authorities, int port, Duration patience) {
    private static final int BODY_BYTES_MAX = 64 << 10; // RFC 8461 section 3.3
    private static final int ADDRESSES_MAX = 4;

    /// @param type the media type in lower case, without parameters
    public record Response(int status, String type, String body) {}

    /// As the Internet has it.
    public Https(Supplier<WayOut> way, MailDns dns) {
        this(way, dns, Authorities.SYSTEM, 443, Duration.ofMinutes(1));
    }

    /// @param domain that has named it
    /// @throws TlsException if the server's certificate is not valid
    Response get(String domain, URI uri) throws IOException {
        return ask(domain, uri, "GET", Map.of(), new byte[0]);
    }

    public Response post(String domain, URI uri, String type, byte[] body) throws IOException {
        return ask(domain, uri, "POST", Map.of("Content-Type", type), body);
    }

    private Response ask(String domain, URI uri, String method, Map<String, String> given, byte[] body)
            throws IOException {
        if (uri.getHost() == null || uri.getPort() > 0xFFFF) {
            throw new IOException("the URL has no host");
        }
        String host = MxRoute.inAscii(uri.getHost());
        Map<String, String> headers = new TreeMap<>(given);
        headers.put("User-Agent", "Posthouse");
        headers.put("Connection", "close");
        try (SocketDeadline deadline = new SocketDeadline(patience)) {
            Socket socket = connect(domain, host, uri.getPort() < 0 ? port : uri.getPort(), deadline);
            SSLSocket secure = Tls.over(socket, host, TlsProfile.STANDARD);
            new Proof.Pkix(authorities, List.of(host)).check(Tls.chain(secure));
            return read(new HttpConnection(secure, BODY_BYTES_MAX).send(method, uri, headers, body));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Socket connect(String domain, String host, int at, SocketDeadline deadline) throws IOException {
        WayOut set = way.get();
        WayOut.Connector connector =
                set.connector(domain).orElseThrow(() -> new IOException("outbound connections are disabled"));
        IOException last = new IOException(host + " has no address on the Internet");
        for (InetAddress address : MxRoute.addresses(dns, host).records().stream()
                .filter(each -> set.mayReach(connector, each))
                .limit(ADDRESSES_MAX)
                .toList()) {
            try {
                return deadline.connect(new InetSocketAddress(address, at), patience.dividedBy(ADDRESSES_MAX));
            } catch (IOException e) {
                last = e;
            }
        }
        throw last;
    }

    private static Response read(HttpConnection.Response response) {
        String type = ContentValue.mediaType(response.headers()
                        .getOrDefault("Content-Type", List.of(""))
                        .getFirst())
                .map(ContentValue::value)
                .orElse("");
        return new Response(response.status(), type.toLowerCase(Locale.ROOT), response.body());
    }
}
