package org.posthouse.activesync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.activesync.DeskAndPhone.AT_TEN;
import static org.posthouse.activesync.DeskAndPhone.FIXTURE;
import static org.posthouse.activesync.DeskAndPhone.accepted;
import static org.posthouse.activesync.DeskAndPhone.add;
import static org.posthouse.activesync.DeskAndPhone.body;
import static org.posthouse.activesync.DeskAndPhone.change;
import static org.posthouse.activesync.DeskAndPhone.fields;
import static org.posthouse.activesync.DeskAndPhone.only;
import static org.posthouse.activesync.DeskAndPhone.onlyId;
import static org.posthouse.activesync.DeskAndPhone.onlyItem;

import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.activesync.protocol.PhoneRequest;
import org.posthouse.activesync.protocol.RawMail;
import org.posthouse.cluster.change.Command;
import org.posthouse.mail.Flags;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.testkit.DavClient;
import org.posthouse.testkit.Wait;
import org.posthouse.testkit.phone.Phone;
import org.posthouse.testkit.phone.PhoneFolder;
import org.posthouse.testkit.phone.PhoneXml;

/// How phones are known to send mail and keep drafts, where that differs from the specification.
class PhoneMailHabitsTest {
    private static final String SEND = "<Email2:Send/>";
    private static final UidSet FIRST = UidSet.of(1);

    private final DeskAndPhone ann = new DeskAndPhone();
    private final String bob = FIXTURE.web.user();

    private String offer(String boundary) {
        return """
                Message-ID: <offer@phone.example>
                Date: Mon, 4 Jan 2027 08:00:00 +0000
                To: %s
                Subject: Offer
                Content-Type: multipart/mixed; boundary=%2$s

                --%2$s

                See the file.
                --%2$s
                Content-Type: application/pdf
                Content-Disposition: attachment; filename="offer.pdf"

                the file
                --%2$s--
                """.formatted(bob, boundary).replace("\n", "\r\n");
    }

    private String words(String text) {
        return fields("Email", "To=" + bob + "|Subject=Offer") + body(text);
    }

    private static String sending(String command) {
        return command.replace("</ApplicationData>", "</ApplicationData>" + SEND);
    }

    private int send(String clientId, String message) throws IOException {
        return ann.phone.sendMail(clientId, message.getBytes(UTF_8)).status();
    }

    private List<String> arrived() throws IOException {
        return FIXTURE.messages(bob, "INBOX");
    }

    private List<String> own(String mailbox) throws IOException {
        return FIXTURE.messages(ann.user, mailbox);
    }

    /// Returns the phone's drafts, with one that another client has written.
    private PhoneFolder draftFromTheDesk() throws IOException {
        PhoneFolder drafts = ann.phone.folder(3);
        FIXTURE.append(ann.user, "Drafts", 0, List.of(offer("b")));
        return drafts.settle();
    }

    private void markDraft(int flag) {
        markDraft(Action.Change.ADD, flag);
    }

    private void markDraft(Action.Change change, int flag) {
        var _ = FIXTURE.execute(new Action.StoreFlags(
                FIXTURE.mailboxId(ann.user, "Drafts"), FIRST, change, Flags.of(flag), OptionalLong.empty()));
    }

    private void removeDraft() {
        var _ = FIXTURE.execute(new Action.Remove(FIXTURE.mailboxId(ann.user, "Drafts"), FIRST));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDraftThatWasSavedAgainOrSentElsewhereDoesNotLeaveAndThePhonesWordsStay(boolean expunged) throws IOException {
        PhoneFolder drafts = draftFromTheDesk();
        String id = onlyId(drafts);
        markDraft(Flags.DELETED);
        if (expunged) {
            removeDraft();
        }

        drafts.ask(sending(change(id, "", words("Lost answer"))));
        PhoneXml answer = drafts.sync(sending(change(id, "", words("Regards"))));

        assertThat(answer.texts("Responses/Change/Status")).containsExactly("8");
        assertThat(arrived()).isEmpty();
        assertThat(onlyItem(drafts).text("Body/Data")).startsWith("Regards");
        assertThat(onlyItem(drafts).has("Attachment")).isEqualTo(!expunged);
        assertThat(onlyId(drafts)).isNotEqualTo(id);
    }

    @Test
    void aRefusedDraftThatIsUndeletedBeforeTheRepeatDoesNotLeaveWithItsOldText() throws IOException {
        PhoneFolder drafts = draftFromTheDesk();
        String command = sending(change(onlyId(drafts), "", words("Regards")));
        markDraft(Flags.DELETED);
        drafts.ask(command);
        markDraft(Action.Change.REMOVE, Flags.DELETED);

        assertThat(drafts.sync(command).texts("Responses/Change/Status")).containsExactly("8");

        assertThat(arrived()).isEmpty();
        assertThat(own("Drafts")).hasSize(2);
        assertThat(drafts.settle().items().values())
                .extracting(item -> item.text("Body/Data").strip())
                .containsExactlyInAnyOrder("See the file.", "Regards");
    }

    @Test
    void anEditDoesNotMakeADraftThatHasGoneFitToBeSent() throws IOException {
        PhoneFolder drafts = draftFromTheDesk();
        String id = onlyId(drafts);
        removeDraft();

        drafts.sync(change(id, "", words("Regards")));

        assertThat(drafts.sync(sending(change(id, "", ""))).texts("Responses/Change/Status"))
                .containsExactly("8");
        assertThat(arrived()).isEmpty();
        assertThat(only(own("Drafts"))).contains("Regards");
    }

    @Test
    void aDraftThatIsToBeEncryptedIsNotSentEvenAfterAnEdit() throws IOException {
        PhoneFolder drafts = ann.phone.folder(3);
        FIXTURE.append(ann.user, "Drafts", 0, List.of("X-Posthouse-Smime: encrypt\r\n" + offer("b")));
        String id = onlyId(drafts.settle());

        assertThat(drafts.sync(sending(change(id, "", words("Clear")))).text("Change/Status"))
                .isNotEqualTo("1");
        assertThat(arrived()).isEmpty();
    }

    @Test
    void sendMayStandAmongTheData() throws IOException {
        PhoneFolder drafts = draftFromTheDesk();

        accepted(drafts, change(onlyId(drafts), "", SEND) + add("1", words("New") + SEND));

        assertThat(arrived())
                .satisfiesExactly(
                        first -> assertThat(first).contains("offer.pdf"),
                        second -> assertThat(second).contains("New"));
        assertThat(own("Drafts")).isEmpty();
    }

    @Test
    void mailOutsideTheDraftsIsNeitherSentNorEditedAndTheAnswerSaysSo() throws IOException {
        FIXTURE.web.add(ann.user, offer("b"));
        PhoneFolder inbox = ann.phone.folder(2).settle();

        PhoneXml answer = inbox.sync(change(onlyId(inbox), "", SEND) + change(onlyId(inbox), "", words("Other")));

        assertThat(answer.texts("Responses/Change/Status")).containsExactly("6", "6");
        assertThat(arrived()).isEmpty();
    }

    /// Gmail does so with each draft that it gets, and waits for a response to each.
    @Test
    void aDraftThatComesBackUnchangedStaysAsItIs() throws IOException {
        PhoneFolder drafts = draftFromTheDesk();
        markDraft(Flags.SEEN);
        String echo = words("See the file.") + fields("Email", "Cc=|Importance=1|Read=0");

        PhoneXml answer = drafts.sync(change(onlyId(drafts), "", echo));

        assertThat(answer.text("Responses/Change/Status")).isEqualTo("1");
        assertThat(answer.has("Responses/Change/ApplicationData/ConversationId"))
                .isTrue();
        assertThat(own("Drafts")).containsExactly(offer("b"));
        assertThat(only(FIXTURE.rows(ann.user, "Drafts")).flags().has(Flags.SEEN))
                .isTrue();
        accepted(drafts, change(onlyId(drafts), "", echo.replace("See the", "Read the")));
        assertThat(only(own("Drafts"))).contains("Read the file.", "offer.pdf");
    }

    @Test
    void aDraftMayHaveNoRecipientsAndOddValues() throws IOException {
        accepted(
                ann.phone.folder(3).settle(),
                add("1", fields("Email", "To=undisclosed-recipients:;|Subject=Idea|Importance=high|Read=yes")));

        assertThat(only(own("Drafts"))).contains("Subject: Idea").doesNotContain("Importance");
    }

    /// Android writes the message anew for each attempt, and takes any status for a failure.
    @Test
    void aRepeatUnderANewClientIdSucceedsAndSendsNothing() throws IOException {
        assertThat(send("1", offer("first"))).isOne();
        FIXTURE.web.failOver();

        assertThat(send("2", offer("second"))).isOne();

        assertThat(arrived()).hasSize(1);
        assertThat(own("Sent")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"<offer@, <other@", "08:00:00, 08:00:01", "See the, Read the", "Subject: Offer, Subject: Again"})
    void aMessageThatTheUserSendsAgainLeavesAgain(String text, String replacement) throws IOException {
        send("1", offer("b"));
        send("2", offer("b").replace(text, replacement));

        assertThat(own("Sent")).hasSize(2);
    }

    @Test
    void messagesWithoutAnIdAreNoRepeats() throws IOException {
        send("1", offer("b").replace("Message-ID", "X-None"));
        send("2", offer("b").replace("Message-ID", "X-None"));

        assertThat(arrived()).hasSize(2);
    }

    @Test
    void aRefusedMessageIsSentLaterThoughItsClientIdHasServedAnother() throws IOException {
        String alias = "later." + bob;
        String message = offer("b").replace(bob, alias);
        assertThat(send("1", message)).isEqualTo(116);
        assertThat(send("1", "To: " + bob + "\r\n\r\nOther\r\n")).isOne();
        FIXTURE.web.cluster.run(new Command.AddAlias(alias, List.of(bob)));

        assertThat(send("2", message)).isOne();

        assertThat(arrived()).hasSize(2);
    }

    private DavClient.Raw raw(String query, String message) throws IOException {
        return ann.dav.exchange(
                "POST",
                Phone.PATH + "?DeviceId=" + ann.phone.deviceId() + "&DeviceType=Outlook&Cmd=" + query,
                "message/rfc822",
                message.getBytes(UTF_8),
                List.of("MS-ASProtocolVersion: 16.1"));
    }

    @Test
    void aMessageMayComeWithoutWbxml() throws IOException {
        for (int attempt = 0; attempt < 2; attempt++) {
            DavClient.Raw answer = raw("SendMail&SaveInSent=T", offer("b"));
            assertThat(answer.status()).isEqualTo(200);
            assertThat(answer.body()).isEmpty();
        }
        assertThat(only(arrived())).contains("offer.pdf");
        assertThat(own("Sent")).hasSize(1);
        assertThat(raw("SendMail", "Subject: To nobody\r\n\r\n").status()).isEqualTo(400);
        assertThat(raw("SendMail", offer("b").replace(bob, "nobody@example.org"))
                        .status())
                .isEqualTo(500);
    }

    @ParameterizedTest
    @CsvSource({"SmartReply, false", "SmartForward, true"})
    void soMayAReplyOrAForward(String command, boolean withFile) throws IOException {
        FIXTURE.web.add(ann.user, offer("b"));
        PhoneFolder inbox = ann.phone.folder(2).settle();
        String query = command + "&CollectionId=" + inbox.id() + "&ItemId=" + onlyId(inbox);

        assertThat(raw(query, "To: " + bob + "\r\n\r\nLook.\r\n").status()).isEqualTo(200);

        assertThat(only(arrived())).contains("Look.", "See the file.");
        assertThat(only(arrived()).contains("offer.pdf")).isEqualTo(withFile);
        assertThat(own("Sent")).isEmpty();
    }

    @Test
    void itsQueryMayBeInBase64() {
        byte[] query = HexFormat.of().parseHex("a1030904" + "0144" + "00" + "0154" + "0303313a32" + "070101");

        assertThat(PhoneRequest.of(Base64.getEncoder().encodeToString(query), _ -> Optional.of("message/rfc822"))
                        .flatMap(PhoneRequest::rawMail))
                .contains(new RawMail(true, "1:2", ""));
    }

    @Test
    void aFullMailboxStopsNoMessageAndKeepsEachCopy() throws IOException {
        PhoneFolder drafts = draftFromTheDesk();
        FIXTURE.web.add(ann.user, PhoneFixture.mail("Large") + "x".repeat(3000));
        FIXTURE.web.cluster.run(new Command.SetQuota(ann.user, 2000));
        assertThat(drafts.sync(add("1", words("Kept"))).text("Add/Status")).isEqualTo("9");

        assertThat(send("1", "To: " + bob + "\r\n\r\nHello\r\n")).isOne();
        accepted(
                drafts,
                sending(change(onlyId(drafts), "", words("Longer ".repeat(50)))) + sending(add("2", words("New"))));

        assertThat(arrived()).hasSize(3);
        assertThat(own("Sent"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("Hello"),
                        second -> assertThat(second).contains("Longer", "offer.pdf"),
                        third -> assertThat(third).contains("New"));
        assertThat(own("Drafts")).isEmpty();
    }

    @Test
    void farBeyondTheQuotaOnlyWhatNeedsNoRoomLeavesAndThePhoneIsTold() throws IOException {
        PhoneFolder drafts = draftFromTheDesk();
        FIXTURE.web.add(ann.user, PhoneFixture.mail("Large") + ("x".repeat(510) + "\r\n").repeat(64));
        long inbox = FIXTURE.mailboxId(ann.user, "INBOX");
        for (int copies = 0; copies < 11; copies++) { // Doubles it until there are 64 MiB.
            var _ = FIXTURE.execute(new Action.Copy(inbox, UidSet.range(1, 1L << copies), inbox));
        }
        FIXTURE.web.cluster.run(new Command.SetQuota(ann.user, 10));

        assertThat(send("1", offer("b"))).isEqualTo(113);
        assertThat(drafts.sync(sending(add("2", words("New")))).text("Add/Status"))
                .isEqualTo("9");
        assertThat(arrived()).isEmpty();

        accepted(drafts, change(onlyId(drafts), "", SEND));
        FIXTURE.web.cluster.run(new Command.SetQuota(ann.user, 0));
        assertThat(send("1", offer("b"))).isOne();
        assertThat(own("Sent")).hasSize(2);
    }

    @Test
    void aFullMailboxStopsNoAnswerToAMeeting() throws IOException {
        var organizer = new DeskAndPhone();
        organizer.putEvent(
                "a",
                AT_TEN + "|ORGANIZER:mailto:" + organizer.user + "|ATTENDEE:mailto:" + ann.user + "|RRULE:FREQ=DAILY");
        Wait.until("the invitation has arrived", FIXTURE.web.scheduler().dispatcher()::isIdle);
        String id = onlyId(ann.calendar());
        FIXTURE.web.cluster.run(new Command.SetQuota(ann.user, 10));

        PhoneXml answer =
                ann.phone.send("<MeetingResponse:MeetingResponse><Request><UserResponse>1</UserResponse><RequestId>"
                        + id + "</RequestId><InstanceId>2097-01-09T10:00:00.000Z</InstanceId><SendResponse/>"
                        + "</Request></MeetingResponse:MeetingResponse>");

        assertThat(answer.status()).isOne();
        Wait.until("the answer has arrived", FIXTURE.web.scheduler().dispatcher()::isIdle);
        assertThat(organizer.event()).contains("PARTSTAT=ACCEPTED");
    }
}
