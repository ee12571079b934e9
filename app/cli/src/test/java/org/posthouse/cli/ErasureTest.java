package org.posthouse.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.posthouse.account.Journal;
import org.posthouse.formats.JsonMappers;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.quarantine.learning.Lessons;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.Wait;

/// After an erasure, no live row, body or entry of the image has the text.
class ErasureTest extends WaysFixture {
    @BeforeAll
    void scan() {
        quarantineJackpots();
    }

    private MailStore store() {
        return local.store("vs1").orElseThrow();
    }

    /// Names the tables of the index, the bodies and the image if they have a text.
    private Set<String> placesOf(String text) throws IOException {
        Set<String> places = new TreeSet<>();
        store().source().read(index -> {
            index.forEach(new byte[0], (key, value) -> {
                String row = new String(key, ISO_8859_1) + new String(value, ISO_8859_1);
                if (row.contains(text) && (!Keys.isLocal(key[0]) || key[0] == 'H')) {
                    places.add(key[0] == Keys.MEMO ? row.substring(0, key.length) : "" + (char) key[0]);
                }
            });
            return null;
        });
        for (KeptBody kept : store().bodies().kept(0, Integer.MAX_VALUE)) {
            try (OpenBody body = store().bodies().open(kept.bodyId())) {
                if (new String(body.stream(0, body.length()).readAllBytes(), UTF_8).contains(text)) {
                    places.add("body");
                }
            }
        }
        var image = JsonMappers.DATA.valueToTree(node.image());
        image.properties().stream()
                .filter(part -> part.getValue().toString().contains(text))
                .forEach(part -> places.add(part.getKey()));
        return places;
    }

    /// Leaves mail with a text in a folder, deleted mail, a lesson, the quarantine, the queue, scheduled mail, a staged
    /// body and a note.
    private void spread(String user, String text) throws IOException {
        receive(user, text + " kept");
        receive(user, text + " deleted");
        receive(user, text + " jackpot");
        schedule(user, "eve@far.example");
        assertThat(submit(user, user, "eve@unreachable.example", text + " sent"))
                .isEqualTo("accepted");
        long inbox = store().mailbox(user, "INBOX").orElseThrow().id();
        assertThat(new Lessons(store()).add(inbox, UidSet.of(1), true)).isOne();
        try (ImapClient imap = imap(user)) {
            var _ = imap.select("INBOX");
            var _ = imap.store(true, "2", "+FLAGS (\\Deleted)");
            var _ = imap.command("EXPUNGE");
        }
        try (MailStore.Upload refused = store().upload()) {
            refused.write(("To: " + user + "\r\nSubject: " + text + "\r\n\r\n" + "x".repeat(300_000)).getBytes(UTF_8));
            var _ = refused.finish();
        }
        Journal.CALLS
                .in(store(), user)
                .put("call", "{\"millis\":" + local.clock().millis() + ",\"plan\":\"" + text + "\"}");
        assertThat(placesOf(text)).contains("body").hasSizeGreaterThan(3);
    }

    /// Returns the receipt once the stores have done their part.
    private JsonNode erase(String words) throws IOException {
        String show = "erase show "
                + json("erase " + words + " --yes --background").get("id").asText();
        Wait.until("the wipe", () -> json(show).get("state").asText().matches("wiping|done"));
        return json(show);
    }

    private static List<String> erased(JsonNode receipt) {
        List<String> lines = new ArrayList<>();
        receipt.get("erased")
                .forEach(each ->
                        lines.add(each.get("count") + " " + each.get("what").asText()));
        return lines;
    }

    private int staged() {
        return store().source()
                .read(index -> index.list(new byte[] {Keys.STAGED}, (key, _) -> key))
                .size();
    }

    @Test
    void aSearchsMatchesLeaveEveryPlaceOfTheirUser() throws IOException {
        String cat = "cat@acme.example";
        addUsers(cat);
        spread(cat, "kumquat");
        receive(cat, "innocent");
        receive(cat, "innocent jackpot");
        assertThat(type("erase mail " + cat + " --text kumquat")).contains("(deleted)", "2 messages", "Add --yes");
        assertThat(inbox(cat)).isEqualTo(2);

        JsonNode receipt = erase("mail " + cat + " --text kumquat");

        assertThat(placesOf("kumquat")).isEmpty();
        assertThat(staged()).isZero();
        assertThat(erased(receipt))
                .containsExactly(
                        "2 messages",
                        "1 notes on mail",
                        "1 quarantined messages",
                        "1 queued messages",
                        "1 spam lessons",
                        "1 unfinished deliveries",
                        "1 uploads and scheduled messages");
        assertThat(inbox(cat)).isOne();
        assertThat(type("quarantine list --recipient " + cat)).contains("innocent jackpot");
        String id = receipt.get("id").asText();
        assertThat(type("erase show " + id)).contains("n1", "the audit log");
        assertThat(run("mail cancel " + id).refusal()).contains("cannot be cancelled");
    }

    @Test
    void aPersonLeavesOnlyTheAddressInTheReceipt() throws IOException {
        String dan = "dan@acme.example";
        type("user add " + dan + " --password " + PASSWORD);
        spread(dan, "rambutan");
        receive(ZED, "for the neighbour");
        assertThat(type("erase person " + dan)).contains("The user " + dan + " has 2 messages");
        assertThat(type("role grant " + dan + " help-desk --domain acme.example", "events"))
                .contains(dan);

        JsonNode receipt = erase("person " + dan);

        assertThat(erased(receipt)).contains("1 accounts", "2 messages", "1 queued messages", "1 spam lessons");
        assertThat(placesOf("rambutan")).isEmpty();
        assertThat(placesOf(dan)).containsExactly("registry");
        assertThat(staged()).isZero();
        assertThat(inbox(ZED)).isOne();
        assertThat(type("erase person " + dan)).startsWith("No account");
    }

    @Test
    void aLessonGoesWithTheLastCopyOfItsMessage() throws IOException {
        String eva = user("eva");
        receive(eva, "feijoa");
        receive(eva, "guava");
        long inbox = store().mailbox(eva, "INBOX").orElseThrow().id();
        Lessons lessons = new Lessons(store());
        assertThat(lessons.add(inbox, UidSet.range(1, 2), true)).isEqualTo(2);
        type(
                "mail remove " + eva + " --subject feijoa --permanent --yes",
                "mail remove " + eva + " --subject guava --yes");
        store().dropExpunged(Wait.PATIENCE);

        assertThat(lessons.removeOrphans(Instant.EPOCH)).as("younger than that").isZero();
        assertThat(lessons.removeOrphans(Instant.MAX)).isOne();

        store().dropExpunged(Wait.PATIENCE);
        assertThat(placesOf("feijoa")).isEmpty();
        assertThat(placesOf("guava")).contains("body");
    }

    @Test
    void aLegalHoldWins() throws IOException {
        String fay = "fay@acme.example";
        addUsers(fay);
        receive(fay, "lychee");
        type("hold add " + fay);

        assertThat(said(1, "erase person " + fay + " --yes")).contains("Nothing was erased", "a legal hold wins");
        assertThat(inbox(fay)).isOne();
        assertThat(type("erase mail --all-users --subject lychee --yes"))
                .containsPattern("the matches of " + fay + ".*a legal hold wins");
        assertThat(inbox(fay)).isZero();
        assertThat(type("mail search " + fay + " --subject lychee")).contains("Held/");
    }

    @Test
    void refusalsSayWhatToDo() throws IOException {
        type("alias add help@acme.example " + BOB);
        assertThat(run("erase person eve@far.example --yes").refusal())
                .contains("erase mail --all-users --text eve@far.example");
        assertThat(run("erase person help@acme.example --yes").refusal()).contains("name the user's own address");
        assertThat(run("erase person " + BOB + " --yes").refusal()).contains("alias help@acme.example leads to");
        assertThat(run("erase mail --all-users --yes").refusal()).contains("say which messages");
        assertThat(type("erase list")).doesNotContain(BOB);
    }

    @Test
    void theRoleComplianceErasesARemovedUserOfItsOwnDomainOnly() throws IOException {
        String gil = "gil@acme.example";
        addUsers(gil);
        receive(gil, "durian");
        type("user remove " + gil);
        try (Web acme = web().token("--scope compliance --domain acme.example");
                Web zebra = web().token("--scope compliance --domain zebra.example")) {
            String order = "{'address':'" + gil + "','yes':true}";
            assertThat(zebra.awaitTask(zebra.post("/api/erase/person", order)).body())
                    .contains("failed");
            assertThat(placesOf("durian")).contains("body");
            assertThat(acme.awaitTask(acme.post("/api/erase/person", order)).body())
                    .contains("\"accounts\"");
            assertThat(placesOf("durian")).isEmpty();
            assertThat(acme.get("/api/erase/list").require(200).body()).contains(gil);
            assertThat(zebra.get("/api/erase/list").require(200).body()).doesNotContain(gil);
        }
    }

    @Test
    void anErasureWaitsForAVirtualServerThatIsOffline() throws IOException {
        receive(ANN, "salak");
        type("group offline vs1");
        String id = json("erase mail --all-users --subject salak --yes --background")
                .get("id")
                .asText();
        assertThat(type("erase show " + id)).contains("Not finished", "Waits for vs1: it is not online");
        type("group online vs1");
        Wait.until("the erasure's end", () -> type("erase show " + id).contains("Done at"));
        assertThat(placesOf("salak")).isEmpty();
    }
}
