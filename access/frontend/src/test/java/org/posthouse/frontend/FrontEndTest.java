package org.posthouse.frontend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.posthouse.cluster.Certificates;
import org.posthouse.cluster.offers.ClientProtocol.Port;
import org.posthouse.imap.ImapSettings;
import org.posthouse.link.Opening;
import org.posthouse.link.PeerIdentity;
import org.posthouse.smtp.SmtpOptions;
import org.posthouse.testkit.ScramClient;
import org.posthouse.testkit.TlsClient;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.tls.TlsIdentity;

/// A real front end between clients and nodes that are fakes.
@Timeout(60)
class FrontEndTest extends FrontEndFixture {
    @Test
    void aBalancersClientIsKnownByItsOwnAddress() throws Exception {
        startServedByN1();
        TestClient client =
                new TestClient("127.0.0.3", frontEnd.address(Port.IMAP).orElseThrow());
        open.add(client);
        client.ask("PROXY TCP4 192.0.2.9 127.0.0.1 56324 143", "* OK ");
        client.ask("a1 LOGIN user1@example.org secret", "a1 OK ");
        assertThat(n1.logins.poll(60, TimeUnit.SECONDS).field("remote")).startsWith("192.0.2.9");
    }

    @Test
    void aNodeThatWasEvictedIsHeardNoMore() throws Exception {
        PeerIdentity evicted = PeerIdentity.load(folder.resolve("node-n2"));
        n1.tell("vs1 1-10 n1");
        n2.tell("vs1 1-11 n2");
        startFrontEnd();
        Wait.until(
                "the newer route",
                () -> frontEnd.status().routes().stream()
                        .anyMatch(route -> route.node().equals("n2")));
        assertServedBy(loggedIn(), "n2");
        var revoked = new Certificates.Revoked(
                new Certificates.Certificate(evicted.certificate().fingerprint(), Long.MAX_VALUE / 1000),
                "n2",
                true,
                1_700_000_000_000L);
        n1.tell(revoked.line());
        Wait.until("the link to n2 to end", () -> !frontEnd.status().nodes().get("n2"));
        // It tries again and again, and its routes count for nothing.
        n1.tell("vs1 1-12 n1");
        assertServedBy(loggedIn(), "n1");
        Wait.until("n2 to have read all that was sent", () -> !n2.linked());
        n1.heartbeats.clear();
        n2.heartbeats.clear();
        assertThat(n1.heartbeats.poll(60, TimeUnit.SECONDS)).isNotNull();
        assertThat(n1.heartbeats.poll(60, TimeUnit.SECONDS)).isNotNull();
        assertThat(n2.heartbeats).isEmpty();
        assertThat(frontEnd.status().nodes()).containsEntry("n1", true).containsEntry("n2", false);
    }

    @Test
    void aSessionIsRelayedBothWays() throws Exception {
        startServedByN1();
        TestClient client = loggedIn();
        Opening login = n1.logins.poll(60, TimeUnit.SECONDS);
        assertThat(login.fields())
                .containsEntry("virtual-server", "vs1")
                .containsEntry("user", "user1@example.org")
                .containsEntry("tag", "a1")
                .containsEntry("secure", "false");
        assertThat(login.field("remote")).startsWith("127.0.0.1:");
        assertServedBy(client, "n1");
        for (int length : new int[] {0, 1, 600, 70_000, 3_000_000}) {
            assertFetches(client, length);
            client.send("u UPLOAD " + length);
            client.sendBytes(FakeNode.literal(length));
            assertThat(client.line()).isEqualTo("u OK sum " + Arrays.hashCode(FakeNode.literal(length)));
        }
        assertThat(frontEnd.status().sessions()).isOne();
        client.ask("z LOGOUT", "* BYE");
        client.expect("z OK");
        client.expectEnd();
    }

    @Test
    void aLogInIsBoundToTheTlsThatEndsHere() throws Exception {
        startServedByN1();
        for (String type : List.of("tls-exporter", "tls-server-end-point")) {
            TestClient client = connect();
            client.ask("t STARTTLS", "t OK");
            TlsClient tls = client.startTls();
            byte[] binding = type.equals("tls-exporter") ? tls.exporter() : tls.serverEndPoint();
            ScramClient scram = ScramClient.bound(type, binding, "user1@example.org", "secret");
            client.send("a1 AUTHENTICATE SCRAM-SHA-256-PLUS " + scram.first());
            client.send(scram.last(client.line().substring(2)));
            assertThat(scram.trusts(client.line().substring(2))).isTrue();
            client.ask("", "a1 OK ");
            assertServedBy(client, "n1");
            assertThat(n1.logins.poll(60, TimeUnit.SECONDS).fields())
                    .containsEntry("secure", "true")
                    .containsEntry("kind", "scram-sha-256");
        }
    }

    @Test
    void compressionEndsHereAndSurvivesTheOwner() throws Exception {
        startServedByN1();
        TestClient client = loggedIn();
        client.ask("c COMPRESS DEFLATE", "c OK ");
        client.compress();
        assertServedBy(client, "n1");
        for (int length : new int[] {0, 600, 300_000}) {
            assertFetches(client, length);
        }
        n1.stop();
        n2.tell("vs1 1-11 n2");
        assertServedBy(client, "n2");
        frontEnd.close();
        client.expect("* BYE [UNAVAILABLE] This server is going down"); // compressed like the rest
    }

    @Test
    void whatIsSentBehindTheLoginGoesToTheOwner() throws Exception {
        startServedByN1();
        TestClient client = connect();
        client.send("a1 LOGIN user1@example.org secret\r\na2 NOOP\r\na3 NOOP\r\na4 LOGOUT");
        client.finish();
        client.expect("a1 OK ");
        client.expect("a2 OK from n1");
        client.expect("a3 OK from n1");
        client.expect("* BYE");
        client.expect("a4 OK");
        client.expectEnd();
    }

    @Test
    void aWrongPasswordIsRefusedAndTheRightOneTakenThen() throws Exception {
        startServedByN1();
        TestClient client = connect();
        client.ask("a1 LOGIN user1@example.org wrong", "a1 NO [AUTHENTICATIONFAILED]");
        client.ask("a2 LOGIN user1@example.org secret", "a2 OK ");
        assertServedBy(client, "n1");
    }

    @Test
    void anUnknownUserIsRefusedAfterAPasswordCheckLikeAnybody() throws Exception {
        n2.stop(); // it would be asked too if n1 were slow
        startFrontEnd();
        TestClient client = connect();
        client.ask("a1 LOGIN nobody@example.org secret", "a1 NO [AUTHENTICATIONFAILED]");
        assertThat(n1.verified.size()).isOne();
    }

    @Test
    void aLostOwnerIsNotNoticed() throws Exception {
        startServedByN1();
        TestClient client = loggedIn();
        assertServedBy(client, "n1");
        n1.stop();
        client.send("w NOOP"); // waits for the next owner
        n2.tell("vs1 1-11 n2");
        client.expect("w OK from n2");
        assertServedBy(client, "n2");
        Opening goesOn = n2.logins.poll(60, TimeUnit.SECONDS);
        assertThat(goesOn.fields())
                .containsEntry("ticket", "ticket of n1")
                .containsEntry("virtual-server", "vs1")
                .doesNotContainKey("secret");
        assertThat(goesOn.field("remote")).startsWith("127.0.0.1:");
    }

    /// A client that closes its side alone may wait for its answer; one that has gone is worked for by nobody.
    @Test
    void anOwnerHearsThatTheClientHasHungUp() throws Exception {
        startServedByN1();
        TestClient client = loggedIn();
        client.send("a2 HANG");
        client.finish();
        client.expect("* OK Still working");
        assertThat(n1.ended).isEmpty();
        client.close();
        assertThat(n1.ended.take().kind()).isEqualTo("imap");
    }

    @Test
    void aCommandAtWhichOwnersDieIsNotToBeTriedForEver() throws Exception {
        startServedByN1();
        TestClient client = loggedIn();
        assertThat(n1.logins.take().fields()).doesNotContainKey("ticket");
        client.send("a2 HANG begun");
        FakeNode owner = n1;
        for (int epoch = 2; epoch <= 4; epoch++) {
            FakeNode next = owner == n1 ? n2 : n1;
            client.expect("* OK begun");
            owner.stop();
            String lost = owner.name;
            Wait.until("the link to end", () -> !frontEnd.status().nodes().get(lost));
            next.tell("vs1 " + epoch + "-20 " + next.name);
            Opening again = next.logins.take();
            if (epoch < 4) {
                assertThat(again.fields()).containsKey("ticket").doesNotContainKey("deadly");
            } else {
                assertThat(again.fields()).containsEntry("deadly", "3");
            }
            owner.start();
            owner = next;
        }
    }

    @Test
    void aLineThatIsHalfSentIsCompletedByTheNextOwner() throws Exception {
        startServedByN1();
        TestClient client = loggedIn();
        client.send("h HALF");
        assertThat(client.line()).isEqualTo("* 1 FETCH (BODY[] {100}");
        n1.stop();
        n2.tell("vs1 1-11 n2");
        assertThat(client.bytes(100)).isEqualTo(FakeNode.literal(100));
        assertThat(client.line()).isEqualTo(")");
        assertServedBy(client, "n2");
    }

    @Test
    void aHigherEpochMovesTheSessionsOfTheLowerOne() throws Exception {
        startServedByN1();
        TestClient client = loggedIn();
        assertServedBy(client, "n1");
        client.send("u UPLOAD 200000");
        client.sendBytes(Arrays.copyOf(FakeNode.literal(200_000), 150_000));
        n2.tell("vs1 1-11 n2"); // n1 is frozen, for all that is known: it ends nothing
        assertThat(n2.logins.take().fields()).as("n2 has the session").containsKey("ticket");
        client.sendBytes(Arrays.copyOfRange(FakeNode.literal(200_000), 150_000, 200_000));
        assertThat(client.line()).isEqualTo("u OK sum " + Arrays.hashCode(FakeNode.literal(200_000)));
        assertServedBy(client, "n2");
    }

    @Test
    void anOwnerThatDoesNotServeYetIsAskedAgain() throws Exception {
        startServedByN1();
        TestClient client = loggedIn();
        n2.mood = FakeNode.Mood.NOT_HERE;
        n2.tell("vs1 1-11 n2");
        assertThat(n2.logins.poll(60, TimeUnit.SECONDS)).isNotNull();
        assertThat(n2.logins.poll(60, TimeUnit.SECONDS)).isNotNull();
        client.send("w NOOP");
        n2.mood = FakeNode.Mood.SERVING;
        client.expect("w OK from n2");
    }

    @Test
    void aSessionThatCannotGoOnEndsWithItsReason() throws Exception {
        startServedByN1();
        TestClient client = loggedIn();
        n2.mood = FakeNode.Mood.NEVER;
        n2.tell("vs1 1-11 n2");
        client.expect("* BYE The selected mailbox was deleted");
        client.expectEnd();
    }

    @Test
    void nodesThatDisagreeAreSettledByTheEpoch() throws Exception {
        n1.tell("vs1 2-5 n1");
        startFrontEnd();
        TestClient client = loggedIn();
        assertServedBy(client, "n1");
        // Lower, and equal with another owner: neither moves anybody. The route of vs2 shows that they were read.
        n2.tell("vs1 1-900 n2");
        n2.tell("vs1 2-5 n2");
        n2.tell("vs2 1-1 n2");
        n2.directory.put("user2@example.org", "vs2");
        n1.directory.put("user2@example.org", "vs2");
        assertServedBy(loggedIn("user2@example.org"), "n2");
        assertServedBy(client, "n1");
        assertServedBy(loggedIn(), "n1");
    }

    @Test
    void aNodeThatJoinedIsFoundAndOneThatLeftIsLetGo() throws Exception {
        FakeNode n3 = new FakeNode("n3", identity("node:n3"));
        open.add(n3);
        n3.directory.put("user1@example.org", "vs1");
        startFrontEnd();
        n1.tell("vs1 1-10 n1");
        assertServedBy(loggedIn(), "n1");
        n3.tell("vs1 1-11 n3");
        n1.tell("nodes 57 n1=" + text(n1) + " n3=" + text(n3));
        // An older list changes nothing any more. The route behind it shows that it was read.
        n1.tell("nodes 56 n1=" + text(n1) + " n2=" + text(n2));
        n1.tell("vs2 1-1 n1");
        for (FakeNode node : List.of(n1, n2, n3)) { // n2 may be asked until it is let go
            node.directory.put("user2@example.org", "vs2");
        }
        TestClient client = loggedIn("user2@example.org");
        while (!frontEnd.status().nodes().equals(new TreeMap<>(Map.of("n1", true, "n3", true)))) {
            client.ask("a NOOP", "a OK");
        }
        while (frontEnd.status().routes().stream()
                .noneMatch(route -> route.node().equals("n3"))) {
            client.ask("b NOOP", "b OK");
        }
        assertServedBy(loggedIn(), "n3");
    }

    private static String text(FakeNode node) {
        return node.address().getAddress().getHostAddress() + ":"
                + node.address().getPort();
    }

    @Test
    void withoutAnyNodeTheClientIsHeardAndToldSo() throws Exception {
        n1.stop();
        n2.stop();
        startFrontEnd(Duration.ofMillis(300));
        TestClient client = connect();
        client.ask("a1 LOGIN user1@example.org secret", "a1 NO [UNAVAILABLE]");
        client.ask("a2 NOOP", "a2 OK");
        assertThat(frontEnd.status().nodes()).isEqualTo(new TreeMap<>(Map.of("n1", false, "n2", false)));
    }

    @Test
    void aLoginWaitsForAnOwner() throws Exception {
        n1.mood = FakeNode.Mood.NOT_HERE;
        startServedByN1();
        TestClient client = connect();
        client.send("a1 LOGIN user1@example.org secret");
        // It was tried at n1 at least twice; the client still waits.
        assertThat(n1.logins.poll(60, TimeUnit.SECONDS)).isNotNull();
        assertThat(n1.logins.poll(60, TimeUnit.SECONDS)).isNotNull();
        n2.tell("vs1 1-11 n2");
        client.expect("a1 OK ");
        assertServedBy(client, "n2");
    }

    @Test
    void aLoginThatAFrozenOwnerDoesNotAnswerGoesToTheNextOwner() throws Exception {
        n1.mood = FakeNode.Mood.SILENT;
        startServedByN1();
        TestClient client = connect();
        client.send("a1 LOGIN user1@example.org secret");
        assertThat(n1.logins.poll(60, TimeUnit.SECONDS)).isNotNull();
        n2.tell("vs1 1-11 n2");
        client.expect("a1 OK ");
        assertServedBy(client, "n2");
    }

    @Test
    void aLoginWaitsLongerForItsTurnAtAnOwnerThanForAnOwner() throws Exception {
        n1.passwordChecked = new CompletableFuture<>();
        n1.tell("vs1 1-10 n1");
        startFrontEnd(Duration.ofSeconds(2));
        Wait.until("the route", () -> !frontEnd.status().routes().isEmpty());
        TestClient client = connect();
        client.send("a1 LOGIN user1@example.org secret");
        assertThat(n1.logins.poll(60, TimeUnit.SECONDS)).isNotNull();
        n1.mood = FakeNode.Mood.NOT_HERE;
        TestClient later = connect();
        later.ask("a1 LOGIN user1@example.org secret", "a1 NO [UNAVAILABLE]");
        n1.passwordChecked.complete(null);
        client.expect("a1 OK ");
    }

    @Test
    void aNodeThatCannotSayIsPassedOver() throws Exception {
        n1.directoryKnows = false;
        startServedByN1();
        assertServedBy(loggedIn(), "n1");
    }

    @Test
    void allNodesHearOfTheFrontEnd() throws Exception {
        startFrontEnd();
        for (FakeNode node : List.of(n1, n2)) {
            Opening heartbeat = node.heartbeats.poll(60, TimeUnit.SECONDS);
            assertThat(heartbeat).isNotNull();
            assertThat(heartbeat.field("name")).isEqualTo("f1");
            assertThat(heartbeat.field("pid"))
                    .isEqualTo(Long.toString(ProcessHandle.current().pid()));
            assertThat(heartbeat.field("address")).isEqualTo("127.0.0.1");
            for (Port port : Port.values()) {
                if (port.optional()) { // closed: no virtual server has POP3 or news
                    assertThat(heartbeat.fields()).doesNotContainKey(port.word());
                    continue;
                }
                assertThat(heartbeat.field(port.word()))
                        .isEqualTo(Integer.toString(
                                frontEnd.address(port).orElseThrow().getPort()));
            }
            assertThat(heartbeat.field("sessions")).isEqualTo("0");
        }
    }

    @Test
    void aMessageIsHandedToTheOwner() throws Exception {
        startServedByN1();
        TestClient client = sending();
        client.ask("RCPT TO:<nobody@example.org>", "550 5.1.1");
        client.ask("RCPT TO:<user1@example.org>", "250 ");
        client.ask("DATA", "354 ");
        client.ask("Subject: hello\r\n\r\nworld\r\n.", "250 ");
        byte[] delivered = n1.delivered.poll(60, TimeUnit.SECONDS);
        assertThat(new String(delivered, StandardCharsets.ISO_8859_1)).contains("Subject: hello\r\n\r\nworld\r\n");
    }

    @Test
    void clientsAreSentAwayWhenItCloses() throws Exception {
        startServedByN1();
        TestClient before = connect();
        TestClient after = loggedIn();
        TestClient half = loggedIn();
        half.send("h HALF");
        assertThat(half.line()).isEqualTo("* 1 FETCH (BODY[] {100}");
        assertThat(half.bytes(39)).hasSize(39); // and there it stops
        frontEnd.close();
        before.expect("* BYE");
        after.expect("* BYE [UNAVAILABLE] This server is going down");
        half.expectEnd();
    }

    @Test
    void anotherNamesCertificateIsNotTaken() throws Exception {
        startFrontEnd();
        assertThatThrownBy(() -> FrontEnd.start(
                        FrontEndSettings.of(
                                "f2",
                                Map.of(),
                                Map.of(),
                                TlsIdentity.load(folder.resolve("server.pem"), folder.resolve("server.key")),
                                folder.resolve("spool2"),
                                SmtpOptions.of("mail.example.org", "example.org"),
                                ImapSettings.of("f2", true)),
                        identity("front-end:f1"),
                        List.of(),
                        folder))
                .hasMessageContaining("is that of front-end:f1, not of front-end:f2");
    }

    private static void assertFetches(TestClient client, int length) throws IOException {
        client.send("f FETCH " + length);
        assertThat(client.line()).isEqualTo("* 1 FETCH (BODY[] {" + length + "}");
        assertThat(client.bytes(length)).isEqualTo(FakeNode.literal(length));
        assertThat(client.line()).isEqualTo(")");
        client.expect("f OK");
    }
}
