package org.posthouse.transport.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.posthouse.wire.tls.ServerTrust;
import org.posthouse.wire.tls.TlsProfile;

/// TLS as a client of other servers, and what is asked of it.
///
/// @param required whether nothing is sent without it, or without the proof
/// @param implicit whether it begins with the connection (RFC 8314), and not by STARTTLS
public record Tls(boolean required, boolean implicit, Proof proof) {
    /// If it is offered and works, with whatever certificate.
    public static final Tls OFFERED = new Tls(false, false, Proof.NONE);

    private static final SSLContext ANYBODY = ServerTrust.unchecked();

    public static Tls required(Proof proof) {
        return new Tls(true, false, proof);
    }

    /// Encrypts a connection from here on. Who is at its other end is still to be asked of a [Proof].
    ///
    /// @param host whose it is
    /// @throws IOException if that fails; the connection is of no use any more
    public static SSLSocket over(Socket socket, String host, TlsProfile profile) throws IOException {
        SSLSocket layered = (SSLSocket) ANYBODY.getSocketFactory().createSocket(socket, host, socket.getPort(), true);
        layered.setSSLParameters(profile.applyTo(layered.getSSLParameters(), TlsProfile.Use.SERVERS));
        try {
            layered.startHandshake();
        } catch (SSLHandshakeException e) {
            throw profile.limits(TlsProfile.Use.SERVERS)
                    ? new SSLHandshakeException(e.getMessage() + " (tls-profile is " + profile.word() + ")", e)
                    : e;
        }
        return layered;
    }

    /// What the server has shown, its own certificate first.
    public static List<X509Certificate> chain(SSLSocket socket) throws IOException {
        return Stream.of(socket.getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toList();
    }
}
