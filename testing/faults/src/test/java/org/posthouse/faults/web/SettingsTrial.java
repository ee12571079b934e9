package org.posthouse.faults.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.RequestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.posthouse.http.Totp;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.Wait;
import org.posthouse.testkit.browser.BrowserTab.Look;
import org.posthouse.testkit.browser.WebmailTab;

/// Webmail's Security tab and out-of-office, and people's own pages in other languages, on a real node.
record SettingsTrial(RunningSample cluster, ConsoleTab browser, WebmailTab tab) {
    private static final String ANN = "ann@settings.example";
    private static final String TEAM = "info@settings.example";
    private static final String FIRST_PASSWORD = "lantern-harbor";
    private static final String PASSWORD = " päßword & more ";
    private static final String STRETCH = """
            root => {
              document.dir = 'rtl';
              const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
              while (texts.nextNode()) texts.currentNode.data += ' ' + texts.currentNode.data;
            }""";

    /// @param site by a name, which passkeys need
    void run(String site) throws IOException {

        cluster.type("settings set web-url " + site);
        cluster.type("settings set security-notices 5");
        cluster.type("domain add settings.example");
        cluster.type("user add " + ANN + " --password " + FIRST_PASSWORD);
        cluster.type("role grant " + ANN + " domain --domain settings.example");
        cluster.type("mailbox add " + TEAM + " --member " + ANN);
        browser.addAuthenticator();
        browser.open("/mail/#page=security");
        tab.field("Stay signed in").check();
        tab.signIn(ANN, FIRST_PASSWORD);
        password();
        passkey();
        authenticator();
        appPassword();
        revoke();
        nothingButWebmailIsOpen();
        tab.find(".security").evaluate(STRETCH);
        tab.inspect("security-stretched", Look.PHONE_LIGHT);
        tab.page.reload();
        outOfOffice();
        browser.open("/mail/");
        tab.row("Access").first().waitFor();
        otherLanguages();
    }

    private void password() throws IOException {
        tab.click("Change password");
        tab.type("Current password", "mistyped");
        tab.page.fill("[name=new]", PASSWORD);
        tab.type("New password again", PASSWORD);
        tab.click("Change password");
        tab.sees("The current password is wrong.");
        tab.inspect("password", Look.PHONE_DARK);
        tab.type("Current password", FIRST_PASSWORD);
        tab.awaitGone("dialog .problem:not(:empty)");

        // The page learns that its session has ended before the new cookie arrives.
        List<Route> held = new ArrayList<>();
        tab.page.route("**/security/password", held::add);
        tab.click("Change password");
        tab.page.waitForCondition(() -> !held.isEmpty());
        var old = tab.page.context().cookies();
        var answer =
                held.getFirst().fetch(new Route.FetchOptions().setHeaders(Map.of("Sec-Fetch-Site", "same-origin")));
        assertThat(answer.status()).as(answer.text()).isEqualTo(204);
        var renewed = tab.page.context().cookies();
        tab.page.context().addCookies(old);
        Object asking =
                tab.page.evaluate("setInterval(() => document.dispatchEvent(new Event('visibilitychange')), 500)");
        tab.page.waitForCondition(
                () -> (boolean) tab.page.evaluate("navigator.locks.query().then(all => all.pending.length > 0)"));
        tab.page.evaluate("id => clearInterval(id)", asking);
        tab.page.context().addCookies(renewed);
        held.getFirst().fulfill(new Route.FulfillOptions().setResponse(answer));
        tab.sees("Your password is changed.");
        tab.page.unrouteAll();

        tab.click("Set a second address");
        tab.type("Second address", ANN);
        confirm("Save the address");
        tab.sees("without this password");
        tab.click("Cancel");
    }

    private void passkey() throws IOException {
        tab.click("Add a passkey");
        tab.type("Name of the passkey", "<i>Laptop");
        confirm("Add a passkey");
        tab.sees("Your recovery codes");
        tab.inspect("recovery-codes", Look.PHONE_DARK);
        assertThat(secrets()).hasSize(8);
        tab.sees("<i>Laptop");
    }

    private void authenticator() throws IOException {
        tab.click("Turn on");
        Totp key = new Totp(browser.read("dialog code").replace(" ", ""));
        tab.inspect("authenticator", Look.PHONE_DARK);
        tab.type("Code", key.code(System.currentTimeMillis()));
        confirm("Turn on");
        List<String> first = secrets();
        tab.sees("For a new phone");
        tab.click("Replace the codes");
        confirm("Replace the codes");
        List<String> second = secrets();
        assertThat(second).doesNotContainAnyElementsOf(first);
        tab.click("Turn off");
        tab.type("Code or recovery code", second.getFirst());
        confirm("Turn off");
        tab.sees("Recovery codes left: 7");
    }

    private void appPassword() throws IOException {
        tab.click("Create app password");
        tab.type("Device or program", "Tablet");
        browser.press("Limit it to some protocols");
        tab.field("Read mail (IMAP)").check();
        confirm("Create app password");
        try (var imap = ImapClient.login(cluster.imapDoor(ANN), ANN, secrets().getFirst(), Wait.PATIENCE)) {
            imap.append("INBOX", "(\\Deleted)", "Subject: Minutes\r\n\r\n".getBytes(UTF_8));
            imap.select("INBOX");
            imap.command("EXPUNGE");
        }
        tab.await("li:has-text('Tablet'):has-text('IMAP')");
        assertThat(browser.download("Profile for iPhone")).contains(ANN);
        tab.inspect("security-devices", Look.PHONE_DARK);
        tab.find(".security h2").first().scrollIntoViewIfNeeded();
        tab.inspect("security", Look.PHONE_DARK);
    }

    private void revoke() throws IOException {
        tab.click("li:has-text('Tablet')", "Revoke");
        tab.click("dialog", "Revoke");
        tab.awaitGone(".security li:has-text('Tablet')");
        tab.click("li:has-text('Laptop')", "Revoke");
        confirm("Revoke");
        tab.awaitGone(".security li:has-text('Laptop')");
        assertThat(cluster.type("audit --who " + ANN))
                .contains("user password", "add a passkey", "set up a second factor", "revoke an app password");
    }

    private void nothingButWebmailIsOpen() {
        assertThat(tab.page.context().cookies())
                .filteredOn(cookie -> cookie.httpOnly)
                .singleElement()
                .satisfies(cookie -> {
                    assertThat(cookie.expires)
                            .as("it still outlasts the browser")
                            .isPositive();
                    var asConsole = RequestOptions.create().setHeader("Cookie", "__Host-session=" + cookie.value);
                    assertThat(tab.page.request().get("/people", asConsole).url())
                            .contains("/sign-in?");
                });
        var foreign = RequestOptions.create()
                .setHeader("Sec-Fetch-Site", "cross-site")
                .setData(Map.of());
        assertThat(tab.page
                        .request()
                        .post("/mail/api/security/second-factor/key", foreign)
                        .status())
                .isEqualTo(403);
    }

    private void outOfOffice() throws IOException {
        tab.follow("Out of office");
        tab.field("Mailbox").selectOption(TEAM);
        tab.field("Send automatic replies").check();
        tab.type("Message", "We are at the fair. Call Jonas.");
        tab.field("Senders outside your organisation").selectOption("other");
        tab.type("Message for outsiders", "We are closed today.");
        tab.click("Save");
        tab.sees("Automatic replies are on.");
        tab.page.reload();
        assertThat(tab.field("Send automatic replies").isChecked()).isFalse();
        tab.field("Mailbox").selectOption(TEAM);
        assertThat(tab.field("Message for outsiders").inputValue()).isEqualTo("We are closed today.");
        tab.inspect("out-of-office", Look.PHONE_DARK);
        cluster.type("mailbox set " + TEAM + " --send none");
        tab.click("Save");
        tab.sees("You may not do that here.");
    }

    private void otherLanguages() throws IOException {
        tab.page.navigate("about:blank");
        tab.page.setExtraHTTPHeaders(Map.of("Accept-Language", "tlh, de-CH;q=0.8"));
        browser.open(cluster.type("password-link create " + ANN).strip());
        for (String password : List.of("kurz", PASSWORD)) {
            browser.type("Neues Passwort", password);
            browser.type("Neues Passwort wiederholen", password);
            browser.press("Passwort festlegen");
            browser.sees(password.equals(PASSWORD) ? "Ihr Passwort ist festgelegt" : "muss 10 bis 1024 Zeichen");
        }
        browser.inspect("own-sign-in", Look.PHONE_DARK);
        browser.type("E-Mail-Adresse", ANN);
        browser.type("Passwort", PASSWORD);
        browser.submit("Anmelden");
        browser.await("html[lang=en] #menu");
        browser.open("/my/deleted?folder=posteingang");
        browser.await("tr:has-text('Minutes'):has-text('Posteingang')");
        for (String path : List.of(
                "/account/second-factor",
                "/account/ways",
                "/my/programs",
                "/my/forward",
                "/my/quarantine",
                "/my/deleted",
                "/my/activity",
                "/account")) {
            browser.open(path);
            browser.await("html[lang=de][dir=ltr]");
            browser.inspectUnlessQuick("own-" + path.substring(path.lastIndexOf('/') + 1));
        }
        tab.find("main").evaluate(STRETCH);
        browser.inspect("own-stretched", Look.PHONE_DARK);

        browser.open("/mail/#page=general");
        tab.type("E-Mail-Adresse", ANN);
        tab.type("Passwort", PASSWORD);
        tab.click("Anmelden");
        tab.field("Sprache").selectOption("fr");
        tab.follow("Sécurité");
        tab.sees("Changer le mot de passe");
        browser.openAfresh(cluster.type("password-link create " + ANN).strip());
        browser.sees("Définissez votre mot de passe");
    }

    private void confirm(String button) {
        tab.type("Your password", PASSWORD);
        tab.click("dialog", button);
    }

    private List<String> secrets() {
        List<String> shown = browser.read("dialog.editor code").lines().toList();
        tab.click("Done");
        return shown;
    }
}
