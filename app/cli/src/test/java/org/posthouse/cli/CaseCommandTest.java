package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.posthouse.cluster.Programs;
import org.posthouse.cluster.change.Command.AddUser;
import org.posthouse.cluster.change.Command.CreateResource;
import org.posthouse.cluster.change.Command.SetClusterProperty;
import org.posthouse.cluster.change.Command.SetResourceProperty;
import org.posthouse.operations.client.Accounts;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.services.machine.ClusterFolder;
import org.posthouse.services.text.Reports;
import org.posthouse.support.Report;
import org.posthouse.support.Rule;

/// A case on a cluster that runs, with marks planted wherever a secret can be.
@Timeout(300)
class CaseCommandTest extends SampleFixture {
    private static final String USER = "anna@example.org";

    @Test
    void aCaseIsIsolatedAndItsBundleHoldsNoSecretAndNoMail() throws Exception {
        Path dir = cluster.dir();

        plant(cluster, control);
        List<String> never = secrets(cluster, control);

        Typed.said(0, "case", "open", "it failed over twice", "--dir", dir.toString());
        SortedMap<String, String> bundle = unzip(dir.resolve("operator/cases/1/bundle.zip"));
        assertThat(bundle)
                .containsKeys("image.json", "status.json", "events.txt", "validation.json", "nodes/n1/log/n1.log");
        assertThat(bundle.keySet()).anyMatch(name -> name.startsWith("nodes/n1/inputs/"));
        assertThat(bundle.get("nodes/n1/log/n1.log")).contains("the line before", "the line after");
        bundle.forEach((name, content) -> {
            for (String secret : never) {
                assertThat(content).as(name).doesNotContain(secret);
            }
        });

        assertThat(said(0, "case next 1")).contains("VALIDATE").contains("quorum-survives-node");
        assertThat(said(0, "case next 1")).contains("REPRODUCE").contains("same outcome");
        alterAndAttach(bundle);
        assertThat(said(0, "case next 1")).contains("different outcome at step ");
        assertThat(said(0, "case next 1")).contains("CONCLUDE");
        said(0, "case close 1 mended");
        assertThat(said(0, "case show")).contains("closed: mended");
        said(1, "case next 1");
        validated(dir);
    }

    /// Passwords, keys, and a message; each with a mark.
    private static void plant(ClusterFolder cluster, ClusterControl control) throws IOException {
        String hash = Accounts.hash("MARK-password", control.image().id(), USER);
        var _ = control.submit(new AddUser(USER, hash, Optional.empty(), 0));
        MailProbe probe = new MailProbe("127.0.0.1", Duration.ofSeconds(60));
        int smtp = cluster.sample().ports("f1").smtp();
        probe.receives(smtp, USER);
        probe.deliver(smtp, USER, "Subject: MARK-subject\r\n\r\nMARK-body\r\n");
        SortedMap<String, String> properties = new TreeMap<>();
        properties.put("start-command", "exec /bin/sleep 1000 -pMARK-property");
        properties.put("environment", "MY_DB_PASSWORD=MARK-1;DB_PASS=MARK-2;AWS_SECRET_ACCESS_KEY=MARK-3;X=MARK-4");
        var _ = control.submit(new CreateResource("vs1", "web", "generic-service", properties, List.of(), false));
        SortedMap<String, String> engine =
                new TreeMap<>(Map.of("engine", "command", "command", "scan -pMARK-5", "version-command", "MARK-6"));
        var _ = control.submit(new CreateResource("vs1", "scan", "content-scanner", engine, List.of(), false));
        for (String property : Programs.SHELL) {
            String resource = engine.containsKey(property) ? "scan" : "web";
            var _ = control.submit(new SetResourceProperty("vs1", resource, property, "X=" + "MARK-set ".repeat(20)));
        }
        assertThatThrownBy(() -> control.submit(new SetResourceProperty("vs1", "web", "environment", "MARK-refused")))
                .hasMessageContaining("cannot be");
        Path log = Files.createDirectories(cluster.process("n1").resolve("log"));
        Files.writeString(
                log.resolve("n1.log"),
                "the line before\npassword=MARK-logged\n"
                        + Files.readString(cluster.tls("n1").resolve("peer.key"))
                        + "a1 LOGIN anna@example.org MARK-login\nheader Subject: MARK-header\nthe line after\n");
        Files.writeString(log.resolve("web.log"), "MARK-program\n");
    }

    private static List<String> secrets(ClusterFolder cluster, ClusterControl control) throws IOException {
        List<String> never = new ArrayList<>(List.of("MARK-", "PRIVATE KEY"));
        control.image().directory().users().values().forEach(user -> never.add(user.passwordHash()));
        for (Path key : List.of(
                cluster.tls("n1").resolve("peer.key"), cluster.operatorTls().resolve("peer.key"))) {
            never.add(Files.readAllLines(key).get(1));
        }
        return never;
    }

    private static SortedMap<String, String> unzip(Path file) throws IOException {
        SortedMap<String, String> content = new TreeMap<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream().map(ZipEntry.class::cast).toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    content.put(entry.getName(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return content;
    }

    /// Changes the replies in a record, as if somebody else had decided. All of them, because a decision whose commit
    /// was late is not recorded.
    private void alterAndAttach(SortedMap<String, String> bundle) throws IOException {
        String inputs = bundle.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("nodes/n1/inputs/"))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow();
        String reply = "\"accepted\":true,\"message\":\"";
        assertThat(inputs).contains(reply);
        Path altered = folder.resolve("altered.jsonl");
        Files.writeString(altered, inputs.replace(reply, reply.replace("true", "false")));
        said(0, "case attach 1 " + altered.toString());
    }

    private void validated(Path dir) throws IOException {
        assertThat(said(3, "validate --html " + folder.resolve("r.html")))
                .contains("f1: it is on the machine of n1")
                .contains("test 4 of 10: paths");
        assertThat(said(3, "validate --without folder")).contains("fsync-true: n1: how long fsync takes");
        Reports reports = new Reports(dir);
        assertThat(reports.names()).isNotEmpty();
        Report report = reports.read(reports.names().getFirst());
        assertThat(report.with(Rule.Outcome.BROKEN).stream().map(Rule.Verdict::rule))
                .contains("front-end-on-node", "two-front-ends", "quorum-survives-node");
        assertThat(report.with(Rule.Outcome.NOT_CONCERNED))
                .as("a sample probes nothing outside")
                .map(Rule.Verdict::rule)
                .contains("port-25-open", "reverse-dns");
        assertThat(said(0, "validate --history")).contains("unsupported");
        assertThat(said(1, "validate --certify")).contains("not certified: validation failed");

        var _ = control.submit(new SetClusterProperty("vendor", "ClusterLabs"));
        assertThat(control.image().settings().shown()).contains("validate-every=24", "vendor=ClusterLabs");
    }
}
