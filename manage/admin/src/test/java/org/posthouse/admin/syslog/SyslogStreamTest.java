package org.posthouse.admin.syslog;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.admin.Audit;
import org.posthouse.admin.AuditEntry;
import org.posthouse.admin.AuditQuery;
import org.posthouse.admin.AuditService;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.tables.BackupStatus;
import org.posthouse.feature.DirectNode;
import org.posthouse.feature.DirectNodes;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.formats.JsonMappers;
import org.posthouse.login.AccessLog;
import org.posthouse.testkit.RsaKey;
import org.posthouse.testkit.Rsyslog;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.tls.Pem;

class SyslogStreamTest {
    private static final String STRANGE = "\"}\n9 <13>1 - \0\033\177\u2028ä😀";

    private final DirectNodes cluster = DirectNodes.planned(2, 1, "example.org");
    private final Map<String, Running> nodes = new HashMap<>();
    private volatile String coordinator = "n1";
    private Identity server;
    private Identity client;

    @TempDir
    Path folder;

    private record Running(Audit audit, Secrets secrets, SyslogStream stream) {}

    /// A self-signed certificate and its key, in PEM.
    private record Identity(String certificate, String key) {
        static Identity of(int number, int kind, String name) throws Exception {
            KeyPair pair = RsaKey.numbered(number);
            X500Name subject = new X500Name("CN=" + name);
            Date from = Date.from(Instant.now().minusSeconds(3600));
            Date to = Date.from(Instant.now().plusSeconds(3600));
            byte[] der = new JcaX509v3CertificateBuilder(subject, BigInteger.ONE, from, to, subject, pair.getPublic())
                    .addExtension(
                            Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName(kind, name)))
                    .build(new JcaContentSignerBuilder("SHA256withRSA").build(pair.getPrivate()))
                    .getEncoded();
            return new Identity(Pem.text(List.of(Pem.fromDer(der))), Pem.text(pair.getPrivate()));
        }
    }

    @BeforeEach
    void create() throws Exception {
        server = Identity.of(0, GeneralName.iPAddress, "127.0.0.1");
        client = Identity.of(1, GeneralName.dNSName, "mail.example.org");
        cluster.foldersIn(folder);
        start("n1");
        start("n2");
    }

    private void start(String name) throws IOException {
        DirectNode node = new DirectNode(cluster, name) {
            @Override
            public boolean coordinates() {
                return name.equals(coordinator);
            }
        };
        Files.createDirectories(node.folder());
        AuditService audit = new AuditService(node);
        Secrets secrets = new Secrets(node);
        SyslogStream stream = new SyslogStream(node, audit.audit(), secrets);
        cluster.offer(
                name,
                Stream.of(audit, secrets, stream)
                        .flatMap(feature -> feature.calls().stream())
                        .toList());
        nodes.put(name, new Running(audit.audit(), secrets, stream));
    }

    private void sendTo(String host, int port, String authority, Identity shown) throws IOException {
        var receiver = new SyslogReceiver(host, port, authority, shown.certificate);
        String key = nodes.get("n1").secrets.seal(Keyring.Purpose.SYSLOG, shown.key);
        cluster.run(UpdateRegistry.of(
                "", SyslogReceiver.TABLE.put(SyslogReceiver.KEY, receiver).withSecret(key)));
    }

    private SyslogStream sender() {
        return nodes.get(coordinator).stream;
    }

    private void record(String node, String what, List<AuditEntry.Difference> changes) {
        nodes.get(node).audit.record(new AuditEntry("id", "", "ann", "192.0.2.1", "api", what, "done", "", changes));
        var query = new AuditQuery("", "", 0, 0, 1);
        Wait.until(
                what,
                () -> nodes.get(node).audit.find(query).entries().stream()
                        .anyMatch(entry -> entry.what().equals(what)));
    }

    private Rsyslog rsyslog() throws IOException {
        assumeTrue(Rsyslog.missing().isEmpty(), () -> Rsyslog.missing().orElseThrow());
        return new Rsyslog(
                folder.resolve("rsyslog"), server.certificate, server.key, client.certificate, "mail.example.org");
    }

    private static List<JsonNode> awaited(Rsyslog rsyslog, String last) throws IOException {
        Wait.until(last, () -> rsyslog.received().toString().contains(last));
        List<JsonNode> messages = new ArrayList<>();
        for (String line : rsyslog.received()) {
            messages.add(JsonMappers.DATA.readTree(line.split(" ", 6)[5]));
        }
        return messages;
    }

    @Test
    void rsyslogGetsEachEntryOnceAcrossAnOutageAFailoverAndARestart() throws IOException {
        try (Rsyslog rsyslog = rsyslog()) {
            record("n2", "before", List.of());
            sendTo("127.0.0.1", rsyslog.port(), server.certificate, client);
            sender().round();
            assertThat(awaited(rsyslog, "before")).hasSize(1);

            rsyslog.kill();
            record("n1", "meanwhile", List.of());
            sender().round();
            assertThat(sender().problems()).singleElement().asString().contains("syslog-stuck", "refused");
            assertThat(nodes.get("n2").stream.state().failure()).contains("refused");

            cluster.stopAllBut("n2");
            coordinator = "n2";
            rsyslog.start();
            sender().round();
            assertThat(sender().problems()).isEmpty();

            sender().save();
            start("n2");
            record("n2", "restarted", List.of());
            sender().round();
            record("n2", "removed", List.of());
            cluster.run(UpdateRegistry.of("", SyslogReceiver.TABLE.remove(SyslogReceiver.KEY)));
            sender().round();
            assertThat(awaited(rsyslog, "removed"))
                    .map(message -> message.get("what").asText())
                    .containsExactly("before", "meanwhile", "restarted", "removed");
            assertThat(rsyslog.received()).allMatch(line -> line.startsWith("13 info test posthouse audit {"));
        }
    }

    @Test
    void strangersTextStaysTextAndALargeEntryIsSplit() throws IOException {
        try (Rsyslog rsyslog = rsyslog()) {
            sendTo("127.0.0.1", rsyslog.port(), server.certificate, client);
            List<AuditEntry.Difference> changes = IntStream.range(0, 2000)
                    .mapToObj(n -> new AuditEntry.Difference("item" + n, STRANGE, (n < 3 ? "😀" : "x").repeat(1000)))
                    .toList();
            record("n1", "ü".repeat(2000), changes);
            LoginFeed feed = LoginFeed.ofFrontEnd("f1", () -> List.of(cluster.link("front-end:f1", "n2")));
            feed.add(new AccessLog.Attempt("failed", "192.0.2.7", "imap", true, "PLAIN", STRANGE));
            feed.flush();
            Wait.until(
                    "the login",
                    () -> nodes.get("n1").audit.segments().lengths().size() == 2);
            sender().round();
            assertThat(sender().state()).isEqualTo(new SyslogStream.State(0, ""));

            List<JsonNode> all = awaited(rsyslog, "PLAIN");
            assertThat(rsyslog.received().getLast()).startsWith("10 warning test posthouse login {");
            assertThat(all.getLast().get("user").asText()).isEqualTo(STRANGE);
            assertThat(all.getLast().get("process").asText()).isEqualTo("f1");
            assertThat(all).map(message -> message.get("event")).doesNotHaveDuplicates();
            assertThat(all.stream().flatMap(message -> message.findValuesAsText("before").stream()))
                    .hasSize(2000)
                    .containsOnly(STRANGE);
            assertThat(sender().files().keySet()).noneMatch(name -> name.contains("logins"));
        }
    }

    @Test
    void nothingCountsAsSentWhileEitherSideRefusesACertificate() throws Exception {
        try (Rsyslog rsyslog = rsyslog()) {
            record("n1", "secret", List.of());
            Map<String, Identity> causes = Map.of("", client, server.certificate, new Identity("", server.key));
            for (var wrong : causes.entrySet()) {
                sendTo("127.0.0.1", rsyslog.port(), wrong.getKey(), wrong.getValue());
                assertStuck();
            }
            sendTo("localhost", rsyslog.port(), server.certificate, client);
            assertStuck();
            Identity other = Identity.of(2, GeneralName.dNSName, "mail.example.org");
            sendTo("127.0.0.1", rsyslog.port(), server.certificate, other);
            assertStuck();

            sendTo("127.0.0.1", rsyslog.port(), server.certificate, client);
            sender().round();
            assertThat(awaited(rsyslog, "secret")).hasSize(1);
        }
    }

    private void assertStuck() {
        sender().round();
        assertThat(sender().state().waitingBytes()).isPositive();
        assertThat(sender().problems()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void whatAReceiverReadsBeforeItCrashesComesAgainUnchanged(String protocol) throws Exception {
        var tls = new SyslogReceiver("", 0, server.certificate, server.certificate).context(server.key);
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port.setSoTimeout((int) Wait.PATIENCE.toMillis());
            record("n1", "twice", List.of());
            sendTo("127.0.0.1", port.getLocalPort(), server.certificate, client);
            List<String> got = new ArrayList<>();
            for (boolean crashes : List.of(true, false)) {
                var round = new FutureTask<Void>(sender()::round, null);
                Thread.ofPlatform().start(round);
                try (Socket plain = port.accept()) {
                    SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, null, true);
                    socket.setEnabledProtocols(new String[] {protocol});
                    byte[] bytes = new byte[8192];
                    got.add(new String(bytes, 0, socket.getInputStream().read(bytes), US_ASCII));
                    if (!crashes) {
                        assertThat(socket.getInputStream().readAllBytes()).isEmpty();
                        socket.close();
                    }
                }
                round.get();
                assertThat(sender().state().waitingBytes() > 0).isEqualTo(crashes);
            }
            assertThat(got.getFirst()).contains("twice").isEqualTo(got.getLast());
        }
    }

    @Test
    void aRestoredClusterWaitsUntilItTakesOverAndRepeatsNothing() throws IOException {
        try (Rsyslog rsyslog = rsyslog()) {
            sendTo("127.0.0.1", rsyslog.port(), server.certificate, client);
            record("n1", "sent", List.of());
            sender().round();
            record("n1", "unsent", List.of());
            SyslogStream lost = sender();
            var saved = lost.files().keySet();

            cluster.stopAll();
            cluster.foldersIn(folder.resolve("new"));
            start("n1");
            start("n2");
            for (String name : saved) {
                nodes.get("n2").stream.restore(name, lost.read(name));
            }
            sendTo("127.0.0.1", rsyslog.port(), server.certificate, client);
            cluster.run(UpdateRegistry.of("", BackupStatus.Field.COPY.set(true)));
            assertStuck();
            cluster.run(UpdateRegistry.of("", BackupStatus.Field.COPY.set("")));
            sender().round();
            assertThat(awaited(rsyslog, "unsent")).hasSize(2);
        }
    }

    @Test
    void loginsWaitForANodeAndThoseWithoutRoomAreCounted() {
        var node = new CompletableFuture<Void>();
        List<LoginFeed.Timed> kept = new ArrayList<>();
        LoginFeed feed = new LoginFeed("f1", batch -> {
            if (!node.isDone()) {
                throw new IOException("no node");
            }
            kept.addAll(batch.logins());
        });
        for (int i = 0; i < LoginFeed.WAITING_MAX + 7; i++) {
            feed.add(new AccessLog.Attempt("ok", "192.0.2.7", "imap", true, "PLAIN", "ann"));
        }
        feed.flush();
        node.complete(null);
        feed.flush();
        assertThat(kept).hasSize(LoginFeed.WAITING_MAX + 1);
        assertThat(kept.getLast().login().user()).isEqualTo("7 logins are only in the log of f1");
    }
}
