package org.posthouse.frontend;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.cluster.offers.ClientProtocol.Port;
import org.posthouse.imap.ImapSettings;
import org.posthouse.link.Authority;
import org.posthouse.link.LinkSettings;
import org.posthouse.link.PeerIdentity;
import org.posthouse.smtp.RemoteReception;
import org.posthouse.smtp.SmtpOptions;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.Balancers;
import org.posthouse.wire.Listener;
import org.posthouse.wire.tls.TlsIdentity;

/// A real front end, and two nodes that are fakes.
abstract class FrontEndFixture {
    @TempDir
    Path folder;

    Authority authority;
    FakeNode n1;
    FakeNode n2;
    FrontEnd frontEnd;
    final List<AutoCloseable> open = new ArrayList<>();

    @BeforeEach
    void start() throws IOException {
        authority = Authority.create(folder.resolve("ca"), "test");
        n1 = new FakeNode("n1", identity("node:n1"));
        n2 = new FakeNode("n2", identity("node:n2"));
        for (FakeNode node : List.of(n1, n2)) {
            node.directory.put("user1@example.org", "vs1");
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
        if (frontEnd != null) {
            frontEnd.close();
        }
        n1.close();
        n2.close();
    }

    PeerIdentity identity(String peer) throws IOException {
        Path files = folder.resolve(peer.replace(':', '-'));
        authority.issuePeer(peer, List.of("127.0.0.1"), files);
        return PeerIdentity.load(files);
    }

    void startFrontEnd(Duration patience) throws IOException {
        Path key = folder.resolve("server.key");
        Path chain = folder.resolve("server.pem");
        authority.issueServer(List.of("localhost"), key, chain);
        Map<Port, InetSocketAddress> listeners = new EnumMap<>(Port.class);
        for (Port port : Port.values()) {
            listeners.put(port, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        }
        frontEnd = FrontEnd.start(
                new FrontEndSettings(
                        "f1",
                        Map.of("n1", n1.address(), "n2", n2.address()),
                        listeners,
                        TlsIdentity.load(chain, key),
                        Listener.Limits.DEFAULT,
                        Balancers.of(List.of("127.0.0.3")),
                        Balancers.NONE,
                        LinkSettings.DEFAULT,
                        folder.resolve("spool"),
                        SmtpOptions.of("mail.example.org", "example.org"),
                        ImapSettings.of("f1", true),
                        patience,
                        RemoteReception.Patience.DEFAULT,
                        Duration.ofMillis(100)),
                identity("front-end:f1"),
                List.of(),
                folder);
    }

    void startFrontEnd() throws IOException {
        startFrontEnd(Wait.PATIENCE);
    }

    /// With a route to n1.
    void startServedByN1() throws IOException {
        n1.tell("vs1 1-10 n1");
        startFrontEnd();
    }

    TestClient connect() throws IOException {
        return connect(Port.IMAP, "* OK ");
    }

    private TestClient connect(Port port, String greeting) throws IOException {
        TestClient client = new TestClient(frontEnd.address(port).orElseThrow());
        open.add(client);
        client.expect(greeting);
        return client;
    }

    /// An SMTP client that has named its sender.
    TestClient sending() throws IOException {
        TestClient client = connect(Port.SMTP, "220 ");
        client.ask("HELO there", "250 ");
        client.ask("MAIL FROM:<a@example.com>", "250 ");
        return client;
    }

    TestClient loggedIn() throws IOException {
        return loggedIn("user1@example.org");
    }

    TestClient loggedIn(String user) throws IOException {
        TestClient client = connect();
        client.ask("a1 LOGIN " + user + " secret", "a1 OK ");
        return client;
    }

    static void assertServedBy(TestClient client, String node) throws IOException {
        client.ask("x NOOP", "x OK from " + node);
    }
}
