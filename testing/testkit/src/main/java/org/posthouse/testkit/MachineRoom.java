package org.posthouse.testkit;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What an administrator or a hypervisor does to the machines of a [MachineCluster]: switching them off and on,
/// snapshots, clones, firewall rules and commands. A machine's name starts with `n` if it runs a node, and with `f`
/// if it runs a front end.
public final class MachineRoom {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String CLUSTER_PORTS = "2800-2809";

    private final MachineCluster cluster;
    private final Set<String> firewalls = new HashSet<>();
    private final Set<String> forgotten = new HashSet<>();
    private int files;

    /// A copy of a machine's disk.
    public record Snapshot(String machine, Path copy) {}

    MachineRoom(MachineCluster cluster) {
        this.cluster = cluster;
    }

    /// The machine's data folder.
    public Path folder(String machine) {
        return cluster.machine(machine);
    }

    public String address(String machine) {
        return cluster.network.address(machine);
    }

    /// The address of this process on the machines' network.
    public String ownAddress() {
        return cluster.network.ownAddress();
    }

    /// Gives the machine another address in place of its own, whether or not it is running.
    public void renumber(String machine, String address) throws IOException {
        cluster.network.renumber(machine, address);
    }

    /// Gives the machine a file of its own in `/etc`, from its next start on. Later changes count at once.
    public void writeEtc(String machine, String file, String text) throws IOException {
        Path etc = Files.createDirectories(cluster.folder().resolve(machine + "-etc"));
        Files.writeString(etc.resolve(file), text);
        cluster.network.useFiles(machine, etc);
    }

    /// Everything that the machine's node or front end has logged.
    public String log(String machine) throws IOException {
        return new String(Files.readAllBytes(cluster.folder().resolve(machine + ".log")), StandardCharsets.UTF_8);
    }

    /// Whether the machine's node or front end is running.
    public boolean runs(String machine) {
        return Optional.ofNullable(cluster.running.get(machine))
                .filter(process -> Processes.alive(process.pid()))
                .isPresent();
    }

    /// Starts the machine's node or front end, and does not wait for it.
    public void start(String machine) throws IOException {
        if (runs(machine)) {
            throw new IOException(machine + " is running already");
        }
        cluster.start(machine);
    }

    /// Starts the machine's node without root's right to ignore permissions, like a service account.
    public void startUnprivileged(String node) throws IOException {
        List<String> before = new ArrayList<>(cluster.enter(node));
        before.addAll(Processes.unprivileged());
        var _ = cluster.start(
                node, before, List.of("node", "run", "--dir", folder(node).toString()));
    }

    /// Stops it as its service manager would, and waits for that. [MachineCluster#kill] pulls the plug instead.
    public void stop(String machine) throws IOException {
        var _ = cluster.running.get(machine).destroy();
        if (!cluster.ended(machine, LIMIT)) {
            throw new IOException(machine + " does not stop");
        }
    }

    /// Copies the machine's disk. A running machine stands still meanwhile, so the copy is that of one moment.
    public Snapshot snapshot(String machine) throws IOException {
        Path copy = cluster.folder().resolve(machine + "-snapshot-" + ++files);
        copyDisk(machine, copy);
        return new Snapshot(machine, copy);
    }

    /// Switches the machine off and sets its disk back. It stays off until [#start].
    public void setBack(Snapshot snapshot) throws IOException {
        cluster.kill(snapshot.machine());
        RunningCluster.delete(folder(snapshot.machine()));
        copy(snapshot.copy(), folder(snapshot.machine()));
    }

    /// Makes a machine with a copy of another's disk and an address of its own. It is off until [#start].
    ///
    /// @param clone an unused name with the original's letter, such as `n9`
    public void clone(String machine, String clone) throws IOException {
        cluster.network.connect(clone);
        copyDisk(machine, folder(clone));
    }

    /// Switches a machine off and deletes its disk.
    public void discard(String machine) throws IOException {
        if (runs(machine)) {
            cluster.kill(machine);
        }
        RunningCluster.delete(folder(machine));
    }

    private void copyDisk(String machine, Path to) throws IOException {
        boolean running = runs(machine);
        if (running) {
            cluster.freeze(machine);
        }
        try {
            copy(folder(machine), to);
        } finally {
            if (running) {
                cluster.thaw(machine);
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        var _ = Exit.run(LIMIT, "cp", "-aT", from.toString(), to.toString());
    }

    /// Has the machine's firewall drop all that arrives for a TCP port, until the result is closed.
    public Closeable blockPort(String machine, int port) throws IOException {
        return drop(machine, "dport", Integer.toString(port));
    }

    /// Breaks the connections that one machine makes to another's cluster ports, until the result is closed. Those
    /// made in the other direction go on.
    public Closeable blockDirection(String from, String to) throws IOException {
        return drop(to, "from", address(from), "dport", CLUSTER_PORTS);
    }

    /// Has the machine's firewall forget the connections that others have made to a port: all that arrives on them is
    /// dropped from now on. New ones work.
    ///
    /// @return how many it had not forgotten before
    public int forgetConnections(String machine, int port) throws IOException {
        String namespace = cluster.network.namespace(machine);
        List<String> connections = MachineNetwork.ip(
                        "netns", "exec", namespace, "ss", "-Htn", "state", "established", "sport", "=", ":" + port)
                .lines()
                .toList();
        int before = forgotten.size();
        for (String connection : connections) {
            String callerPort =
                    connection.substring(connection.lastIndexOf(':') + 1).strip();
            if (forgotten.add(machine + " " + callerPort + " " + port)) {
                var _ = drop(machine, "sport", callerPort, "dport", Integer.toString(port));
            }
        }
        return forgotten.size() - before;
    }

    /// Routing rules serve as the firewall, so no package is needed. They must come before the local table's rule.
    private Closeable drop(String machine, String... match) throws IOException {
        if (firewalls.add(machine)) {
            rule(machine, "add", List.of("pref", "1000", "lookup", "local"));
            rule(machine, "delete", List.of("pref", "0"));
        }
        List<String> rule = new ArrayList<>(List.of("pref", "100", "iif", "eth0", "ipproto", "tcp"));
        rule.addAll(List.of(match));
        rule.add("blackhole");
        rule(machine, "add", rule);
        return () -> rule(machine, "delete", rule);
    }

    private void rule(String machine, String change, List<String> rule) throws IOException {
        List<String> line = new ArrayList<>(List.of("-n", cluster.network.namespace(machine), "rule", change));
        line.addAll(rule);
        var _ = MachineNetwork.ip(line.toArray(String[]::new));
    }

    /// Starts a `posthouse` command on a machine: in its network, by its clock and with `--dir` naming its folder.
    /// The machine is made if there is none of that name. The command ends with the cluster at the latest.
    public MachineCommand begin(String machine, List<String> arguments) throws IOException {
        cluster.network.connect(machine);
        String name = machine + "-command-" + ++files;
        List<String> line = new ArrayList<>(arguments);
        line.addAll(List.of("--dir", folder(machine).toString()));
        Process process = cluster.start(name, cluster.enter(machine), line);
        return new MachineCommand(
                machine + "$ posthouse " + String.join(" ", arguments),
                process,
                cluster.folder().resolve(name + ".log"));
    }
}
