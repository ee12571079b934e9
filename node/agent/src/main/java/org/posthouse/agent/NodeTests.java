package org.posthouse.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.agent.codec.Json;
import org.posthouse.agent.validation.FsyncTest;
import org.posthouse.agent.validation.MachineReading;
import org.posthouse.agent.validation.NodeTest;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;
import org.posthouse.files.Fscrypt;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Links;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.support.ClusterFacts.PathFacts;
import org.posthouse.support.MailCheck;
import org.posthouse.support.NodeFacts;

/// Makes the [NodeTest]s of this node when an operator, or the coordinator's node, asks for one; passes the question on
/// to a node that the asker has no link to. A test ends early when the link of who asked is gone.
public final class NodeTests {
    private static final String TEST_FIELD = "test";
    private static final String NODE_FIELD = "node";
    private static final String ECHO_TEST = "echo";

    /// Has a node make a test, and returns the result as JSON.
    public static final LinkCall<Order, byte[]> CALL = LinkCall.of(
                    "validate",
                    RequestCodec.<Order>fields(
                            order -> Map.of(
                                    TEST_FIELD,
                                    order.test(),
                                    NODE_FIELD,
                                    order.node().orElseThrow()),
                            head -> new Order(
                                    Optional.ofNullable(head.fields().get(NODE_FIELD)), head.field(TEST_FIELD))),
                    Codec.BYTES)
            .from(LinkServices::nodesAndOperators);

    /// Sends bytes, and returns the other node's wall clock.
    public static final LinkCall<byte[], Long> ECHO = LinkCall.of(
                    CALL.name(),
                    new RequestCodec<byte[]>(
                            load -> new RequestCodec.Encoded(Map.of(TEST_FIELD, ECHO_TEST), load), (_, load) -> load),
                    Codec.<Long>text(String::valueOf, Long::valueOf))
            .within(Duration.ofSeconds(1));

    private static final Set<PosixFilePermission> OTHERS_ENTER =
            Set.of(PosixFilePermission.GROUP_EXECUTE, PosixFilePermission.OTHERS_EXECUTE);
    private static final int QUESTIONS = 20;
    private static final int LARGE_BYTES = 60_000;
    private static final int CONNECT_MILLIS_MAX = 1000;
    private static final Duration NAMES_MAX = Duration.ofSeconds(5);

    private final NodeSettings settings;
    private final ClusterMember cluster;
    private final Links links;
    private final OwnershipAuthority authority;
    private final RouteAnnouncer routes;
    private final MachineReading machine = new MachineReading(Path.of("/"));
    private final Map<NodeTest, Supplier<List<MailCheck>>> ofMail = new ConcurrentHashMap<>();

    /// @param node the node to test; if empty, the one that is asked
    /// @param test a [NodeTest#text], which may be of a later release
    public record Order(Optional<String> node, String test) {}

    /// What [NodeTest#MACHINE] tells.
    ///
    /// @param boot tells the kernel that runs from every other
    /// @param outside what decides where virtual servers run, if not the coordinator; `""` if it does
    /// @param sharedFolders file systems of the folders of virtual servers in shared mode, as far as mounted here
    /// @param frontEnds that have a stream of routes from here
    record Machine(
            Optional<String> boot,
            String hostName,
            Optional<Boolean> loopback,
            Optional<String> disk,
            NodeFacts.Platform platform,
            NodeFacts.Limits limits,
            List<NodeFacts.Interface> interfaces,
            List<NodeFacts.Certificate> certificates,
            List<NodeFacts.OtherDuty> duties,
            String outside,
            SortedMap<String, String> sharedFolders,
            List<String> frontEnds) {}

    public NodeTests(
            NodeSettings settings,
            ClusterMember cluster,
            Links links,
            OwnershipAuthority authority,
            RouteAnnouncer routes) {
        this.settings = settings;
        this.cluster = cluster;
        this.links = links;
        this.authority = authority;
        this.routes = routes;
    }

    void makeBy(NodeTest test, Supplier<List<MailCheck>> checks) {
        ofMail.put(test, checks);
    }

    public Offer offer() {
        return CALL.answeredBy((caller, order) -> {
                    String node = order.node().orElse(settings.node());
                    return node.equals(settings.node())
                            ? make(order.test(), caller.remote()::up)
                            : passOn(order.test(), node);
                })
                .or(
                        head -> ECHO_TEST.equals(head.get(TEST_FIELD)),
                        ECHO.answeredBy((_, _) -> System.currentTimeMillis()));
    }

    private byte[] passOn(String test, String node) throws IOException {
        Link link = links.link("node:" + node)
                .orElseThrow(() -> new IOException(settings.node() + " has no link to " + node));
        return ask(link, node, test(test));
    }

    /// Has a node make a test.
    ///
    /// @param link to it, or to one that passes it on
    public static byte[] ask(Link link, String node, NodeTest test) throws IOException {
        return CALL.within(test.most()).ask(link, new Order(Optional.of(node), test.text()));
    }

    private static NodeTest test(String name) throws IOException {
        for (NodeTest test : NodeTest.values()) {
            if (test.text().equals(name)) {
                return test;
            }
        }
        throw new IOException("this release has no test '" + name + "'");
    }

    /// Makes a test here.
    ///
    /// @param goOn whether somebody still waits for it
    /// @return as JSON: a [Machine], a [NodeFacts.Folder], names, paths, a flag, a word, or [MailCheck]s
    byte[] make(String name, BooleanSupplier goOn) throws IOException {
        NodeTest test = test(name);
        return switch (test) {
            case MACHINE -> Json.bytes(machine());
            case FOLDER -> Json.bytes(folder(goOn));
            case NAMES -> Json.bytes(names().toArray());
            case PATHS -> Json.bytes(paths(goOn).toArray());
            case ACCESS -> Json.bytes(closed(folder()));
            case ENCRYPTION -> Json.bytes(encryption());
            case MAIL, DOMAINS, CERTIFICATES, SCANNING ->
                Json.bytes(ofMail.getOrDefault(test, List::of).get().toArray());
        };
    }

    private ClusterImage image() {
        return cluster.image();
    }

    private Machine machine() throws IOException {
        SortedMap<String, String> shared = new TreeMap<>();
        image().virtualServers()
                .values()
                .forEach(server -> server.shared().ifPresent(one -> {
                    Path folder = Path.of(one.folder());
                    if (Files.isDirectory(folder)) {
                        machine.mount(folder).ifPresent(mount -> shared.put(one.folder(), mount.type()));
                    }
                }));
        return new Machine(
                machine.boot(),
                machine.hostName(),
                Optional.of(InetAddress.getByName(settings.host()).isLoopbackAddress()),
                machine.mount(folder()).map(MachineReading.Mount::device),
                machine.platform(NodeAgent.RELEASE),
                machine.limits(),
                machine.interfaces(),
                MachineReading.certificates(settings.identity().folder()),
                machine.duties(),
                authority.note(),
                shared,
                routes.frontEnds());
    }

    private Path folder() throws IOException {
        return settings.folder().toRealPath();
    }

    private NodeFacts.Folder folder(BooleanSupplier goOn) throws IOException {
        Path folder = folder();
        Optional<MachineReading.Mount> mount = machine.mount(folder);
        Optional<String> device = mount.map(MachineReading.Mount::device);
        FileStore store = Files.getFileStore(folder);
        return new NodeFacts.Folder(
                mount.map(MachineReading.Mount::type),
                mount.map(MachineReading.Mount::options),
                Optional.of(store.getUsableSpace()),
                Optional.of(store.getTotalSpace()),
                device.flatMap(one -> machine.queue(one, "write_cache")),
                device.flatMap(machine::rotating),
                Optional.of(FsyncTest.in(folder, goOn)));
    }

    /// As [NodeFacts#encryption]; empty if it is not known.
    private String encryption() throws IOException {
        return Fscrypt.stateOf(folder()).encrypted()
                ? "fscrypt"
                : machine.mount(folder())
                        .flatMap(mount -> machine.encrypted(mount.device()))
                        .map(encrypted -> encrypted ? "dm-crypt" : "none")
                        .orElse("");
    }

    /// Whether only its owner gets into a folder: one on the way to it is enough to keep the others out.
    public static boolean closed(Path folder) throws IOException {
        for (Path at = folder; at != null; at = at.getParent()) {
            if (Collections.disjoint(Files.getPosixFilePermissions(at), OTHERS_ENTER)) {
                return true;
            }
        }
        return false;
    }

    // ---- names

    private List<NodeFacts.Name> names() {
        TreeSet<String> hosts = new TreeSet<>();
        image().nodes().values().forEach(node -> hosts.add(node.host()));
        String own = machine.hostName();
        List<String> all = Stream.concat(own.isEmpty() ? Stream.empty() : Stream.of(own), hosts.stream())
                .distinct()
                .toList();
        SortedMap<String, NodeFacts.Name> found = new ConcurrentSkipListMap<>();
        List<Thread> looking = new ArrayList<>();
        for (String host : all) {
            looking.add(Thread.ofVirtual().name("look-up-" + host).start(() -> found.put(host, lookUp(host))));
        }
        long end = System.nanoTime() + NAMES_MAX.toNanos();
        try {
            for (Thread one : looking) {
                one.join(ClusterReplica.left(end));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return all.stream()
                .map(host -> found.getOrDefault(host, new NodeFacts.Name(host, List.of(), "")))
                .toList();
    }

    private static NodeFacts.Name lookUp(String host) {
        try {
            List<String> forward = Arrays.stream(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .toList();
            InetAddress first = InetAddress.getByName(forward.getFirst());
            String back = first.getCanonicalHostName();
            return new NodeFacts.Name(host, forward, back.equals(first.getHostAddress()) ? "" : back);
        } catch (UnknownHostException _) {
            return new NodeFacts.Name(host, List.of(), "");
        }
    }

    // ---- paths

    private List<PathFacts> paths(BooleanSupplier goOn) {
        String self = settings.node();
        List<PathFacts> paths = new ArrayList<>();
        for (Node node : image().nodes().values()) {
            if (!node.name().equals(self) && goOn.getAsBoolean()) {
                paths.add(path(self, node, goOn));
            }
        }
        return paths;
    }

    private PathFacts path(String self, Node to, BooleanSupplier goOn) {
        Optional<Boolean> port = Optional.of(takesConnections(to));
        Optional<Link> link = links.link("node:" + to.name());
        if (link.isEmpty()) {
            return new PathFacts(
                    self, to.name(), "", false, 0, 0, Optional.empty(), Optional.empty(), Optional.empty(), port);
        }
        List<Long> micros = new ArrayList<>();
        long nearest = Long.MAX_VALUE;
        long offset = 0;
        int sent = 0;
        for (int i = 0; i < QUESTIONS && goOn.getAsBoolean(); i++) {
            sent++;
            long clock = System.currentTimeMillis();
            long before = System.nanoTime();
            try {
                // The first is large: where only small packets pass, it shows.
                long theirs = ECHO.ask(link.get(), new byte[i == 0 ? LARGE_BYTES : 0]);
                long took = (System.nanoTime() - before) / 1000;
                micros.add(took);
                if (took < nearest) {
                    nearest = took;
                    offset = theirs - (clock + took / 2000);
                }
            } catch (IOException | NumberFormatException _) {
                // It is counted as lost.
            }
        }
        micros.sort(null);
        boolean answered = !micros.isEmpty();
        return new PathFacts(
                self,
                to.name(),
                "",
                true,
                sent,
                sent - micros.size(),
                answered ? Optional.of(micros.get(micros.size() / 2)) : Optional.empty(),
                answered ? Optional.of(micros.getLast()) : Optional.empty(),
                answered ? Optional.of(offset) : Optional.empty(),
                port);
    }

    private static boolean takesConnections(Node node) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.host(), node.replicationPort()), CONNECT_MILLIS_MAX);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
