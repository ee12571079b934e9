package org.posthouse.bench;

import static org.posthouse.bench.TransportBench.cpuMillis;
import static org.posthouse.bench.TransportBench.shown;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.testkit.ForeignSite;
import org.posthouse.testkit.FreePorts;
import org.posthouse.testkit.Host;
import org.posthouse.testkit.Postfix;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.ScanDaemon;
import org.posthouse.testkit.Wait;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Incoming mail through clamd and Rspamd, beside Postfix with their milters.
@Command(
        name = "scan",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures incoming mail that clamd and Rspamd scan. Four take turns: the engines alone, a virtual"
                + " server without them, one with them, and Postfix with their milters if it is installed.")
final class ScanBench implements Callable<Integer> {
    private static final String JAVA_OPTIONS = "POSTHOUSE_NODE_JAVA_OPTS";
    private static final Path PARENT = Path.of("/tmp");
    private static final int WARM_UP_CONNECTIONS = 16;

    @Spec
    private CommandSpec spec;

    @Option(names = "--nodes", defaultValue = "1", description = "Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(names = "--connections", split = ",", defaultValue = "1,16", description = "Default: ${DEFAULT-VALUE}.")
    private List<Integer> connections = List.of();

    @Option(names = "--size", defaultValue = "50000", description = "Bytes of a message. Default: ${DEFAULT-VALUE}.")
    private int sizeBytes;

    @Option(names = "--seconds", defaultValue = "3", description = "Of a turn. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(names = "--rounds", defaultValue = "3", description = "Turns of each. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            defaultValue = "90",
            description = "Default: ${DEFAULT-VALUE}.")
    private int warmUpSeconds;

    private final Map<String, String> userOf = new LinkedHashMap<>(); // by virtual server

    private interface Turn {
        Measured run(int clients, Duration duration) throws IOException;
    }

    private record Contender(String name, Turn turn, Supplier<List<Long>> processes) {}

    private record Result(Measured measured, long serverCpuMillis, long enginesCpuMillis) {
        Result plus(Result other) {
            return new Result(
                    measured.plus(other.measured),
                    serverCpuMillis + other.serverCpuMillis,
                    enginesCpuMillis + other.enginesCpuMillis);
        }

        double serverEach() {
            return (double) serverCpuMillis / measured.units();
        }

        double enginesEach() {
            return (double) enginesCpuMillis / measured.units();
        }

        double medianMillis() {
            return measured.latencies().getValueAtPercentile(50) / 1e3;
        }
    }

    @Override
    public Integer call() throws IOException {
        if (nodes < 1 || seconds < 1 || rounds < 1 || connections.stream().anyMatch(each -> each < 1)) {
            throw new ParameterException(
                    spec.commandLine(), "--nodes, --seconds, --rounds and --connections are 1 at least");
        }
        PrintWriter out = spec.commandLine().getOut();
        Optional<String> missing = RunningSample.missing().or(ScanDaemon::missing);
        if (missing.isPresent()) {
            out.println("Nothing is measured: " + missing.get() + ".");
            return 1;
        }
        out.printf(
                "Posthouse bench scan: turns of %d s, %d of each, messages of %,d bytes%n%s",
                seconds, rounds, sizeBytes, Conditions.conditions(PARENT, Duration.ofSeconds(1)));
        RunningSample.Layout layout =
                new RunningSample.Layout(nodes, 2, 0, 2, Map.of(JAVA_OPTIONS, BenchCommand.OPTIMISED));
        try (ScanDaemon clamd = ScanDaemon.clamd();
                ScanDaemon rspamd = ScanDaemon.rspamdWithRules();
                Host host = Host.loopback(PARENT);
                RunningSample cluster =
                        RunningSample.start(Files.createTempDirectory(PARENT, "posthouse-bench"), layout)) {
            ScanLoad load = new ScanLoad(sizeBytes);
            stopBackgroundWork(cluster);
            add(cluster, "clamd", clamd.socket().toString());
            add(cluster, "rspamd", rspamd.properties().get("address"));
            cluster.users().forEach((user, server) -> userOf.put(server, user));
            ScanLoad.awaitScanning(cluster.smtp(1), userOf.get("vs1"));
            List<Contender> contenders = new ArrayList<>(List.of(
                    new Contender("engines alone", crowd(_ -> load.direct(clamd, rspamd)), List::of),
                    posthouse("Posthouse, no engines", cluster, 2, load),
                    posthouse("Posthouse", cluster, 1, load)));
            if (Postfix.missingScanners().isEmpty()) {
                contenders.add(postfix(host, clamd, rspamd, load));
            }
            Postfix.missingScanners().ifPresent(why -> out.println("  no Postfix: " + why));
            warmUp(cluster);
            for (Contender each : contenders) {
                var _ = each.turn().run(WARM_UP_CONNECTIONS, Duration.ofSeconds(1));
            }
            List<Long> engines = Stream.concat(clamd.processes().stream(), rspamd.processes().stream())
                    .toList();
            for (int clients : connections) {
                report(out, clients, contenders, measure(contenders, clients, engines));
            }
        }
        return 0;
    }

    /// Postfix neither rescans nor indexes, and the backlog of one turn would slow the next.
    private static void stopBackgroundWork(RunningSample cluster) throws IOException {
        var _ = cluster.command("settings", "set", "scan-store-days", "0");
        for (String indexer : List.of("vs1/imap", "vs2/imap")) {
            var _ = cluster.command("resource", "offline", indexer);
        }
    }

    private static void add(RunningSample cluster, String engine, String address) throws IOException {
        var _ = cluster.command(
                "resource",
                "create",
                "vs1/" + engine,
                "--type=content-scanner",
                "--property=engine=" + engine,
                "--property=address=" + address,
                "--online");
    }

    private static Turn crowd(Crowd.Opening opening) {
        return (clients, duration) -> Crowd.run(clients, opening, duration, Long.MAX_VALUE);
    }

    private Contender posthouse(String name, RunningSample cluster, int server, ScanLoad load) throws IOException {
        InetSocketAddress door = cluster.smtp(server);
        String user = userOf.get("vs" + server);
        List<Long> processes = cluster.processes();
        return new Contender(name, crowd(_ -> load.sender(door, user)), () -> processes);
    }

    /// Its turn lasts until all is in the mailbox, as it is when Posthouse answers.
    private static Contender postfix(Host host, ScanDaemon clamd, ScanDaemon rspamd, ScanLoad load) throws IOException {
        ForeignSite site = ForeignSite.on(host, "example.org");
        InetSocketAddress door = new InetSocketAddress(host.address(), FreePorts.one());
        Postfix.scan(site, door.getPort(), clamd, rspamd);
        ScanLoad.awaitScanning(door, "user@example.org");
        Turn turn = (clients, duration) -> {
            long before = site.waiting();
            Measured taken = crowd(_ -> load.sender(door, "user@example.org")).run(clients, duration);
            long lastTaken = System.nanoTime();
            Wait.until("Postfix has delivered all", () -> site.waiting() >= before + taken.units());
            return new Measured(taken.units(), taken.nanos() + System.nanoTime() - lastTaken, taken.latencies());
        };
        return new Contender("Postfix, milters", turn, host::processes);
    }

    /// Small messages, because the compiler counts calls.
    private void warmUp(RunningSample cluster) throws IOException {
        ScanLoad small = new ScanLoad(1000);
        Duration third = Duration.ofSeconds(warmUpSeconds).dividedBy(3);
        for (int server : List.of(1, 2, 1)) {
            var _ = posthouse("", cluster, server, small).turn().run(WARM_UP_CONNECTIONS, third);
        }
    }

    private List<Result> measure(List<Contender> contenders, int clients, List<Long> engines) throws IOException {
        Map<Contender, Result> results = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (Contender each : contenders) {
                long server = cpuMillis(each.processes().get());
                long scanning = cpuMillis(engines);
                Measured measured = each.turn().run(clients, Duration.ofSeconds(seconds));
                results.merge(
                        each,
                        new Result(measured, cpuMillis(each.processes().get()) - server, cpuMillis(engines) - scanning),
                        Result::plus);
            }
        }
        return List.copyOf(results.values());
    }

    private static void report(PrintWriter out, int clients, List<Contender> contenders, List<Result> results) {
        Table table = new Table("connections: " + clients, "msg/s", "median ms", "server CPU ms", "engines' CPU ms");
        for (int i = 0; i < results.size(); i++) {
            Result result = results.get(i);
            table.row(
                    contenders.get(i).name(),
                    shown("%,.1f", result.measured().perSecond()),
                    shown("%.1f", result.medianMillis()),
                    shown("%.2f", result.serverEach()),
                    shown("%.2f", result.enginesEach()));
        }
        out.printf("%n%s", table);
        if (clients == 1) { // With more, a message mostly waits for others.
            double engines = results.get(0).medianMillis();
            double added = results.get(2).medianMillis() - results.get(1).medianMillis() - engines;
            out.printf(
                    Locale.ROOT,
                    "Scanning takes %.1f ms (%.0f%%) more than the engines alone.%n",
                    added,
                    100 * added / engines);
        }
        out.flush();
    }
}
