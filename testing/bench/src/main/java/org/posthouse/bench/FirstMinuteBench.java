package org.posthouse.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.SmtpClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The delivery rate that a new user sees: of a sample cluster with its defaults, right after `up`.
@Command(
        name = "first-minute",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Starts a sample cluster and delivers to it at once, without warming up.")
final class FirstMinuteBench implements Callable<Integer> {
    private static final int MESSAGE_BYTES = 10_240;

    @Spec
    private CommandSpec spec;

    @Option(names = "--against", paramLabel = "CHECKOUT", description = "Take turns with this built release.")
    private Path against;

    @Option(names = "--connections", defaultValue = "8", description = "Senders. Default: ${DEFAULT-VALUE}.")
    private int connections;

    @Option(names = "--seconds", defaultValue = "60", description = "Length of a turn. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--rounds",
            defaultValue = "1",
            description = "Turns of each, on a new cluster. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            defaultValue = "/tmp",
            description = "Where temporary folders are made. Default: ${DEFAULT-VALUE}.")
    private Path parent;

    @Override
    public Integer call() throws IOException {
        if (connections < 1 || seconds < 1 || rounds < 1) {
            throw new IOException("--connections, --seconds and --rounds must be at least 1");
        }
        List<Path> releases = new ArrayList<>();
        releases.add(RunningSample.launcher()
                .orElseThrow(() -> new IOException(RunningSample.missing().orElseThrow())));
        if (against != null) {
            if (!Files.isExecutable(against.resolve("posthouse"))) {
                throw new IOException("there is no launcher " + against.resolve("posthouse"));
            }
            releases.add(against.toAbsolutePath());
        }
        PrintWriter out = spec.commandLine().getOut();
        out.printf("Posthouse bench first-minute: %d senders for %d s, messages of 10 kB%n", connections, seconds);
        out.print(Conditions.conditions(parent, Duration.ofSeconds(1)));
        out.flush();
        double[] rates = new double[releases.size()];
        for (int round = 0; round < rounds; round++) {
            for (int k = 0; k < rates.length; k++) {
                rates[k] += turn(out, releases.get(k));
            }
        }
        if (against != null) {
            out.printf(Locale.ROOT, "ratio %.2f%n", rates[0] / rates[1]);
        }
        return 0;
    }

    /// @return messages a second
    private double turn(PrintWriter out, Path release) throws IOException {
        RunningSample.Layout layout = RunningSample.Layout.standard();
        Path folder = Files.createTempDirectory(parent, "posthouse-bench");
        try (RunningSample cluster = RunningSample.startFrom(release, folder, layout)) {
            MeasuredServer target = new MeasuredServer(
                    release.toString(),
                    SmtpClient.Protocol.SMTP,
                    cluster.smtpDoors(),
                    List.of(cluster.imap(1)),
                    MeasuredServer.users("user%d@example.org", layout.users()),
                    RunningSample.PASSWORD);
            long before = cpuMillis(cluster);
            Measured measured = new DeliveryLoad(connections, new MessageTemplate(MESSAGE_BYTES))
                    .turn(target, Duration.ofSeconds(seconds));
            out.printf(
                    Locale.ROOT,
                    "%s: %,.0f msg/s, median %s ms, 99%% within %s ms, %.2f ms of CPU a message%n",
                    release,
                    measured.perSecond(),
                    measured.millisAt(50),
                    measured.millisAt(99),
                    (double) (cpuMillis(cluster) - before) / measured.units());
            return measured.perSecond();
        }
    }

    private static long cpuMillis(RunningSample cluster) throws IOException {
        return cluster.processes().stream().mapToLong(Processes::cpuMillis).sum();
    }
}
