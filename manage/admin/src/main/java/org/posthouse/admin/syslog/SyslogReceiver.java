package org.posthouse.admin.syslog;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.posthouse.admin.AdminTables;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.feature.RegistryTable;
import org.posthouse.wire.SocketDeadline;
import org.posthouse.wire.tls.KeyFile;
import org.posthouse.wire.tls.Pem;
import org.posthouse.wire.tls.ServerTrust;

/// A server that takes syslog over TLS (RFC 5425).
///
/// @param authorities in PEM; `""` for the system's
/// @param certificate the client's chain in PEM, or `""`; its key is the secret of the registry's entry
public record SyslogReceiver(String host, int port, String authorities, String certificate) {
    public static final RegistryTable<SyslogReceiver> TABLE =
            new RegistryTable<>(AdminTables.SYSLOG, SyslogReceiver.class);
    public static final String KEY = "receiver";

    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(10);
    private static final Duration SEND_WITHIN = Duration.ofMinutes(1);
    private static final Duration LINGER = Duration.ofSeconds(1);

    public static Optional<SyslogReceiver> of(ClusterImage image) {
        return TABLE.get(image, KEY);
    }

    public String address() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /// @param key of the certificate, in PEM
    SSLContext context(String key) throws IOException {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(authorities.isEmpty() ? null : ServerTrust.store(Pem.certificates(authorities, "--ca")));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(certificate.isEmpty() ? null : keys(key), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificates cannot be used: " + e.getMessage(), e);
        }
    }

    private KeyManager[] keys(String key) throws GeneralSecurityException, IOException {
        KeyStore store = Pem.emptyStore();
        store.setKeyEntry(
                "client",
                KeyFile.read(key.getBytes(StandardCharsets.US_ASCII), "the client's key"),
                new char[0],
                Pem.certificates(certificate, "the client's certificate").toArray(Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        return keys.getKeyManagers();
    }

    /// Sends frames over a connection of their own, and returns only if the receiver has read them all.
    ///
    /// Syslog has no acknowledgement, but a receiver closes in order once it has read our close_notify, which
    /// follows the frames (RFC 5425 section 4.4). One that refuses our certificate, stops or crashes closes too, so
    /// it must first keep the connection for a moment.
    void send(SSLContext context, byte[] frames) throws IOException {
        try (SocketDeadline deadline = new SocketDeadline(SEND_WITHIN)) {
            try {
                Socket plain = deadline.connect(new InetSocketAddress(host, port), CONNECT_WITHIN);
                // TLS must leave the plain socket open, since its end is read below.
                SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, false);
                SSLParameters parameters = tls.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                tls.setSSLParameters(parameters);
                tls.startHandshake();
                tls.getOutputStream().write(frames);
                tls.setSoTimeout((int) LINGER.toMillis());
                if (!silent(tls)) {
                    throw new IOException("it closed the connection early, and may want another client certificate");
                }
                tls.setSoTimeout(0);
                tls.shutdownOutput();
                plain.shutdownOutput();
                // A receiver that leaves bytes unread resets the connection, also after a close_notify of its own.
                if (tls.getInputStream().read() >= 0 || plain.getInputStream().read() >= 0) {
                    throw new IOException("it answers, which no syslog receiver does");
                }
            } catch (IOException e) {
                throw deadline.passed() ? new SocketTimeoutException() : e;
            }
        }
    }

    private static boolean silent(SSLSocket tls) throws IOException {
        try {
            int _ = tls.getInputStream().read();
            return false;
        } catch (SocketTimeoutException _) {
            return true;
        }
    }
}
