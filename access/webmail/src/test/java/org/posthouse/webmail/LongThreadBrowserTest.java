package org.posthouse.webmail;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// A long conversation opens at what is new.
class LongThreadBrowserTest {
    private final FilledInbox inbox = new FilledInbox();

    @Test
    void itOpensAtTheFirstUnreadWithTheReadOnesGathered() throws IOException {
        for (int n = 1; n <= 24; n++) {
            inbox.add(FilledInbox.PETRA, "Harbour", ("<p>Answer " + n + ".</p>").repeat(12), n < 22);
        }
        try (MailTab tab = inbox.open()) {
            tab.openConversation("Harbour");
            Locator frames = tab.page.locator(".thread iframe:not([aria-busy])");
            assertThat(frames).hasCount(3);
            assertThat(frames.first().contentFrame().getByText("Answer 22.").first())
                    .isInViewport();
            assertThat(tab.page.locator(".message:visible")).hasCount(5);
            tab.inspect("long-thread");
            tab.button("Show 19 read messages").click();
            assertThat(tab.page.locator(".message:visible")).hasCount(24);
            assertThat(tab.page.locator(".sender").nth(1)).isFocused();

            inbox.awaitMatches("{'notKeyword':'$seen'}", 0);
            tab.page.setViewportSize(700, 320);
            tab.page.reload();
            assertThat(frames.contentFrame().getByText("Answer 24.").first()).isInViewport();
        }
    }
}
