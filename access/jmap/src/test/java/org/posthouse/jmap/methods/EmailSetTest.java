package org.posthouse.jmap.methods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.jmap.JmapFixture.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.posthouse.account.values.SizeLimits;
import org.posthouse.folders.FolderChanges;
import org.posthouse.folders.FolderRole;
import org.posthouse.folders.FolderSettings;
import org.posthouse.folders.PublicFolder;
import org.posthouse.jmap.WritingFixture;
import org.posthouse.mail.Flags;
import org.posthouse.mail.Rights;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.index.DeletedRow;

/// `Email/set`, `Email/import` and `Email/copy`.
class EmailSetTest extends WritingFixture {
    private static final String TEXT = "textBody: [{partId: 't'}], bodyValues: {t: {value: 'Hello'}}";

    @Test
    void whatCannotBeWrittenIsRefused() {
        String value = "bodyValues: {t: {value: 'x'}}";
        for (String properties : List.of(
                "headers: []",
                "id: 'M1'",
                "subject: 'a', 'header:subject:asText': 'b'",
                "'header:From:asDate': '2026-01-01T00:00:00Z'",
                "'header:Content-Type': ' text/plain'",
                "'header:X-A': ' a\\r\\nBcc: eve@far.example'",
                "to: [{email: 'a@b\\r\\nBcc: eve@far.example'}]",
                "to: 'a@b'",
                "sentAt: 'today'",
                "receivedAt: '+100000-01-01T00:00:00Z'",
                "messageId: ['a> <b']",
                "bodyStructure: {partId: 't'}, " + TEXT,
                "bodyStructure: {partId: 't', 'header:Subject': ' b'}, subject: 'a', " + value,
                "bodyStructure: {type: 'multipart/mixed'}",
                "textBody: [{partId: 't'}, {partId: 't'}], " + value,
                "textBody: [{partId: 't', type: 'text/html'}], " + value,
                "textBody: [{partId: 'u'}], " + value,
                "textBody: [{partId: 't', blobId: 'U1'}], " + value,
                "textBody: [{partId: 't', 'header:Content-Transfer-Encoding': ' base64'}], " + value,
                "textBody: [{partId: 't'}], bodyValues: {t: {value: 'x', isTruncated: true}}",
                "attachments: [{partId: 't', type: 'nonsense'}], " + value,
                "attachments: [{partId: 't', cid: 'a\\r\\nX: y'}], " + value)) {
            assertThat(tryDraft(properties).at("/notCreated/d/type").asText())
                    .as(properties)
                    .isEqualTo("invalidProperties");
        }
        assertThat(tryDraft("attachments: [{blobId: 'U1'}, {blobId: 'nothing'}]")
                        .at("/notCreated/d/notFound"))
                .isEqualTo(json("['U1', 'nothing']"));
        assertThat(ann.error("Email/set", "{ifInState: 'other'}")).isEqualTo("stateMismatch");
        assertThat(messages(ann, "Drafts")).isZero();
    }

    @Test
    void headersComeBackAsTheyWereGiven() {
        String properties = """
                from: [{name: 'Jürgen, \\"J\\"', email: 'j@example.org'}], to: [{name: null, email: 'half'}],
                subject: 'Grüße', sentAt: '2026-10-30T14:12:00+08:00', references: ['a@b', 'c@d'],
                receivedAt: '2020-01-02T03:04:05Z', 'header:X-Tag:all': [' one', ' two\\r\\n three'],
                'header:List-Post:asURLs': ['mailto:a@b', 'https://b/c'],
                'header:Cc:asGroupedAddresses': [{name: 'Tëam', addresses: [{name: 'A', email: 'a@b'}]}]""";
        JsonNode given = json("{" + properties + "}");
        String names =
                given.propertyStream().map(each -> "'" + each.getKey() + "'").collect(Collectors.joining(","));
        String id = draft(properties);
        assertThat(email(id, names)).isEqualTo(json("{id: '%s', " + properties + "}", id));
        assertThat(email(id, "'messageId'").at("/messageId/0").textValue()).endsWith("@example.org");
    }

    @Test
    void attachmentsGoFromUploadsAndPartsIntoNewMessages() throws IOException {
        byte[] file = new byte[300_000];
        new Random(1).nextBytes(file);
        String first = draft("""
                textBody: [{partId: 't'}], htmlBody: [{partId: 'h'}],
                bodyValues: {t: {value: 'Grüße\\n'}, h: {value: '<img src=cid:logo>'}},
                attachments: [{blobId: '%s', name: 'Übersicht.pdf', type: 'application/pdf'},
                              {blobId: '%s', cid: 'logo', type: 'image/png'}]""", upload(file), upload("png"));
        JsonNode email = email(first, "'bodyStructure', 'bodyValues', 'attachments'");
        assertThat(email.get("bodyStructure").findValuesAsText("type"))
                .containsExactly(
                        "multipart/mixed",
                        "multipart/alternative",
                        "text/plain",
                        "multipart/related",
                        "text/html",
                        "image/png",
                        "application/pdf");
        assertThat(email.get("bodyValues").findValuesAsText("value")).containsExactly("Grüße\n", "<img src=cid:logo>");
        assertThat(email.at("/attachments/1/name").textValue()).isEqualTo("Übersicht.pdf");

        String second = draft("""
                bodyStructure: {'header:Content-Type': ' multipart/report; report-type=x; boundary=b', subParts: [
                    {partId: 't', 'header:Content-Type': ' text/plain; format=flowed', language: ['de', 'en']},
                    %s, {blobId: 'M%s', type: 'message/rfc822'}]},
                bodyValues: {t: {value: 'See below'}}""", email.at("/attachments/1"), first);
        assertThat(text(ann, "M" + second))
                .contains("report-type=\"x\"", "format=\"flowed\"", "Content-Language: de, en");
        assertThat(download(ann, "M" + second + "_2").orElseThrow()).isEqualTo(file);
        assertThat(text(ann, "M" + second + "_3")).isEqualTo(text(ann, "M" + first));
        JsonNode attached = ann.call("Email/parse", "{blobIds: ['M%s_3', 'M%s_1', 'M1']}", second, second);
        assertThat(download(
                                ann,
                                attached.get("parsed")
                                        .findValue("attachments")
                                        .at("/1/blobId")
                                        .textValue())
                        .orElseThrow())
                .isEqualTo(file);
        assertThat(attached.get("notParsable")).isEqualTo(json("['M%s_1']", second));
        assertThat(attached.get("notFound")).isEqualTo(json("['M1']"));
    }

    @Test
    void patchesChangeKeywordsAndMailboxes() {
        String id = ann.receive("Subject: a\n\nb\n");
        String inbox = ann.mailboxId("INBOX");
        String one = ann.mailboxId("One");
        String two = ann.mailboxId("Two");
        record Case(String patch, String error) {}
        for (Case each : List.of(
                new Case("mailboxIds: {}", "invalidProperties"),
                new Case("'mailboxIds/F0': true", "invalidProperties"),
                new Case("'keywords/a b': true", "invalidProperties"),
                new Case("'keywords/a': 1", "invalidProperties"),
                new Case("subject: 'other'", "invalidProperties"),
                new Case("size: 1", "invalidProperties"),
                new Case("keywords: {}, 'keywords/a': true", "invalidPatch"),
                new Case("'keywords/a/b': true", "invalidPatch"))) {
            assertThat(update(id, each.patch())
                            .at("/notUpdated/" + id + "/type")
                            .asText())
                    .as(each.patch())
                    .isEqualTo(each.error());
        }
        update(id, "'keywords/$Seen': true, 'keywords/work': true, mailboxIds: {" + one + ": true, " + two + ": true}");
        assertThat(email(id, "'keywords', 'mailboxIds'"))
                .isEqualTo(json(
                        "{id: '%s', keywords: {$seen: true, work: true}, mailboxIds: {%s: true, %s: true}}",
                        id, one, two));
        JsonNode answer = update(id, "id: '" + id + "', 'keywords/WORK': null, mailboxIds: {" + inbox + ": true}");
        assertThat(email(id, "'keywords', 'mailboxIds'"))
                .isEqualTo(json("{id: '%s', keywords: {$seen: true}, mailboxIds: {%s: true}}", id, inbox));
        assertThat(answer.get("oldState").textValue())
                .isNotNull()
                .isNotEqualTo(answer.get("newState").textValue());
        assertThat(answer.get("newState"))
                .isEqualTo(ann.call("Email/get", "{ids: []}").get("state"));
        assertThat(undeletable()).isEmpty();
    }

    private JsonNode update(String id, String patch) {
        return ann.call("Email/set", "{update: {%s: {%s}}}", id, patch);
    }

    private List<DeletedRow> undeletable() {
        return store.users().deleted(ann.address(), Long.MAX_VALUE, 0, 100);
    }

    @Test
    void undeleteHasAllButTheEarlierVersionsOfADraft() {
        String same = "messageId: ['a@b'], sentAt: '2026-01-01T00:00:00Z', " + TEXT;
        String draft = draft(same);
        for (int save = 0; save < 3; save++) {
            String replaced = draft;
            draft = draft(same);
            assertThat(ann.call("Email/set", "{destroy: ['%s']}", replaced).get("destroyed"))
                    .hasSize(1);
        }
        assertThat(messages(ann, "Drafts")).isOne();
        assertThat(undeletable()).isEmpty();
        String mail = ann.receive("Subject: a\n\nb\n");
        ann.call("Email/set", "{destroy: ['%s', '%s']}", draft, mail);
        assertThat(undeletable()).extracting(DeletedRow::folder).containsExactlyInAnyOrder("Drafts", "INBOX");
        DeletedRow row = undeletable().stream()
                .filter(each -> each.folder().equals("INBOX"))
                .findFirst()
                .orElseThrow();
        fixture.execute(new Action.Undelete(ann.address(), row.deletion(), UidSet.of(row.uid()), "", 0));
        assertThat(email(mail, "'subject'").get("subject").textValue()).isEqualTo("a");
    }

    @Test
    void aCallChangesWhatItHasJustCreated() {
        JsonNode answer = ann.call(
                "Email/set",
                "{create: {a: {mailboxIds: {%s: true}}}, update: {'#a': {'keywords/$flagged': true}}}",
                ann.mailboxId("INBOX"));
        assertThat(email(answer.at("/created/a/id").textValue(), "'keywords'").get("keywords"))
                .isEqualTo(json("{$flagged: true}"));
    }

    @Test
    void aBatchTakesFewLogEntries() {
        String inbox = ann.mailboxId("INBOX");
        String archive = ann.mailboxId("Archive");
        int[] entries = {0};
        try (var _ = store.watches().all(() -> entries[0]++)) {
            String create = IntStream.range(0, 100)
                    .mapToObj(at -> "c" + at + ": {mailboxIds: {" + inbox + ": true}}")
                    .collect(Collectors.joining(","));
            String update =
                    ann.call("Email/set", "{create: {%s}}", create).get("created").findValuesAsText("id").stream()
                            .map(id -> id + ": {'keywords/$seen': true, mailboxIds: {" + archive + ": true}}")
                            .collect(Collectors.joining(","));
            ann.call("Email/set", "{update: {%s}}", update);
        }
        assertThat(messages(ann, "Archive")).isEqualTo(100);
        assertThat(entries[0]).isLessThanOrEqualTo(7);
    }

    @Test
    void aFullAccountTakesNothingMoreButCanTidyUp() {
        String id = ann.receive("Subject: a\n\n" + "b".repeat(500));
        String trash = ann.mailboxId("Trash");
        fixture.quota(ann.address(), 600);
        assertThat(ann.refusals("Email/set", "{create: {d: {mailboxIds: {%s: true}, " + TEXT + "}}}", trash))
                .containsExactly("overQuota");
        assertThat(update(id, "'mailboxIds/" + trash + "': true").findValuesAsText("type"))
                .containsExactly("overQuota");
        assertThat(update(id, "mailboxIds: {" + trash + ": true}").get("updated"))
                .hasSize(1);
    }

    @Test
    void aFullAccountCanStillSendWithinTheLargestMessage() {
        writing.blobs().sizes(() -> SizeLimits.of(2000));
        ann.call("Mailbox/set", "{create: {d: {name: 'Drafts', role: 'drafts'}, s: {name: 'Sent', role: 'sent'}}}");
        var _ = ann.receive("Subject: a\n\n" + "b".repeat(700));
        fixture.quota(ann.address(), 600);
        String body = "textBody: [{partId: 't'}], bodyValues: {t: {value: '" + "word ".repeat(180) + "'}}";
        String both = "{create: {d: {mailboxIds: {%s: true, %s: true}, " + TEXT + "}}}";
        assertThat(ann.refusals("Email/set", both, ann.mailboxId("INBOX"), ann.mailboxId("Drafts")))
                .containsExactly("overQuota");

        String id = draft("subject: 'first', " + body);
        assertThat(update(id, "mailboxIds: {" + ann.mailboxId("Sent") + ": true}")
                        .get("updated"))
                .hasSize(1);
        assertThat(tryDraft("subject: 'second', " + body)
                        .at("/notCreated/d/type")
                        .asText())
                .isEqualTo("overQuota");
    }

    @Test
    void importMendsLineEndsAndKnowsWhatItHas() throws IOException {
        String message = "Received: by x; Thu, 2 Jan 2020 03:04:05 +0000\nMessage-ID: <a@b>\n\nHello\n";
        String call = "{emails: {a: {blobId: '%s', mailboxIds: {" + ann.mailboxId("INBOX") + ": true}}}}";
        String id = ann.call("Email/import", call, upload(message))
                .at("/created/a/id")
                .textValue();
        assertThat(text(ann, "M" + id)).isEqualTo(message.replace("\n", "\r\n"));
        assertThat(email(id, "'receivedAt'").get("receivedAt").textValue()).isEqualTo("2020-01-02T03:04:05Z");
        assertThat(ann.call("Email/import", call, upload(message))
                        .at("/notCreated/a/existingId")
                        .asText())
                .isEqualTo(id);
        for (String other : List.of("", "no header", "A: b\n\n\0")) {
            assertThat(ann.call("Email/import", call, upload(other))
                            .at("/notCreated/a/type")
                            .asText())
                    .isEqualTo("invalidEmail");
        }
    }

    @Test
    void publicFoldersHaveTheirRightsAndQuotas() throws IOException {
        FolderChanges changes = new FolderChanges(store);
        PublicFolder folder = changes.create(domain, FolderSettings.NONE.quotaBytes(100));
        try {
            changes.grant(folder, ann.address(), FolderRole.READER.rights());
            String mailbox = ann.call("Mailbox/get", "{accountId: 'public'}")
                    .at("/list/0/id")
                    .textValue();
            String own = ann.emailId(fixture.append(ann.address(), "INBOX", "A: b\n\nc", Flags.of(Flags.FLAGGED), 1));
            String copy = "[['Email/copy', {accountId: 'public', fromAccountId: '" + ann.accountId()
                    + "', onSuccessDestroyOriginal: true, create: {c: {id: '%s', mailboxIds: {" + mailbox
                    + ": true}}}}, 'a']]";
            assertThat(ann.request("1", copy, own).findValuesAsText("type")).containsExactly("forbidden");

            changes.grant(folder, ann.address(), FolderRole.AUTHOR.rights());
            assertThat(ann.request("2", copy, ann.receive("A: b\n\n" + "c".repeat(100)))
                            .findValuesAsText("type"))
                    .containsExactly("overQuota");
            JsonNode copied = ann.request("3", copy, own);
            assertThat(copied.at("/0/1/created/c/keywords")).isEqualTo(json("{}"));
            assertThat(copied.at("/1/1/destroyed")).isEqualTo(json("['%s']", own));
            String id = copied.at("/0/1/created/c/id").textValue();
            for (String change : List.of("update: {%s: {'keywords/$flagged': true}}", "destroy: ['%s']")) {
                assertThat(ann.refusals("Email/set", "{accountId: 'public', " + change + "}", id))
                        .containsExactly("forbidden");
            }
            ann.call("Email/set", "{accountId: 'public', update: {%s: {'keywords/$seen': true}}}", id);
            changes.grant(folder, bob.address(), FolderRole.READER.rights());
            String get = "{accountId: 'public', ids: ['%s'], properties: ['keywords']}";
            assertThat(ann.call("Email/get", get, id).at("/list/0/keywords")).isEqualTo(json("{$seen: true}"));
            assertThat(bob.call("Email/get", get, id).at("/list/0/keywords")).isEqualTo(json("{}"));

            String blobs = "{fromAccountId: 'public', blobIds: ['M%s_0']}";
            assertThat(text(
                            bob,
                            bob.call("Blob/copy", blobs, id)
                                    .at("/copied/M" + id + "_0")
                                    .textValue()))
                    .isEqualTo("c");
            changes.grant(folder, bob.address(), Rights.NONE);
            assertThat(bob.refusals("Blob/copy", blobs, id)).containsExactly("notFound");
        } finally {
            changes.remove(folder);
        }
    }

    @Test
    void anEmailThatIsAttachedLosesItsBlindCopiesWhateverItsType() throws IOException {
        String sent = draft("subject: 'Inner', bcc: [{email: 'hidden@example.com'}]");
        String forward = draft(
                "attachments: [{blobId: 'M%s', type: 'message/rfc822'}, {blobId: 'M%s', name: 'a.eml'}]", sent, sent);

        assertThat(text(ann, "M" + sent)).contains("hidden@");
        List<String> attached =
                email(forward, "'attachments'").get("attachments").findValuesAsText("blobId");
        assertThat(attached).hasSize(2);
        for (String blobId : attached) {
            assertThat(text(ann, blobId)).contains("Inner").doesNotContain("hidden@");
        }
    }
}
