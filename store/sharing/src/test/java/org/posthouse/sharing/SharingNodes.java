package org.posthouse.sharing;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.posthouse.calls.CallRoutes;
import org.posthouse.calls.Calls;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.cluster.OpenEpoch;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.link.PeerCertificate;
import org.posthouse.link.RemoteException;
import org.posthouse.mailstore.MailStore;
import org.posthouse.wire.TrustedClock;

/// Nodes that share an image and call each other directly. They run no ticks, and own mail only by [#storesBy].
public final class SharingNodes {
    private final Map<String, LinkServices> running = new TreeMap<>();
    private final List<Consumer<ClusterImage>> listeners = new CopyOnWriteArrayList<>();
    private volatile ClusterImage image;
    private volatile BiFunction<String, String, Optional<MailStore>> stores = (_, _) -> Optional.empty();
    private volatile BiFunction<String, String, Optional<Link>> links = (from, to) ->
            running.containsKey(to) && !to.equals(from) ? Optional.of(link("node:" + from, to)) : Optional.empty();

    private SharingNodes(ClusterImage image) {
        this.image = image;
    }

    /// Returns the nodes n1 to n3 with the domain example.org, where `vs1` is open on n1, `vs2` on n2, and so on.
    public static SharingNodes withServers(int count) {
        var storage = List.of(new FirstPlan.PlannedResource("storage", "storage-group", new TreeMap<>(), List.of()));
        var plan = new FirstPlan(
                "id",
                "test",
                IntStream.rangeClosed(1, 3)
                        .mapToObj(n -> new FirstPlan.PlannedNode("n" + n, "127.0.0." + n, 1, 2, ""))
                        .toList(),
                IntStream.rangeClosed(1, count)
                        .mapToObj(n -> new FirstPlan.PlannedServer("vs" + n, storage))
                        .toList(),
                List.of("example.org"));
        SharingNodes nodes = new SharingNodes(plan.image(0));
        IntStream.rangeClosed(1, count).forEach(n -> nodes.open("vs" + n, "n" + n));
        return nodes;
    }

    public ClusterImage image() {
        return image;
    }

    public synchronized void apply(Event... events) {
        image = image.apply(new Change(image.version(), 0, List.of(events))).image();
        listeners.forEach(listener -> listener.accept(image));
    }

    /// Records a node as a virtual server's owner, as after a failover.
    public void open(String server, String node) {
        apply(new Event.OpenRecorded(server, node, new OpenEpoch(1, image.version()), 0));
    }

    /// Adds a user, or records that the user has moved.
    public void place(String address, String server) {
        apply(new Event.UserPut(new DirectoryImage.User(address, "", server, true, 0)));
    }

    /// Decides, by the names of a node and a virtual server, which mail the node takes for its own.
    public void storesBy(BiFunction<String, String, Optional<MailStore>> owned) {
        stores = owned;
    }

    /// Replaces the direct links, by the names of the calling and the called node.
    public void linksBy(BiFunction<String, String, Optional<Link>> between) {
        links = between;
    }

    /// Returns a node, which others reach once it [#serve]s. `n1` is the coordinator.
    public LocalNode node(String name) {
        return new Member(name);
    }

    /// Lets a node answer the calls of a feature, in place of what it answered before.
    public <F extends Feature> F serve(String node, F feature) {
        LinkServices services = new LinkServices();
        feature.calls().forEach(offer -> offer.register(services));
        running.put(node, services);
        return feature;
    }

    /// Returns a link to a node, which takes its caller for the peer of the given name.
    public Link link(String caller, String node) {
        return new Direct("node:" + node, caller, running.get(node));
    }

    private record Direct(String peer, String caller, LinkServices services) implements Link {
        @Override
        public byte[] call(Opening head, byte[] request, Duration deadline, Consumer<LinkStream> underWay)
                throws IOException {
            try {
                return services.service(head.kind())
                        .orElseThrow(() -> new IOException("nothing of that kind here"))
                        .call(back(), head, request);
            } catch (IOException e) {
                throw new RemoteException(e.getMessage());
            }
        }

        @Override
        public boolean notice(Opening head, byte[] message) {
            services.service(head.kind()).ifPresent(service -> service.notice(back(), head, message));
            return true;
        }

        /// Returns this link as the node at the other end sees it.
        private Link back() {
            return new Direct(/* peer= */ caller, /* caller= */ peer, new LinkServices());
        }

        @Override
        public PeerCertificate certificate() {
            throw new UnsupportedOperationException();
        }

        @Override
        public LinkStream open(Opening opening) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean up() {
            return true;
        }

        @Override
        public void close() {}
    }

    private final class Member implements LocalNode, CallRoutes {
        private final String name;
        private final SecureRandom random = new SecureRandom();

        Member(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Path folder() {
            throw new UnsupportedOperationException();
        }

        @Override
        public ClusterImage image() {
            return image;
        }

        @Override
        public ClusterImage newestImage(Duration within) {
            return image;
        }

        @Override
        public void onImage(Consumer<ClusterImage> listener) {
            listeners.add(listener);
            listener.accept(image);
        }

        @Override
        public Reply submit(Command command, Duration within) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean coordinates() {
            return name.equals("n1");
        }

        @Override
        public boolean stopped() {
            return false;
        }

        @Override
        public Optional<MailStore> store(String virtualServer) {
            return stores.apply(name, virtualServer);
        }

        @Override
        public Calls calls() {
            return new Calls(this, background());
        }

        @Override
        public List<Link> peers() {
            return running.keySet().stream()
                    .flatMap(other -> link(other).stream())
                    .toList();
        }

        @Override
        public TrustedClock clock() {
            return TrustedClock.system();
        }

        @Override
        public RandomGenerator random() {
            return random;
        }

        @Override
        public Background background() {
            return Background.system();
        }

        @Override
        public Optional<Link> link(String other) {
            return links.apply(name, other);
        }

        @Override
        public List<Link> nodes() {
            return peers();
        }

        @Override
        public Optional<Self> self() {
            return Optional.ofNullable(running.get(name)).map(services -> new Self(name, services));
        }
    }
}
