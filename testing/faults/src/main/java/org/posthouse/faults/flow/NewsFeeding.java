package org.posthouse.faults.flow;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.faults.Campaign;
import org.posthouse.faults.FaultEvidence;
import org.posthouse.faults.ReplicaDigests;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.Inn;
import org.posthouse.testkit.NntpClient;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningSample;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// A newsgroup is fed by INN in both directions while its owner is lost again and again.
@Command(
        name = "news",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "People post to one newsgroup here and at INN, and the two feed each other, while the owner is"
                + " killed or frozen. A reader stays connected. Each article must be on both sides once, and numbers"
                + " must grow.")
public final class NewsFeeding extends Campaign {
    private static final String SERVER = "vs1";
    private static final String GROUP = "faults.fed";
    private static final String FOLDER = "Fed";
    private static final String READER = NewsUser.ADDRESS;
    private static final String PEER = "news-peer@example.org";
    private static final Duration REPLY_LIMIT = Duration.ofMinutes(3);

    @Option(names = "--rounds", defaultValue = "10", description = "Owner losses. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--rate",
            defaultValue = "20",
            description = "Articles a second on each side, at most. Default: ${DEFAULT-VALUE}.")
    private int rate;

    @Option(names = "--freeze", description = "SIGSTOP in every round, not only in each fourth.")
    private boolean onlyFreeze;

    @Override
    public String title() {
        return rounds + " owner losses while a newsgroup is fed by INN in both directions";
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
    public Optional<String> missing() {
        return Inn.missing().or(super::missing);
    }

    @Override
    public void run() throws IOException {
        RunningSample cluster = start(layout());
        awaitSafe(cluster);
        for (String user : List.of(READER, PEER)) {
            cluster.command(
                    "user",
                    "add",
                    user,
                    "--weak",
                    "--password=" + RunningSample.PASSWORD,
                    "--virtual-server=" + SERVER);
        }
        cluster.command("folder", "create", FOLDER, "--newsgroup=" + GROUP, "--server=" + SERVER);
        cluster.command("folder", "grant", FOLDER, READER, "author", "--server=" + SERVER);
        var ours = new Inn.Downstream(SERVER + ".example.org", cluster.news(1), PEER, RunningSample.PASSWORD);
        try (Inn inn = Inn.start(parent(), List.of(GROUP), Optional.of(ours));
                NntpClient atInn = NntpClient.connect(inn.readers(), REPLY_LIMIT);
                NntpClient atHome = NntpClient.connect(cluster.news(1), REPLY_LIMIT)) {
            String to = "--to=127.0.0.1:" + inn.transit().getPort();
            cluster.command("feed", "add", Inn.SITE, "--groups=" + GROUP, "--account=" + PEER, to);
            atHome.login(READER, RunningSample.PASSWORD);
            Duration pause = Duration.ofSeconds(1).dividedBy(rate);
            try (NewsUser here = new NewsUser("here", atHome, GROUP, pause, random().nextLong());
                    NewsUser there = new NewsUser("inn", atInn, GROUP, pause, random().nextLong())) {
                for (int round = 0; round < rounds; round++) {
                    round(cluster, round, here, there);
                }
                here.stopPosting();
                there.stopPosting();
                awaitExchange(here, there);
                verify("Posthouse", here, there);
                verify("INN", there, here);
            }
            report().print(cluster.command("feed", "list"));
            cluster.command("feed", "remove", Inn.SITE);
        }
        // Only of this one: another virtual server may be on a shared folder, and have no replicas.
        var settled = cluster.await(
                "the replicas stand at the same index",
                SAFE_LIMIT,
                now -> now.safe()
                        && now.virtualServer(SERVER)
                                .filter(ReplicaDigests::comparable)
                                .isPresent());
        report().expect(ReplicaDigests.agree(settled.virtualServer(SERVER).orElseThrow()), "the replicas agree");
    }

    private void round(RunningSample cluster, int round, NewsUser here, NewsUser there) throws IOException {
        ClusterStatus status = awaitSafe(cluster);
        ClusterStatus.VirtualServer server = awaitHeir(cluster, SERVER);
        ClusterStatus.Node owner = status.node(server.owner());
        awaitFlow(here, there);
        letPass(upTo(Duration.ofMillis(500)));
        boolean freeze = onlyFreeze || round % 4 == 3;
        report().say("round %d: SIG%s to %s", round + 1, freeze ? "STOP" : "KILL", owner.name());
        if (freeze) {
            Processes.signal(owner.pid(), "STOP");
        } else if (!Processes.kill(owner.pid())) {
            throw new IOException("process " + owner.pid() + " does not end");
        }
        try {
            awaitFlow(here, there);
        } finally {
            if (freeze) {
                Processes.signal(owner.pid(), "CONT");
            }
        }
        FaultEvidence.of(this, cluster).ownerReplaced(server);
        if (!freeze) {
            cluster.startNode(owner.name());
        }
    }

    /// Until an article that is begun from now on has reached the other side, in each direction.
    private static void awaitFlow(NewsUser here, NewsUser there) throws IOException {
        String ours = here.nextId();
        String theirs = there.nextId();
        if (!await(() -> here.sees(theirs) && there.sees(ours), here, there)) {
            throw new IOException((here.sees(theirs) ? ours : theirs) + " does not reach the other side");
        }
    }

    /// What is still missing then is counted as lost.
    private static void awaitExchange(NewsUser here, NewsUser there) throws IOException {
        boolean _ = await(
                () -> here.posted().stream().allMatch(there::sees)
                        && there.posted().stream().allMatch(here::sees),
                here,
                there);
    }

    private static boolean await(BooleanSupplier done, NewsUser here, NewsUser there) throws IOException {
        long end = System.nanoTime() + REPLY_LIMIT.toNanos();
        while (!done.getAsBoolean() && System.nanoTime() - end < 0) {
            here.requireWell();
            there.requireWell();
            letPass(Duration.ofMillis(50));
        }
        return done.getAsBoolean();
    }

    private void verify(String side, NewsUser user, NewsUser other) throws IOException {
        user.stopReading();
        Set<String> posted =
                Stream.concat(user.posted().stream(), other.posted().stream()).collect(Collectors.toSet());
        List<String> found = user.readAll();
        Set<String> distinct = Set.copyOf(found);
        long lost = posted.stream().filter(id -> !distinct.contains(id)).count();
        String figures =
                side + " has " + found.size() + " articles, " + other.posted().size() + " of them fed, " + lost
                        + " lost or damaged, " + (found.size() - distinct.size()) + " doubled";
        report().figure(figures);
        report().expect(distinct.equals(posted) && found.size() == posted.size(), "each article once: %s", figures);
        report().expect(user.numbersHeld(), "at %s numbers only grew, and each kept its article", side);
    }
}
