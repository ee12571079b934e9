package org.posthouse.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.agent.NodeAgent;
import org.posthouse.app.FrontEndProcess;
import org.posthouse.app.NodeProcess;
import org.posthouse.cluster.change.Command;
import org.posthouse.frontend.FrontEnd;
import org.posthouse.operations.client.Accounts;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.scan.Samples;
import org.posthouse.services.machine.ClusterFolder;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.ScanDaemon;
import org.posthouse.testkit.ScriptedNames;
import org.posthouse.testkit.SmtpClient;
import org.posthouse.testkit.Wait;

/// A new cluster beside Rspamd with its packaged rules, a gateway and a block list.
@Timeout(300)
class PackagedRspamdTest {
    private static final String ANN = "ann@example.org";
    private static final String RELAYED =
            "Received: from out.far.example (unknown [192.0.2.1])\r\n\tby gw.example.org (Postfix) with ESMTPS\r\n";

    @TempDir
    Path folder;

    @AutoClose
    private ScriptedNames names;

    @AutoClose
    private ScanDaemon rspamd;

    private int port;

    @Test
    void goodMailPassesAndNothingIsDeferredInVain() throws Exception {
        assumeTrue(ScanDaemon.missing().isEmpty(), () -> ScanDaemon.missing().orElseThrow());
        names = new ScriptedNames()
                .text("far.example", "v=spf1 ip4:192.0.2.1 -all")
                .with(
                        "far.example MX 1 out.far.example.",
                        "out.far.example A 192.0.2.1",
                        "1.2.0.192.in-addr.arpa PTR out.far.example.",
                        "gw.example.org A 127.0.0.1",
                        "1.0.0.127.in-addr.arpa PTR gw.example.org.",
                        "2.0.0.127.key.bl.example A 127.255.255.254");
        rspamd = ScanDaemon.packagedRspamd(names, "");
        ClusterFolder cluster = SampleFixture.sample(folder, 1, 1);
        port = cluster.sample().basePort();
        try (NodeAgent _ = NodeProcess.start(cluster.node("n1"));
                FrontEnd _ = FrontEndProcess.start(cluster.frontEnd("f1"));
                ClusterControl control = ClusterControl.open(cluster)) {
            control.awaitReport(Wait.PATIENCE);
            Typed.noteProcess(cluster);
            var _ = control.submit(new Command.AddUser(
                    ANN, Accounts.hash("secret", control.image().id(), ANN), Optional.empty(), 0));
            var _ = control.submit(new Command.SetAlias("sales@example.org", List.of(ANN)));
            var _ = control.submit(new Command.SetAlias("abuse@example.org", List.of(ANN)));
            type("settings set name-servers 127.0.0.1:" + names.address().getPort())
                    .done();
            String create = "resource create --type content-scanner --online --property engine=";
            setUpScanning();
            type(create + "filter vs1/files --property inherit=yes").done();

            // Each wait also shows that the front end has the settings before it.
            type("settings set block-lists key.bl.example").done();
            Wait.until(
                    "status names the list",
                    () -> status().contains("The block list of bl.example fails on f1, n1: it refuses this resolver"),
                    this::status);
            directMail();
            type("settings set trusted-gateways 127.0.0.1").done();
            type("settings set block-lists=").done();
            Wait.until(
                    "both processes report no failure",
                    () -> status().replaceAll("\\s", "").split("\"failingBlockLists\":\\{}").length == 3,
                    this::status);
            assertThat(status()).doesNotContain("block list");
            mailThroughAGateway();
            lessonsWaitForRedis();
            var _ = control.submit(new Command.SetGroupProperty("vs1", "room", "stack 2"));
            aLaterServerGetsTheEngines();
        }
    }

    private void setUpScanning() {
        String addresses = " --rspamd 127.0.0.1:" + rspamd.port() + " --controller " + rspamd.controller();
        type("scan setup --check --json --only rspamd" + addresses).done();
        assertThat(type("status").out()).contains("No spam filter scans mail for vs1");
        assertThat(status()).doesNotContain("spam filter");
        assertThat(type("scan learn ann INBOX --ham").refusal()).contains("no engine learns");

        Typed setup = type("scan setup --clamd " + folder.resolve("none") + addresses);
        assertThat(setup.status()).isOne();
        assertThat(setup.out())
                .contains("n1: clamd not found", "has no Redis", "Added vs1/spam.", "install -y clamav-daemon");
        assertThat(type("scan setup --only rspamd").done())
                .contains("No engine was added")
                .doesNotContain("clam");
        assertThat(type("scan setup --only rspamd --controller off").refusal()).contains("resource prop");
        assertThat(type("status").out()).doesNotContain("No spam filter");
    }

    private void lessonsWaitForRedis() throws IOException {
        try (ImapClient imap = imap()) {
            imap.command("CREATE Good");
            imap.select("INBOX");
            imap.command("MOVE 1 Junk");
            imap.command("MOVE 1 Good");
        }
        assertThat(type("scan learn ann Good --ham").done()).contains("1 new lesson");
        assertThat(type("scan learn ann Good --ham --json").done()).contains("0 new lessons");
        assertThat(type("scan learn ann Gone --ham").refusal()).contains("no folder 'Gone'");
        assertThat(type("scan lessons --json").done()).containsIgnoringWhitespaces("\"pending\":2,");
        Wait.until("the cause is shown", () -> type("scan lessons").done().contains("stores no lessons"));
    }

    private void aLaterServerGetsTheEngines() {

        type("group create vs2 --smtp-port 0 --submission-port 0 --imap-port 0 --imaps-port 0")
                .done();
        Wait.until(
                "both scan",
                () -> type("scan file --eicar --virtual-server vs2")
                        .out()
                        .matches("(?s)(?=.*files +clean).*spam +\\w.*"));
        Wait.until(
                "all are in service",
                () -> type("scan engines").done().split("in service", -1).length == 5,
                this::status);
    }

    private void directMail() throws IOException {
        assertThat(result("direct", "sales@example.org", RELAYED))
                .contains("ip 127.0.0.1", "rcpt <sales@example.org>")
                .doesNotContain("HFILTER_HOSTNAME_UNKNOWN", "FORGED_RECIPIENTS");
        assertThat(result("exempt", "abuse@example.org", "")).endsWith("[]");
        assertThat(send(ANN, Samples.withAttachment("a.bin", new byte[2 << 20])))
                .startsWith("550")
                .contains("too-large");
        assertThat(send(ANN, Samples.withAttachment("a.zip", Samples.encryptedZip())))
                .startsWith("550")
                .contains("encrypted");
    }

    private void mailThroughAGateway() throws IOException {
        assertThat(result("relayed", ANN, RELAYED))
                .contains("ip 192.0.2.1", "R_SPF_ALLOW")
                .doesNotContain("HFILTER");
        assertThat(result("nameless", "sales@example.org", RELAYED.replace(".2.1", ".2.2")))
                .contains("R_SPF_FAIL", "HFILTER_HOSTNAME_UNKNOWN");
        // The lessons need two in the inbox. What came directly has failed SPF, and is in Junk.
        assertThat(result("second", "sales@example.org", RELAYED)).contains("R_SPF_ALLOW");
        type("forward set ann ann@home.example").done();
        // Rspamd skips this one, so the gateway's flag alone decides.
        assertThat(result("flagged", "abuse@example.org", RELAYED + "X-Spam-Flag: YES\r\n"))
                .endsWith("[]");
        try (ImapClient imap = imap()) {
            Wait.until(
                    "it is in Junk instead of forwarded",
                    () -> imap.select("Junk").exists() > 0
                            && !imap.search(false, "HEADER Message-ID flagged").isEmpty());
        }
    }

    /// Sends a good message, and returns Rspamd's log line on it.
    private String result(String id, String to, String fields) throws IOException {
        String message = fields
                + """
        From: Eve <eve@far.example>
        To: %s
        Subject: Lunch
        Date: %s
        Message-ID: <%s@far.example>
        MIME-Version: 1.0
        Content-Type: text/plain

        Lunch at noon?
        """.formatted(
                                to,
                                DateTimeFormatter.RFC_1123_DATE_TIME.format(
                                        Instant.now().atOffset(ZoneOffset.UTC)),
                                id)
                        .replace("\n", "\r\n");
        assertThat(send(to, message.getBytes(UTF_8))).startsWith("250");
        String mark = "result of <" + id;
        Wait.until("Rspamd logs " + id, () -> rspamd.log().contains(mark));
        String line = rspamd.log()
                .lines()
                .filter(each -> each.contains(mark))
                .findFirst()
                .orElseThrow();
        IO.println(line);
        return line;
    }

    private String send(String to, byte[] message) throws IOException {
        try (SmtpClient client =
                SampleFixture.smtp(new InetSocketAddress(InetAddress.getLoopbackAddress(), port + 25))) {
            client.command("EHLO gw.example.org");
            client.open("eve@far.example", List.of(to));
            client.content(message);
            return client.reply().toString();
        }
    }

    private String status() {
        return type("status --json").out();
    }

    private Typed type(String words) {
        return Typed.on(folder, words);
    }

    private ImapClient imap() throws IOException {
        return SampleFixture.imap(new InetSocketAddress(InetAddress.getLoopbackAddress(), port + 143), ANN, "secret");
    }
}
