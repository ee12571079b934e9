package org.posthouse.faults.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.faults.Campaign;
import org.posthouse.faults.FaultEvidence;
import org.posthouse.faults.Figures;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.SmtpClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// A foreign JMAP client keeps a copy of a large mailbox in step while owners die.
@Command(
        name = "jmap",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "The JMAP client of Ltt.rs keeps a copy of a mailbox in step through a front end, while mail"
                + " arrives, IMAP changes it and owners are killed. In the end nothing may differ. Also measures what"
                + " a change costs in this mailbox and in one a tenth of its size.")
public final class JmapSync extends Campaign {
    private static final String SERVER = "vs1";
    private static final String SMALL = "jmap-small@example.org";
    private static final String LARGE = "jmap@example.org";
    private static final List<String> FOLDERS = List.of("INBOX", "Work");
    private static final Duration REPLY_LIMIT = Duration.ofMinutes(3);
    private static final Pattern FLAGS = Pattern.compile("FLAGS \\(([^)]*)\\)");
    private static final int APPENDED_AT_ONCE = 250;
    private static final int PATIENCE_MAX = 12; // times that the library gives up a request, each after 10 s

    @Option(names = "--rounds", defaultValue = "5", description = "Owner losses. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--messages", defaultValue = "50000", description = "In the mailbox. Default: ${DEFAULT-VALUE}.")
    private int messages;

    @Option(
            names = "--changes",
            defaultValue = "100",
            description = "Measured, and made in each round. Default: ${DEFAULT-VALUE}.")
    private int changes;

    private int written;
    private int askedAgain;

    @Override
    public String title() {
        return "a JMAP client follows " + messages + " messages through " + rounds + " owner losses";
    }

    @Override
    public boolean hasFault() {
        return rounds > 0;
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(20L + 5L * rounds);
    }

    @Override
    public RunningSample.Layout layout() {
        return new RunningSample.Layout(3, 1, 1, 1, Map.of());
    }

    @Override
    public Optional<String> missing() {
        return getClass().getResource("/rs/ltt/jmap/client/JmapClient.class") == null
                ? Optional.of("the JMAP client is not part of packages; run this in a checkout")
                : super.missing();
    }

    @Override
    public void run() throws IOException {
        RunningSample cluster = start(layout());
        fill(cluster, SMALL, Math.max(1, messages / 10));
        fill(cluster, LARGE, messages);
        InetSocketAddress https = trustedDoor(cluster);
        try (JmapCopy copy = new JmapCopy(https, LARGE);
                ImapClient imap = login(cluster, LARGE)) {
            long began = System.nanoTime();
            patiently(() -> {
                copy.read();
                return null;
            });
            report().say("the first copy took %.1f s", (System.nanoTime() - began) / 1e9);
            measure(cluster, https, copy, imap);
            Figures longest = new Figures();
            for (int round = 1; round <= rounds; round++) {
                longest.add(round(cluster, round, copy, imap));
            }
            for (int brought = 1; brought > 0; ) {
                brought = patiently(copy::follow).changes();
            }
            report().say("the longest wait of each round: %s; asked again after 10 s: %d times", longest, askedAgain);
            compare(copy, imap);
        }
        awaitSafe(cluster);
    }

    /// The first front end's HTTPS, which the library trusts from now on.
    static InetSocketAddress trustedDoor(RunningSample cluster) throws IOException {
        int port = cluster.await(
                        "the front end offers HTTPS",
                        SAFE_LIMIT,
                        now -> now.frontEnds().getFirst().ports().containsKey("https"))
                .frontEnds()
                .getFirst()
                .ports()
                .get("https");
        InetSocketAddress https = new InetSocketAddress(cluster.imap(1).getAddress(), port);
        JmapCopy.trust(https, cluster.folder().resolve("trusted.jks"));
        return https;
    }

    private static ImapClient login(RunningSample cluster, String user) throws IOException {
        ImapClient imap = ImapClient.login(cluster.imap(1), user, RunningSample.PASSWORD, REPLY_LIMIT);
        imap.select("INBOX");
        return imap;
    }

    private void fill(RunningSample cluster, String user, int count) throws IOException {
        cluster.command(
                "user", "add", user, "--weak", "--password=" + RunningSample.PASSWORD, "--virtual-server=" + SERVER);
        try (ImapClient imap = ImapClient.login(cluster.imap(1), user, RunningSample.PASSWORD, REPLY_LIMIT)) {
            imap.command("CREATE Work");
            for (int first = 0; first < count; first += APPENDED_AT_ONCE) {
                StringBuilder append = new StringBuilder("APPEND INBOX");
                for (int i = first; i < Math.min(count, first + APPENDED_AT_ONCE); i++) {
                    String message = message();
                    append.append(i % 3 == 0 ? " () {" : " (\\Seen) {")
                            .append(message.length())
                            .append("+}\r\n")
                            .append(message);
                }
                imap.command(append.toString());
            }
        }
        report().say("%s has %d messages", user, count);
    }

    /// Half of them answer an earlier one.
    private String message() {
        int number = ++written;
        String references =
                random().nextBoolean() ? "References: <" + random().nextInt(number) + "@example.com>\r\n" : "";
        return "From: Sender %d <sender@example.com>\r\nSubject: m%d\r\nMessage-ID: <%d@example.com>\r\n%s\r\n%s\r\n"
                .formatted(number % 100, number, number, references, "Some words.\r\n".repeat(40));
    }

    /// In turns, so that both sizes meet the same machine. The first half warms the servers up.
    private void measure(RunningSample cluster, InetSocketAddress https, JmapCopy large, ImapClient ofLarge)
            throws IOException {
        try (JmapCopy small = new JmapCopy(https, SMALL);
                ImapClient ofSmall = login(cluster, SMALL)) {
            small.read();
            Figures[] costs = {new Figures(), new Figures()};
            for (int change = 0; change < 2 * changes; change++) {
                for (int size = 0; size < 2; size++) {
                    ImapClient imap = size == 0 ? ofSmall : ofLarge;
                    if (change % 2 == 0) {
                        imap.append("INBOX", "", message().getBytes(UTF_8));
                    } else {
                        imap.store(true, String.valueOf(1 + change / 2), "+FLAGS.SILENT (\\Answered)");
                    }
                    JmapCopy.Step step = (size == 0 ? small : large).follow();
                    if (step.changes() != 1) {
                        throw new IOException("one change has come as " + step.changes());
                    }
                    if (change >= changes) {
                        costs[size].add(step.millis());
                    }
                }
            }
            report().table(
                            "A change, fetched in one request of six calls",
                            Figures.table("messages")
                                    .row(costs[0].row("" + messages / 10))
                                    .row(costs[1].row("" + messages)));
            String medians = String.format(
                    Locale.ROOT,
                    "a change costs %.1f ms at %d messages and %.1f ms at %d",
                    costs[0].median(),
                    messages / 10,
                    costs[1].median(),
                    messages);
            report().figure(medians);
            report().goal(costs[1].median() <= 1.5 * costs[0].median(), "%s", medians);
        }
    }

    /// The owner is killed in the middle of the changes, while the client keeps asking.
    ///
    /// @return the longest that it waited, in ms
    private double round(RunningSample cluster, int round, JmapCopy copy, ImapClient imap) throws IOException {
        ClusterStatus status = awaitSafe(cluster);
        ClusterStatus.VirtualServer server = awaitHeir(cluster, SERVER);
        ClusterStatus.Node owner = status.node(server.owner());
        report().say("round %d: SIGKILL to %s", round, owner.name());
        AtomicBoolean changing = new AtomicBoolean(true);
        AtomicLong longestNanos = new AtomicLong();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> following = threads.submit(() -> {
                while (changing.get()) {
                    long began = System.nanoTime();
                    patiently(copy::follow);
                    longestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
                }
                return null;
            });
            try (SmtpClient smtp = SmtpClient.connect(SmtpClient.Protocol.SMTP, cluster.smtp(1), REPLY_LIMIT)) {
                for (int change = 0; change < changes; change++) {
                    if (change == changes / 2 && !Processes.kill(owner.pid())) {
                        throw new IOException("process " + owner.pid() + " does not end");
                    }
                    change(smtp, imap);
                }
            } finally {
                changing.set(false);
            }
            JmapCopy.await(following);
        }
        FaultEvidence.of(this, cluster).ownerReplaced(server);
        cluster.startNode(owner.name());
        return longestNanos.get() / 1e6;
    }

    private void change(SmtpClient smtp, ImapClient imap) throws IOException {
        int first = 1 + random().nextInt(messages);
        String uids = first + ":" + (first + random().nextInt(3));
        switch (random().nextInt(7)) {
            case 0, 1 -> smtp.deliver("sender@example.com", LARGE, message().getBytes(UTF_8));
            case 2 -> imap.store(true, uids, "+FLAGS.SILENT (\\Seen \\Flagged)");
            case 3 -> imap.store(true, uids, "FLAGS.SILENT (later)");
            case 4, 5 -> imap.command("UID MOVE " + uids + " Work");
            default -> {
                imap.store(true, uids, "+FLAGS.SILENT (\\Deleted)");
                imap.command("UID EXPUNGE " + uids);
            }
        }
    }

    private interface Asked<T> {
        T ask() throws IOException;
    }

    /// The library gives up after 10 s, which an owner on a busy machine may need to read a large account.
    private <T> T patiently(Asked<T> asked) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                return asked.ask();
            } catch (SocketTimeoutException e) {
                askedAgain++;
                if (tries == PATIENCE_MAX) {
                    throw e;
                }
            }
        }
    }

    private void compare(JmapCopy copy, ImapClient imap) throws IOException {
        Set<String> stored = new HashSet<>();
        for (String folder : FOLDERS) {
            if (imap.select(folder).exists() > 0) {
                imap.fetch(false, "1:*", "(FLAGS BODY.PEEK[HEADER.FIELDS (Subject)])", answer -> {
                    String flags = FLAGS.matcher(answer.text())
                            .results()
                            .findFirst()
                            .orElseThrow()
                            .group(1);
                    List<String> keywords = Stream.of(flags.replace('\\', '$')
                                    .toLowerCase(Locale.ROOT)
                                    .split(" ", -1))
                            .filter(flag -> !flag.isEmpty() && !flag.equals("$recent"))
                            .toList();
                    String subject = new String(answer.literals().getFirst(), UTF_8)
                            .replace("Subject:", "")
                            .strip();
                    stored.add(JmapCopy.line(folder, subject, keywords));
                });
            }
        }
        Set<String> copied = copy.messages();
        List<String> differing = Stream.concat(
                        stored.stream().filter(line -> !copied.contains(line)).map(line -> "only in IMAP: " + line),
                        copied.stream().filter(line -> !stored.contains(line)).map(line -> "only in the copy: " + line))
                .toList();
        report().figure(stored.size() + " messages, " + differing.size() + " differences");
        report().expect(
                        differing.isEmpty() && !stored.isEmpty(),
                        "the copy has the %d messages that IMAP shows, with their mailboxes and flags %s",
                        stored.size(),
                        differing.isEmpty() ? "" : differing.subList(0, Math.min(5, differing.size())));
        report().expect(copy.conversationsAgree(), "its list of conversations is the server's");
        report().expect(copy.countsAgree(), "its mailboxes count the emails that it has");
    }
}
