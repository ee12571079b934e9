package org.posthouse.faults.dav;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.posthouse.faults.Campaign;
import org.posthouse.faults.FaultEvidence;
import org.posthouse.faults.soak.Symptoms;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.DavClient;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningSample;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Devices edit calendars and address books, invite and book a room while owners die and users move.
@Command(
        name = "dav",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "CalDAV and CardDAV clients edit, invite and sync through a front end while owners are killed and their"
                        + " users move. No change may be lost or repeated, no connection dropped, no sync token"
                        + " refused, and no room booked twice.")
public final class DavCampaign extends Campaign {
    private static final Duration BETWEEN_EDITS = Duration.ofMillis(400);
    private static final int EDITS_PER_INVITATION = 10;
    private static final int DEVICES_PER_USER = 4;

    @Option(names = "--rounds", defaultValue = "10", description = "Kills. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--clients", defaultValue = "20", description = "Four for each user. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Override
    public String title() {
        return clients + " DAV clients edit and invite through " + rounds + " kills and a move";
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(10L + 4L * rounds);
    }

    @Override
    public RunningSample.Layout layout() {
        return new RunningSample.Layout(3, 2, 1, 1, Map.of());
    }

    @Override
    public void run() throws IOException {
        RunningSample cluster = start(layout());
        URI site = cluster.https();
        DavMeetings meetings = new DavMeetings(cluster, report());
        List<String> users = new ArrayList<>();
        List<DavEditor> editors = new ArrayList<>();
        for (int n = 0; n < clients; n++) {
            String user = "planner" + n / DEVICES_PER_USER + "@example.org";
            if (!users.contains(user)) {
                cluster.command(
                        "user", "add", user, "--weak", "--password=" + RunningSample.PASSWORD, "--virtual-server=vs1");
                users.add(user);
            }
            String collection = (n % 2 == 0 ? "/dav/calendars/" : "/dav/addressbooks/") + user + "/default/";
            editors.add(new DavEditor(new DavClient(site, user, RunningSample.PASSWORD), user, collection, n, seed()));
        }
        editors.getFirst().invite(meetings); // One at least, however short the rounds are.
        CountDownLatch stop = new CountDownLatch(1);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (DavEditor editor : editors) {
                    editor.edit();
                    threads.execute(() -> keepEditing(editor, meetings, stop));
                }
                disturb(cluster, users, meetings);
            } finally {
                stop.countDown();
            }
        }
        meetings.check();
        int wrong = 0;
        for (DavEditor editor : editors) {
            try (editor) {
                wrong += editor.hasTrueCopy() ? 0 : 1;
            }
        }
        report().expect(wrong == 0, "copies that differ from the server: %d", wrong);
        report().figure(editors.stream().mapToInt(DavEditor::changes).sum() + " changes, the slowest with its sync "
                + editors.stream().mapToLong(DavEditor::longestMillis).max().orElseThrow() + " ms");
        awaitSafe(cluster);
        expectDigestsAgree(cluster);
    }

    private void keepEditing(DavEditor editor, DavMeetings meetings, CountDownLatch stop) {
        try {
            while (!stopped(stop, BETWEEN_EDITS)) {
                editor.edit();
                if (editor.changes() % EDITS_PER_INVITATION == 0) {
                    editor.invite(meetings);
                }
            }
        } catch (IOException | RuntimeException e) {
            report().failed("a client cannot go on: " + e.getMessage());
        }
    }

    private static boolean allOn(RunningSample cluster, List<String> users, String server) throws IOException {
        Map<String, String> homes = cluster.users();
        return users.stream().map(homes::get).allMatch(server::equals);
    }

    private void disturb(RunningSample cluster, List<String> users, DavMeetings meetings) throws IOException {
        String server = "vs1";
        for (int round = 0; round < rounds; round++) {
            if (round == rounds / 2) {
                server = "vs2";
                cluster.command(
                        SAFE_LIMIT,
                        Stream.concat(Stream.of("user", "move", "--to", server), users.stream())
                                .toArray(String[]::new));
                report().fault(Symptoms.soon(() -> allOn(cluster, users, "vs2")), "%d users are on vs2", users.size());
            }
            ClusterStatus status = awaitSafe(cluster);
            ClusterStatus.VirtualServer before = awaitHeir(cluster, server);
            ClusterStatus.Node owner = status.node(before.owner());
            String killed = "round " + (round + 1) + ": killed " + owner.name();
            meetings.race(users, round, () -> report().expect(Processes.kill(owner.pid()), "%s", killed));
            FaultEvidence.of(this, cluster).ownerReplaced(before);
            cluster.startNode(owner.name());
        }
    }
}
