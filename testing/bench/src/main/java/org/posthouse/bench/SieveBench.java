package org.posthouse.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.posthouse.testkit.Dovecot;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.SmtpClient.Protocol;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// What a script costs at delivery.
@Command(
        name = "sieve",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures deliveries on one unreplicated node, in turns: to users with a script whose last rule"
                + " files the message, to users without one, and to Dovecot with the same scripts if it is installed.")
final class SieveBench implements Callable<Integer> {
    private static final int USERS = 10;
    private static final int SIZE_BYTES = 10_240;
    private static final String FOLDER = "Filed";

    /// What rule editors write.
    private static final List<String> TESTS = List.of(
            "address :is \"from\" \"friend#@example.net\"",
            "header :contains \"subject\" \"project #\"",
            "header :contains \"list-id\" \"list#.example.net\"",
            "anyof (address :is [\"to\", \"cc\"] \"team#@example.org\", header :matches \"subject\" \"*[team#]*\")",
            "allof (address :domain :is \"from\" \"shop#.example\", size :over 5K)");

    @Spec
    private CommandSpec spec;

    @Option(names = "--rules", defaultValue = "50", description = "In each script. Default: ${DEFAULT-VALUE}.")
    private int rules;

    @Option(names = "--connections", split = ",", defaultValue = "1,32", description = "Default: ${DEFAULT-VALUE}.")
    private List<Integer> connections;

    @Option(names = "--seconds", defaultValue = "2", description = "Length of a turn. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(names = "--rounds", defaultValue = "6", description = "Turns of each. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            defaultValue = "40",
            description = "Default: ${DEFAULT-VALUE}.")
    private int warmUpSeconds;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            defaultValue = "/tmp",
            description = "Where temporary folders are made. Default: ${DEFAULT-VALUE}.")
    private Path parent;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        Optional<String> missing = RunningSample.missing();
        if (missing.isPresent()) {
            out.println("Nothing is measured: " + missing.get() + ".");
            return 1;
        }
        out.printf("Posthouse bench sieve: %d rules, turns of %d s, %d of each%n", rules, seconds, rounds);
        out.print(Conditions.conditions(parent, Duration.ofSeconds(2)));
        Optional<String> noPeer = Installed.has("/usr/bin/sievec")
                ? Dovecot.missing()
                : Optional.of("Dovecot's Sieve is not installed (Debian: dovecot-sieve)");
        out.println("  peer     "
                + (noPeer.isPresent() ? "skipped: " + noPeer.get() : "Dovecot " + Dovecot.version() + ", mdbox"));
        out.flush();
        var layout = new RunningSample.Layout(
                1, 1, 0, 2 * USERS, Map.of("POSTHOUSE_NODE_JAVA_OPTS", BenchCommand.REAL_MACHINE));
        String settings = "protocol lmtp {\n  mail_plugins = sieve\n}\nplugin {\n  sieve = ~/main.sieve\n}\n";
        try (Dovecot dovecot = noPeer.isPresent() ? null : Dovecot.start(parent, settings);
                RunningSample cluster =
                        RunningSample.start(Files.createTempDirectory(parent, "posthouse-bench"), layout)) {
            measure(cluster, Optional.ofNullable(dovecot), out);
            return 0;
        }
    }

    private void measure(RunningSample cluster, Optional<Dovecot> dovecot, PrintWriter out) throws IOException {
        List<String> all = MeasuredServer.users("user%d@example.org", 2 * USERS);
        List<String> users = all.subList(0, USERS);
        MeasuredServer plain = posthouse("no script", cluster, all.subList(USERS, all.size()));
        List<MeasuredServer> targets =
                new ArrayList<>(List.of(withFolders(posthouse("script", cluster, users)), plain));
        for (String user : users) {
            Path file = Files.writeString(cluster.folder().resolve("main.sieve"), script(user));
            cluster.command("sieve", "put", user, file.toString(), "--activate");
        }
        MessageTemplate template = new MessageTemplate(SIZE_BYTES, "load@example.net");
        Function<MeasuredServer, String> mailbox = target -> target.equals(plain) ? "INBOX" : FOLDER;
        for (int second = 0; second < warmUpSeconds; second++) {
            var _ = new DeliveryLoad(USERS, template, mailbox).turn(targets.get(second % 2), Duration.ofSeconds(1));
        }
        if (dovecot.isPresent()) {
            Dovecot peer = dovecot.get();
            targets.add(withFolders(new MeasuredServer(
                    "dovecot", Protocol.LMTP, List.of(peer.lmtp()), List.of(peer.imap()), users, Dovecot.PASSWORD)));
            for (String user : users) {
                Files.writeString(peer.folder().resolve("mail", user, "main.sieve"), script(user));
            }
        }
        new Match(targets, Duration.ofSeconds(seconds), rounds, out)
                .run(connections.stream()
                        .<Workload>map(each -> new DeliveryLoad(each, template, mailbox))
                        .toList());
    }

    private static MeasuredServer posthouse(String name, RunningSample cluster, List<String> users) throws IOException {
        return new MeasuredServer(
                name, Protocol.SMTP, List.of(cluster.smtp(1)), List.of(cluster.imap(1)), users, RunningSample.PASSWORD);
    }

    private static MeasuredServer withFolders(MeasuredServer target) throws IOException {
        for (String user : target.users()) {
            try (ImapClient client = target.imap(0, user)) {
                client.command("CREATE " + FOLDER);
            }
        }
        return target;
    }

    /// The comment keeps users from sharing a compiled script.
    private String script(String user) {
        StringBuilder text = new StringBuilder("# " + user + "\nrequire \"fileinto\";\n");
        for (int rule = 1; rule <= rules; rule++) {
            String test = rule == rules
                    ? "address :is \"from\" \"load@example.net\""
                    : TESTS.get(rule % TESTS.size()).replace("#", Integer.toString(rule));
            String folder = rule == rules ? FOLDER : "Other";
            text.append("# rule:[%d]\nif %s { fileinto \"%s\"; stop; }\n".formatted(rule, test, folder));
        }
        return text.toString();
    }
}
