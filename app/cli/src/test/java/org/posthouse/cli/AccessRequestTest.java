package org.posthouse.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.posthouse.delivery.trace.TraceKeeper;
import org.posthouse.jobs.Background;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.SmtpClient;
import org.posthouse.testkit.Wait;

/// Requests for access, about a user and about the outsider `kim@far.example`, who is known to two tenants.
@Isolated
class AccessRequestTest extends TenantFixture {
    private static final String KIM = "kim@far.example";
    private static final String TEAM = "sales@acme.example";
    private static final String BOSS = "boss@acme.example";

    @BeforeAll
    void fill() throws IOException {
        // Only a process of its own keeps the trace by itself.
        new TraceKeeper("f1", Optional.empty(), frontEnd::nodes, Background.system(), new Random(1)).start();
        addUsers(BOSS);
        type("role grant " + BOSS + " cluster", "mailbox add " + TEAM, "hold add " + BOB);
        type("alias add kims@acme.example " + KIM, "alias add zebra-kims@zebra.example " + KIM);
        quarantineJackpots();
        for (String folder : List.of("acme.example", "zebra.example")) {
            type("folder create " + folder, "folder address " + folder + " news@" + folder);
            send(KIM, "news@" + folder, "public " + folder, "");
        }
        send(KIM, ANN, "=cmd()", "");
        send("jokim@far.example", ANN, "stranger", "Or kim@far.example.net.");
        send("eve@far.example", TEAM, "mentioned", "Ask KIM@far.example.");
        send(KIM, BOSS, "upstairs", "");
        send(KIM, ZED, "zebra inbox", "");
        send(KIM, ANN, "prize", "jackpot");
        send(KIM, ZED, "zebra prize", "jackpot");
        assertThat(submit(ANN, ANN, KIM, "waiting")).isEqualTo("accepted");
        assertThat(submit(ZED, ZED, KIM, "zebra waiting")).isEqualTo("accepted");
        for (String user : List.of(ANN, BOB)) {
            try (ImapClient imap = imap(user)) {
                imap.append("INBOX", "(\\Deleted)", message(KIM, "gone from " + user, ""));
                imap.select("INBOX");
                imap.command("EXPUNGE");
            }
        }
        items(ANN, "Kim");
        items(ZED, "zebra");
        Wait.until("the trace", () -> type("trace " + KIM).contains(KIM + ">"));
    }

    @AfterAll
    void endTrace() {
        Thread.getAllStackTraces().keySet().stream()
                .filter(each -> each.getName().equals("trace"))
                .forEach(Thread::interrupt);
    }

    private static byte[] message(String from, String subject, String text) {
        return ("From: " + from + "\r\nSubject: " + subject + "\r\n\r\n" + text + "\r\n").getBytes(UTF_8);
    }

    private void send(String from, String to, String subject, String text) throws IOException {
        try (SmtpClient smtp = smtp(atNode(25))) {
            var _ = smtp.deliver(from, to, message(from, subject, text));
        }
    }

    private void items(String user, String title) throws IOException {
        String event = "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:x\r\nBEGIN:VEVENT\r\nUID:e\r\nSUMMARY:" + title
                + "\r\nDTSTAMP:20260101T000000Z\r\nDTSTART:20260101T090000Z\r\n"
                + "DESCRIPTION:Call\\nkim@fa\r\n r.example\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n";
        String card = "BEGIN:VCARD\r\nVERSION:3.0\r\nUID:%s\r\nFN:%s\r\nEMAIL:%s\r\nEND:VCARD\r\n";
        String book = "/dav/addressbooks/" + user + "/default/";
        try (Web web = web().user(user)) {
            web.send("PUT", "/dav/calendars/" + user + "/default/e.ics", event).require(201);
            web.send("PUT", book + "a.vcf", card.formatted("a", title, KIM)).require(201);
            web.send("PUT", book + "b.vcf", card.formatted("b", "stranger", "jo" + KIM))
                    .require(201);
            web.send("PUT", book + "c.vcf", card.formatted("c", title + " old", KIM))
                    .require(201);
            web.send("DELETE", book + "c.vcf", "").require(204);
        }
    }

    private static Map<String, String> unpack(byte[] archive) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
            }
        }
        return files;
    }

    private Map<String, String> saved(int status, String address) throws IOException {
        Path file = folder.resolve(UUID.randomUUID() + ".zip");
        assertThat(said(status, "access-request " + address + " --save " + file))
                .contains("Saved to");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        return unpack(Files.readAllBytes(file));
    }

    private static Map<String, Integer> counts(JsonNode found) {
        return found.path("counts")
                .valueStream()
                .collect(Collectors.toMap(
                        each -> each.path("kind").asText(),
                        each -> each.path("count").asInt()));
    }

    @Test
    void anOutsiderIsFoundEverywhereAndNobodyElse() throws IOException {
        assertThat(counts(json("access-request KIM@far.example")))
                .containsAllEntriesOf(Map.of(
                        "mail", 6,
                        "deleted mail", 2,
                        "held mail", 1,
                        "queued mail", 2,
                        "quarantined mail", 2,
                        "event or task", 2,
                        "contact", 4,
                        "directory entry", 2,
                        "login", 0));
        Map<String, String> files = saved(0, KIM);
        assertThat(files.keySet()).filteredOn(name -> name.startsWith("files/")).hasSize(19);
        assertThat(String.join("", files.values())).doesNotContain("stranger", "jokim");
        assertThat(files.values())
                .contains(new String(message(KIM, "gone from " + ANN, ""), UTF_8))
                .anyMatch(text -> text.endsWith("\r\njackpot\r\n"))
                .anyMatch(text -> text.endsWith("\r\nwaiting\r\n"));
        assertThat(files.get("list.csv"))
                .contains(",'=cmd(),files/", "\"trace step\"", "alias add", TEAM, ",public,", "(deleted)");
        assertThat(files.get("README.txt")).contains("the whole cluster").doesNotContain("INCOMPLETE");
        assertThat(type("audit access-request")).contains(KIM);
    }

    @Test
    void anOfficerGetsOnlyWhatTheRoleReaches() throws IOException {
        try (Web officer = web().token("--scope compliance --domain acme.example");
                Web admin = web().token("--scope domain --domain acme.example")) {
            String path = "/api/access-request?save=true&address=";
            JsonNode answer = officer.get(path + KIM).require(200).json();
            Map<String, String> files = unpack(answer.path("save").binaryValue());
            assertThat(String.join("", files.values()))
                    .contains("mentioned", "public acme", "jackpot", "waiting", "\"trace step\"", "\"audit entry\"")
                    .doesNotContain("zebra", "upstairs", "gone from " + BOB);
            assertThat(files.get("README.txt")).contains("INCOMPLETE", BOSS + ", who may do more");
            JsonNode foreign = officer.get(path + ZED).require(200).json().path("result");
            assertThat(foreign.path("user").asText()).isEmpty();
            assertThat(counts(foreign).values()).containsOnly(0);
            officer.get(path + BOSS).require(403);
            admin.get(path + KIM).require(403);
        }
    }

    @Test
    void aUserIsFoundUnderEachAddressWithTheWholeAccount() throws IOException {
        String lea = "lea@acme.example";
        addUsers("maiden@acme.example");
        send("eve@far.example", "maiden@acme.example", "own letter", "");
        type("user rename maiden@acme.example " + lea + " --no-alias");
        type("alias add ll@acme.example " + lea, "alias add both@acme.example " + lea + " " + ANN);
        for (String name : List.of("maiden", "ll", "both", "jolea")) {
            send("eve@far.example", ANN, "about " + name, name + "@acme.example");
        }
        assertThat(inbox(lea)).isOne();
        Wait.until("the login", () -> type("user activity " + lea).contains("imap"));
        Map<String, String> files = saved(0, "ll@acme.example");
        assertThat(files.get("list.csv"))
                .contains("about maiden", "about ll", "\"own letter\",Maildir/", "\r\nlogin,", "user rename")
                .doesNotContain("about both", "about jolea");
        assertThat(files).anySatisfy((name, text) -> {
            assertThat(name).startsWith("Maildir/cur/");
            assertThat(text).contains("own letter");
        });
        type("alias remove both@acme.example", "alias remove ll@acme.example", "user remove " + lea);
        assertThat(saved(0, lea).values()).anyMatch(text -> text.contains("Subject: own letter"));
    }

    @Test
    void whatCannotBeSearchedIsNamed() throws IOException {
        type("group offline vs1");
        try {
            assertThat(saved(1, KIM).get("README.txt")).contains("INCOMPLETE", "vs1 is offline");
        } finally {
            type("group online vs1");
            control.awaitReport(Wait.PATIENCE);
        }
    }

    @Test
    void refusalsLeaveNoFile() throws IOException {
        Path kept =
                Files.writeString(Files.createDirectory(folder.resolve("out")).resolve("kept.zip"), "mine");
        assertThat(said(1, "access-request " + KIM + " --save " + kept)).contains("exists already");
        for (String partial : List.of("@far.example", "kim@", "kim@far")) {
            assertThat(said(1, "access-request " + partial + " --save " + kept + "2"))
                    .contains("not an address");
        }
        byte[] noise = new byte[600_000];
        new Random(1).nextBytes(noise);
        try (ImapClient imap = imap("host@example.org");
                Web officer = web().token("--scope compliance")) {
            imap.append(
                    "INBOX",
                    "()",
                    message("x@far.example", "large", Base64.getMimeEncoder().encodeToString(noise)));
            imap.select("INBOX");
            for (int copies = 1; copies < 64; copies *= 2) {
                imap.command("COPY 1:* INBOX");
                imap.select("INBOX");
            }
            assertThat(officer.get("/api/access-request?save=true&address=host@example.org")
                            .body())
                    .contains("more than 32 MB: use the command line");
        }
        assertThat(kept.getParent().toFile().list()).containsExactly("kept.zip");
        assertThat(kept).hasContent("mine");
    }
}
