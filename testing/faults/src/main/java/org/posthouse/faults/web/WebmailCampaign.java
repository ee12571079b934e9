package org.posthouse.faults.web;

import static org.posthouse.faults.SampleMailbox.COLLEAGUE;
import static org.posthouse.faults.SampleMailbox.PUBLIC_FOLDER;
import static org.posthouse.faults.SampleMailbox.USER;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.posthouse.bench.Table;
import org.posthouse.faults.Campaign;
import org.posthouse.faults.FaultEvidence;
import org.posthouse.faults.SampleMailbox;
import org.posthouse.faults.web.Chromium.Look;
import org.posthouse.http.Totp;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningSample;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// A day of mail in a real browser. It names no class of Playwright, which packages leave out.
@Command(
        name = "webmail",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Chromium replies, forwards an attachment, finds an invoice, and writes while owners are killed."
                + " The page must show no error, keep the draft and send once. Every page must pass axe-core."
                + " Firefox then takes the main path.")
public final class WebmailCampaign extends Campaign {
    private static final String PASSWORD = ConsoleCampaign.PASSWORD;
    private static final String HELD = "You have won the jackpot";
    private static final String SPAM = "Watches at half price";
    private static final String FIREFOX_USER = "lena@example.org";
    private static final String CLEARING_USER = "noor@example.org";
    private static final List<String> USERS = List.of(USER, COLLEAGUE, FIREFOX_USER, CLEARING_USER);
    private static final Path FIREFOX = Path.of("/usr/bin/firefox-esr");
    private static final int LOADS = 5;
    private static final int FIRST_PAGE_MILLIS_GOAL = 1000;

    @Option(
            names = "--quick",
            description = "Only reply, forward, search, make a rule and share; kill no node, and check one page.")
    private boolean quick;

    @Option(names = "--sorting", description = "Only use views, labels and select all, time the list, and run Firefox.")
    private boolean onlySorting;

    @Option(names = "--clearing", description = "Only clear an inbox by keyboard, and time that and the first page.")
    private boolean onlyClearing;

    @Option(names = "--sharing", description = "Only use shared folders and a team mailbox.")
    private boolean onlySharing;

    @Option(names = "--writing", description = "Only write, undo sending and send later.")
    private boolean onlyWriting;

    @Option(names = "--reading", description = "Only accept an invitation, open wrapped mail, print, and show HTML.")
    private boolean onlyReading;

    @Option(names = "--calendar", description = "Only use the calendar, and time it with 10,000 events.")
    private boolean onlyCalendar;

    @Option(names = "--pictures", paramLabel = "FOLDER", description = "Save screenshots: desk and phone, both themes.")
    private Optional<Path> pictures = Optional.empty();

    @Option(names = "--looks", split = ",", paramLabel = "LOOK", description = "Only some of ${COMPLETION-CANDIDATES}.")
    private List<Look> looks = List.of(Look.values());

    @Option(names = "--messages", paramLabel = "N", description = "Apply a rule to a folder of N (default: 6000).")
    private int messages = 6000;

    private RunningSample cluster;
    private WebmailTab tab;

    /// As it was before its owner was killed; null while all nodes run.
    private ClusterStatus.VirtualServer killed;

    private int kills;

    @Override
    public String title() {
        return "the webmail in a browser";
    }

    @Override
    public boolean hasFault() {
        return !quick;
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(30);
    }

    @Override
    public RunningSample.Layout layout() {
        return new RunningSample.Layout(3, 2, 1, 1, Map.of());
    }

    @Override
    public Optional<String> missing() {
        return Installed.has(FIREFOX) ? new ConsoleCampaign().missing() : Optional.of("needs " + FIREFOX);
    }

    @Override
    public void run() throws IOException {
        cluster = start(layout());
        awaitSafe(cluster);
        cluster.command("settings", "set", "security-notices", "off");
        for (String user : USERS) {
            command("user add " + user + " --password " + PASSWORD + " --virtual-server vs1 --quota 2G");
        }
        try (ImapClient imap = imap(USER)) {
            SampleMailbox.fill(imap);
            if (!quick) {
                command("folder create " + PUBLIC_FOLDER + " --server vs1");
                command("folder grant " + PUBLIC_FOLDER + " anyone author");
                SampleMailbox.fillPublic(imap, "Public/" + PUBLIC_FOLDER);
            }
        }
        int port = cluster.await(
                        "the front end offers HTTPS",
                        SAFE_LIMIT,
                        now -> now.frontEnds().getFirst().ports().containsKey("https"))
                .frontEnds()
                .getFirst()
                .ports()
                .get("https");
        String site = "https://127.0.0.1:" + port;
        Chromium.run(Installed.CHROMIUM, Installed.node().orElseThrow(), site, this::browse);
        if (!onlySharing && !onlyWriting && !onlyReading && !onlyClearing) {
            Chromium.runFirefox(FIREFOX, Installed.node().orElseThrow(), site, this::browseInFirefox);
        }
        // Other campaigns may follow on this cluster.
        for (String user : USERS) {
            command("user remove " + user + " --delete-now");
        }
    }

    private void browseInFirefox(Chromium firefox) throws IOException {
        try (ImapClient imap = imap(FIREFOX_USER)) {
            SampleMailbox.fill(imap);
        }
        tab = new WebmailTab(firefox, report(), pictures, quick ? List.of() : List.of(Look.DESK_LIGHT));
        var path = new WebmailMainPath(tab, new WebmailErrands(tab, this::imap), FIREFOX_USER, PASSWORD);
        tab.attempt("firefox", path::run);
        report().expect(firefox.complaints().isEmpty(), "no script fails in Firefox: %s", firefox.complaints());
    }

    private void browse(Chromium browser) throws IOException {
        tab = new WebmailTab(browser, report(), pictures, quick ? List.of() : looks);
        WebmailErrands errands = new WebmailErrands(tab, this::imap);
        WebmailRules rules = new WebmailRules(tab, errands, cluster);
        browser.wear(Look.DESK_LIGHT);
        browser.open("/mail/");
        tab.await(".sign-in");
        tab.inspect("sign-in");
        tab.signIn(USER, PASSWORD);
        tab.await(".reading .blank");
        tab.inspect("inbox");
        WebmailSharing sharing = new WebmailSharing(tab, errands, cluster);
        WebmailSorting sorting = new WebmailSorting(tab, errands);
        if (onlySorting) {
            basics(errands);
            tab.attempt("first-page", this::timeFirstPage);
            tab.attempt("views-and-labels", sorting::viewsAndLabels);
            longLists(sorting);
        } else if (onlyClearing) {
            tab.openConversation("Floor plan");
            tab.inspect("conversation");
            tab.attempt("first-page", this::timeFirstPage);
            clear(errands);
        } else if (onlySharing) {
            share(sharing);
        } else if (onlyCalendar) {
            calendar(new WebmailCalendar(tab, errands));
        } else if (onlyWriting) {
            basics(errands);
            write(errands);
        } else if (onlyReading) {
            read(new WebmailReading(tab, errands));
            tab.attempt("read", new WebmailTour(tab, errands)::read);
            tab.attempt("html", this::htmlMail);
        } else if (quick) {
            basics(errands);
            tab.attempt("rule", () -> rules.fromMessage(() -> {}));
            tab.openConversation("Floor plan");
            tab.inspect("conversation", List.of(Look.DESK_DARK));
            share(sharing);
            report().figure("replied, forwarded, searched, made a rule and shared");
        } else {
            basics(errands);
            tab.attempt("first-page", this::timeFirstPage);
            tab.attempt("views-and-labels", sorting::viewsAndLabels);
            write(errands);
            tour(new WebmailTour(tab, errands));
            read(new WebmailReading(tab, errands));
            rules(rules);
            share(sharing);
            longLists(sorting);
            calendar(new WebmailCalendar(tab, errands));
            clear(errands);
            tab.attempt("second-factor", this::secondFactor);
        }
        report().expect(
                        browser.complaints().isEmpty(),
                        "no script fails or breaks the content policy: %s",
                        browser.complaints());
    }

    private void basics(WebmailErrands errands) throws IOException {
        tab.attempt("reply", errands::reply);
        tab.attempt("forward", errands::forward);
        tab.attempt("search", errands::findInvoice);
    }

    private void write(WebmailErrands errands) throws IOException {
        WebmailWriting writing = new WebmailWriting(tab, errands);
        attemptWithKills("failover", 2, () -> errands.writeThrough(this::killOwner, this::killOwner));
        revive();
        attemptWithKills("undo-send", 1, () -> writing.undoAndSend(this::killOwner));
        revive();
        attemptWithKills("send-later", 1, () -> writing.sendLater(this::killOwner));
        revive();
    }

    private void clear(WebmailErrands errands) throws IOException {
        WebmailClearing clearing = new WebmailClearing(tab, errands, CLEARING_USER);
        clearing.fill();
        changeUser(CLEARING_USER);
        attemptWithKills("clearing", 1, () -> clearing.clear(this::killOwner));
        revive();
        changeUser(USER);
    }

    private void changeUser(String user) throws IOException {
        tab.click("Sign out");
        tab.signIn(user, PASSWORD);
        tab.await(".row");
    }

    private void longLists(WebmailSorting sorting) throws IOException {
        attemptWithKills("select-all", 1, () -> sorting.archiveAllMatches(this::killOwner));
        revive();
        tab.attempt("ticking", sorting::timeTicking);
    }

    private void read(WebmailReading reading) throws IOException {
        tab.browser().open("/mail/");
        attemptWithKills("invitation", 1, () -> reading.acceptInvitation(this::killOwner));
        tab.attempt("wrapped", reading::openWrapped);
        tab.attempt("print", reading::printAndPreview);
        revive();
    }

    private void calendar(WebmailCalendar calendar) throws IOException {
        attemptWithKills("meeting", 1, () -> calendar.planMeeting(this::killOwner));
        revive();
        tab.attempt("calendar-views", calendar::views);
        tab.attempt("calendar-sharing", calendar::share);
        tab.attempt("full-calendar", calendar::timeFullCalendar);
        tab.browser().open("/mail/");
    }

    private void share(WebmailSharing sharing) throws IOException {
        sharing.setUp();
        tab.attempt("team", sharing::answerAsTeam);
        WebmailTab.Step fault = quick ? () -> {} : () -> killOwner("vs2");
        attemptWithKills("team-move", quick ? 0 : 1, () -> sharing.moveOutAndBack(fault));
        revive();
        tab.attempt("share", sharing::shareAndTakeBack);
        if (!quick) {
            tab.attempt("colleague", sharing::colleaguesFolder);
            tab.attempt("public-folders", sharing::publicFoldersOnTwoServers);
            tab.attempt("other-server-offline", sharing::otherServerOffline);
        }
        sharing.tearDown();
    }

    private void tour(WebmailTour tour) throws IOException {
        command("resource create vs1/words --type content-scanner --online --property engine=filter"
                + " --property blocked-words=jackpot");
        cluster.command(
                "resource",
                "create",
                "vs1/spam",
                "--type=content-scanner",
                "--online",
                "--property=engine=command",
                "--property=purpose=spam",
                "--property=command=! grep -c -e GTUBE -e Watches");
        command("scan rule add held --kind word,spam --action quarantine");
        tab.attempt("read", tour::read);
        tab.attempt("public-folder", tour::publicFolder);
        tab.attempt("sort", tour::sort);
        ConsoleCampaign.deliver(cluster, USER, HELD);
        ConsoleCampaign.deliver(cluster, USER, SPAM);
        tab.attempt("settings", () -> tour.settings(PASSWORD));
        tab.attempt("recover", () -> tour.recover(HELD, SPAM));
        tab.attempt("languages", tour::languages);
        tab.attempt("sessions", () -> tour.sessions(PASSWORD));
        tab.attempt("html", this::htmlMail);
    }

    private void rules(WebmailRules rules) throws IOException {
        tab.browser().open("/mail/");
        attemptWithKills("rule", 1, () -> rules.fromMessage(this::killOwner));
        tab.attempt("rules", () -> rules.edit(PASSWORD));
        tab.attempt("senders", rules::senders);
        tab.attempt("other-script", rules::otherScript);
        revive();
        attemptWithKills("large-folder", 1, () -> rules.largeFolder(messages, this::killOwner));
        revive();
    }

    private void htmlMail() throws IOException {
        try (ImapClient imap = imap(USER)) {
            List<String> wrong = HtmlMailCheck.run(tab.browser(), bytes -> imap.append("INBOX", "", bytes), pictures);
            report().expect(
                            wrong.isEmpty(),
                            "HTML mail shows its text, and nothing of it runs or calls out: %s",
                            wrong);
        }
    }

    /// The step must come to its kills. [#revive] looks for the effect of each.
    private void attemptWithKills(String name, int wanted, WebmailTab.Step step) throws IOException {
        int before = kills;
        tab.attempt(name, step);
        if (kills - before < wanted) {
            report().fault(false, "%s: only %d of %d owners were killed", name, kills - before, wanted);
        }
    }

    private void killOwner() throws IOException {
        killOwner("vs1");
    }

    private void killOwner(String server) throws IOException {
        revive();
        ClusterStatus status = cluster.status();
        killed = status.virtualServer(server).orElseThrow();
        Processes.kill(status.node(killed.owner()).pid());
        kills++;
        report().say("killed the owner, %s", killed.owner());
    }

    private void revive() throws IOException {
        if (killed != null) {
            FaultEvidence.of(this, cluster).ownerReplaced(killed);
            cluster.startNode(killed.owner());
            killed = null;
        }
        awaitSafe(cluster);
    }

    private void timeFirstPage() throws IOException {
        Table table = new Table("browser's cache", "median ms", "slowest ms", "kB");
        for (boolean cached : List.of(false, true)) {
            List<WebmailTab.Load> loads = new ArrayList<>();
            for (int i = 0; i < LOADS; i++) {
                loads.add(tab.openSlowly(cached));
            }
            loads.sort((a, b) -> a.millis() - b.millis());
            WebmailTab.Load median = loads.get(LOADS / 2);
            String cache = cached ? "filled" : "empty";
            table.row(cache, median.millis(), loads.getLast().millis(), median.bytes() / 1000);
            report().goal(median.millis() < FIRST_PAGE_MILLIS_GOAL, "the inbox shows within a second, cache %s", cache);
            report().expect(
                            median.requests() == 0,
                            "the inbox comes with the session: %d more requests",
                            median.requests());
            report().figure("inbox in " + median.millis() + " ms, cache " + cache);
        }
        report().table(
                        "Until the inbox shows, at %d kbit/s and %d ms a request, %d times each"
                                .formatted(
                                        WebmailTab.SLOW_BITS_PER_SECOND / 1000,
                                        WebmailTab.SLOW_ROUND_TRIP_MILLIS,
                                        LOADS),
                        table);
    }

    /// Last, since IMAP then refuses the password.
    private void secondFactor() throws IOException {
        tab.click("Sign out");
        tab.signIn(USER, "wrong");
        tab.sees("The address or the password is wrong");
        tab.inspect("sign-in-refused");
        Chromium account = tab.browser();
        account.open("/sign-in");
        account.type("Mail address", USER);
        account.type("Password", PASSWORD);
        account.submit("Sign in");
        account.open("/account/second-factor");
        Totp key = new Totp(account.read(".secret").replace(" ", ""));
        account.type("Your password", PASSWORD);
        account.type("Code", key.code(System.currentTimeMillis()));
        account.submit("Turn on");
        String recovery = account.read(".secret");
        account.open("/mail/");
        tab.signIn(USER, PASSWORD);
        tab.type("Code", recovery);
        tab.inspect("sign-in-code");
        tab.click("Sign in");
        tab.await(".row");

        tab.page().context().clearCookies();
        account.open("/");
        account.type("Mail address", USER);
        account.type("Password", PASSWORD);
        account.submit("Sign in");
        account.type("Code", key.code(System.currentTimeMillis() + 30_000)); // the present one may be used up
        account.press("Continue");
        tab.await(".row");
    }

    private ImapClient imap(String user) throws IOException {
        return ImapClient.login(cluster.imap(1), user, PASSWORD, SAFE_LIMIT);
    }

    private void command(String line) throws IOException {
        cluster.command(line.split(" "));
    }
}
