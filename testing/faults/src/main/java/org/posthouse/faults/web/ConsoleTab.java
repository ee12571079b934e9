package org.posthouse.faults.web;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.posthouse.http.Totp;
import org.posthouse.testkit.browser.BrowserTab;
import org.posthouse.testkit.browser.BrowserTab.Look;
import org.posthouse.testkit.browser.LocalBrowser;

/// The console and people's own pages in Chromium, used as a person would: by labels and visible words.
final class ConsoleTab extends BrowserTab {
    private static final String AUTHENTICATOR = """
            {"options": {"protocol": "ctap2", "transport": "internal", "hasResidentKey": true,
             "hasUserVerification": true, "isUserVerified": true}}""";
    private static final String TIMED_FETCH = """
            async path => {
                const begun = performance.now();
                const response = await fetch(path);
                await response.text();
                if (!response.ok) throw new Error(path + ' answers ' + response.status);
                return Math.round(performance.now() - begun);
            }""";

    interface Use {
        void of(ConsoleTab tab) throws IOException;
    }

    private ConsoleTab(Page page, List<String> complaints) {
        super(page, complaints);
        page.onDialog(Dialog::accept);
    }

    /// Starts the browser, and ends it afterwards.
    ///
    /// @return the complaints of all its tabs
    static List<String> use(String site, Use use) throws IOException {
        // A sample cluster signs its own certificates.
        var options = new Browser.NewContextOptions().setBaseURL(site).setIgnoreHTTPSErrors(true);
        List<String> complaints = new ArrayList<>();
        try (LocalBrowser chromium = LocalBrowser.chromium()) {
            use.of(new ConsoleTab(chromium.window(options), complaints));
            return complaints;
        } catch (PlaywrightException | AssertionError e) {
            throw new IOException(e.getMessage().replaceAll("\\s+", " ") + "; complaints: " + complaints, e);
        }
    }

    /// It ends with the browser. Closing a tab that is on its way to another page may never return.
    ConsoleTab anotherTab() {
        return new ConsoleTab(page.context().newPage(), complaints);
    }

    /// @param label how the field's label begins
    void type(String label, String text) {
        Locator field = page.getByLabel(Pattern.compile("^\\s*" + label)).first();
        field.fill(text);
        if (field.getAttribute("data-suggest") != null) {
            field.blur(); // Suggestions would cover what is clicked next.
        }
    }

    void choose(String label, String option) {
        page.getByLabel(label).selectOption(option);
    }

    void tick(String label) {
        page.getByLabel(label).check();
    }

    /// Opens the first link with these words in the page's content.
    void follow(String words) {
        open(find("main a").getByText(words).first().getAttribute("href"));
    }

    void upload(String name, byte[] content) {
        find("input[type=file]").setInputFiles(new FilePayload(name, "text/csv", content));
    }

    /// Presses Enter on a button or summary, so that all this also works without a mouse.
    void press(String label) {
        page.waitForLoadState();
        find("button:not(.htmx-added *), summary") // htmx has yet to take over a form that it just added
                .and(page.getByText(label, new Page.GetByTextOptions().setExact(true)))
                .first()
                .press("Enter");
    }

    /// Presses a form's button, and returns as soon as the server has accepted the form.
    void post(String button) {
        Response response = page.waitForResponse(each -> each.request().method().equals("POST"), () -> press(button));
        if (!response.ok()) {
            throw new PlaywrightException("'" + button + "' on " + page.url() + ": " + response.text());
        }
    }

    /// The same, and waits for the page that follows.
    void submit(String button) {
        page.waitForLoadState();
        page.evaluate("document.querySelector('main').dataset.left = 'yes'");
        post(button);
        await("main:not([data-left])");
        page.waitForLoadState();
    }

    /// Fills in a form and submits it.
    ///
    /// @param fields labels and values in turn
    void send(String button, String... fields) {
        for (int i = 0; i < fields.length; i += 2) {
            type(fields[i], fields[i + 1]);
        }
        submit(button);
    }

    void signIn(String user, String password) {
        open("/sign-in");
        send("Sign in", "Mail address", user, "Password", password);
    }

    /// @param link what `posthouse console` has printed
    void signInBy(String link) {
        open(link.strip());
        submit("Sign in");
    }

    /// Ends on the page with the recovery codes.
    Totp turnOnSecondFactor(String password) {
        open("/account/second-factor");
        inspect("account-second-factor", Look.DESK_DARK);
        Totp key = new Totp(read(".secret").replace(" ", ""));
        send("Turn on", "Your password", password, "Code", key.code(System.currentTimeMillis()));
        return key;
    }

    /// The present code may be used up.
    void typeNextCode(Totp key) {
        type("Code", key.code(System.currentTimeMillis() + 30_000));
    }

    /// Gives the browser a device that makes and keeps passkeys.
    void addAuthenticator() {
        CDPSession devTools = page.context().newCDPSession(page);
        devTools.send("WebAuthn.enable");
        devTools.send(
                "WebAuthn.addVirtualAuthenticator",
                JsonParser.parseString(AUTHENTICATOR).getAsJsonObject());
    }

    String url() {
        return page.url();
    }

    /// Waits for words, without loading the page again.
    void sees(String words) {
        await(find("main").getByText(words), words);
    }

    boolean has(String selector) {
        return find(selector).count() > 0;
    }

    String download(String link) throws IOException {
        return Files.readString(downloadFile(link));
    }

    Path downloadFile(String link) {
        return page.waitForDownload(() -> page.getByText(link).click()).path();
    }

    /// Makes the page believe that another version of the server has sent it.
    void pretendVersion(String version) {
        page.evaluate("version => { root.dataset.version = version; connect(); }", version);
    }

    /// Where the menu and the tabs lead.
    List<String> navigation() {
        List<?> links =
                (List<?>) find("nav:not(.pager) a").evaluateAll("all => all.map(link => link.pathname + link.search)");
        return links.stream().map(String::valueOf).toList();
    }

    @Override
    public void inspect(String name, Look... usual) {
        page.waitForLoadState();
        super.inspect(name, usual);
    }

    /// Spares axe-core, unless all pages are inspected.
    void inspectUnlessQuick(String name) {
        if (inspectsAll()) {
            inspect(name);
        } else {
            expectNoMarkup(name);
        }
    }

    /// From the request to the page's last byte.
    int millis(String path) {
        return ((Number) page.evaluate(TIMED_FETCH, path)).intValue();
    }
}
