package org.posthouse.faults.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.posthouse.faults.web.Chromium.Look;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.RunningSample;

/// The operations' forms, and the pages for users, out-of-office, rooms, sending limits and public folders, in Chromium
/// and on a real node. `-Dposthouse.pictures=FOLDER` checks all looks, and saves screenshots.
final class FormsTrial {
    private static final String ANN = "ann@example.org";
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    private final RunningSample cluster;
    private Chromium tab;
    private int inspected;

    FormsTrial(RunningSample cluster) {
        this.cluster = cluster;
    }

    void run() throws IOException {
        type("user add anne@example.org --password not-known-to-her");
        Chromium.run(
                Installed.CHROMIUM,
                Installed.node().orElseThrow(),
                cluster.https().toString(),
                opened -> {
                    tab = opened;
                    tab.open(type("console").strip());
                    tab.submit("Sign in");
                    user();
                    sendingLimits();
                    outOfOffice();
                    rooms();
                    publicFolders();
                    filesAndConfirmation();
                    tasksAndRefusals();
                    assertThat(tab.complaints()).isEmpty();
                });
    }

    private void user() throws IOException {
        tab.open("/people/user?address=anne@example.org");
        send(
                "Save",
                "Name",
                "Ann Lee",
                "Address",
                ANN,
                "Job title",
                MARKUP,
                "Language",
                "de",
                "Quota",
                "1,5 GB",
                "Sending limit",
                "70",
                "New password",
                "lantern-harbor");
        inspect("user");
        assertThat(type("user show ann"))
                .contains("Ann Lee", MARKUP, "1536 MB", "anne@")
                .containsPattern("Language: +de");
        tab.follow("Sign-in");
        send("Test", "Password to test", "lantern-harbor");
        tab.sees("The login would succeed");
    }

    private void sendingLimits() throws IOException {
        tab.press("Protection");
        tab.open("/operations");
        inspect("operations");
        tab.await("#menu a:text-is('Sending limits')");
        assertThat(tab.has("#menu details[open] [href='/nodes']")).isFalse();
        tab.open("/sending-limits");
        tab.sees("70 an hour");
        send("Set the default", "Default limit", "300");
        send("Set the limit", "User", "ann", "Limit", "none");
        inspect("sending-limits");
        tab.submit("Use the default");
        assertThat(type("user limit ann")).contains("300");
    }

    private void outOfOffice() throws IOException {
        type("mailbox add info@example.org");
        type("out-of-office set info --first-day 2090-07-01 --last-day 2090-07-01 --zone Europe/Berlin");
        assertThat(type("out-of-office show info --json"))
                .contains("scheduled", "2090-06-30T22:00:00Z", "2090-07-01T22:00:00Z");
        Map.of(
                        "--last-day 2001-01-01",
                        "in the past",
                        "--first-day 01/02/2090",
                        "not a day",
                        "--subject a\nb",
                        "one line",
                        "--text " + "x".repeat(20_001),
                        "at most")
                .forEach((wrong, why) -> assertThatThrownBy(() -> type("out-of-office set info " + wrong))
                        .hasMessageContaining(why));
        tab.open("/people/user/out-of-office?address=info@example.org");
        tab.choose("Senders who are not colleagues", "other");
        send(
                "Save",
                "Subject",
                "Closed",
                "Text",
                "Grüße\n" + MARKUP,
                "First day",
                "",
                "Last day",
                "2090-01-05",
                "Their text",
                "Back soon.");
        tab.await("h2 :text-is('on')");
        tab.await("[name=last-day][value='2090-01-05']");
        inspect("out-of-office");
        tab.submit("Turn the reply off");
        assertThat(type("out-of-office show info"))
                .containsPattern("State: +off")
                .contains("Grüße", "Back soon.");
    }

    private void rooms() throws IOException {
        tab.open("/rooms");
        tab.press("Add a room");
        send("Save", "Address", "lisbon", "Name", "Lisbon (12 seats)", "Managers", "ann");
        inspect("rooms");
        tab.follow("lisbon@");
        send("Save", "Days ahead", "30");
        tab.follow("Check now");
        tab.sees("No coming time is booked twice");
        inspect("room");
        assertThat(type("room list")).contains("30", ANN, "12 seats");
        tab.submit("Remove");
        tab.sees("There are none");
    }

    private void publicFolders() throws IOException {
        type("folder create Sales --server vs2");
        tab.open("/public-folders");
        tab.press("Add a folder");
        send("Save", "Name", "Sales/R&D", "Description", "Ideas");
        tab.sees("on vs2");
        send("Grant", "Who", "ann");
        send("Add the address", "New address", "ideas");
        tab.tick("Hold messages");
        send("Save", "Description", "", "Quota", "2 GB", "Delete after", "90");
        inspect("public-folder");
        send("Rename", "New name", "Sales/Leads");
        inspect("public-folders");
        assertThat(type("folder list Sales/Leads"))
                .contains(ANN + " reader", "ideas@", "moderated", "2 GB", "90 days")
                .doesNotContain("Ideas");
        tab.follow("Sales/Leads");
        tab.submit("Revoke");
        tab.submit("Remove");
        assertThat(type("folder list")).doesNotContain("Leads");
    }

    private void filesAndConfirmation() throws IOException {
        String script = "# Grüße\r\nkeep;\r\n";
        tab.open("/operations?q=Sieve+store");
        tab.follow("sieve put");
        tab.type("Owner", "ann");
        tab.upload("rules.sieve", script.getBytes(UTF_8));
        tab.tick("Activate");
        tab.send("Run");
        tab.await("#answer:focus");
        inspect("confirm");
        assertThat(type("sieve list ann")).contains("No scripts");
        tab.send("Confirm");
        tab.sees("is stored and active");
        assertThat(type("audit")).contains("sieve put");
        tab.open("/operations/sieve/get?owner=ann");
        tab.tick("Save");
        tab.send("Show");
        assertThat(tab.download("Download sieve-get.sieve")).isEqualTo(script);
    }

    private void tasksAndRefusals() throws IOException {
        tab.open("/operations/group/offline?group=vs2");
        tab.send("Run");
        tab.send("Confirm");
        tab.await("#answer h2 :text-is('succeeded')");
        tab.open("/operations/tasks");
        inspect("tasks");
        tab.follow("group offline");
        inspect("task");
        tab.open("/public-folders");
        tab.sees("vs2 is offline");
        tab.open("/operations/resource/create?resource=vs1/job&type=generic-service");
        tab.type("Property", "start-command=true");
        tab.send("Run");
        tab.sees("Only the command line may");
        tab.open("/operations/mailbox/list");
        tab.send("Show");
        tab.await("#answer td:has-text('info@')");
        inspect("result");
        type("group online vs2");
    }

    private void send(String button, String... fields) throws IOException {
        for (int i = 0; i < fields.length; i += 2) {
            tab.type(fields[i], fields[i + 1]);
        }
        tab.submit(button);
    }

    private String type(String command) throws IOException {
        return cluster.command(command.split(" "));
    }

    private void inspect(String name) throws IOException {
        String pictures = System.getProperty("posthouse.pictures");
        List<Look> all = List.of(Look.values());
        assertThat(tab.has("[onerror]")).as(name).isFalse();
        for (Look look : pictures == null ? List.of(all.get(inspected++ % all.size())) : all) {
            tab.wear(look);
            if (pictures != null) {
                tab.picture(Path.of(pictures, name + "." + look + ".png"));
            }
            assertThat(tab.barriers()).as("%s, %s", name, look).isEmpty();
        }
        tab.wear(Look.DESK_LIGHT);
    }
}
