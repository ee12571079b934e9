package org.posthouse.faults.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonParser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.faults.FaultsCommand;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.Wait;

/// Chromium's virtual authenticator and three real nodes. `-Dposthouse.pictures=FOLDER` saves screenshots.
class PasskeyClusterTest {
    private static final String ANN = "ann@passkeys.example";
    private static final String PASSWORD = "lantern-harbor";
    static final String AUTHENTICATOR = """
    {"options": {"protocol": "ctap2", "transport": "internal", "hasResidentKey": true,
      "hasUserVerification": true, "isUserVerified": true}}""";

    private RunningSample cluster;
    private Chromium tab;

    @Test
    void aNewUserEnrolsAndSignsInAcrossAFailover(@TempDir Path folder) throws IOException {
        Optional<String> missing = Installed.missingBrowser().or(RunningSample::missing);
        assumeTrue(missing.isEmpty(), () -> "skipped: " + missing.get());
        FaultsCommand.commandsInside();
        try (RunningSample started =
                RunningSample.start(folder.resolve("data"), new RunningSample.Layout(3, 1, 1, 1, Map.of()))) {
            cluster = started;
            String site = "https://localhost:" + cluster.https().getPort();
            type("settings set web-url " + site);
            type("domain add passkeys.example");
            type("user add " + ANN + " --password not-known-to-her");
            type("role grant " + ANN + " domain --domain passkeys.example");
            Chromium.run(Installed.CHROMIUM, Installed.node().orElseThrow(), site, opened -> {
                tab = opened;
                CDPSession devTools = tab.page().context().newCDPSession(tab.page());
                devTools.send("WebAuthn.enable");
                devTools.send(
                        "WebAuthn.addVirtualAuthenticator",
                        JsonParser.parseString(AUTHENTICATOR).getAsJsonObject());
                tab.open(cluster.https().resolve("/sign-in").toString());
                tab.sees("Passkeys work only at " + site);
                enrol();
                webmail();
                failover();
                revoke();
                assertThat(tab.complaints()).isEmpty();
            });
        }
    }

    private void enrol() throws IOException {
        tab.open(type("password-link create " + ANN).strip());
        inspect("link");
        tab.type("New password", PASSWORD);
        tab.type("New password again", PASSWORD);
        tab.submit("Set the password");
        inspect("sign-in");
        password("/sign-in");
        tab.await("#menu");
        tab.open("/addresses/domain/sign-in?name=passkeys.example");
        inspect("domain");
        tab.submit("Require it");
        password("/mail/");
        tab.await("dialog :text('requires a second factor from')");
        picture("webmail-grace");
        tab.page().getByText("Set up a second factor").click();
        tab.await(".security :text('requires a second factor from')");
        type("second-factor require passkeys.example --grace-days 0");
        password("/mail/");
        tab.await("dialog :text('then sign in again')");
        password("/sign-in?mail=1");
        tab.sees("Set one up to go on");
        inspect("overdue");
        add("laptop");
        tab.sees("Your recovery codes");
        assertThat(tab.read("main")).doesNotContain("Set one up");
        tab.open("/account");
        add("again");
        tab.sees("already has a passkey");
        inspect("account");
    }

    private void add(String name) {
        tab.type("Name of the passkey", name);
        tab.page().fill("[data-passkey] [name=password]", PASSWORD);
        tab.press("Add a passkey");
    }

    private void webmail() throws IOException {
        afresh("/mail/");
        tab.await(".passkey button");
        picture("webmail");
        tab.press("Use a passkey");
        tab.await(".tree a");
        password("/mail/");
        tab.await("input.code");
        picture("webmail-second");
        tab.press("Use a passkey");
        tab.await(".tree a");
    }

    /// A front end stays with one node, so the one that has checked the last passkey gives the next challenge.
    private void failover() throws IOException {
        cluster.awaitSafe(Wait.PATIENCE);
        password("/sign-in");
        tab.await("[name=code]");
        inspect("second");
        tab.press("Use a passkey");
        tab.await("#menu");
        String first = lastToSignIn();
        afresh("/sign-in");
        List<Route> answers = new ArrayList<>();
        tab.page().route("**/sign-in/passkey", answers::add);
        tab.press("Use a passkey");
        tab.page().waitForCondition(() -> !answers.isEmpty());
        assertThat(Processes.kill(cluster.status().nodes().stream()
                        .filter(node -> node.name().equals(first))
                        .findFirst()
                        .orElseThrow()
                        .pid()))
                .isTrue();
        type("user quota " + ANN + " 1GB"); // returns once the others have a coordinator
        answers.getFirst().resume();
        tab.await("#menu");
        tab.page().unrouteAll();
        Wait.until("another node logs the sign-in", () -> !lastToSignIn().equals(first));
    }

    private String lastToSignIn() throws IOException {
        TreeMap<String, String> byTime = new TreeMap<>();
        for (String node : List.of("n1", "n2", "n3")) {
            Files.readAllLines(cluster.folder().resolve(node, "log", node + ".log")).stream()
                    .filter(line -> line.matches(".*result=ok .*mechanism=PASSKEY.*"))
                    .forEach(line -> byTime.put(line, node));
        }
        return byTime.lastEntry().getValue();
    }

    private void revoke() throws IOException {
        assertThat(type("passkey list " + ANN))
                .contains("laptop", "localhost", "127.0.0.1")
                .doesNotContain("never", "again");
        tab.open("/people/user/sign-in?address=" + ANN);
        inspect("user");
        tab.submit("Create a link");
        tab.sees("/sign-in/password?key=");
        tab.follow("Done");
        tab.submit("Revoke");
        tab.press("Use a passkey");
        tab.sees("may have been revoked");
        tab.follow("Forgot your password?");
        inspect("forgot");
    }

    private void afresh(String path) throws IOException {
        tab.page().navigate("about:blank");
        tab.page().context().clearCookies();
        tab.open(path);
    }

    private void password(String path) throws IOException {
        afresh(path);
        tab.type("Mail address", ANN);
        tab.type("Password", PASSWORD);
        tab.press("Sign in");
    }

    private String type(String command) throws IOException {
        return cluster.command(command.split(" "));
    }

    private void inspect(String name) throws IOException {
        tab.page().waitForLoadState();
        picture(name);
        assertThat(tab.barriers()).as(name).isEmpty();
    }

    private void picture(String name) {
        Optional.ofNullable(System.getProperty("posthouse.pictures"))
                .ifPresent(folder -> tab.picture(Path.of(folder, name + ".png")));
    }
}
