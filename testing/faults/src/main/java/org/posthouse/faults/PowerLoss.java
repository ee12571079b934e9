package org.posthouse.faults;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.faults.runner.Blow;
import org.posthouse.faults.runner.Fault;
import org.posthouse.faults.runner.MailLoad;
import org.posthouse.faults.runner.Rounds;
import org.posthouse.files.Fscrypt;
import org.posthouse.files.damage.DamageLog;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.ClusterStatus.VirtualServer;
import org.posthouse.testkit.DiskEncryption;
import org.posthouse.testkit.PowerDisk;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningCluster;
import org.posthouse.testkit.RunningSample.Layout;
import org.posthouse.testkit.Wait;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// All machines lose power at random moments under load, with the index being flushed often, so that the files on disk
/// are caught in every state. Without a [PowerDisk] the nodes are only killed.
@Command(
        name = "power-loss",
        description = "All machines lose power and their unflushed data at random moments under load; in the end every"
                + " acknowledged body is read back and its checksum compared."
                + " Without root or loop devices: only kill -9.")
final class PowerLoss extends Rounds {
    private static final Pattern ALARM = Pattern.compile("rolled back|(is|was) damaged|is unusable|to be filled");

    private final Set<String> alarms = new LinkedHashSet<>();
    private List<String> earlier = List.of();
    private Optional<PowerDisk> disk = Optional.empty();

    @Option(names = "--nodes", defaultValue = "4", description = "Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--flush-bytes",
            defaultValue = "262144",
            description = "The index is flushed at so many bytes. Default: ${DEFAULT-VALUE}.")
    private long flushBytes;

    @Option(names = "--encrypted", description = "The kernel encrypts all files of the disk.")
    private boolean encrypted;

    @Mixin
    private final MailLoad mail = new MailLoad(this);

    PowerLoss() {
        super(100);
    }

    @Override
    public Layout layout() {
        Layout standard = Layout.standard();
        boolean small = nodes < standard.nodes();
        return new Layout(
                nodes,
                small ? 1 : standard.virtualServers(),
                small ? 1 : standard.frontEnds(),
                standard.users(),
                Map.of("POSTHOUSE_FLUSH_BYTES", Long.toString(flushBytes)));
    }

    @Override
    public void run() throws IOException {
        DiskEncryption encryption = encrypted ? DiskEncryption.EVERYTHING : DiskEncryption.NONE;
        Optional<String> missing = hasGround()
                ? Optional.of("the cluster is not on a disk of its own")
                : PowerDisk.missing(parent(), encryption);
        if (missing.isPresent()) {
            report().leftOut("the loss of unflushed data, so the nodes are only killed", missing.get());
            super.run();
            return;
        }
        try (PowerDisk mounted = PowerDisk.mounted(parent(), encryption)) {
            disk = Optional.of(mounted);
            boolean held = false;
            try {
                super.run();
                held = report().failures().isEmpty();
            } finally {
                end(cluster(), !held);
                if (!held || Files.exists(mounted.folder().resolve("cluster"))) {
                    mounted.keep();
                    report().say("to see the cluster's folder: mount -o loop %s %s", mounted.image(), mounted.folder());
                }
            }
        }
    }

    @Override
    protected RunningCluster startCluster() throws IOException {
        return disk.isEmpty() ? super.startCluster() : start(disk.get().folder().resolve("cluster"), layout());
    }

    @Override
    protected void prepare() throws IOException {
        if (disk.isPresent()) {
            if (encrypted) {
                report().expect(Fscrypt.stateOf(cluster().folder()).encrypted(), "the cluster's folder is encrypted");
            }
            disk.get().flush();
        }
    }

    @Override
    protected void play() throws IOException {
        earlier = alarms();
        awaitWell();
        Figures back = new Figures();
        for (int round = 1; round <= rounds(); round++) {
            back.add(once(round));
        }
        report().say("all virtual servers writing again after the loss: %s", back);
        mail.stop();
        awaitWell();
    }

    @Override
    protected void judge() throws IOException {
        alarms.addAll(alarms());
        earlier.forEach(alarms::remove);
        report().expect(
                        alarms.isEmpty(),
                        "no power loss is taken for damage or a rollback: %s",
                        alarms.stream().findFirst().orElse("none"));
        report().figure("power losses: " + rounds()
                + (disk.isPresent() ? ", with unflushed data lost" : ", only as kill -9"));
    }

    /// Fewer than three nodes are never safe.
    private void awaitWell() throws IOException {
        var _ = nodes < 3 ? await("every virtual server is online", ClusterStatus::online) : awaitSafe();
    }

    /// The log lines and reports in which a process speaks of damage or a rollback.
    private List<String> alarms() throws IOException {
        List<String> found = new ArrayList<>();
        for (String name : cluster().status().pids().keySet()) {
            Path own = cluster().folder().resolve(name);
            try (Stream<String> lines = Files.lines(own.resolve("log/" + name + ".log"), StandardCharsets.ISO_8859_1)) {
                lines.filter(ALARM.asPredicate()).forEach(line -> found.add(name + ": " + line));
            }
            if (Files.exists(own.resolve(DamageLog.FILE))) {
                found.add(name + ": " + Files.readString(own.resolve(DamageLog.FILE)));
            }
        }
        return found;
    }

    /// @return how many messages were acknowledged by then
    private long killNodes() throws IOException {
        Blow blow = strike(Fault.ALL, "");
        lull().begin();
        long acknowledged = ledger().count(Ledger.Outcome.ACKNOWLEDGED);
        blow.undo();
        return acknowledged;
    }

    /// @return how many messages were acknowledged by then
    private long cutPower(ClusterStatus before, PowerDisk power) throws IOException {
        // The nodes come first, so that they are stopped while they still get mail.
        Map<String, Long> all = before.pids();
        for (String name : all.keySet()) {
            cluster().freeze(name); // so that none sees its disk fail
        }
        power.cut();
        all.values().forEach(Processes::kill); // The files that name the processes are out of reach.
        for (var process : all.entrySet()) {
            evidence().processEnded(process.getKey(), process.getValue());
        }
        lull().begin();
        report().fault(power.restore(), "data that was not flushed is lost");
        long acknowledged = ledger().count(Ledger.Outcome.ACKNOWLEDGED);
        Wait.until(
                "the killed processes are gone",
                () -> all.values().stream()
                        .allMatch(pid -> ProcessHandle.of(pid).isEmpty()));
        sample().up();
        return acknowledged;
    }

    /// @return the milliseconds until all virtual servers took mail again
    private double once(int round) throws IOException {
        ClusterStatus before = await("every virtual server is online", ClusterStatus::online);
        letPass(Duration.ofMillis(500).plus(upTo(Duration.ofSeconds(3))));
        alarms.addAll(alarms()); // The logs are not flushed either.
        long lost = System.nanoTime();
        long acknowledged = disk.isPresent() ? cutPower(before, disk.get()) : killNodes();
        for (VirtualServer server : before.virtualServers()) {
            mail.expectWrite(server.name(), "after power loss " + round);
        }
        double millis = (System.nanoTime() - lost) / 1e6;
        long there = ReadBack.count(cluster());
        lull().end();
        report().expect(there >= acknowledged, "%d acknowledged before it, %d there after it", acknowledged, there);
        return millis;
    }
}
