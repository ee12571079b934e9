package org.posthouse.faults.web;

import static org.posthouse.faults.web.WebmailTab.row;

import java.io.IOException;
import java.util.List;
import org.posthouse.faults.web.Chromium.Look;
import org.posthouse.testkit.Wait;

/// What must work in any browser: signing in at `/`, reading, a shortcut, a formatted reply, searching and filing.
///
/// @param user who has the sample mail, and no role
record WebmailMainPath(WebmailTab tab, WebmailErrands errands, String user, String password) {
    private static final String TEXT = "Thank you, the beams stay.";

    void run() throws IOException {
        Chromium browser = tab.browser();
        browser.wear(Look.DESK_LIGHT);
        browser.open("/");
        browser.type("Mail address", user);
        browser.type("Password", password);
        browser.press("Sign in");
        tab.await(".reading .blank");
        read();
        reply();
        file();
        new WebmailCalendar(tab, errands).addAndDrag();
        browser.open("/");
        tab.await(".reading .blank");
        tab.click("Sign out");
        tab.await(".sign-in");
        browser.open("/account");
        tab.report().expect(tab.page().url().endsWith("/sign-in"), "signing out leaves no session behind");
    }

    private void read() throws IOException {
        tab.openConversation("Building with timber");
        tab.page()
                .frameLocator(".thread iframe")
                .getByText("Cold air is dry air")
                .click();
        tab.press("s");
        tab.await(row("Building with timber") + " [aria-pressed=true]");
        tab.inspect("firefox-newsletter");
    }

    private void reply() throws IOException {
        tab.openConversation("Floor plan");
        tab.click("Reply");
        tab.await(".composer .formatted:focus");
        tab.press("Control+b");
        tab.page().keyboard().type(TEXT);
        tab.inspect("firefox-reply");
        errands.send();
        Wait.until("the reply arrives in bold", () -> errands.arrived("Re: Floor plan").stream()
                .anyMatch(message ->
                        message.contains(user) && message.replace("=\r\n", "").contains("<b>Thank you")));
        tab.await(row("Floor plan") + " .mark.reply");
    }

    private void file() throws IOException {
        tab.type("Search mail", "from:site@harbour.example");
        tab.await(".row:first-child .subject:text-is('Site report 32')");
        tab.field("Select all").check();
        tab.sees("32 selected");
        tab.inspect("firefox-selection");
        tab.click(".list-head", "Archive");
        tab.await(".row:first-child .tag:text-is('Archive')");
        Wait.until("all are archived", () -> errands.messages(user, "INBOX", "Site report")
                .isEmpty());
        List<?> errors = tab.errorsShown();
        tab.report().expect(errors.isEmpty(), "the page showed no error: %s", errors);
    }
}
