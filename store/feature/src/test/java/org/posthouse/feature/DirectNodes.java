package org.posthouse.feature;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.posthouse.calls.CallRoutes;
import org.posthouse.calls.Calls;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.coordinator.Coordinator;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.link.PeerCertificate;
import org.posthouse.mailstore.MailStore;
import org.posthouse.wire.TrustedClock;

/// Nodes in one thread that share an image and call each other directly. They own no mail and run no ticks.
public final class DirectNodes {
    private final Path top;
    private final Map<String, LinkServices> running = new TreeMap<>();
    private final List<Consumer<ClusterImage>> listeners = new ArrayList<>();
    private ClusterImage image;

    /// @param top gets a folder for each node
    public DirectNodes(Path top, ClusterImage image) {
        this.top = top;
        this.image = image;
    }

    public ClusterImage image() {
        return image;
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

    public void stopAll() {
        running.clear();
    }

    /// Returns a link to a node, which takes its caller for the peer of the given name.
    public Link link(String caller, String node) {
        return new Direct("node:" + node, caller, running.get(node));
    }

    private record Direct(String peer, String caller, LinkServices services) implements Link {
        @Override
        public byte[] call(Opening head, byte[] request, Duration deadline, Consumer<LinkStream> underWay)
                throws IOException {
            return services.service(head.kind())
                    .orElseThrow(() -> new IOException("nothing of that kind here"))
                    .call(back(), head, request);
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
            return top.resolve(name);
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
            var decision = Coordinator.decide(image, command, 0);
            image = image.apply(new Change(image.version(), 0, decision.events()))
                    .image();
            listeners.forEach(listener -> listener.accept(image));
            return decision.reply();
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
            return Optional.empty();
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
            return running.containsKey(other) && !other.equals(name)
                    ? Optional.of(DirectNodes.this.link("node:" + name, other))
                    : Optional.empty();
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
