package org.posthouse.webmail;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.testkit.browser.BrowserTab.box;
import static org.posthouse.webmail.MailTab.FIXTURE;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.posthouse.account.values.Ids;
import org.posthouse.cluster.change.AddressingCommand;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.directory.SendRight;
import org.posthouse.jmap.web.WebClient;
import org.posthouse.mail.Rights;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.testkit.SampleMessages;
import org.posthouse.testkit.Wait;

/// Whom a reply goes to, where it is written, and what it leaves behind.
class AnsweringBrowserTest {
    private static final WebClient ANN = WebClient.of(FIXTURE);
    private static final WebClient BOB = WebClient.of(FIXTURE);
    private static final String ALIAS = "sales-" + ANN.user();

    @AutoClose
    private static MailTab tab;

    private static Page page;

    @BeforeAll
    static void open() throws IOException {
        MailTab.assumeBrowser();
        FIXTURE.cluster.run(new Command.AddAlias(ALIAS, List.of(ANN.user())));
        FIXTURE.cluster.run(new AddressingCommand.SetDisplayName(ANN.user(), "Ann Lee"));
        FIXTURE.cluster.run(new AddressingCommand.SetDisplayName(BOB.user(), "Bob Ray"));
        tab = MailTab.of(ANN.user());
        page = tab.page;
    }

    @BeforeEach
    void startOver() {
        tab.startOver();
    }

    private static void receive(String subject, String recipients) {
        FIXTURE.add(
                ANN.user(),
                "From: Bob Ray <%s>\r\n%s\r\nMessage-ID: <%s@x>\r\nSubject: %s\r\n\r\nCan you come on Friday?\r\n"
                        .formatted(BOB.user(), recipients, subject, subject));
        tab.openConversation(subject);
    }

    private static Locator chips(String field) {
        return page.locator(".recipients:has(#%s-field) .chip bdi".formatted(field));
    }

    private static JsonNode drafts(String subject) {
        return ANN.call("Email/query", "'filter':{'hasKeyword':'$draft','subject':'%s'}".formatted(subject))
                .get("ids");
    }

    @Test
    void aReplyToAllLeavesOutEveryAddressOfTheReader() {
        String own = "To: %s\r\nCc: %s"
                .formatted(
                        ALIAS.replace("@", "+fair@"),
                        ANN.user().replace("@", "+shop@").toUpperCase(Locale.ROOT));
        receive("Fair", own + ", mia+fair@partner.example");
        tab.button("Reply all").click();
        assertThat(page.locator(".chip bdi")).hasText(new String[] {BOB.user(), "mia+fair@partner.example"});
        tab.leave("Save and close");

        receive("Private", "To: " + ALIAS.replace("@", "+fair@"));
        assertThat(page.locator(".answers button")).hasText(new String[] {"Reply", "Forward"});
        tab.button("Reply").click();
        assertThat(page.locator("#from-field option:checked")).hasText(ALIAS);
        tab.leave("Save and close");
    }

    private static Locator chip(String address) {
        return page.locator(".chip[data-address='%s']".formatted(address));
    }

    @Test
    void recipientsAreNamedEditedAndMoved() throws IOException {
        String stranger = "bob@elsewhere.example";
        receive("Chips", "Reply-To: Bob Ray <%s>, %s, \"Okafor, Mia\" <mia@x.example>".formatted(stranger, BOB.user()));
        tab.button("Reply").click();
        assertThat(page.locator(".chip-name")).hasText(new String[] {"Bob Ray", "Bob Ray", "Mia Okafor"});
        assertThat(page.locator(".chip-address")).hasText(new String[] {stranger, "mia@x.example"});

        chip(stranger).hover();
        page.mouse().down();
        page.locator("#to-field").hover();
        page.locator("#bcc-field").hover();
        page.locator("#bcc-field").hover();
        page.mouse().up();
        assertThat(chips("bcc")).hasText(new String[] {stranger});
        chip("mia@x.example").dragTo(chip(BOB.user()), new Locator.DragToOptions().setTargetPosition(5, 10));
        assertThat(chips("to")).hasText(new String[] {"mia@x.example", BOB.user()});

        page.locator("#to-field").focus();
        tab.press("ArrowLeft", "Shift+ArrowLeft");
        assertThat(chips("to")).hasText(new String[] {BOB.user(), "mia@x.example"});
        tab.press("ArrowRight", "Alt+ArrowDown", "F2");
        page.keyboard().insertText("typo");
        tab.press("Escape", "Enter");
        tab.inspect("chips-menu");
        tab.button("Edit the address").click();
        page.keyboard().insertText("mia@y.example");
        tab.inspect("chips-editing");
        tab.press("Enter");
        assertThat(chips("cc")).hasText(new String[] {"mia@y.example"});
        chip(stranger).locator(".person").click();
        tab.button("Move to “Cc”").click();
        assertThat(chips("cc")).hasText(new String[] {"mia@y.example", stranger});
        tab.press("Delete");

        tab.leave("Save and close");
        JsonNode draft = ANN.call("Email/get", "'ids':" + drafts("Chips")).at("/list/0");
        assertThat(draft.get("to").findValuesAsText("email")).containsExactly(BOB.user());
        assertThat(draft.get("cc")).hasToString("[{\"name\":\"Okafor, Mia\",\"email\":\"mia@y.example\"}]");
        assertThat(draft.get("bcc")).isEmpty();
    }

    @Test
    void aReplyIsWrittenBelowItsConversation() throws IOException {
        receive("Other", "To: " + ANN.user());
        receive("Friday", "To: " + ANN.user());
        Locator question = page.locator(".message .body").first();
        tab.press("r");
        assertThat(page.locator(".reading .composer .formatted")).isFocused();
        page.keyboard().insertText("Yes, gladly.");
        tab.press("ArrowLeft");
        assertThat(question).isInViewport();
        assertThat(tab.text().locator("blockquote")).isHidden();
        assertThat(tab.row("Friday").locator(".draft")).isVisible();
        assertThat(page.locator(".message")).hasCount(1);
        tab.inspect("reply-in-place");

        tab.button("Larger window").click();
        assertThat(question).isHidden();
        assertThat(tab.text().locator("blockquote")).isVisible();
        page.keyboard().insertText(", at");
        tab.button("Smaller window").click();
        assertThat(question).isVisible();
        page.keyboard().insertText(" ten");
        tab.button("Quoted text").click();
        assertThat(tab.text().locator("blockquote")).isVisible();

        tab.openConversation("Other");
        assertThat(page.locator(".composer.small")).containsText("Yes, gladly, at ten.");
        tab.leave("Save and close");
        tab.button("Reply").click();
        tab.text().waitFor();
        tab.openConversation("Friday");
        assertThat(page.locator(".composer")).hasCount(0);

        page.locator(".unsent .sender").click();
        tab.button("Edit the draft").click();
        assertThat(page.locator(".reading .composer")).containsText("at ten.");
        assertThat(page.locator(".message")).hasCount(1);
        tab.leave("Send");
        assertThat(page.locator(".message:not(.unsent)").last()).containsText("at ten.");
        assertThat(page.locator(".message")).hasCount(2);
    }

    @Test
    void onAPhoneALongReplyKeepsItsButtonsAndItsLastLineInView() throws IOException {
        receive("Phone", "To: " + ANN.user());
        page.setViewportSize(MailTab.PHONE_WIDTH, 450); // what a keyboard leaves
        tab.button("Reply").click();
        assertThat(tab.text()).isFocused();
        for (int line = 1; line <= 15; line++) {
            tab.press("Enter");
            page.keyboard().insertText("Line " + line);
        }
        assertThat(tab.button("Send")).isInViewport();
        var last = box(tab.text().getByText("Line 15"));
        assertThat(last.y + last.height / 2).isBetween(0.0, box(page.locator(".composer-tools")).y);
        tab.button("Back to the list").click();
        assertThat(page.locator(".composer")).hasCount(0);
        assertThat(drafts("Phone")).hasSize(1);
    }

    private static void expectUncovered(Locator element) {
        page.waitForCondition(() -> (boolean) element.evaluate("""
                element => {
                  const {x, y, width, height} = element.getBoundingClientRect();
                  return [y + 2, y + height - 2]
                    .every(at => element.contains(document.elementFromPoint(x + width / 2, at)));
                }"""));
    }

    @Test
    void belowALongConversationFilesAndErrorsShowAboveTheButtons() throws IOException {
        FIXTURE.add(ANN.user(), "From: %s\r\nSubject: Saga\r\n\r\n%s".formatted(BOB.user(), "More\r\n".repeat(80)));
        tab.openConversation("Saga");
        for (int width : List.of(MailTab.DESK_WIDTH, MailTab.PHONE_WIDTH)) {
            page.setViewportSize(width, MailTab.HEIGHT);
            tab.button("Reply").click();
            page.setInputFiles(".composer-foot [type=file]", Path.of("package.json"));
            expectUncovered(page.locator(".composer .file"));
            page.fill("#to-field", "nobody@example.org,");
            tab.button("Send").click();
            expectUncovered(tab.withText(".composer .problem", "nobody@example.org"));
            expectUncovered(page.locator(".composer .file"));
            tab.inspect("reply-refused-" + width);
            tab.leave("Save and close");
        }
    }

    @Test
    void anotherKindOfAnswerKeepsWhatIsWritten() throws IOException {
        FIXTURE.add(ANN.user(), """
                From: %s
                Cc: mia@x.example
                Message-ID: <menu@x>
                Subject: Menu
                Content-Type: multipart/mixed; boundary=b

                --b

                Soup or salad?
                --b
                Content-Disposition: attachment; filename=menu.txt

                Soup
                --b--
                """.formatted(BOB.user()).replace("\n", "\r\n"));
        tab.openConversation("Menu");
        Locator files = page.locator(".composer .file");
        tab.button("Reply").click();
        assertThat(tab.text()).isFocused();
        page.keyboard().insertText("Soup,");
        page.fill("#to-field", "joe@x.example,");
        page.setInputFiles(".composer-foot [type=file]", Path.of("package.json"));
        tab.button("Reply all").click();
        assertThat(chips("cc")).hasText(new String[] {"mia@x.example"});
        page.keyboard().insertText(" please");
        tab.inspect("reply-switched");

        tab.button("Forward").click();
        assertThat(page.locator("#subject-field")).hasValue("Fwd: Menu");
        assertThat(page.locator(".chip bdi")).hasText(new String[] {"joe@x.example"});
        assertThat(files).containsText(new String[] {"package.json", "menu.txt"});
        assertThat(tab.text()).hasText(Pattern.compile("^Soup,.please-+ Forwarded.*salad\\?$"));
        tab.inspect("forward-switched");

        tab.button("Formatting").click();
        tab.button("Smaller window").click();
        tab.click(".message", "Reply");
        assertThat(page.locator(".inline textarea"))
                .hasValue(Pattern.compile("^Soup,.please\\s+On .* wrote:\\n> Soup or salad\\?\\n$"));
        assertThat(files).hasCount(1);
        tab.leave("Save and close");
        JsonNode saved = ANN.call("Email/get", "'ids':" + drafts("Menu")).get("list");
        assertThat(saved).hasSize(1);
        assertThat(saved.at("/0/to").findValuesAsText("email")).containsExactly("joe@x.example", BOB.user());
        assertThat(saved.at("/0/inReplyTo/0").asText()).isEqualTo("menu@x");
    }

    @Test
    void anAnswerInsideTheQuoteOutlastsAChangeOfKind() {
        receive("Between", "To: " + ANN.user());
        tab.button("Reply").click();
        tab.button("Quoted text").click();
        tab.text().getByText("on Friday?").click();
        page.keyboard().insertText("Gladly");
        tab.button("Forward").click();
        assertThat(tab.text()).containsText(Pattern.compile("Gladly.*Forwarded.*Can you come on Friday"));
        tab.leave("Save and close");
    }

    private static JsonNode keywords(String id) {
        return ANN.call("Email/get", "'ids':['%s']".formatted(id)).at("/list/0/keywords");
    }

    @Test
    void aTeamsMailIsNotAnsweredByAReplyThatWasCancelled() throws IOException {
        WebClient eva = WebClient.of(FIXTURE);
        String team = "desk." + eva.user();
        FIXTURE.cluster.run(
                new AddressingCommand.AddTeamMailbox(team, Optional.empty(), 0, "", List.of(eva.user()), SendRight.AS));
        FIXTURE.add(team, "From: %s\r\nTo: %s\r\nSubject: Quote\r\n\r\nHow much?\r\n".formatted(BOB.user(), team));
        long inbox = FIXTURE.store.mailbox(team, "INBOX").orElseThrow().id();
        var grant = new Action.SetAcl(inbox, eva.user(), Action.Change.REPLACE, Rights.ALL);
        var _ = FIXTURE.store.execute(CommandId.NONE, grant, Wait.PATIENCE);
        try (MailTab member = MailTab.of(eva.user())) {
            Locator teamInbox = member.find("a[data-account='%s']".formatted(Ids.account(team)))
                    .first();
            teamInbox.click();
            member.openConversation("Quote");
            member.button("Reply").click();
            member.text().fill("Tomorrow");
            member.button("Send later").click();
            member.withText("dialog button", "Tomorrow morning").click();
            member.withText(".tree a", "Scheduled").click();
            member.openConversation("Re: Quote");
            member.button("Cancel and edit").click();
            member.text().waitFor();
            member.button("Discard the draft").click();
            member.leave("Delete");
            member.page.reload();
            teamInbox.click();
            member.row("Quote").waitFor();
            assertThat(member.row("Quote").locator(".mark")).hasCount(0);

            member.undoSeconds(1);
            member.openConversation("Quote");
            member.button("Reply").click();
            member.text().fill("Ten euros");
            member.leave("Send");
            assertThat(member.row("Quote").locator(".mark")).hasText("Answered");
        }
    }

    @Test
    void mailCountsAsAnsweredOnceTheAnswerHasLeft() {
        receive("Order", "To: " + ANN.user());
        String id = page.locator(".message").getAttribute("data-email");
        tab.button("Reply").click();
        tab.text().fill("Tomorrow");
        tab.button("Send later").click();
        tab.withText("dialog button", "Tomorrow morning").click();
        page.locator(".message.waiting").waitFor();
        page.reload();
        tab.button("Cancel and edit").click();
        tab.text().waitFor();
        assertThat(keywords(id).has("$answered")).isFalse();
        tab.undoSeconds(1);
        tab.leave("Send");
        Wait.until("it is marked", () -> keywords(id).has("$answered"));

        tab.undoSeconds(600);
        page.locator(".message .sender").first().click();
        tab.click("[data-email='%s']".formatted(id), "Forward");
        page.fill("#to-field", BOB.user());
        tab.leave("Send");
        // Another program forwards it meanwhile.
        assertThat(keywords(id).has("$forwarded")).isFalse();
        ANN.call("Email/set", "'update':{'%s':{'keywords/$forwarded':true}}".formatted(id));
        tab.button("Undo").click();
        tab.button("Discard the draft").click();
        tab.leave("Delete");
        assertThat(keywords(id).has("$forwarded")).isTrue();
    }

    @Test
    void anAnswerThatSaysNothingLeavesNoDraft() {
        FIXTURE.add(ANN.user(), SampleMessages.read("outlook", ANN.user()));
        tab.openConversation("Budget 2027");
        // The frame grows as it loads, and moves the buttons below it.
        tab.await(".thread iframe.mail:not([aria-busy])");
        for (String how : List.of("Reply", "Forward")) {
            tab.button(how).click();
            tab.text().waitFor();
            tab.leave("Save and close");
            assertThat(drafts("Budget")).as(how).isEmpty();

            tab.button(how).click();
            tab.text().locator("> div").first().click();
            for (String key : List.of("ArrowLeft", "Backspace", "Control+b", "Control+b")) {
                page.keyboard().press(key);
            }
            tab.leave("Save and close");
            assertThat(drafts("Budget")).as(how + " with idle keys").isEmpty();
        }

        tab.button("Reply").click();
        assertThat(tab.text()).isFocused();
        page.keyboard().press("x");
        tab.withText(".saved", "Draft saved").waitFor();
        page.keyboard().press("Backspace");
        tab.leave("Save and close");
        assertThat(drafts("Budget")).as("taken back").isEmpty();

        tab.button("Reply").click();
        assertThat(tab.text()).isFocused();
        page.keyboard().press("x");
        tab.leave("Save and close");
        assertThat(drafts("Budget")).hasSize(1);
    }
}
