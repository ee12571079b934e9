package org.posthouse.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.posthouse.admin.AccessCluster.ANN;

import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.change.UpdateRegistry.Write;
import org.posthouse.files.damage.Damage;
import org.posthouse.files.damage.DamageLog;
import org.posthouse.formats.JsonMappers;
import org.posthouse.link.Link;
import org.posthouse.testkit.Wait;

class AuditTest {
    private static final long SHELF_BYTES = 4000;

    @TempDir
    Path folder;

    private AccessCluster cluster;

    @BeforeEach
    void create() {
        cluster = new AccessCluster(folder);
    }

    private static AuditEntry action(String via, String what) {
        return AuditEntry.begin(ANN, "192.0.2.1", via, what).ended(AuditEntry.DONE, "");
    }

    private static List<String> found(Audit audit, String text) throws IOException {
        return audit.find(new AuditQuery("", text, 0, 0, 100)).entries().stream()
                .map(AuditEntry::what)
                .toList();
    }

    /// On a slow disk `record` does not wait for the end.
    private static void record(Audit audit, String via, String what) {
        audit.record(action(via, what));
        Wait.until(what, () -> found(audit, what).contains(what));
    }

    private List<AuditEntry.Difference> changes(Command command) {
        ClusterImage before = cluster.image();
        cluster.run(command);
        return ImageDiff.between(before, cluster.image());
    }

    @Test
    void showsBeforeAndAfterButNoSecret() {
        assertThat(changes(new Command.SetQuota(ANN, 5)))
                .containsExactly(new AuditEntry.Difference("users/ann@example.org/quotaBytes", "0", "5"));
        for (Command command : List.of(
                new Command.SetPassword(ANN, "s3cr3t"),
                new Command.AddUser("new@example.org", "s3cr3t", Optional.empty(), 0),
                UpdateRegistry.of(
                        "",
                        Write.put("jobs", "a", "{\"deep\":[{\"tokenHash\":\"s3cr3t\"}]}")
                                .withSecret("s3cr3t")))) {
            assertThat(changes(command).toString()).contains(AuditEntry.HIDDEN).doesNotContain("s3cr3t");
        }
        assertThat(Stream.of(
                                "start-command=run s3cr3t",
                                "https://hooks.example/s3cr3t",
                                "imaps://ann:s3cr3t@old.example")
                        .map(value ->
                                AuditEntry.command("set", List.of(new AuditEntry.Argument("value", value, false)))))
                .noneMatch(shown -> shown.contains("s3cr3t"));
        assertThat(AuditEntry.command(
                        "set",
                        List.of(
                                new AuditEntry.Argument("setting", "vs1/x/environment", false),
                                new AuditEntry.Argument("value", "s3cr3t", false))))
                .isEqualTo("set setting=vs1/x/environment value=(hidden)");
    }

    @Test
    void outlivesItsNodeAndReachesOneThatWasAway() throws IOException {
        AuditFiles second = new AuditFiles(folder.resolve("n2"), Audit.SHELF_BYTES_MAX);
        List<Link> links = new ArrayList<>();
        Audit first = new Audit(folder.resolve("n1"), Audit.SHELF_BYTES_MAX, () -> links, cluster);
        record(first, "api", "while alone");
        links.add(new DirectLink(new AuditCopies(second).offer()));
        record(first, "api", "together");
        Wait.until(
                "the copy",
                () -> new AuditQuery("", "", 0, 0, 9).run(second, 1).entries().size() == 2);
        second.write(second.lengths().firstKey(), second.lengths().firstEntry().getValue(), new byte[] {'{', '"'
        }); // a crash

        new Audit(folder.resolve("n3"), Audit.SHELF_BYTES_MAX, () -> links, cluster).maintain();

        assertThat(found(new Audit(folder.resolve("n3"), Audit.SHELF_BYTES_MAX, List::of, cluster), ""))
                .containsExactly("together", "while alone");
        assertThatThrownBy(() -> second.read("../secret-keys", 0)).hasMessageContaining("not an audit log segment");
    }

    @Test
    void isBoundedAndNoFloodPushesOutAdministrators() throws IOException {
        Audit audit = new Audit(folder, SHELF_BYTES, List::of, cluster);
        record(audit, "api", "ancient");
        cluster.pass(AuditFiles.KEPT.plusDays(1));
        record(audit, "api", "important");
        for (int i = 0; i < 30; i++) {
            record(audit, AuditEntry.OWN_PAGE, "flood " + i);
        }
        audit.maintain();

        assertThat(found(audit, ""))
                .startsWith("flood 29")
                .endsWith("important")
                .doesNotContain("flood 0");
        assertThat(audit.crowded()).containsExactly("people");
    }

    @Test
    void entriesAreKeptByAgeAndLoginsForAWeek() throws IOException {
        Audit audit = new Audit(folder, SHELF_BYTES, List::of, cluster);
        audit.limit(Duration.ofDays(3000), Audit.SHELF_BYTES_MAX);
        audit.recordLogins(List.of("{\"user\":\"ann\"}"));
        for (int i = 0; i < 30; i++) {
            record(audit, "api", "old " + i);
        }
        assertThat(segments()).anyMatch(AuditSegments::hasLogins);
        cluster.pass(Duration.ofDays(2999));
        record(audit, "api", "new");
        audit.maintain();
        assertThat(found(audit, "")).hasSize(31);
        assertThat(audit.crowded()).isEmpty();
        assertThat(segments()).noneMatch(AuditSegments::hasLogins);

        audit.limit(Duration.ofDays(30), Audit.SHELF_BYTES_MAX);
        audit.maintain();
        assertThat(found(audit, "")).containsExactly("new");
    }

    @Test
    void whatLesserRolesDoLiesApart() throws IOException {
        undelete(Role.DOMAIN, "flood");
        Wait.until("the first", () -> !found(cluster.n1.audit(), "flood").isEmpty());
        assertThat(segments()).singleElement().asString().endsWith(".delegated.jsonl");

        undelete(Role.CLUSTER, "invoice");
        Wait.until("the second", () -> !found(cluster.n1.audit(), "invoice").isEmpty());
        assertThat(segments()).anyMatch(name -> name.endsWith(".changes.jsonl"));
    }

    private List<String> segments() {
        return List.copyOf(
                new AuditFiles(folder, Audit.SHELF_BYTES_MAX).lengths().keySet());
    }

    @Test
    void whatPeopleSearchTheirOwnMailForIsLeftOut() throws IOException {
        undelete(Role.SELF, "divorce");

        Wait.until("the entry", () -> !found(cluster.n1.audit(), "undelete").isEmpty());
        assertThat(found(cluster.n1.audit(), "undelete")).containsExactly("undelete words=(hidden)");
    }

    private void undelete(Role role, String words) {
        var parameter = new Operation.Parameter(
                "words", "", Operation.Type.STRING, Operation.Kind.PLAIN, false, false, List.of(), Optional.empty());
        var _ = new AccessGuard(cluster.n1)
                .run(
                        new Caller(ANN, role, List.of("example.org"), ""),
                        new Operation(
                                "undelete",
                                "",
                                Permission.MANAGE_PEOPLE,
                                true,
                                false,
                                List.of(parameter),
                                MissingNode::getInstance),
                        JsonMappers.DATA.createObjectNode().put("words", words),
                        JsonMappers.DATA::nullNode);
    }

    @Test
    void aPageReadsOnlyTheChangesThatItShowsButSearchesAll() throws IOException {
        String likeJson = "\",\"time\":\"9\",\"outcome\":,{\"item\":\\";
        List<AuditEntry.Difference> changes = IntStream.range(0, 100)
                .mapToObj(n -> new AuditEntry.Difference("user" + n, likeJson, "x".repeat(2000)))
                .toList();
        long now = cluster.millis();
        AuditEntry many = action("api", likeJson).with(AuditEntry.time(now + 1), changes);
        AuditEntry older = action("api", "older").with(AuditEntry.time(now), List.of());
        String lines = JsonMappers.DATA.writeValueAsString(older) + "\n"
                + (JsonMappers.DATA.writeValueAsString(many) + "\n").repeat(45); // more than one answer may hold
        AuditFiles files = new AuditFiles(folder.resolve("import"), Audit.SHELF_BYTES_MAX);
        files.write(AuditFiles.newName("changes", now), 0, lines.getBytes(StandardCharsets.UTF_8));
        AuditEntry shown = many.with(many.time(), changes.subList(0, 2));

        assertThat(new AuditQuery("", "", 0, 0, 2).run(files, 2))
                .isEqualTo(new AuditQuery.Found(List.of(shown, older), false));
        assertThat(new AuditQuery("", "user99", 0, 0, 2).run(files, 2).entries())
                .containsExactly(shown);
    }

    @Test
    void filtersAndPages() throws IOException {
        Audit audit = cluster.n1.audit();
        long start = cluster.millis();
        for (String what : List.of("=cmd()", "second", "third")) {
            record(audit, "api", what);
            cluster.pass(Duration.ofDays(1));
        }
        assertThat(audit.find(new AuditQuery("bob", "", 0, 0, 2)).entries()).isEmpty();
        assertThat(audit.find(new AuditQuery("ANN", "", 0, 0, 2)).more()).isTrue();
        assertThat(audit.find(new AuditQuery(ANN, "", 0, 0, 2)).entries()).hasSize(2);
        assertThat(audit.find(new AuditQuery(ANN.substring(1), "", 0, 0, 2)).entries())
                .isEmpty();
        assertThat(audit.find(new AuditQuery("ANN", "", start + 1, 0, 2)).more())
                .isFalse();
        assertThat(AuditEntry.csv(audit.find(new AuditQuery("192.0.2.1", "", 0, start + 1, 2))
                        .entries()))
                .contains(",'=cmd(),")
                .hasLineCount(2);
    }

    @Test
    void aDamagedLineIsLeftOutUntilAnotherNodeHasIt() throws IOException {
        AuditFiles second = new AuditFiles(folder.resolve("n2"), Audit.SHELF_BYTES_MAX);
        List<Link> links = new ArrayList<>();
        Audit first = new Audit(folder.resolve("n1"), Audit.SHELF_BYTES_MAX, () -> links, cluster);
        record(first, "api", "quota=2");
        record(first, "api", "größer");
        Path file = folder.resolve("n1").toFile().listFiles()[0].toPath();
        second.write(file.getFileName().toString(), 0, Files.readAllBytes(file));
        try (DamageLog log = DamageLog.open(folder)) {
            Files.writeString(file, Files.readString(file).replace("quota=2", "quota=3"));
            assertThat(found(first, "")).containsExactly("größer");
            first.maintain();
            first.maintain();
            links.add(new DirectLink(new AuditCopies(second).offer()));
            first.maintain();
            assertThat(found(first, "")).containsExactly("größer", "quota=2");
            Files.delete(file);
            first.maintain();
            Files.writeString(file, Files.readString(file) + "{\"id"); // a crash
            first.maintain();
            assertThat(log.entries())
                    .map(Damage::state)
                    .containsExactly(Damage.State.LOST, Damage.State.REPAIRED, Damage.State.REPAIRED);
        }
    }

    @Test
    void bytesWhoseSyncFailedAreWrittenAgain() throws IOException {
        List<Long> syncs = new ArrayList<>();
        AuditFiles files = new AuditFiles(folder, SHELF_BYTES, file -> {
            syncs.add(file.size());
            if (syncs.size() == 2) {
                file.close(); // so that they cannot be taken back either
                throw new IOException("Input/output error");
            }
        });
        String name = AuditFiles.newName("changes", cluster.millis());
        files.write(name, 0, new byte[] {1});
        assertThatThrownBy(() -> files.write(name, 1, new byte[] {2})).isInstanceOf(IOException.class);
        files.rescan();
        assertThat(files.length(name)).isOne();
        files.write(name, 1, new byte[] {2});
        assertThat(syncs).containsExactly(1L, 2L, 2L);
        assertThat(files.read(name, 0)).containsExactly(1, 2);
    }

    @Test
    void whatWasCutWhileTheNodeWasStoppedIsReportedOnce() throws IOException {
        Supplier<Audit> start = () -> new Audit(folder.resolve("n1"), Audit.SHELF_BYTES_MAX, List::of, cluster);
        Audit first = start.get();
        record(first, "api", "quota=2");
        first.maintain();
        Path file = folder.resolve("n1").toFile().listFiles()[0].toPath();
        Files.writeString(file, Files.readString(file).substring(0, 20));
        try (DamageLog log = DamageLog.open(folder)) {
            start.get().maintain();
            start.get().maintain();
            assertThat(log.entries()).map(Damage::state).containsExactly(Damage.State.LOST);
        }
    }
}
