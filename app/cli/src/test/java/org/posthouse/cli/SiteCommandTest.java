package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.agent.NodeAgent;
import org.posthouse.app.NodeProcess;
import org.posthouse.services.machine.Machine;
import org.posthouse.testkit.FreePorts;
import org.posthouse.testkit.Wait;

/// One node and a far copy, as an operator sets them up and switches over.
@Timeout(300)
class SiteCommandTest {
    private static final Pattern TOKEN = Pattern.compile("(posthouse1\\.\\S+)\\s");

    @TempDir
    private Path folder;

    private int run(StringWriter said, String machine, String line) {
        String[] arguments = (line + " --dir " + folder.resolve(machine)).split(" ");
        return Main.commandLineFor(arguments[0])
                .setOut(new PrintWriter(said, true))
                .setErr(new PrintWriter(said, true))
                .execute(arguments);
    }

    private String posthouse(int status, String machine, String line) {
        StringWriter said = new StringWriter();
        assertThat(run(said, machine, line)).as(line + ": " + said).isEqualTo(status);
        return said.toString().replaceAll("\\s+", " ");
    }

    private static String address() throws Exception {
        return " --address 127.0.0.1 --replication-port " + FreePorts.one() + " --link-port " + FreePorts.one();
    }

    private NodeAgent start(String machine) throws Exception {
        return NodeProcess.start(new Machine(folder.resolve(machine)).node());
    }

    private void joinAsFarCopy() throws Exception {
        StringWriter said = new StringWriter();
        String admit = "node admit n2 --site island --far-copy --port " + FreePorts.one();
        FutureTask<Integer> admitting = new FutureTask<>(() -> run(said, "n1", admit));
        Thread.ofPlatform().daemon().start(admitting);
        Wait.until(
                "a token",
                () -> admitting.isDone() || TOKEN.matcher(said.toString()).find());
        Matcher token = TOKEN.matcher(said.toString());
        assertThat(token.find()).as(said.toString()).isTrue();
        posthouse(0, "n2", "node join " + token.group(1) + address());
        assertThat(admitting.get()).isZero();
    }

    @Test
    void aFarCopyIsShownAndTakesOver() throws Exception {
        posthouse(0, "n1", "cluster create acme --domain example.org" + address());
        try (NodeAgent first = start("n1")) {
            Wait.until("vs1 to open", () -> first.owned("vs1").isPresent());
            assertThat(posthouse(0, "n1", "site list")).contains("No machine has a site");
            assertThat(posthouse(2, "n1", "site set home")).contains("a node or a front end");
            assertThat(posthouse(2, "n1", "site set home --front-end f9")).contains("no front end 'f9'");
            assertThat(posthouse(0, "n1", "site set home --node n1")).contains("n1 is in site home");
            assertThat(posthouse(1, "n1", "site set home --far-copy")).contains("too few nodes");
            assertThat(posthouse(1, "n1", "node admit n2")).contains("this cluster has sites", "--site");
            posthouse(0, "n1", "user add ann@example.org --password secret");
            joinAsFarCopy();
            try (NodeAgent far = start("n2")) {
                Wait.until("the copy", () -> posthouse(0, "n1", "site list").contains("vs1 on n2: up to date"));
                Wait.until(
                        "the far node to know",
                        () -> far.image().version() >= first.image().version());
                assertThat(posthouse(0, "n1", "status --wait 60"))
                        .contains("n2 (far-copy", "home no n1", "island (far copy) yes n2", "'posthouse site switch'")
                        .doesNotContain("does not survive the loss of its owner");
                assertThat(posthouse(0, "n1", "status --json")).contains("\"survivesLoss\"", "\"lagSeconds\"");
                assertThat(posthouse(1, "n2", "site switch")).contains("n2 is running: stop it first");
            }
            assertThat(posthouse(1, "n2", "site switch --yes")).contains("These nodes still answer: n1");
        }

        assertThat(posthouse(1, "n1", "site switch")).contains("n1 is not in a far copy; n2 is");
        assertThat(posthouse(0, "n2", "site switch"))
                .contains("vs1 1 changes after 20", "n1 leaves the cluster", "Nothing was changed")
                .doesNotContain("being filled");
        assertThat(posthouse(0, "n2", "site switch --yes")).contains("n2 is the only node now");
        try (NodeAgent far = start("n2")) {
            Wait.until("vs1 to open", () -> far.owned("vs1").isPresent());
            assertThat(far.image().directory().users()).containsKey("ann@example.org");
            assertThat(far.image().nodes().get("n2").farCopy()).isFalse();
        }
    }
}
