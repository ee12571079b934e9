package org.posthouse.faults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.posthouse.faults.runner.ClientThreads;
import org.posthouse.faults.runner.FaultRound;
import org.posthouse.faults.runner.Rounds;
import org.posthouse.faults.runner.Runner;
import org.posthouse.faults.runner.Workload;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.MarkedMessage;
import org.posthouse.testkit.Polling;
import org.posthouse.testkit.Pop3Client;
import org.posthouse.testkit.RunningCluster;
import picocli.CommandLine.Option;

/// A POP3 client downloads and deletes, and each of its sessions meets a fault.
final class Pop3Downloads extends Workload {
    private static final String SERVER = "vs1";
    private static final String USER = "pop@example.org";
    private static final Duration REPLY_LIMIT = Duration.ofMinutes(3);

    /// More than sockets and links hold.
    private static final int LONG_BYTES = 12 << 20;

    @Option(names = "--messages", description = "Downloads in each round. Default: ${DEFAULT-VALUE}.")
    private int messages;

    private final Rounds campaign;
    private final List<String> sent = new ArrayList<>();
    private final List<String> downloaded = new ArrayList<>();
    private InetSocketAddress door;
    private List<String> left = List.of(); // UIDLs

    private enum Moment {
        INSIDE_A_MESSAGE,
        AT_QUIT,
        AMONG_COMMANDS;

        static Moment of(int round) {
            return values()[round % values().length];
        }
    }

    Pop3Downloads(Rounds campaign, int messages) {
        super(campaign);
        this.campaign = campaign;
        this.messages = messages;
    }

    @Override
    public void prepare() throws IOException {
        offer(SERVER, "pop3");
        run.addOwnUser(USER, SERVER);
        fill();
        door = door(110);
    }

    @Override
    public void round(FaultRound round) throws IOException {
        report().say("the fault comes %s", Moment.of(round.number()));
        try (Pop3Client client = Pop3Client.connect(door, REPLY_LIMIT)) {
            session(client, round);
        }
    }

    @Override
    public void check() throws IOException {
        try (Pop3Client client = Pop3Client.connect(door, REPLY_LIMIT)) {
            logIn(client);
            report().expect(client.uidls().isEmpty(), "the maildrop is empty");
        }
        Set<String> distinct = new HashSet<>(downloaded);
        String figures = downloaded.size() + " downloaded, "
                + sent.stream().filter(id -> !distinct.contains(id)).count() + " lost or damaged, "
                + (downloaded.size() - distinct.size()) + " doubled";
        report().figure(figures);
        report().expect(downloaded.equals(sent), "each message came once, in order: %s", figures);
    }

    private void fill() throws IOException {
        try (ImapClient imap = ImapClient.login(door(143), USER, RunningCluster.PASSWORD, REPLY_LIMIT)) {
            for (int i = 0; i < campaign.rounds() * messages; i++) {
                boolean isLong = i % messages == messages / 2 && Moment.of(i / messages) == Moment.INSIDE_A_MESSAGE;
                sent.add("pop-" + i);
                imap.append(
                        "INBOX",
                        "",
                        MarkedMessage.of(
                                sent.getLast(),
                                USER,
                                isLong ? LONG_BYTES : run.random().nextInt(1_000, 20_000)));
            }
        }
    }

    /// Half of its messages one by one, the others pipelined.
    private void session(Pop3Client client, FaultRound round) throws IOException {
        logIn(client);
        List<String> uidls = client.uidls();
        if (round.number() > 0) {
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
        client.ok();
        Runner.Step download = () -> {
            take(client);
            client.ok();
            for (int number = half + 2; number <= messages; number++) {
                client.ok();
                take(client);
                client.ok();
            }
        };
        if (Moment.of(round.number()) == Moment.AT_QUIT) {
            download.run();
        } else {
            strikeBefore(download, round);
        }
        report().expect(
                        client.lines("LIST").equals(listed.subList(messages, listed.size())),
                        "same numbers, same marks");
        client.send("QUIT");
        if (Moment.of(round.number()) == Moment.AT_QUIT) {
            Campaign.letPass(run.upTo(Duration.ofMillis(8)));
            round.strike();
        }
        client.ok();
        left = uidls.subList(messages, uidls.size());
    }

    /// The download goes on as soon as the fault is in force. [FaultRound#strike] returns only after other workloads'
    /// checks, which can take longer than a front end waits for a client to read.
    private static void strikeBefore(Runner.Step download, FaultRound round) throws IOException {
        try (ClientThreads reader = new ClientThreads(_ -> {})) {
            reader.start("the POP3 client", () -> {
                Polling.await(
                        "the fault is in force",
                        REPLY_LIMIT,
                        Duration.ofMillis(1),
                        () -> round.blow().struckNanos() != 0);
                download.run();
            });
            round.strike();
            reader.stop();
            if (!reader.failures().isEmpty()) {
                throw new IOException(reader.failures().getFirst());
            }
        }
    }

    private void logIn(Pop3Client client) throws IOException {
        if (needsTls()) {
            client.startTls();
        }
        client.login(USER, RunningCluster.PASSWORD);
    }

    private void take(Pop3Client client) throws IOException {
        byte[] message = (String.join("\r\n", client.lines()) + "\r\n").getBytes(ISO_8859_1);
        downloaded.add(MarkedMessage.intactId(message).orElse("damaged-" + downloaded.size()));
    }
}
