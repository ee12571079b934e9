package org.posthouse.faults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.MarkedMessage;
import org.posthouse.testkit.Pop3Client;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningSample;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// A POP3 client downloads and deletes, and in each of its sessions the owner is lost.
@Command(
        name = "pop3",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "A POP3 client downloads and deletes through a front end. In each session the owner is killed or"
                + " frozen: inside a long message, among pipelined commands, or at QUIT. No session may break, and each"
                + " message must come once.")
final class Pop3Downloads extends Campaign {
    private static final String SERVER = "vs1";
    private static final String USER = "pop@example.org";
    private static final Duration REPLY_LIMIT = Duration.ofMinutes(3);

    /// More than sockets and links hold.
    private static final int LONG_BYTES = 12 << 20;

    @Option(names = "--rounds", defaultValue = "10", description = "Owner losses. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--messages",
            defaultValue = "100",
            description = "Downloads in each round. Default: ${DEFAULT-VALUE}.")
    private int messages;

    private final List<String> sent = new ArrayList<>();
    private final List<String> downloaded = new ArrayList<>();
    private List<String> left = List.of(); // UIDLs

    private enum Moment {
        INSIDE_A_MESSAGE,
        AT_QUIT,
        AMONG_COMMANDS;

        static Moment of(int round) {
            return values()[round % values().length];
        }
    }

    @Override
    public String title() {
        return rounds + " owner losses during " + rounds * messages + " POP3 downloads with deletion";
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
        cluster.command("resource", "create", SERVER + "/pop3", "--type=pop3", "--online");
        cluster.command(
                "user", "add", USER, "--weak", "--password=" + RunningSample.PASSWORD, "--virtual-server=" + SERVER);
        fill(cluster);
        cluster.await("the front ends offer POP3", SAFE_LIMIT, now -> now.frontEnds().stream()
                .allMatch(each -> each.ports().containsKey("pop3")));
        for (int round = 0; round < rounds; round++) {
            ClusterStatus status = awaitSafe(cluster);
            ClusterStatus.VirtualServer before = awaitHeir(cluster, SERVER);
            ClusterStatus.Node owner = status.node(before.owner());
            String signal = round % 4 == 3 ? "STOP" : "KILL";
            try (Pop3Client client = Pop3Client.connect(cluster.pop3(1), REPLY_LIMIT)) {
                report().say("round %d: SIG%s to %s %s", round + 1, signal, owner.name(), Moment.of(round));
                session(client, round, owner.pid(), signal);
                FaultEvidence.of(this, cluster).ownerReplaced(before);
            } finally {
                if (signal.equals("STOP")) {
                    Processes.signal(owner.pid(), "CONT");
                }
            }
            if (signal.equals("KILL")) {
                cluster.startNode(owner.name());
            }
        }
        try (Pop3Client client = Pop3Client.connect(cluster.pop3(1), REPLY_LIMIT)) {
            client.login(USER, RunningSample.PASSWORD);
            report().expect(client.uidls().isEmpty(), "the maildrop is empty");
        }
        Set<String> distinct = new HashSet<>(downloaded);
        String figures = downloaded.size() + " downloaded, "
                + sent.stream().filter(id -> !distinct.contains(id)).count() + " lost or damaged, "
                + (downloaded.size() - distinct.size()) + " doubled";
        report().figure(figures);
        report().expect(downloaded.equals(sent), "each message came once, in order: %s", figures);
        ClusterStatus settled = cluster.await(
                "the replicas stand at the same index",
                SAFE_LIMIT,
                now -> now.safe()
                        && now.virtualServer(SERVER)
                                .filter(ReplicaDigests::comparable)
                                .isPresent());
        report().expect(ReplicaDigests.agree(settled.virtualServer(SERVER).orElseThrow()), "the replicas agree");
    }

    private void fill(RunningSample cluster) throws IOException {
        try (ImapClient imap = ImapClient.login(cluster.imap(1), USER, RunningSample.PASSWORD, REPLY_LIMIT)) {
            for (int i = 0; i < rounds * messages; i++) {
                boolean isLong = i % messages == messages / 2 && Moment.of(i / messages) == Moment.INSIDE_A_MESSAGE;
                sent.add("pop-" + i);
                imap.append(
                        "INBOX",
                        "",
                        MarkedMessage.of(sent.getLast(), USER, isLong ? LONG_BYTES : random().nextInt(1_000, 20_000)));
            }
        }
    }

    /// Half of its messages one by one, the others pipelined.
    private void session(Pop3Client client, int round, long owner, String signal) throws IOException {
        client.login(USER, RunningSample.PASSWORD);
        List<String> uidls = client.uidls();
        if (round > 0) {
            report().expect(uidls.equals(left), "what was deleted is gone, the other %d have their UIDLs", left.size());
        }
        List<String> listed = client.lines("LIST");
        int half = messages / 2;
        for (int number = 1; number <= half; number++) {
            client.ok("RETR " + number);
            take(client);
            client.ok("DELE " + number);
        }
        client.send(IntStream.rangeClosed(half + 1, messages)
                .mapToObj(number -> "RETR " + number + "\r\nDELE " + number)
                .toArray(String[]::new));
        for (int number = half + 1; number <= messages; number++) {
            client.ok();
            if (number == half + 1 && Moment.of(round) != Moment.AT_QUIT) {
                lose(owner, signal);
            }
            take(client);
            client.ok();
        }
        report().expect(
                        client.lines("LIST").equals(listed.subList(messages, listed.size())),
                        "same numbers, same marks");
        client.send("QUIT");
        if (Moment.of(round) == Moment.AT_QUIT) {
            letPass(upTo(Duration.ofMillis(8)));
            lose(owner, signal);
        }
        client.ok();
        left = uidls.subList(messages, uidls.size());
    }

    private static void lose(long owner, String signal) throws IOException {
        if (signal.equals("STOP")) {
            Processes.signal(owner, signal);
        } else if (!Processes.kill(owner)) {
            throw new IOException("process " + owner + " does not end");
        }
    }

    private void take(Pop3Client client) throws IOException {
        byte[] message = (String.join("\r\n", client.lines()) + "\r\n").getBytes(ISO_8859_1);
        downloaded.add(MarkedMessage.read(message)
                .filter(MarkedMessage.Read::intact)
                .map(MarkedMessage.Read::id)
                .orElse("damaged-" + downloaded.size()));
    }
}
