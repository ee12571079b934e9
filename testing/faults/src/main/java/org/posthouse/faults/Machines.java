package org.posthouse.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.posthouse.bench.Table;
import org.posthouse.faults.MachineFaults.Fault;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.MachineCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// One cluster goes through the faults that real machines have, round after round, with mail flowing.
@Command(
        name = "machines",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Three machines with two virtual servers go through full and read-only disks, the loss of the"
                + " machine where commands are given, certificates that end, frozen hosts and load 40, each mended as"
                + " the manual says. No mail may be lost, no virtual server be away for more than 2 s, and 'status'"
                + " must name what is wrong for as long as it is. Each node is a machine in a network namespace, with"
                + " a disk of its own (root).")
final class Machines extends Campaign {
    private static final long AWAY_MILLIS_MAX = 2_000;
    private static final int CONNECTIONS = 8;
    private static final int MESSAGE_BYTES = 4_000;

    /// What the machines' disks hold, in log and store, with room to spare.
    private static final int MESSAGES_MAX = 150_000;

    @Option(
            names = "--minutes",
            defaultValue = "60",
            description = "No fault is begun after so long, once each has had its turn. Default: ${DEFAULT-VALUE}.")
    private int minutes;

    @Option(
            names = "--faults",
            split = ",",
            paramLabel = "FAULT",
            description = "Of ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Fault> faults = List.of(Fault.values());

    @Option(
            names = "--seconds",
            defaultValue = "25",
            description = "How long a fault lasts. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--certificate-seconds",
            defaultValue = "300",
            description = "How long certificates are valid, in place of a year; ten times as long as a fault lasts, or"
                    + " more. Default: ${DEFAULT-VALUE}.")
    private int certificateSeconds;

    @Option(names = "--rate", defaultValue = "20", description = "Messages a second. Default: ${DEFAULT-VALUE}.")
    private double perSecond;

    /// The longest time without mail for a virtual server, from each fault until all was well again.
    private final Map<Fault, Figures> gaps = new EnumMap<>(Fault.class);

    @Override
    public String title() {
        return "the faults of real machines for " + minutes + " min";
    }

    @Override
    public Duration limit() {
        return Duration.ofMinutes(minutes + 30L).plusSeconds(3L * certificateSeconds);
    }

    @Override
    public Optional<String> missing() {
        if (perSecond * TimeUnit.MINUTES.toSeconds(minutes) > MESSAGES_MAX) {
            return Optional.of("the machines' disks hold " + MESSAGES_MAX + " messages: lower --rate or --minutes");
        }
        if (certificateSeconds < 10L * seconds) {
            return Optional.of("certificates would end during other faults: raise --certificate-seconds");
        }
        try {
            return MachineCluster.missingDisks(parent());
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    @Override
    public void run() throws IOException {
        // Commands run in this process, and some of them issue certificates.
        System.setProperty(MachineCluster.CERTIFICATE_SECONDS, Integer.toString(certificateSeconds));
        try {
            MachineCluster cluster = machines(folder -> MachineCluster.start(folder, 3, 2, true));
            report().say("three machines in %s", cluster.folder());
            Load.Pace pace = new Load.Pace(CONNECTIONS, perSecond, MESSAGE_BYTES);
            try (Load load = Load.start(cluster, ledger(), pace, seed())) {
                rounds(cluster, load);
                load.stop();
                // Between the last byte of a disk and the move, senders are told to try again.
                report().expect(
                                load.refusals().keySet().stream().allMatch(answer -> answer.startsWith("452 4.3.1")),
                                "no mail was refused but for lack of room: %s",
                                load.refusals());
            }
            Table table = Figures.table("fault");
            gaps.forEach((fault, each) -> table.row(each.row(fault.toString())));
            report().table("The longest time in which a virtual server took no mail", table);
            report().figure(Figures.longest(gaps));
            var _ = expectKept(cluster, ledger());
            expectDigestsAgree(cluster);
        } finally {
            System.clearProperty(MachineCluster.CERTIFICATE_SECONDS);
        }
    }

    private void rounds(MachineCluster cluster, Load load) throws IOException {
        MachineFaults machines =
                new MachineFaults(this, cluster, Duration.ofSeconds(seconds), Duration.ofSeconds(certificateSeconds));
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
        List<Fault> order = new ArrayList<>(faults);
        ClusterStatus well = machines.awaitWell();
        long begun = System.nanoTime();
        for (int done = 0; done < order.size() || System.nanoTime() - end < 0; done++) {
            if (done % order.size() == 0) {
                Collections.shuffle(order, random());
            }
            Fault fault = order.get(done % order.size());
            List<ClusterStatus.VirtualServer> servers = well.virtualServers();
            machines.suffer(fault, servers.get(random().nextInt(servers.size())).owner());
            well = machines.awaitWell();
            long away = 0;
            for (ClusterStatus.VirtualServer server : servers) {
                if (load.next(server.name(), System.nanoTime(), SAFE_LIMIT).isEmpty()) {
                    throw new IOException(server.name() + " takes no mail after " + fault + ": " + load.refusals());
                }
                away = Math.max(
                        away, TimeUnit.NANOSECONDS.toMillis(load.longestGapNanos(begun, server.name()::equals)));
            }
            gaps.computeIfAbsent(fault, _ -> new Figures()).add((double) away);
            report().goal(away <= AWAY_MILLIS_MAX, "%s: a virtual server took no mail for %d ms at most", fault, away);
            begun = System.nanoTime();
        }
    }
}
