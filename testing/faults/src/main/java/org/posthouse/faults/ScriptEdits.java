package org.posthouse.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.SieveClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// One ManageSieve session edits scripts while owners are lost.
@Command(
        name = "managesieve",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "A ManageSieve client uploads, renames, activates and deletes scripts through a front end while"
                + " owners are killed and frozen. Its session must survive, and each command take effect once.")
final class ScriptEdits extends Campaign {
    private static final int EDITS = 25; // in each round

    @Option(names = "--rounds", defaultValue = "10", description = "Owner losses. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Override
    public String title() {
        return rounds + " owner losses during one ManageSieve session";
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(10L + 5L * rounds);
    }

    @Override
    public RunningSample.Layout layout() {
        return new RunningSample.Layout(3, 1, 1, 1, Map.of());
    }

    @Override
    public boolean hasFault() {
        return rounds > 0;
    }

    @Override
    public void run() throws IOException {
        RunningSample cluster = start(layout());
        cluster.await("the front ends offer ManageSieve", SAFE_LIMIT, now -> now.frontEnds().stream()
                .anyMatch(each -> each.ports().containsKey("sieve")));
        try (SieveClient client = SieveClient.login(
                cluster.sieve(1), "user1@example.org", RunningSample.PASSWORD, Duration.ofMinutes(3))) {
            client.ok("PUTSCRIPT \"0\" \"keep;\"");
            for (int round = 0; round < rounds; round++) {
                ClusterStatus status = awaitSafe(cluster);
                ClusterStatus.VirtualServer before = awaitHeir(cluster, "vs1");
                ClusterStatus.Node owner = status.node(before.owner());
                boolean freeze = round % 3 == 1;
                try {
                    edit(client, round * EDITS, owner.pid(), freeze);
                    FaultEvidence.of(this, cluster).ownerReplaced(before);
                } finally {
                    if (freeze) {
                        Processes.signal(owner.pid(), "CONT");
                    }
                }
                if (!freeze) {
                    cluster.startNode(owner.name());
                }
            }
        }
        report().figure(rounds * EDITS * 4 + " changes in one session");
    }

    /// A command that is lost or repeated makes itself or a later one fail.
    private void edit(SieveClient client, int first, long owner, boolean freeze) throws IOException {
        int lostAt = first + random().nextInt(EDITS);
        int failed = 0;
        for (int old = first; old < first + EDITS; old++) {
            String script = SieveClient.literal(("# " + old + "\r\n").repeat(random().nextInt(1, 20_000)));
            client.send("PUTSCRIPT \"new\" " + script);
            client.send("RENAMESCRIPT \"new\" \"%1$d\"\r\nSETACTIVE \"%1$d\"\r\nDELETESCRIPT \"%2$d\""
                    .formatted(old + 1, old));
            if (old == lostAt) {
                letPass(upTo(Duration.ofMillis(30)));
                if (freeze) {
                    Processes.signal(owner, "STOP");
                } else {
                    report().expect(Processes.kill(owner), "the owner was killed");
                }
            }
            for (int i = 0; i < 4; i++) {
                failed += client.reply().startsWith("OK") ? 0 : 1;
            }
            failed += client.command("GETSCRIPT \"" + (old + 1) + "\"").startsWith(script.replace("+}", "}")) ? 0 : 1;
        }
        report().expect(failed == 0, "commands that failed: %d", failed);
        report().expect(
                        client.ok("LISTSCRIPTS").startsWith("\"" + (first + EDITS) + "\" ACTIVE\r\nOK"),
                        "only the newest script is left");
    }
}
