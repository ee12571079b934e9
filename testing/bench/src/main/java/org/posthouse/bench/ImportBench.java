package org.posthouse.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.posthouse.testkit.Dovecot;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningSample;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// An import by IMAP beside the tools that people move mail with.
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures the copy of a throw-away Dovecot's accounts, and a second run with"
                + " nothing changed: by Posthouse, mbsync and doveadm in turns, each with its"
                + " default flushing. A ratio above 1 means that Posthouse is faster.")
final class ImportBench implements Callable<Integer> {
    private static final Duration LIMIT = Duration.ofMinutes(60);
    private static final Path MBSYNC = Path.of("/usr/bin/mbsync");

    @Spec
    private CommandSpec spec;

    @Option(names = "--users", defaultValue = "20", description = "Default: ${DEFAULT-VALUE}.")
    private int users;

    @Option(names = "--messages", defaultValue = "50000", description = "Of all users. Default: ${DEFAULT-VALUE}.")
    private int messages;

    @Option(
            names = "--connections",
            defaultValue = "4",
            description = "Accounts that each copies at once. Default: ${DEFAULT-VALUE}.")
    private int connections;

    @Option(
            names = "--nodes",
            defaultValue = "1",
            description = "Of Posthouse; the others write one copy. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(names = "--full-text", description = "Let Posthouse index the words meanwhile, which the others do not.")
    private boolean fullText;

    @Option(
            names = "--peer-zstd",
            description = "Also measure doveadm into a Dovecot that compresses, as Posthouse does.")
    private boolean peerZstd;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "Turns of each; the first finds Posthouse cold. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--mbsync-rounds",
            defaultValue = "1",
            description = "Its turns take longest. Default: ${DEFAULT-VALUE}.")
    private int mbsyncRounds;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            defaultValue = "/tmp",
            description = "Where temporary folders are made. Default: ${DEFAULT-VALUE}.")
    private Path parent;

    private final Map<String, List<Double>> first = new LinkedHashMap<>();
    private final Map<String, List<Double>> again = new HashMap<>();
    private List<String> accounts;

    private interface Copy {
        void run() throws IOException;
    }

    private interface Peer {
        List<String> command(Dovecot target, String user) throws IOException;
    }

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        Optional<String> missing = RunningSample.missing().or(Dovecot::missing);
        if (missing.isPresent()) {
            out.println("Nothing is measured: " + missing.get() + ".");
            return 1;
        }
        out.printf(
                "Posthouse bench import: %d users, %,d messages, %d at once, %d nodes%n",
                users, messages, connections, nodes);
        out.print(Conditions.conditions(parent, Duration.ofSeconds(2)));
        accounts = MeasuredServer.users("old%d@example.org", users);
        try (Dovecot source = Dovecot.start(parent, OldMail.SETTINGS);
                RunningSample cluster = RunningSample.start(
                        Files.createTempDirectory(parent, "posthouse-bench"),
                        new RunningSample.Layout(
                                nodes, 1, 1, 1, Map.of("POSTHOUSE_NODE_JAVA_OPTS", BenchCommand.FULL_SIZE)))) {
            if (!fullText) {
                cluster.command("resource", "offline", "vs1/imap");
                cluster.command("resource", "prop", "vs1/imap", "full-text=off");
                cluster.command("resource", "online", "vs1/imap");
            }
            OldMail mail = new OldMail();
            for (String user : accounts) {
                mail.fill(source.imap(), user, messages / users);
            }
            out.println("  source   Dovecot " + Dovecot.version() + ", mdbox, " + mail.description());
            out.flush();
            for (int round = 1; round <= rounds; round++) {
                posthouse(cluster, source, "round" + round + "-");
                peers(source, round);
            }
        }
        Table table = new Table("", "seconds", "median", "messages/s", "ratio", "unchanged, s");
        first.forEach((name, times) -> table.row(
                name,
                times.stream().map(ImportBench::text).collect(Collectors.joining(" ")),
                text(median(times)),
                Math.round(messages / median(times)),
                text(median(times) / median(first.get("posthouse"))),
                text(median(again.get(name)))));
        out.print(table);
        out.flush();
        return 0;
    }

    private void posthouse(RunningSample cluster, Dovecot source, String prefix) throws IOException {
        String list = Files.writeString(
                        cluster.folder().resolve("accounts.csv"),
                        accounts.stream()
                                .map(user -> prefix + user + "," + Dovecot.PASSWORD + "," + user + "\n")
                                .collect(Collectors.joining("", "address,password,old-login\n", "")))
                .toString();
        cluster.command(LIMIT, "user", "import", list);
        measure(
                "posthouse",
                () -> cluster.command(
                        LIMIT,
                        "import",
                        "imap",
                        "--list",
                        list,
                        "--connections=" + connections,
                        "--from=imap://127.0.0.1:" + source.imap().getPort()));
        if (!OldMail.read(cluster.imap(1), prefix + accounts.getLast())
                .equals(OldMail.read(source.imap(), accounts.getLast()))) {
            throw new IOException("Posthouse's copy differs");
        }
    }

    private void peers(Dovecot source, int round) throws IOException {
        String imapc = ("imapc_host = 127.0.0.1\nimapc_port = %d\nimapc_user = %%u\nimapc_password ="
                        + " %s\nimapc_features = rfc822.size fetch-headers\nmail_prefetch_count = 20\n")
                .formatted(source.imap().getPort(), Dovecot.PASSWORD);
        peer("doveadm sync, by IMAP", imapc, (target, user) -> doveadm(target, user, "imapc:"));
        if (peerZstd) {
            peer(
                    "doveadm sync, by IMAP, zstd",
                    imapc + Dovecot.ZSTD,
                    (target, user) -> doveadm(target, user, "imapc:"));
        }
        peer(
                "doveadm sync, from the files",
                "",
                (target, user) ->
                        doveadm(target, user, "mdbox:" + source.folder().resolve("mail/" + user)));
        if (round > rounds - mbsyncRounds && Installed.has(MBSYNC)) {
            peer("mbsync, into Dovecot", "", (target, user) -> mbsync(source, target, user));
        }
    }

    static List<String> doveadm(Dovecot target, String user, String from) {
        return List.of(
                "doveadm",
                "-c",
                target.folder().resolve("dovecot.conf").toString(),
                "sync",
                "-1",
                "-R",
                "-u",
                user,
                from);
    }

    private static List<String> mbsync(Dovecot source, Dovecot target, String user) throws IOException {
        BiFunction<String, Dovecot, String> store = (name, at) ->
                ("IMAPStore %s\nHost 127.0.0.1\nPort %d\nUser %s\nPass %s\nSSLType None\nAuthMechs" + " LOGIN\n\n")
                        .formatted(name, at.imap().getPort(), user, Dovecot.PASSWORD);
        Path state = Files.createDirectories(target.folder().resolve("mbsync/" + user));
        Path file = Files.writeString(
                state.resolve("rc"),
                store.apply("old", source) + store.apply("new", target)
                        + "Channel all\nFar :old:\nNear :new:\nPatterns *\nCreate Near\nSync"
                        + " Pull\nCopyArrivalDate yes\nSyncState " + state + "/\n");
        return List.of(MBSYNC.toString(), "-q", "-c", file.toString(), "all");
    }

    private void peer(String name, String settings, Peer peer) throws IOException {
        try (Dovecot target = Dovecot.start(parent, OldMail.SETTINGS + settings);
                ExecutorService threads = Executors.newFixedThreadPool(connections)) {
            List<Callable<Void>> runs = new ArrayList<>();
            for (String user : accounts) {
                List<String> command = peer.command(target, user);
                runs.add(() -> run(command, target.folder().resolve(user + ".log")));
            }
            measure(name, () -> {
                try {
                    for (Future<Void> each : threads.invokeAll(runs)) {
                        each.get();
                    }
                } catch (ExecutionException | InterruptedException e) {
                    throw new IOException(name + " failed: " + e.getMessage(), e);
                }
            });
            int copied = OldMail.read(target.imap(), accounts.getLast()).size();
            if (copied != messages / users) {
                spec.commandLine()
                        .getOut()
                        .printf(
                                "  note     %s: %d of an account's %d messages arrived%n",
                                name, copied, messages / users);
            }
        }
    }

    static Void run(List<String> command, Path log) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!Processes.ended(process, LIMIT) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IOException(Files.readString(log, ISO_8859_1));
        }
        return null;
    }

    private void measure(String name, Copy copy) throws IOException {
        for (Map<String, List<Double>> times : List.of(first, again)) {
            long begun = System.nanoTime();
            copy.run();
            times.computeIfAbsent(name, _ -> new ArrayList<>()).add((System.nanoTime() - begun) / 1e9);
        }
        spec.commandLine()
                .getOut()
                .printf("  turn     %s: %s s%n", name, text(first.get(name).getLast()))
                .flush();
    }

    private static double median(List<Double> times) {
        return times.stream().sorted().toList().get(times.size() / 2);
    }

    private static String text(double number) {
        return String.format(Locale.ROOT, "%.1f", number);
    }
}
