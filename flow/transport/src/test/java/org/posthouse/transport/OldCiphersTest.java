package org.posthouse.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.posthouse.cluster.flow.ConnectorLimits;
import org.posthouse.transport.tls.Proof;
import org.posthouse.transport.tls.Tls;
import org.posthouse.wire.tls.TlsProfile;

/// Outgoing mail to a server that has only CBC with SHA-1.
@Timeout(60)
class OldCiphersTest {
    @Test
    void onlyTheStrictProfileRefusesAndSaysSo() throws Exception {
        assertThat(secure(TlsProfile.STANDARD)).isTrue();
        assertThatThrownBy(() -> secure(TlsProfile.STRICT)).hasMessageContaining("tls-profile is strict");
    }

    private static boolean secure(TlsProfile profile) throws Exception {
        try (var port = (SSLServerSocket) TestCertificate.PRIVATE
                .context()
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port.setEnabledCipherSuites(
                    new String[] {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA", "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA"});
            Thread.startVirtualThread(new FutureTask<>(() -> {
                try (Socket client = port.accept()) {
                    client.getOutputStream().write("220 old\r\n250 old\r\n".getBytes(US_ASCII));
                    return client.getInputStream().readAllBytes();
                }
            }));
            var manner = new Outside.Manner(
                    new Tls(true, true, Proof.NONE), true, Optional.empty(), ConnectorLimits.STANDARD);
            try (SmtpConversation server = Handshake.open(
                    (to, within) -> Dialer.DIRECT.open(to, within).with(profile),
                    "us.example.org",
                    new Connections.Place((InetSocketAddress) port.getLocalSocketAddress(), "old.example", manner),
                    SmtpConversation.Times.DEFAULT,
                    Deadlines.unenforced())) {
                return server.secure();
            }
        }
    }
}
