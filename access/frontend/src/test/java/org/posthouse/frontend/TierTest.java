package org.posthouse.frontend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.posthouse.cluster.offers.ClientProtocol.Port;
import org.posthouse.imap.ImapSettings;
import org.posthouse.imap.server.ImapServer;
import org.posthouse.link.Opening;
import org.posthouse.session.Login;
import org.posthouse.session.SessionService;
import org.posthouse.session.Upstream;
import org.posthouse.smtp.SmtpOptions;
import org.posthouse.testkit.FreePorts;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.tls.TlsIdentity;

/// A front end as one of several: drained and resumed, and counting with the others.
@Timeout(60)
class TierTest extends FrontEndFixture {
    @Override
    void startFrontEnd() throws IOException {
        Path key = folder.resolve("server.key");
        Path chain = folder.resolve("server.pem");
        authority.issueServer(List.of("localhost"), key, chain);
        Map<Port, InetSocketAddress> listeners = new EnumMap<>(Port.class);
        for (Port port : Port.values()) {
            listeners.put(port, new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one()));
        }
        frontEnd = FrontEnd.start(
                FrontEndSettings.of(
                        "f1",
                        Map.of("n1", n1.address(), "n2", n2.address()),
                        listeners,
                        TlsIdentity.load(chain, key),
                        folder.resolve("spool"),
                        SmtpOptions.of("mail.example.org", "example.org"),
                        ImapSettings.of("f1", true)),
                identity("front-end:f1"),
                List.of(),
                folder);
    }

    @Test
    void aSessionAtAnOldServerIsPassedOnUntilTheMailboxMoves() throws Exception {
        AtomicBoolean there = new AtomicBoolean(true);
        ImapServer owner = new ImapServer(ImapSettings.of("n1", true));
        Login login = attempt -> new Login.Proxy(
                attempt.user(),
                "",
                _ -> new Echo(attempt.tag() + " OK there", new LinkedBlockingQueue<>()),
                there::get);
        n1.sessions = new SessionService(owner, _ -> Optional.of(new SessionService.Served(owner, login)));
        startServedByN1();
        TestClient client = loggedIn();
        for (int i = 0; i < 20; i++) {
            String line = i + "x".repeat(5_000);
            client.ask(line, line);
        }
        assertThat(owner.loggedIn()).hasSize(1);
        there.set(false);
        owner.review();
        client.expectEnd();
    }

    private record Echo(String answer, BlockingQueue<byte[]> said) implements Upstream {
        @Override
        public int read(byte[] into) throws IOException {
            try {
                byte[] bytes = said.take();
                System.arraycopy(bytes, 0, into, 0, bytes.length);
                return bytes.length == 0 ? -1 : bytes.length;
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void write(byte[] bytes) {
            said.add(bytes);
        }

        @Override
        public void close() {
            said.add(new byte[0]);
        }
    }

    @Test
    void failedLogInsAreCountedByAllFrontEnds() throws Exception {
        startServedByN1();
        TestClient client = connect();
        client.ask("a1 LOGIN user1@example.org wrong", "a1 NO ");
        Wait.until("a node is told", () -> n1.failures.size() + n2.failures.size() == 1);
        Opening told = n1.failures.isEmpty() ? n2.failures.element() : n1.failures.element();
        assertThat(told.field("line")).startsWith("login-failed f1 127.0.0.1 ");
        String user = Base64.getUrlEncoder().withoutPadding().encodeToString("user1@example.org".getBytes(UTF_8));
        for (int i = 0; i < 100; i++) {
            n1.tell("login-failed f2 192.0.2." + i + " " + user);
        }
        n1.tell("login-failed f2 192.0.2.1 "); // a wrong token names no user
        n1.tell("login-failed f2 192.0.2.1 %");
        n1.tell("login-succeeded 192.0.2.1 ");
        n1.tell("vs1 1-11 n1"); // behind them
        Wait.until(
                "all is read",
                () -> frontEnd.status().routes().getFirst().epoch().toString().equals("1-11"));
        TestClient locked = connect();
        locked.ask("a1 LOGIN user1@example.org secret", "* BYE");
    }

    private static boolean letsIn(InetSocketAddress door) {
        try (Socket socket = new Socket()) {
            socket.connect(door, 1000);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void drainedItTakesNoMoreClientsUntilItIsResumed() throws Exception {
        startServedByN1();
        InetSocketAddress smtpDoor = frontEnd.address(Port.SMTP).orElseThrow();
        TestClient session = loggedIn();
        TestClient mail = sending();
        n1.tell("front-ends 5 f1=3600");
        Wait.until("the doors are shut", () -> !letsIn(smtpDoor));
        // Who is inside goes on: IMAP as it was, SMTP to the end of the message.
        assertServedBy(session, "n1");
        mail.ask("RCPT TO:<user1@example.org>", "250 ");
        mail.ask("DATA", "354 ");
        mail.ask("Subject: last\r\n\r\none\r\n.", "250 ");
        mail.ask("MAIL FROM:<a@example.com>", "421 4.3.2");
        mail.expectEnd();
        n2.tell("front-ends 4"); // old news
        n2.tell("front-ends 6 f1=0");
        session.expect("* BYE [UNAVAILABLE] This server takes no more clients");
        assertThat(frontEnd.status().ports()).containsEntry("smtp", smtpDoor.getPort());
        n1.tell("front-ends 7 f9=1");
        Wait.until("the doors are open", () -> letsIn(smtpDoor));
        assertServedBy(loggedIn(), "n1");
    }
}
