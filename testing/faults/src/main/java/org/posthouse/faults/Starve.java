package org.posthouse.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.Processes;
import org.posthouse.testkit.RunningSample;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// A machine that is short of processor time is no dead machine: nothing may fail over for it.
@Command(
        name = "starve",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Load beside 'stress-ng --cpu' at equal nice: no owner may change while its process runs. Prints"
                + " the longest time for which this process was not given a processor.")
final class Starve extends Campaign {
    private static final Path STRESS = Path.of("/usr/bin/stress-ng");
    private static final Duration LOOK = Duration.ofSeconds(10);
    private static final long NAP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /// A twentieth of one processor, far less than its share at equal nice.
    private static final long STRESS_MILLIS_PER_MINUTE_MIN = 3_000;

    @Option(names = "--minutes", defaultValue = "60", description = "Default: ${DEFAULT-VALUE}.")
    private int minutes;

    @Option(names = "--cpu", defaultValue = "2", description = "Of stress-ng. Default: ${DEFAULT-VALUE}.")
    private int hogs;

    @Mixin
    private LoadOptions load;

    private final AtomicLong longestGapNanos = new AtomicLong();

    @Override
    public String title() {
        return "stress-ng --cpu " + hogs + " beside the load for " + minutes + " min";
    }

    @Override
    public Optional<String> missing() {
        return Installed.has(STRESS)
                ? super.missing()
                : Optional.of("there is no stress-ng here (apt-get install stress-ng)");
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(minutes + 15L);
    }

    @Override
    public boolean hasFault() {
        return minutes > 0;
    }

    /// As root, nodes would take precedence, and stress-ng would be the one that starves.
    @Override
    public RunningSample.Layout layout() {
        return super.layout().with("POSTHOUSE_NODE_JAVA_OPTS", "-Dposthouse.priority.keep=true");
    }

    @Override
    public void run() throws IOException {
        RunningSample cluster = start(layout());
        Ledger ledger = new Ledger();
        ClusterStatus begun = awaitSafe(cluster);
        Map<String, String> epochs = epochs(begun);
        String timeout = Long.toString(limit().toSeconds()); // in case this process is killed
        Process stress = new ProcessBuilder(STRESS.toString(), "--cpu", Integer.toString(hogs), "--timeout", timeout)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Thread naps = Thread.ofPlatform().daemon().name("naps").start(this::nap);
        int changes = 0;
        try (Load running = Load.start(cluster, ledger, load.pace(), seed())) {
            running.awaitFlow();
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
            while (System.nanoTime() - end < 0) {
                letPass(LOOK);
                changes += changed(epochs, cluster);
            }
            long used = stress.descendants()
                    .mapToLong(hog -> Processes.cpuMillis(hog.pid()))
                    .sum();
            report().fault(used >= minutes * STRESS_MILLIS_PER_MINUTE_MIN, "stress-ng computed for %d ms", used);
            List<Integer> nice = begun.nodes().stream()
                    .map(node -> Processes.nice(node.pid()))
                    .distinct()
                    .toList();
            int own = Processes.nice(stress.pid());
            report().fault(nice.equals(List.of(own)), "nodes ran at nice %s, stress-ng at %d", nice, own);
            running.stop();
            report().say("refusals: %s", running.refusals());
        } finally {
            naps.interrupt();
            stress.descendants().forEach(ProcessHandle::destroyForcibly);
            stress.destroyForcibly();
        }
        var _ = expectKept(cluster, ledger);
        expectDigestsAgree(cluster);
        // The looks above may all have gone unanswered.
        boolean same = awaitSafe(cluster).epochs().equals(begun.epochs());
        report().expect(
                        changes == 0 && same,
                        "no owner changed in %d min: %d; this process once waited %.0f ms for a processor",
                        minutes,
                        changes,
                        longestGapNanos.get() / 1e6);
    }

    private static Map<String, String> epochs(ClusterStatus status) {
        Map<String, String> epochs = new TreeMap<>();
        status.virtualServers().forEach(server -> epochs.put(server.name(), server.epoch()));
        return epochs;
    }

    /// How many have another epoch than before.
    private int changed(Map<String, String> epochs, RunningSample cluster) {
        try {
            int changes = 0;
            for (Map.Entry<String, String> now : epochs(cluster.status()).entrySet()) {
                String before = epochs.put(now.getKey(), now.getValue());
                if (!now.getValue().equals(before)) {
                    changes++;
                    report().say("%s: epoch %s after %s", now.getKey(), now.getValue(), before);
                }
            }
            return changes;
        } catch (IOException e) {
            report().say("no status just now: %s", e.getMessage());
            return 0;
        }
    }

    private void nap() {
        while (!Thread.currentThread().isInterrupted()) {
            long before = System.nanoTime();
            LockSupport.parkNanos(NAP_NANOS);
            long gap = System.nanoTime() - before - NAP_NANOS;
            longestGapNanos.accumulateAndGet(gap, Math::max);
        }
    }
}
