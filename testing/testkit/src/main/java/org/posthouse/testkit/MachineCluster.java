package org.posthouse.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// A cluster as on machines of its own, each a network namespace on one bridge: made by `cluster create`, grown by
/// `node admit` and `node join`, each machine with its folder. Two front ends run beside them, on the loopback, or any
/// number on machines of their own. Links can be cut; where asked for, each node has a disk of its own that can be
/// made to hang, and each machine a clock. Different machines may be given faults at once. Needs root, and Linux's
/// `ip`.
public final class MachineCluster extends RunningCluster {
    /// System property: how long certificates are valid. Where this process has it, those of the machines get it too.
    public static final String CERTIFICATE_SECONDS = "posthouse.certificates.seconds";

    private static final Duration READY_LIMIT = Duration.ofMinutes(2);
    private static final int FRONT_ENDS = 2;
    private static final int USERS_EACH = 2;
    private final int nodes;
    private final int virtualServers;
    final MachineNetwork network;
    private final int frontEndsHere;
    private final Set<Own> own;
    private final MachineSize size;
    private final Map<String, LoopDisk> disks = new TreeMap<>();
    final Map<String, ProcessHandle> running = new ConcurrentSkipListMap<>();
    private final Map<String, String> javaOptions = new TreeMap<>();
    private final List<Host> hosts = new ArrayList<>();
    private final List<Door> doors = new ArrayList<>();
    private final MachineRoom room = new MachineRoom(this);
    private String operator = "n1";
    private Optional<String> upgradeTo = Optional.empty();

    /// @param basePort what is added to the ports of SMTP and IMAP
    private record Door(String address, int basePort) {}

    /// What machines have of their own besides a network, where it is asked for.
    public enum Own {
        /// For [#hangDisk] and [#fillDisk]; nodes only.
        DISK,
        /// For [#setClock].
        CLOCK;

        /// Why machines cannot have it in this folder; empty if they can.
        public Optional<String> missing(Path in) {
            try {
                return this == DISK ? LoopDisk.missing(in) : OwnClock.missing();
            } catch (IOException e) {
                return Optional.of(e.toString());
            }
        }
    }

    private MachineCluster(
            Path root, Path folder, int nodes, int virtualServers, int frontEndsHere, Set<Own> own, MachineSize size)
            throws IOException {
        super(root, folder, Map.of("POSTHOUSE_JAVA_OPTS", MachineSize.SMALL.javaOptions()));
        this.size = size;
        this.network = new MachineNetwork();
        this.frontEndsHere = frontEndsHere;
        this.own = Set.copyOf(own);
        this.nodes = nodes;
        this.virtualServers = virtualServers;
    }

    /// Why none can be started here; empty if one can.
    public static Optional<String> missing() {
        return RunningCluster.missing().or(MachineCluster::missingNamespaces);
    }

    private static Optional<String> missingNamespaces() {
        try {
            String probe = "ph-probe-" + UUID.randomUUID();
            var _ = MachineNetwork.ip("netns", "add", probe);
            var _ = MachineNetwork.ip("netns", "delete", probe);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("network namespaces cannot be made here (that takes root, and the package iproute2): "
                    + e.getMessage());
        }
    }

    /// Why none with disks of their own can be started in this folder; empty if one can.
    public static Optional<String> missingDisks(Path in) {
        return missing().or(() -> Own.DISK.missing(in));
    }

    /// Makes and starts one; returns when every virtual server survives the loss of its owner. The k-th virtual server
    /// is owned by the k-th node.
    ///
    /// @param folder is made, or must be empty
    /// @param ownDisks whether [#hangDisk] and [#fillDisk] are to be possible
    public static MachineCluster start(Path folder, int nodes, int virtualServers, boolean ownDisks)
            throws IOException {
        return start(
                folder, nodes, virtualServers, FRONT_ENDS, ownDisks ? Set.of(Own.DISK) : Set.of(), MachineSize.SMALL);
    }

    /// The same with three nodes on disks of their own, one virtual server and one front end.
    public static MachineCluster start(Path folder, MachineSize size) throws IOException {
        return start(folder, 3, 1, 1, Set.of(Own.DISK), size);
    }

    /// Makes and starts one with one virtual server and no front end yet: see [#addFrontEnd]. One node will do.
    public static MachineCluster startWithoutFrontEnds(Path folder, int nodes) throws IOException {
        return startWithoutFrontEnds(folder, nodes, 1, Set.of());
    }

    /// The same with more.
    public static MachineCluster startWithoutFrontEnds(Path folder, int nodes, int virtualServers, Set<Own> own)
            throws IOException {
        return start(folder, nodes, virtualServers, 0, own, MachineSize.SMALL);
    }

    /// Makes and starts one of any layout and size.
    public static MachineCluster start(
            Path folder, int nodes, int virtualServers, int frontEndsHere, Set<Own> own, MachineSize size)
            throws IOException {
        Path root = launcher().orElseThrow(() -> new IOException(missing().orElseThrow()));
        Path real = Files.createDirectories(folder).toRealPath();
        return start(new MachineCluster(root, real, nodes, virtualServers, frontEndsHere, own, size));
    }

    /// Like [#start(Path, MachineSize)], with the launcher in another folder. Its nodes accept `upgrade --rolling` to
    /// this release; the caller has to restart them when they exit.
    public static MachineCluster startFrom(Path release, Path folder, MachineSize size) throws IOException {
        Path real = Files.createDirectories(folder).toRealPath();
        MachineCluster cluster = new MachineCluster(release, real, 3, 1, 1, Set.of(Own.DISK), size);
        cluster.upgradeTo = launcher().map(here -> here.resolve("posthouse").toString());
        return start(cluster);
    }

    private static MachineCluster start(MachineCluster cluster) throws IOException {
        cluster.endsWithThisProcess();
        cluster.prepare(cluster::make);
        return cluster;
    }

    private void make() throws IOException {
        List<String> names =
                IntStream.rangeClosed(1, nodes).mapToObj(k -> "n" + k).toList();
        for (String name : names) {
            network.connect(name);
            if (own.contains(Own.DISK)) {
                Files.createDirectory(machine(name));
                disks.put(name, LoopDisk.mounted(folder.resolve(name + ".image"), machine(name), size.diskBytes()));
            }
        }
        List<String> servers =
                IntStream.rangeClosed(1, virtualServers).mapToObj(k -> "vs" + k).toList();
        var _ = command(
                "cluster",
                "create",
                "machines",
                "--address=" + network.address("n1"),
                "--domain=example.org",
                "--virtual-server=" + String.join(",", servers));
        startNode("n1");
        var _ = await("the first node is up", READY_LIMIT, ClusterStatus::online);
        if (frontEndsHere == 0) {
            // The loads' mail is from the cluster's domain. At front ends off loopback it would go to Junk as forged.
            var _ = command("settings", "set", "spoof-protection", "off");
        }
        for (String name : names.subList(1, names.size())) {
            addNode(name);
        }
        for (int k = 1; k <= virtualServers; k++) {
            for (int user = 0; user < USERS_EACH; user++) {
                addUser("user" + (k + user * virtualServers) + "@example.org", "vs" + k);
            }
        }
        place();
        for (int k = 1; k <= frontEndsHere; k++) {
            frontEnd("f" + k);
        }
        var _ = await("front ends let clients in", READY_LIMIT, status -> status.frontEndsUp() == frontEndsHere);
        if (nodes > 1) {
            var _ = await("every virtual server survives the loss of its owner", READY_LIMIT, ClusterStatus::safe);
        }
    }

    /// Each virtual server to its node, and one on each from then on.
    private void place() throws IOException {
        for (int k = 2; k <= virtualServers; k++) {
            var _ = command("move", "vs" + k, "n" + k);
        }
        for (int k = 1; k <= virtualServers; k++) {
            var _ = command("group", "prop", "vs" + k, "room=one-per-node");
        }
    }

    /// Admits a node with these options, starts it, and waits until it takes part.
    public void addNode(String name, String... options) throws IOException {
        network.connect(name);
        join(name, options);
        startNode(name);
        var _ = await(
                name + " takes part",
                READY_LIMIT,
                status -> status.nodes().stream().anyMatch(node -> node.name().equals(name) && node.up()));
    }

    private void join(String node, String... options) throws IOException {
        String token = admit("node", node, options);
        var _ = run(
                COMMAND_LIMIT,
                List.of("node", "join", token, "--dir", machine(node).toString(), "--address", network.address(node)));
    }

    private void frontEnd(String name) throws IOException {
        int base = FreePorts.base(List.of("127.0.0.1"), List.of(25, 110, 119, 143, 190, 443, 587));
        doors.add(new Door("127.0.0.1", base));
        joinFrontEnd(name, "localhost", "127.0.0.1", base);
        // The command has no options for these.
        File file = machine(name).resolve("front-end.json").toFile();
        ObjectMapper json = new ObjectMapper();
        JsonNode settings = json.readTree(file);
        settings.withObjectProperty("ports")
                .put("pop3", base + 110)
                .put("nntp", base + 119)
                .put("sieve", base + 190)
                .put("pop3s", 0)
                .put("nntps", 0);
        json.writeValue(file, settings);
        start(name, List.of(), running(name));
    }

    private void joinFrontEnd(String name, String hostName, String address, int base) throws IOException {
        String token = admit("front-end", name);
        var _ = run(
                COMMAND_LIMIT,
                List.of(
                        "front-end",
                        "join",
                        token,
                        "--dir=" + machine(name),
                        "--host-name=" + hostName,
                        "--address=" + address,
                        "--smtp-port=" + (base + 25),
                        "--imap-port=" + (base + 143),
                        "--submission-port=" + (base + 587),
                        "--https-port=" + (size.https() ? base + 443 : 0),
                        "--imaps-port=0"));
    }

    /// All machines here have been started as one, which a front end would take for that of a node.
    private List<String> running(String frontEnd) {
        return List.of(
                "front-end", "run", "--beside-node", "--dir", machine(frontEnd).toString());
    }

    /// Adds a front end on a machine of its own and starts it. It listens on ports 25, 587 and 143 of all addresses
    /// that the machine has or gets, and greets as `NAME.example.org`.
    ///
    /// @param name `f3`, say: `f` and a number
    public void addFrontEnd(String name) throws IOException {
        addFrontEnd(name, name + ".example.org");
    }

    /// The same with another name in its greeting.
    public void addFrontEnd(String name, String hostName) throws IOException {
        network.connect(name);
        joinFrontEnd(name, hostName, "0.0.0.0", 0);
        doors.add(new Door(network.address(name), 0));
        startFrontEnd(name);
    }

    /// Starts one that does not run.
    public void startFrontEnd(String name) throws IOException {
        startOn(name, running(name));
    }

    /// A machine as a place for other servers: that of a node or front end, or a new one, `s` and a number.
    public Host host(String name) throws IOException {
        network.connect(name);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        hosts.add(new Host(machine(name + "-host"), network.address(name), network.enter(name)));
        return hosts.getLast();
    }

    /// Has a newcomer admitted, and returns its token; the command ends when the token was used.
    private String admit(String kind, String name, String... options) throws IOException {
        List<String> line = new ArrayList<>(
                List.of(kind, "admit", name, "--dir", operatorFolder().toString()));
        line.addAll(List.of("--at", network.ownAddress()));
        line.addAll(List.of(options));
        AdmitCommand command = () -> {
            Optional<Supplier<String>> inside = begin(line);
            if (inside.isPresent()) {
                return inside.get()::get;
            }
            Path output = log(folder.resolve("admit-" + name));
            // A token printed before is good no more.
            Files.deleteIfExists(output);
            start("admit-" + name, List.of(), line);
            return () -> Files.readString(output);
        };
        return command.token(name, READY_LIMIT);
    }

    private static Path log(Path of) {
        return of.resolveSibling(of.getFileName() + ".log");
    }

    /// Starts a command that goes on running; its output goes to `NAME.log` in the cluster's folder.
    Process start(String name, List<String> before, List<String> arguments) throws IOException {
        // In a session of its own, as under a service manager: Linux shares the processor out by session first.
        List<String> line = new ArrayList<>(List.of("setsid"));
        line.addAll(before);
        line.add(root.resolve("posthouse").toString());
        line.addAll(arguments);
        ProcessBuilder builder =
                Processes.logged(line, log(folder.resolve(name))).directory(root.toFile());
        builder.environment().put("POSTHOUSE_NO_BUILD", "1");
        String validity = Optional.ofNullable(System.getProperty(CERTIFICATE_SECONDS))
                .map(seconds -> " -D" + CERTIFICATE_SECONDS + "=" + seconds)
                .orElse("");
        String options = javaOptions.getOrDefault(name, size.javaOptions());
        builder.environment().put("POSTHOUSE_JAVA_OPTS", options + validity + MachineSize.EXTRA);
        // RocksDB unpacks its library under a fixed name, so nodes that start together need a folder each.
        Path libraries = Files.createDirectories(folder.resolve(name + ".lib"));
        builder.environment().put("ROCKSDB_SHAREDLIB_DIR", libraries.toString());
        upgradeTo.ifPresent(launcher -> builder.environment().put("POSTHOUSE_INSTALLED", launcher));
        Process process = builder.start();
        running.put(name, process.toHandle());
        return process;
    }

    // ---- what is done to machines

    /// From its next start a machine has these in place of those of the [MachineSize].
    public void useJavaOptions(String machine, String options) {
        javaOptions.put(machine, options);
    }

    public void startNode(String node) throws IOException {
        startOn(node, List.of("node", "run", "--dir", machine(node).toString()));
    }

    @Override
    public void start(String name) throws IOException {
        if (name.startsWith("f")) {
            startFrontEnd(name);
        } else {
            startNode(name);
        }
    }

    void startOn(String machine, List<String> arguments) throws IOException {
        if (own.contains(Own.CLOCK)) {
            Optional.ofNullable(running.get(machine)).ifPresent(OwnClock::cleanUpAfter);
        }
        start(machine, enter(machine), arguments);
    }

    /// What a command begins with to run on a machine. Each program becomes the next, so the process id stays.
    List<String> enter(String machine) throws IOException {
        List<String> before = new ArrayList<>(network.has(machine) ? network.enter(machine) : List.of());
        if (own.contains(Own.CLOCK)) {
            before.addAll(clock(machine).enter());
        }
        return before;
    }

    /// Within a second its time of day is so far ahead of this machine's, in whole seconds.
    public void setClock(String machine, Duration offset) throws IOException {
        clock(machine).set(offset);
    }

    private OwnClock clock(String machine) {
        return new OwnClock(folder.resolve(machine + ".clock"));
    }

    @Override
    public void rebuild(String node) throws IOException {
        wipe(node);
        startNode(node);
    }

    /// Gives a dead node a new disk: it joins again under its name.
    public void wipe(String node) throws IOException {
        delete(machine(node).resolve("node"));
        Files.deleteIfExists(machine(node).resolve("node.json"));
        join(node);
    }

    public MachineRoom room() {
        return room;
    }

    @Override
    public long pid(String name) {
        return running.get(name).pid();
    }

    /// Takes a machine off the network; what it sends vanishes.
    public void cut(String node) throws IOException {
        network.link(node, "down");
    }

    /// Puts it back.
    public void mend(String node) throws IOException {
        network.link(node, "up");
    }

    /// Takes it off the network of these other machines; front ends still reach it.
    public void separate(String node, List<String> others) throws IOException {
        network.blackholes(node, "add", others);
    }

    /// Undoes [#separate].
    public void reunite(String node, List<String> others) throws IOException {
        network.blackholes(node, "delete", others);
    }

    /// From now on every write to its disk hangs.
    public void hangDisk(String node) throws IOException {
        disks.get(node).hang();
    }

    /// Its disk goes on. Its process, which cannot end before that, may have ended itself.
    public void repairDisk(String node) throws IOException {
        disks.get(node).goOn();
    }

    /// Others take all of its disk but for so many megabytes.
    public void fillDisk(String node, int left) throws IOException {
        disks.get(node).fill(left);
    }

    /// There is room on its disk again.
    public void freeDisk(String node) throws IOException {
        disks.get(node).free();
    }

    /// Its file system takes no more writes, until [#reboot].
    public void breakDisk(String node) throws IOException {
        disks.get(node).abort();
    }

    /// Resets a machine that has a disk of its own, and starts its node.
    public void reboot(String node) throws IOException {
        kill(node);
        disks.get(node).remount();
        startNode(node);
    }

    /// A machine is lost with all that is on it; [#rebuild] puts another in its place.
    public void lose(String node) throws IOException {
        kill(node);
        for (Path each : list(machine(node))) {
            delete(each);
        }
    }

    /// The machine on which commands are given.
    public String operator() {
        return operator;
    }

    /// Copies `ca/` away from the machines, as the manual asks; returns the copy.
    public Path copyAuthority() throws IOException {
        Path copy = Files.createDirectory(folder.resolve("ca-copy"));
        for (Path file : list(operatorFolder().resolve("ca"))) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }
        return copy;
    }

    /// Takes `ca/` away from a machine.
    public void removeAuthority(String node) throws IOException {
        delete(machine(node).resolve("ca"));
    }

    /// From now on commands are given on this machine, which gets `ca/` from a copy.
    public void operateOn(String node, Path authority) throws IOException {
        operator = node;
        var _ = command("cluster", "operator", "--from-ca", authority.toString());
    }

    /// Waits until a node has ended by itself; false if it goes on.
    public boolean ended(String node, Duration limit) {
        return Processes.ended(running.get(node), limit);
    }

    // ---- where things are

    @Override
    Path operatorFolder() {
        return machine(operator);
    }

    Path machine(String name) {
        return folder.resolve(name);
    }

    /// An address on the machines' network that none of them has, and that is reached from here.
    public String spareAddress() {
        return spareAddress(0);
    }

    /// The spare address of this number, up to 50.
    public String spareAddress(int number) {
        return network.spareAddress(number);
    }

    /// A machine's network link, to count its bytes or to delay it.
    public MachineLink link(String machine) {
        return new MachineLink(network, machine);
    }

    /// Addresses that a machine has now, as `ip` shows them.
    public String addressesOf(String node) throws IOException {
        return network.addressesOf(node);
    }

    @Override
    public List<InetSocketAddress> smtpDoors() {
        return doors(25);
    }

    /// From now on clients use only this front end, which has a machine of its own.
    public void useOnly(String frontEnd) {
        doors.removeIf(door -> !door.address().equals(network.address(frontEnd)));
    }

    /// Where IMAP is spoken, for each front end in the order in which they were added.
    public List<InetSocketAddress> imapDoors() {
        return doors(143);
    }

    @Override
    public InetSocketAddress imapDoor(String user) {
        return imapDoors().get(Math.floorMod(user.hashCode(), doors.size()));
    }

    @Override
    public InetSocketAddress door(int port) {
        return doors(port).getFirst();
    }

    public List<InetSocketAddress> doors(int port) {
        return doors.stream()
                .map(door -> new InetSocketAddress(door.address(), door.basePort() + port))
                .toList();
    }

    // ---- the end

    @Override
    void end() {
        hosts.forEach(Host::stop);
        running.values().forEach(Processes::killWithChildren);
        disks.values().forEach(disk -> quietly(disk::goOn)); // Else its process could not end.
        running.values().forEach(process -> Processes.ended(process, ENDED_LIMIT));
        disks.values().forEach(disk -> quietly(disk::close));
        if (own.contains(Own.CLOCK)) {
            running.values().forEach(OwnClock::cleanUpAfter);
        }
        network.remove();
    }
}
