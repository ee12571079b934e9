package org.posthouse.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.agent.NodeAgent;
import org.posthouse.app.ClusterFolder;
import org.posthouse.app.FrontEndProcess;
import org.posthouse.app.NodeProcess;
import org.posthouse.app.OutgoingWay;
import org.posthouse.app.SampleCluster;
import org.posthouse.cluster.Command.AddUser;
import org.posthouse.frontend.FrontEnd;
import org.posthouse.testkit.FreePorts;
import org.posthouse.testkit.ScriptedServer;
import org.posthouse.testkit.SmtpClient;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.LogText;
import picocli.CommandLine;

/// Mail for another domain on a cluster that runs, from a user's program to the queue and to a relay of the test.
@Timeout(300)
class OutgoingMailTest {
    private static final String USER = "anna@example.org";
    private static final String EVE = "eve@far.example";

    @TempDir
    private Path folder;

    private String posthouse(String... arguments) {
        StringWriter said = new StringWriter();
        CommandLine line = Main.commandLineFor(arguments[0]);
        line.setOut(new PrintWriter(said, true));
        line.setErr(new PrintWriter(said, true));
        assertThat(line.execute(arguments)).as(said.toString()).isZero();
        return said.toString();
    }

    private static void submit(int port, String text) throws Exception {
        InetSocketAddress submission = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (SmtpClient client = SmtpClient.connect(SmtpClient.Protocol.SMTP, submission, Duration.ofSeconds(60))) {
            client.login(USER, "secret");
            assertThat(client.deliver(USER, EVE, text.getBytes(UTF_8)).positive())
                    .isTrue();
        }
    }

    @Test
    void mailForOthersWaitsInATrialAndGoesWhereItIsTold() throws Exception {
        int port =
                FreePorts.base(List.of("127.0.0.1", "127.0.0.11"), List.of(25, 119, 143, 465, 563, 587, 800, 801, 993));
        Path dir = folder.resolve("data");
        ClusterFolder cluster = ClusterFolder.create(
                dir, new SampleCluster("sample", UUID.randomUUID(), 0, port, 1, 1, 1, 1, List.of()));
        try (ScriptedServer relay = new ScriptedServer("127.0.0.1", 0, null, (_, _) -> null);
                NodeAgent _ = NodeProcess.start(cluster.node("n1"), RemoteCommands::new);
                FrontEnd _ = FrontEndProcess.start(cluster.frontEnd("f1"));
                ClusterControl control = ClusterControl.open(cluster)) {
            control.awaitReport(Duration.ofSeconds(60));
            String hash = Accounts.hash("secret", control.image().id(), USER);
            var _ = control.submit(new AddUser(USER, hash, Optional.empty(), 0));
            int submission = cluster.sample().ports("f1").submission();
            new MailProbe("127.0.0.1", Duration.ofSeconds(60))
                    .receives(cluster.sample().ports("f1").smtp(), USER);

            submit(submission, "Subject: one\r\n\r\ntext\r\n");
            Wait.until("a word on where it would go", () -> posthouse("queue", "list", "--dir", dir.toString())
                    .contains("would go to the servers of far.example"));
            assertThat(posthouse("queue", "show", "--recipient", EVE, "--dir", dir.toString()))
                    .contains("from <" + USER + ">", "for <" + EVE + ">");
            assertThat(posthouse("queue", "hold", "--destination", "far.example", "--dir", dir.toString()))
                    .isEqualTo("1 message held back.\n");

            assertThat(posthouse("domain", "dns", "example.org", "--dir", dir.toString()))
                    .contains("example.org. MX 10 f1.example.org.", "k=rsa", "k=ed25519");
            assertThat(posthouse("domain", "key", "Example.org.", "--dir", dir.toString()))
                    .startsWith("Mail from example.org is signed from now on.");
            assertThat(posthouse("domain", "dns", "example.org", "--dir", dir.toString()))
                    .contains("._domainkey.example.org. TXT \"v=DKIM1; k=rsa; p=");

            OutgoingWay.write(cluster.outgoing(), Optional.of("127.0.0.1:" + relay.port()));
            submit(submission, "From: Anna <anna@example.org>\r\nSubject: two\r\n\r\ntext\r\n");
            Wait.until("the second one", () -> {
                String _ = posthouse("queue", "retry", "--dir", dir.toString());
                return relay.received.size() == 1;
            });
            assertThat(relay.received.getFirst().text())
                    .startsWith("DKIM-Signature: ")
                    .contains("Subject: two");
            assertThat(posthouse("queue", "list", "--json", "--dir", dir.toString()))
                    .contains("\"held\" : true");
            assertThat(posthouse("queue", "release", "--sender", USER, "--dir", dir.toString()))
                    .isEqualTo("1 message released.\n");
            Wait.until("the first one", () -> {
                String _ = posthouse("queue", "retry", "--dir", dir.toString());
                return relay.received.size() == 2;
            });
            assertThat(relay.received.getLast().recipients()).containsExactly(EVE);
            Wait.until("an empty queue", () -> posthouse("queue", "list", "--dir", dir.toString())
                    .equals("Nothing waits.\n"));
            listsAndForwards(dir.toString(), cluster.sample().ports("f1").smtp(), relay);
        }
    }

    @Test
    void textOfStrangersStaysText() {
        assertThat(LogText.plain("a\u001b[31m\u202eb\u0007ü")).isEqualTo("a?[31m?b?ü");
    }

    private void listsAndForwards(String dir, int port, ScriptedServer relay) throws IOException {
        posthouse("forward", "set", USER, "\"A, B\" <Anna@Home.Example>;", "--dir", dir);
        posthouse("list", "add", "team@example.org", "--owner", USER, USER, "--senders", EVE, "--dir", dir);
        byte[] text = "From: eve@far.example\r\n\r\ntext\r\n".getBytes(UTF_8);
        InetSocketAddress door = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (SmtpClient client = SmtpClient.connect(SmtpClient.Protocol.SMTP, door, Duration.ofSeconds(60))) {
            assertThat(client.deliver(EVE, "team@example.org", text).positive()).isTrue();
            assertThatThrownBy(() -> client.deliver("x@far.example", "team@example.org", text))
                    .hasMessageContaining("may not post");
        }
        Wait.until("the post", () -> relay.received.getLast().recipients().equals(List.of("anna@home.example")));
    }
}
