package org.posthouse.faults.size;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.posthouse.bench.Conditions;
import org.posthouse.bench.VariedMail;
import org.posthouse.faults.CampaignReport;
import org.posthouse.testkit.MachineCluster;
import org.posthouse.testkit.MachineSize;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Measures whether routine costs follow what changed rather than what is stored. Each size has a new cluster.
@Command(
        name = "size",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        description = "Fills three nodes with varied mail at two sizes, ten times apart, and compares what routine work"
                + " costs. Each node has a network namespace and a disk image, which takes root. Exit codes: 0"
                + " measured, 1 a measurement failed, 2 nothing could be tried.")
public final class SizeBench implements Callable<Integer> {
    /// The groups of lines, in the order of measurement. Those that change the store's size come last.
    enum Part {
        HEAP,
        FAILOVER,
        DISK,
        REFILL,
        CATCH_UP,
        SPACE,
        /// Has a cluster of its own.
        REBOOT
    }

    /// The two stores.
    enum Scale {
        SMALLER,
        LARGER
    }

    private static final int FACTOR = 10;

    @Spec
    private CommandSpec spec;

    @Option(names = "--megabytes", description = "Mail at the larger size, with 30 messages for each MB.")
    private int megabytes = 10_000;

    @Option(names = "--users", description = "Users at the larger size.")
    private int users = 300;

    @Option(names = "--missed", description = "MB of mail that a node misses.")
    private int missed = 330;

    @Option(
            names = "--lines",
            split = ",",
            description = "FAILOVER includes start-up, search and JMAP; CATCH_UP includes the snapshot pause; REBOOT"
                    + " fills a cluster of four nodes.")
    private List<Part> parts = List.of(Part.values());

    @Option(names = "--sizes", split = ",", description = "Which sizes to measure.")
    private List<Scale> scales = List.of(Scale.values());

    @Option(names = "--rounds", description = "Failovers and reboots at each size.")
    private int rounds = 5;

    @Mixin
    private SizeReboots reboots;

    @Option(names = "--link-megabits", description = "Rate of the link over which a node is refilled.")
    private int megabits = 1_000;

    @Option(names = "--wait-seconds", description = "Limit for each wait: for indexing, a copy, or free space.")
    private int waitSeconds = 1_200;

    @Option(names = "--seed", description = "Of the mail.")
    private long seed = 1;

    @Option(names = "--dir", paramLabel = "FOLDER", description = "For the disk images, and the logs, which are kept.")
    private Path parent = Path.of("/tmp");

    @Option(names = "--strict", description = "A missed goal is a failure.")
    private boolean strict;

    private CampaignReport report;
    private SizeResults results;
    private SizeDisk disk;

    @Override
    public Integer call() throws IOException {
        if (Math.min(megabytes, users) < FACTOR
                || IntStream.of(missed, rounds, megabits, waitSeconds).anyMatch(n -> n < 1)) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--megabytes and --users must be at least 10, and other numbers at least 1");
        }
        report = new CampaignReport(spec.commandLine().getOut(), strict);
        Optional<String> missing = missing();
        if (missing.isPresent()) {
            report.print("Nothing was tried: " + missing.get() + ".\n");
            return 2;
        }
        report.print(
                "Posthouse bench size (seed " + seed + ")\n" + Conditions.conditions(parent, Duration.ofSeconds(1)));
        report.print("  nodes    production JVM options and " + SizeCluster.JAVA_OPTIONS + MachineSize.EXTRA + "\n");
        results = new SizeResults(report);
        disk = new SizeDisk(mail(Scale.SMALLER), parent);
        for (Scale scale : EnumSet.copyOf(scales)) {
            try {
                if (parts.stream().anyMatch(part -> part != Part.REBOOT)) {
                    measure(scale);
                }
                if (parts.contains(Part.REBOOT)) {
                    measureReboots(scale);
                }
            } catch (IOException | RuntimeException e) {
                report.failed(scale + ": " + e);
            }
        }
        results.conclude(parts);
        return report.conclude("");
    }

    private Optional<String> missing() throws IOException {
        long needed = SizeCluster.NODES.size() * diskBytes(Collections.max(scales));
        long free = Files.getFileStore(parent).getUsableSpace();
        return free < needed
                ? Optional.of(parent + " has " + free / 1_000_000 + " MB free, and " + needed / 1_000_000
                        + " MB are needed; change --dir or --megabytes")
                : MachineCluster.missingDisks(parent);
    }

    private static int scaled(Scale scale, int larger) {
        return scale == Scale.LARGER ? larger : larger / FACTOR;
    }

    private SizeMail mail(Scale scale) {
        return new SizeMail(new VariedMail(seed), scaled(scale, users), scaled(scale, megabytes) * 30L);
    }

    /// Room for all mail uncompressed, and for logs and indexes.
    private long diskBytes(Scale scale) {
        return (scaled(scale, megabytes) + 2L * missed + 5_000) * 1_000_000;
    }

    /// The nodes share the folder's disk, and hold three copies of the mail among them.
    private void measureReboots(Scale scale) throws IOException {
        Path folder = Files.createTempDirectory(parent, "posthouse-size");
        report.say("%s: starting four nodes in %s", scale, folder);
        String options = SizeCluster.JAVA_OPTIONS;
        if (Runtime.getRuntime().availableProcessors() <= SizeReboots.NODES) {
            // The optimising compilers of all machines would fill this host for minutes, and be what is measured.
            options += " -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m";
            report.say("fewer processors than machines: as in a sample cluster, only the C1 compiler is used");
        }
        MachineSize size = new MachineSize(options, 0, false);
        try (MachineCluster machines =
                MachineCluster.start(folder, SizeReboots.NODES, SizeReboots.VIRTUAL_SERVERS, 1, Set.of(), size)) {
            machines.keep();
            SizeCluster cluster = new SizeCluster(machines, mail(scale), Duration.ofSeconds(waitSeconds), report);
            cluster.fill(results.column(scale));
            reboots.measure(cluster, results.column(scale), rounds, seed);
        }
    }

    private void measure(Scale scale) throws IOException {
        Path folder = Files.createTempDirectory(parent, "posthouse-size");
        report.say("%s: starting; logs in %s", scale, folder);
        try (MachineCluster machines =
                MachineCluster.start(folder, new MachineSize(SizeCluster.JAVA_OPTIONS, diskBytes(scale), true))) {
            machines.keep();
            SizeCluster cluster = new SizeCluster(machines, mail(scale), Duration.ofSeconds(waitSeconds), report);
            SizeResults.Column column = results.column(scale);
            cluster.fill(column);
            for (Part part : EnumSet.copyOf(parts)) {
                try {
                    switch (part) {
                        case DISK -> disk.perByte(cluster, column);
                        case HEAP -> SizeHeap.measure(cluster, column);
                        case FAILOVER -> SizeFailover.measure(cluster, column, rounds);
                        case REFILL -> SizeCopies.refill(cluster, column, megabits);
                        case CATCH_UP -> SizeCopies.catchUp(cluster, column, missed);
                        case SPACE -> SizeDisk.spaceBack(cluster, column);
                        case REBOOT -> {}
                    }
                } catch (IOException | RuntimeException e) {
                    report.failed(scale + " " + part + ": " + e);
                    cluster.recover();
                }
            }
        }
    }
}
