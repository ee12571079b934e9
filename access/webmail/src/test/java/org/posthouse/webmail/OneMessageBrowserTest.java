package org.posthouse.webmail;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// One message of a conversation, and the list without conversations.
class OneMessageBrowserTest {
    private final FilledInbox inbox = new FilledInbox();

    private MailTab open(int count) throws IOException {
        for (int n = 1; n <= count; n++) {
            inbox.add("Harbour", "Answer " + n + ".");
        }
        return inbox.open();
    }

    private static Locator message(MailTab tab, int number) {
        return tab.withText(".message", "Answer " + number + ".");
    }

    private static void choose(MailTab tab, int number, String action) {
        message(tab, number).getByLabel("More actions").click();
        tab.withText("dialog button", action).click();
    }

    @Test
    void oneIsMarkedMovedAndDeletedAlone() throws IOException {
        try (MailTab tab = open(3)) {
            tab.openConversation("Harbour");
            inbox.awaitMatches("{'notKeyword':'$seen'}", 0);
            choose(tab, 1, "Flag");
            choose(tab, 1, "Mark as unread");
            assertThat(message(tab, 1).locator(".mark")).hasCount(2);
            inbox.awaitMatches("{'hasKeyword':'$flagged'}", 1);
            inbox.awaitMatches("{'notKeyword':'$seen'}", 1);
            choose(tab, 2, "Archive");
            assertThat(message(tab, 2).locator(".tag")).hasText("Archive");
            inbox.awaitIn("archive", 1);
            tab.inspect("message-marks");
            choose(tab, 2, "Delete");
            assertThat(message(tab, 2)).hasCount(0);
            inbox.awaitIn("archive", 0);
            tab.page.keyboard().press("z");
            assertThat(message(tab, 2)).hasCount(1);
            choose(tab, 3, "Move to a folder");
            tab.withText("dialog button", "Trash").click();
            inbox.awaitIn("inbox", 1);
            message(tab, 1).getByLabel("More actions").click();
            tab.page.locator("dialog").waitFor();
            tab.inspect("message-menu");
            tab.button("Delete").click();
            assertThat(tab.page.locator(".row, .thread")).hasCount(0);
        }
    }

    @Test
    void aKeyDoesNotOvertakeTheClickBeforeIt() throws IOException {
        inbox.add("Ferry", "Another conversation.");
        try (MailTab tab = open(1)) {
            tab.openConversation("Harbour");
            message(tab, 1).waitFor();
            tab.page.evaluate("""
                    () => {
                      document.querySelector('[data-command=selectAll]').click();
                      document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'e', bubbles: true}));
                    }""");
            inbox.awaitIn("archive", 2);
        }
    }

    @Test
    void withoutConversationsEachMessageIsARow() throws IOException {
        try (MailTab tab = open(70)) {
            tab.withText(".side-foot a", "Settings").click();
            Locator grouping = tab.page.getByLabel("Group messages into conversations");
            grouping.uncheck();
            tab.inspect("conversations-off");
            tab.openFolder("Inbox");
            tab.withText(".row > a", "Answer 69.").click();
            inbox.awaitMatches("{'hasKeyword':'$seen'}", 1);
            tab.page.reload();
            assertThat(tab.page.locator(".message .body")).hasText("Answer 69.");
            tab.page.keyboard().press("#");
            assertThat(tab.page.locator(".message .body")).hasText("Answer 68.");
            inbox.awaitIn("trash", 1);
            tab.page.getByLabel("Select all").check();
            tab.page.keyboard().press("e");
            assertThat(tab.page.locator(".toast").last()).containsText("69 messages moved to Archive.");
            inbox.awaitIn("archive", 69);

            tab.withText(".side-foot a", "Settings").click();
            grouping.check();
            tab.openFolder("Archive");
            assertThat(tab.page.locator(".row .count")).hasText("69");
        }
    }
}
