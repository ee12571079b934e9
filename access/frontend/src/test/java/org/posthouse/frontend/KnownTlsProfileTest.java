package org.posthouse.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.posthouse.cluster.offers.ClientProtocol.Port;
import org.posthouse.cluster.offers.TlsOffer;
import org.posthouse.testkit.TrustingAnybody;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.tls.TlsProfile;

class KnownTlsProfileTest extends FrontEndFixture {
    @Test
    void portsFollowTheClusterAlsoAfterARestartWithoutNodes() throws Exception {
        startServedByN1();
        assertThat(takingCbc()).isEmpty();
        n1.tell("tls.offer 7 old-devices");
        Wait.until("submission takes old ciphers", () -> takingCbc().equals(List.of(Port.SUBMISSIONS)));

        n1.stop();
        n2.stop();
        frontEnd.close();
        startFrontEnd();
        assertThat(takingCbc()).containsExactly(Port.SUBMISSIONS);
    }

    @Test
    void theNewestCountsAndReplacesAFileWithAMistake() throws IOException {
        Files.writeString(folder.resolve("tls-profile"), "modern\n");
        var known = new KnownTlsProfile(folder);
        known.take(new TlsOffer(9, "standard"));
        known.take(new TlsOffer(8, "old-clients"));
        assertThat(known.get()).isEqualTo(TlsProfile.STANDARD);
        assertThat(folder.resolve("tls-profile")).hasContent("standard");
    }

    private List<Port> takingCbc() throws IOException, GeneralSecurityException {
        List<Port> taking = new ArrayList<>();
        for (Port port : List.of(Port.SUBMISSIONS, Port.IMAPS, Port.HTTPS)) {
            InetSocketAddress at = frontEnd.address(port).orElseThrow();
            try (var socket = (SSLSocket) TrustingAnybody.sockets().createSocket(at.getAddress(), at.getPort())) {
                socket.setEnabledCipherSuites(new String[] {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA"});
                socket.startHandshake();
                taking.add(port);
            } catch (SSLHandshakeException e) {
                assertThat(e).hasMessageContaining("handshake_failure");
            }
        }
        return taking;
    }
}
