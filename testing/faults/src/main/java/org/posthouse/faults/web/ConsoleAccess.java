package org.posthouse.faults.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.posthouse.faults.web.ConsoleCampaign.MARKUP;
import static org.posthouse.faults.web.ConsoleCampaign.PASSWORD;
import static org.posthouse.faults.web.ConsoleCampaign.USER;

import java.io.IOException;
import org.posthouse.faults.Campaign;
import org.posthouse.faults.web.Chromium.Look;
import org.posthouse.http.Totp;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.RunningSample;

/// People's own pages, then roles, tokens and the audit log, with each form sent once. It begins and ends signed out.
record ConsoleAccess(RunningSample cluster, Chromium tab, ConsoleTour tour) {
    private static final String NEW_PASSWORD = PASSWORD + "-2";

    void run() throws IOException {
        signIn(PASSWORD);
        tab.type("Current password", PASSWORD);
        tab.type("New password", NEW_PASSWORD);
        tab.type("New password again", NEW_PASSWORD);
        tab.submit("Change password");
        ownMail(appPassword());
        secondFactor();
        tab.submit("Sign out");
        administer();
        tab.submit("Sign out");
    }

    private void signIn(String password) throws IOException {
        tab.open("/sign-in");
        tab.type("Mail address", USER);
        tab.type("Password", password);
        tab.submit("Sign in");
    }

    private String appPassword() throws IOException {
        tab.type("Device", MARKUP);
        tab.type("Your password", NEW_PASSWORD);
        tab.submit("Create app password");
        return tab.read(".secret");
    }

    private void ownMail(String appPassword) throws IOException {
        try (ImapClient imap = ImapClient.login(cluster.imap(1), USER, appPassword, Campaign.SAFE_LIMIT)) {
            String folder = "Old " + MARKUP;
            imap.command("CREATE \"" + folder + "\"");
            imap.append(folder, "", ("From: mia@example.org\r\nSubject: Plans\r\n\r\nHello\r\n").getBytes(UTF_8));
            imap.command("DELETE \"" + folder + "\"");
        }
        tab.open("/my/deleted?words=plans");
        tab.sees(MARKUP);
        tour.inspect("my-deleted", Look.DESK_LIGHT);
        tab.submit("Restore");
        tab.sees("1 message restored");

        ConsoleCampaign.deliver(cluster, USER, MARKUP + " jackpot");
        tab.open("/my/quarantine");
        tab.sees("jackpot");
        tour.inspect("my-quarantine", Look.DESK_LIGHT);

        tab.open("/my/forward");
        tab.type("Addresses", "user1, Nora <nora@elsewhere.example>");
        tab.type("Your password", NEW_PASSWORD);
        tab.submit("Forward my mail");
        tour.inspect("my-forward", Look.DESK_LIGHT);
        tab.submit("Stop forwarding");
    }

    private void secondFactor() throws IOException {
        tab.open("/account/second-factor");
        tour.inspect("account-second-factor", Look.DESK_DARK);
        Totp key = new Totp(tab.read(".secret").replace(" ", ""));
        tab.type("Your password", NEW_PASSWORD);
        tab.type("Code", key.code(System.currentTimeMillis()));
        tab.submit("Turn on");
        String recovery = tab.read(".secret");
        tour.inspect("account-recovery-codes", Look.DESK_LIGHT);

        tab.submit("Sign out");
        signIn(NEW_PASSWORD);
        tour.inspect("sign-in-code", Look.PHONE_LIGHT);
        tab.type("Code", key.code(System.currentTimeMillis() + 30_000)); // the present one may be used up
        tab.submit("Continue");
        tour.inspect("account", Look.DESK_LIGHT);
        tab.submit("Revoke");
        tab.type("Your password", NEW_PASSWORD);
        tab.type("Code", recovery);
        tab.submit("Turn off");
    }

    private void administer() throws IOException {
        tab.open(cluster.command("console").strip());
        tab.submit("Sign in");
        tab.open("/access/roles");
        tab.type("User", "nora");
        tab.submit("Grant");
        tab.type("Allowed networks", "127.0.0.0/8");
        tab.submit("Apply");
        tour.inspect("access-roles", Look.DESK_LIGHT);
        tab.submit("Confirm");
        tab.type("Allowed networks", "any");
        tab.submit("Apply");
        tab.submit("Revoke");

        tab.open("/access/tokens");
        tab.type("Name", "prometheus");
        tab.submit("Create token");
        String token = tab.read(".secret");
        tab.open("/access/tokens");
        tour.inspect("access-tokens", Look.DESK_LIGHT);
        tab.submit("Revoke");

        tab.open("/audit");
        tour.inspect("audit", Look.DESK_LIGHT);
        String csv = tab.download("Download CSV");
        tour.report()
                .expect(
                        csv.contains("token create") && !csv.contains(token) && !csv.contains(PASSWORD),
                        "the audit log has the changes and no secret");
    }
}
