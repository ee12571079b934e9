package org.posthouse.webmail;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.webmail.MailTab.FIXTURE;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.jmap.web.OwnWeb;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.Wait;

/// The worker in a Chromium that calls itself Safari, with a push service of the test's own.
class SafariPushBrowserTest {
    private static final List<String> AS_SAFARI = List.of(
            "--user-agent=Mozilla/5.0 (Macintosh) AppleWebKit/605.1.15 Version/26.0 Safari/605.1.15",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost",
            "--no-proxy-server",
            "--disable-gpu");

    private final Queue<String> pushes = new ConcurrentLinkedQueue<>();
    private BrowserPushes device;
    private Page page;

    @Test
    void eachPushShowsSomething(@TempDir Path folder) throws IOException, GeneralSecurityException {
        String user = FIXTURE.user();
        var options = new BrowserType.LaunchOptions()
                .setExecutablePath(Installed.CHROMIUM)
                .setArgs(AS_SAFARI);
        try (MailTab tab = MailTab.open(user);
                Browser safari = tab.page.context().browser().browserType().launch(options);
                OwnWeb service = OwnWeb.secure(folder, "127.0.0.1", exchange -> {
                    pushes.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                    OwnWeb.answer(exchange, 201, new byte[0]);
                })) {
            FIXTURE.pushes.allowOnly(service);
            page = safari.newPage(
                    new Browser.NewPageOptions().setLocale("en-GB").setPermissions(List.of("notifications")));
            page.setDefaultTimeout((double) Wait.PATIENCE.toMillis());
            page.context().addCookies(tab.page.context().cookies());
            page.navigate(FIXTURE.uri("/mail/#page=general").toString());
            device = new BrowserPushes(page, service);
            page.getByLabel("Notify me of new mail").check();
            assertThat(page.locator(".toast")).hasText("Notifications are on.");
            assertThat(deliver(next(pushes))).as("the verification").isEqualTo("Notifications are on.");

            page.navigate(FIXTURE.uri("/mail/api/me").toString());
            FIXTURE.add(user, "From: Jonas <jonas@partner.example>\r\nSubject: Hello\r\n\r\nText\r\n");
            String push = next(pushes);
            assertThat(deliver(push)).isEqualTo("Jonas");
            assertThat(deliver(push)).as("a repeated push").isIn("Jonas", "New mail");
            page.context().clearCookies();
            assertThat(deliver(push)).as("when the server refuses").isIn("Jonas", "New mail");
        } finally {
            FIXTURE.pushes.allowNone();
        }
    }

    private String next(Queue<String> queue) {
        page.waitForCondition(() -> !queue.isEmpty());
        return queue.remove();
    }

    /// Returns the title of the notification.
    private String deliver(String push) {
        device.deliver(push);
        return next(device.shown).split(": ")[0];
    }
}
