package org.posthouse.agent.validation;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.posthouse.clock.zones.ZoneDatabase;
import org.posthouse.support.NodeFacts;
import org.posthouse.support.NodeFacts.Duty;
import org.posthouse.support.OperatingSystem;
import org.posthouse.wire.tls.Pem;
import org.posthouse.wire.tls.TlsIdentity;

/// What Linux tells of a machine in `/proc` and `/sys`. What it does not tell is left empty.
///
/// @param root is `/` except in tests
public record MachineReading(Path root) {
    private static final List<Integer> DIRECTORY_PORTS = List.of(389, 636, 3268);
    private static final String LISTENS = "0A"; // proc(5), tcp_states.h

    /// Where a folder lies.
    ///
    /// @param device `MAJOR:MINOR`
    public record Mount(String device, String point, String type, List<String> options) {}

    private Optional<String> read(String file) {
        try {
            String text = Files.readString(root.resolve(file)).strip();
            return text.isEmpty() ? Optional.empty() : Optional.of(text);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// What tells this kernel from every other, and from itself before it was started.
    public Optional<String> boot() {
        return read("proc/sys/kernel/random/boot_id");
    }

    public String hostName() {
        return read("proc/sys/kernel/hostname").orElse("");
    }

    public NodeFacts.Platform platform(String release) {
        return new NodeFacts.Platform(
                Optional.of(
                        System.getProperty("os.name").equals("Linux") ? OperatingSystem.LINUX : OperatingSystem.OTHER),
                read("proc/sys/kernel/osrelease"),
                Optional.of(Runtime.version().toString()),
                Optional.of(release),
                Optional.of(Runtime.getRuntime().availableProcessors()),
                memoryForThisProcess(),
                read("sys/devices/system/clocksource/clocksource0/current_clocksource"),
                Optional.of(ZoneDatabase.refresh().version()));
    }

    public NodeFacts.Limits limits() {
        return new NodeFacts.Limits(
                openFiles(),
                memory("SwapTotal"),
                read("proc/sys/vm/swappiness").map(Integer::valueOf),
                read("sys/kernel/mm/transparent_hugepage/enabled").map(MachineReading::chosen));
    }

    /// Of `always [madvise] never` the word in brackets.
    private static String chosen(String text) {
        int open = text.indexOf('[');
        int close = text.indexOf(']');
        return open >= 0 && close > open ? text.substring(open + 1, close) : text;
    }

    /// The machine's, or less where a control group of version 2 or 1 sets a limit, as in a container.
    public Optional<Long> memoryForThisProcess() {
        List<String> files = new ArrayList<>(List.of("sys/fs/cgroup/memory/memory.limit_in_bytes"));
        String own = read("proc/self/cgroup").stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith("0::/"))
                .map(line -> line.substring("0::".length()))
                .findFirst()
                .orElse("/");
        for (Path group = Path.of(own).normalize(); group != null; group = group.getParent()) {
            files.add("sys/fs/cgroup" + group.resolve("memory.max"));
        }
        Stream<Long> limits = files.stream()
                .flatMap(file -> read(file).stream())
                .filter(text -> text.matches("\\d{1,18}"))
                .map(Long::valueOf);
        return Stream.concat(memory("MemTotal").stream(), limits).min(Long::compare);
    }

    /// A line of `/proc/meminfo`, in bytes.
    private Optional<Long> memory(String name) {
        return read("proc/meminfo").stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                .findFirst();
    }

    private Optional<Long> openFiles() {
        return read("proc/self/limits").stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith("Max open files"))
                .map(line -> line.strip().split(" +")[3])
                .map(limit -> limit.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(limit))
                .findFirst();
    }

    /// Where a folder lies: of all mounts above it the last one of the longest path.
    public Optional<Mount> mount(Path folder) {
        Mount best = null;
        for (String line :
                read("proc/self/mountinfo").stream().flatMap(String::lines).toList()) {
            // proc(5): id parent MAJOR:MINOR root POINT OPTIONS [optional ...] - TYPE source super-options
            String[] halves = line.split(" - ", 2);
            String[] words = halves[0].split(" ");
            String[] fileSystem = halves.length < 2 ? new String[0] : halves[1].split(" ");
            if (words.length < 6 || fileSystem.length < 1) {
                continue;
            }
            String point = words[4].replace("\\040", " ");
            List<String> options = new ArrayList<>(Arrays.asList(words[5].split(",")));
            if (fileSystem.length > 2) {
                options.addAll(Arrays.asList(fileSystem[2].split(",")));
            }
            if (folder.startsWith(point)
                    && (best == null || point.length() >= best.point().length())) {
                best = new Mount(
                        words[2],
                        point,
                        fileSystem[0],
                        options.stream().distinct().toList());
            }
        }
        return Optional.ofNullable(best);
    }

    /// Of the device, or of the disk that it is a part of.
    public Optional<String> queue(String device, String what) {
        return read("sys/dev/block/" + device + "/queue/" + what)
                .or(() -> read("sys/dev/block/" + device + "/../queue/" + what));
    }

    /// Whether a device is a dm-crypt volume, or lies wholly on such, as LVM or RAID may. Empty for a file system
    /// that names no device, such as Btrfs or ZFS.
    public Optional<Boolean> encrypted(String device) {
        String folder = "sys/dev/block/" + device;
        if (!Files.isDirectory(root.resolve(folder))) {
            return Optional.empty();
        }
        // cryptsetup names its volumes CRYPT-TYPE-...; other types only check what they read.
        if (read(folder + "/dm/uuid").orElse("").matches("CRYPT-(LUKS\\d|PLAIN|LOOPAES|TCRYPT|BITLK|FVAULT2)-.*")) {
            return Optional.of(true);
        }
        List<Boolean> below = Stream.ofNullable(
                        root.resolve(folder + "/slaves").toFile().list())
                .flatMap(Stream::of)
                .map(name -> read(folder + "/slaves/" + name + "/dev")
                        .flatMap(this::encrypted)
                        .orElse(false))
                .toList();
        return Optional.of(!below.isEmpty() && !below.contains(false));
    }

    /// Whether a disk turns. A virtual one says so whatever is under it, so of those it is not known.
    public Optional<Boolean> rotating(String device) {
        boolean virtual = read("sys/dev/block/" + device + "/uevent").stream()
                .flatMap(String::lines)
                .anyMatch(line -> line.startsWith("DEVNAME=vd") || line.startsWith("DEVNAME=xvd"));
        return virtual ? Optional.empty() : queue(device, "rotational").map(one -> one.equals("1"));
    }

    /// Interfaces that are up and lead somewhere.
    public List<NodeFacts.Interface> interfaces() {
        List<NodeFacts.Interface> found = new ArrayList<>();
        try (Stream<NetworkInterface> all = NetworkInterface.networkInterfaces()) {
            for (NetworkInterface one : all.toList()) {
                if (one.isUp() && !one.isLoopback()) {
                    network(one)
                            .ifPresent(network -> found.add(
                                    new NodeFacts.Interface(one.getName(), mtu(one), bonded(one.getName()), network)));
                }
            }
        } catch (SocketException _) {
            return List.of();
        }
        return List.copyOf(found);
    }

    private static int mtu(NetworkInterface of) {
        try {
            return of.getMTU();
        } catch (SocketException _) {
            return 0; // It went meanwhile.
        }
    }

    private boolean bonded(String name) {
        return Files.exists(root.resolve("sys/class/net/" + name + "/bonding"))
                || Files.exists(root.resolve("sys/class/net/" + name + "/team"));
    }

    /// The network of an interface: that of its first IPv4 address, else of its first IPv6 address of more than the
    /// link's scope.
    private static Optional<String> network(NetworkInterface of) {
        List<InterfaceAddress> addresses = of.getInterfaceAddresses();
        return Stream.concat(
                        addresses.stream().filter(one -> one.getAddress() instanceof Inet4Address),
                        addresses.stream().filter(one -> !(one.getAddress() instanceof Inet4Address)))
                .filter(one -> !one.getAddress().isLinkLocalAddress())
                .map(one -> network(one.getAddress().getAddress(), one.getNetworkPrefixLength()))
                .findFirst();
    }

    public static String network(byte[] address, int prefix) {
        byte[] masked = address.clone();
        for (int bit = prefix; bit < masked.length * 8; bit++) {
            masked[bit / 8] &= (byte) ~(0x80 >> bit % 8);
        }
        try {
            return InetAddress.getByAddress(masked).getHostAddress() + "/" + prefix;
        } catch (IOException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }

    /// What else this machine does that a node should not: services of a directory, told by the ports on which
    /// anything listens.
    public List<NodeFacts.OtherDuty> duties() {
        TreeSet<Integer> listening = new TreeSet<>();
        for (String table : List.of("proc/net/tcp", "proc/net/tcp6")) {
            for (String line : read(table).stream().flatMap(String::lines).toList()) {
                String[] words = line.strip().split(" +");
                int colon = words.length > 3 ? words[1].lastIndexOf(':') : -1;
                if (colon >= 0 && words[3].toUpperCase(Locale.ROOT).equals(LISTENS)) {
                    listening.add(Integer.parseInt(words[1].substring(colon + 1), 16));
                }
            }
        }
        return DIRECTORY_PORTS.stream()
                .filter(listening::contains)
                .map(port -> new NodeFacts.OtherDuty(
                        Duty.DIRECTORY, "something listens on port " + port + " (LDAP) of its machine"))
                .toList();
    }

    /// When the cluster's certificates in a folder end. Those for clients may be short-lived, and are judged at the
    /// ports.
    public static List<NodeFacts.Certificate> certificates(Path folder) {
        List<NodeFacts.Certificate> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".pem")
                            && !one.endsWith(TlsIdentity.ACME_FILE)
                            && !one.endsWith(TlsIdentity.SERVER_CHAIN_FILE))
                    .sorted()
                    .toList()) {
                Pem.certificates(Files.readAllBytes(file), file.toString()).stream()
                        .map(one -> new NodeFacts.Certificate(
                                one.getSubjectX500Principal().getName() + " in " + file.getFileName(),
                                one.getNotAfter().toInstant().toEpochMilli()))
                        .forEach(all::add);
            }
        } catch (IOException _) {
            return Collections.unmodifiableList(all); // What could be read says enough.
        }
        return Collections.unmodifiableList(all);
    }
}
