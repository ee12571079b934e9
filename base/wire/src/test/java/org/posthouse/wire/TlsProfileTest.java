package org.posthouse.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.RsaKey;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.tls.TlsIdentity;
import org.posthouse.wire.tls.TlsProfile;
import org.posthouse.wire.tls.TlsProfile.Use;
import org.slf4j.LoggerFactory;

/// What a port agrees to with OpenSSL's client, and what its log advises.
@Timeout(120)
class TlsProfileTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        standard | CLIENTS | EC | -tls1_2 -cipher ECDHE-ECDSA-AES128-SHA | set tls-profile old-clients
        standard | CLIENTS | RSA | -tls1_2 -cipher ALL:!ECDHE+AESGCM:!ECDHE+CHACHA20 | set tls-profile old-clients
        standard | CLIENTS | RSA | -tls1_2 -sigalgs RSA+SHA224:RSA+SHA1 | set tls-profile old-clients
        standard | CLIENTS | EC | -tls1_2 -sigalgs ECDSA+SHA224:ECDSA+SHA1 | set tls-profile old-clients
        standard | CLIENTS | EC | -tls1_3 -groups ffdhe2048:ffdhe3072 | set tls-profile old-clients
        standard | SUBMISSION | RSA | -tls1_2 -cipher ECDHE-RSA-AES128-SHA256 | set tls-profile old-devices
        old-devices | CLIENTS | EC | -tls1_2 -cipher ECDHE-ECDSA-AES128-SHA | set tls-profile old-clients
        strict | SERVERS | EC | -tls1_2 -cipher ECDHE-ECDSA-AES128-SHA | set tls-profile standard
        old-clients | SUBMISSION | EC | -tls1_1 -cipher ALL:@SECLEVEL=0 | versions before TLS 1.2
        old-devices | SUBMISSION | EC | -tls1_2 -cipher aRSA | no tls-profile allows more
        """)
    void refuses(String profile, Use use, String key, String options, String advice) throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
            }
        };
        Logger log = (Logger) LoggerFactory.getLogger(SocketConnection.class);
        var level = log.getLevel();
        log.setLevel(ch.qos.logback.classic.Level.DEBUG);
        appender.start();
        log.addAppender(appender);
        try {
            assertThat(handshake(profile, use, key, options)).doesNotContain("CONNECTION ESTABLISHED");
            assertThat(lines).anyMatch(line -> line.contains(advice));
        } finally {
            log.detachAppender(appender);
            log.setLevel(level);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        strict | CLIENTS | EC | -ciphersuites TLS_AES_128_GCM_SHA256:TLS_CHACHA20_POLY1305_SHA256 | TLS_CHACHA20
        standard | CLIENTS | RSA | -tls1_3 -groups ffdhe2048:P-384 | secp384r1
        standard | CLIENTS | RSA | -tls1_2 -cipher ECDHE-RSA-AES128-GCM-SHA256 -sigalgs RSA+SHA256 | AES128-GCM
        standard | SERVERS | EC | -tls1_2 -cipher ECDHE-ECDSA-AES128-SHA | ECDHE-ECDSA-AES128-SHA
        standard | SERVERS | RSA | -tls1_2 -cipher ECDHE-RSA-AES256-SHA:ECDHE-RSA-AES128-SHA256 | AES128-SHA256
        standard | SERVERS | RSA | -tls1_2 -cipher ECDHE-RSA-AES256-SHA384:ECDHE-RSA-CHACHA20-POLY1305 | CHACHA20
        standard | SERVERS | RSA | -tls1_2 -cipher ECDHE-RSA-AES256-SHA384:ECDHE-RSA-AES128-GCM-SHA256 | AES128-GCM
        old-devices | SUBMISSION | RSA | -tls1_2 -cipher ECDHE-RSA-AES128-SHA -sigalgs RSA+SHA224 | SHA224
        old-clients | CLIENTS | EC | -tls1_2 -cipher ECDHE-ECDSA-AES128-SHA | ECDHE-ECDSA-AES128-SHA
        """)
    void agreesToTheBest(String profile, Use use, String key, String options, String chosen) throws Exception {
        assertThat(handshake(profile, use, key, options)).contains("CONNECTION ESTABLISHED", chosen);
    }

    @Test
    void aHybridGroupStaysFirstWhereTheJdkHasIt() {
        var parameters = new SSLParameters(new String[] {"TLS_AES_256_GCM_SHA384"}, new String[] {"TLSv1.3", "TLSv1"});
        parameters.setNamedGroups(new String[] {"X25519MLKEM768", "x25519", "secp224r1", "ffdhe2048"});
        TlsProfile.STRICT.applyTo(parameters, Use.CLIENTS);
        assertThat(parameters.getNamedGroups()).containsExactly("X25519MLKEM768", "x25519");
        assertThat(parameters.getProtocols()).containsExactly("TLSv1.3");
    }

    /// @return what `openssl s_client` prints
    private static String handshake(String profile, Use use, String key, String options) throws Exception {
        Optional<Path> openssl = Installed.program("openssl");
        assumeTrue(openssl.isPresent(), "skipped: openssl is not installed");
        MadeCertificate made = key.equals("RSA")
                ? MadeCertificate.of(RsaKey.numbered(0), 60, "localhost")
                : MadeCertificate.of("localhost");
        var plan = new Listener.Plan(
                "test",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Listener.Limits.DEFAULT,
                Optional.of(new TlsIdentity(made.pair().getPrivate(), List.of(made.certificate()))
                        .following(() -> TlsProfile.of(profile))
                        .usedFor(use)),
                true,
                ServiceGate.alwaysOpen(),
                _ -> "");
        try (Listener listener = Listener.open(plan, _ -> {})) {
            List<String> words = new ArrayList<>(List.of(openssl.get().toString(), "s_client", "-brief", "-connect"));
            words.add("127.0.0.1:" + listener.address().getPort());
            words.addAll(List.of(options.split(" ")));
            Process client = new ProcessBuilder(words).redirectErrorStream(true).start();
            try {
                client.getOutputStream().close();
                String printed = new String(client.getInputStream().readAllBytes(), UTF_8);
                Wait.until("the port is done with the client", () -> listener.connections() == 0);
                return printed;
            } finally {
                client.destroy();
            }
        }
    }
}
