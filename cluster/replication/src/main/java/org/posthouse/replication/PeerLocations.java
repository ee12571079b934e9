package org.posthouse.replication;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;

/// Where the other nodes are now. Ratis keeps the first address that it has seen of a peer id, and a configuration
/// cannot be changed without reaching a majority. So Ratis' channels are given the peer's id as their target, and gRPC
/// asks here for its address. The address in a configuration counts only for a node that nobody has located.
final class PeerLocations extends NameResolverProvider {
    /// gRPC has one registry for the process, so each endpoint takes a scheme of its own.
    private static final AtomicInteger ENDPOINTS = new AtomicInteger();

    /// Channels are named like members, counting down from an incarnation that no member reaches.
    private static final int FIRST_CHANNEL = 999_999_999;

    private final String scheme = "posthouse" + ENDPOINTS.incrementAndGet();
    private final Map<RaftPeerId, Place> configured = new ConcurrentHashMap<>();
    private final Map<String, Place> located = new ConcurrentHashMap<>(); // by node
    private final Map<Map.Entry<String, Place>, RaftPeerId> channels = new HashMap<>(); // by node and place; under this
    private final Map<RaftPeerId, RaftPeerId> channelOf = new ConcurrentHashMap<>();

    /// @param port 0 for that of the configuration
    private record Place(String host, int port) {}

    void open() {
        NameResolverRegistry.getDefaultRegistry().register(this);
    }

    void close() {
        NameResolverRegistry.getDefaultRegistry().deregister(this);
    }

    /// The peer as Ratis' endpoint is to know it.
    RaftPeer byId(RaftPeer peer) {
        configured.put(peer.getId(), place(peer));
        return RaftPeer.newBuilder(peer)
                .setAddress(scheme + ":///" + peer.getId())
                .build();
    }

    /// Gives the peer the channel that its node's members at that address share.
    ///
    /// @param endpoint is told of the channel, as of a peer
    synchronized void share(RaftPeer peer, RaftPeer.Add endpoint) {
        String node = RaftIds.member(peer.getId()).node();
        RaftPeerId channel = channels.computeIfAbsent(
                Map.entry(node, place(peer)), _ -> RaftIds.peer(new MemberId(node, FIRST_CHANNEL - channels.size())));
        endpoint.addRaftPeers(byId(RaftPeer.newBuilder(peer).setId(channel).build()));
        channelOf.put(peer.getId(), channel);
    }

    /// The id of a peer's channel: its own, unless it shares one.
    RaftPeerId channel(RaftPeerId peer) {
        return channelOf.getOrDefault(peer, peer);
    }

    private static Place place(RaftPeer peer) {
        String address = peer.getAddress();
        int colon = address.lastIndexOf(':');
        return new Place(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    /// Notes where a node is.
    ///
    /// @param port 0 for that of the configuration
    /// @return its channels, if they lead elsewhere
    synchronized List<RaftPeerId> locate(String node, String host, int port) {
        List<RaftPeerId> members = configured.keySet().stream()
                .filter(id -> RaftIds.member(id).node().equals(node))
                .toList();
        List<Place> before = members.stream().map(this::now).toList();
        located.put(node, new Place(host, port));
        return members.stream().map(this::now).toList().equals(before) ? List.of() : members;
    }

    private Place now(RaftPeerId id) {
        return now(id, configured.get(id));
    }

    private Place now(RaftPeerId id, Place inConfiguration) {
        Place place = located.getOrDefault(RaftIds.member(id).node(), inConfiguration);
        return place.port() == 0 ? new Place(place.host(), inConfiguration.port()) : place;
    }

    /// `host:port` of a peer, with an IPv6 address in brackets.
    String address(RaftPeer peer) {
        Place place = now(peer.getId(), place(peer));
        boolean bare = place.host().contains(":") && !place.host().startsWith("[");
        return (bare ? "[" + place.host() + "]" : place.host()) + ":" + place.port();
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /// The lowest, so that targets without a scheme stay with DNS.
    @Override
    protected int priority() {
        return 0;
    }

    @Override
    public String getDefaultScheme() {
        return scheme;
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return scheme.equals(target.getScheme())
                ? new Resolver(RaftPeerId.valueOf(target.getPath().substring(1)))
                : null;
    }

    /// One channel's. gRPC asks it at the start, and again whenever a connection fails.
    private final class Resolver extends NameResolver {
        private final RaftPeerId peer;
        private volatile Listener2 listener;
        private List<EquivalentAddressGroup> told = List.of(); // under this

        Resolver(RaftPeerId peer) {
            this.peer = peer;
        }

        /// TLS resumes sessions by it. Certificates are not compared with it.
        @Override
        public String getServiceAuthority() {
            return RaftIds.member(peer).node() + ":" + now(peer).port();
        }

        @Override
        public void start(Listener2 channel) {
            listener = channel;
            refresh();
        }

        /// Not on a virtual thread: an election must not wait for a carrier.
        @Override
        public void refresh() {
            Thread.ofPlatform().daemon().name("locate-" + peer).start(this::resolve);
        }

        private synchronized void resolve() {
            Place place = now(peer);
            try {
                List<EquivalentAddressGroup> addresses = Stream.of(InetAddress.getAllByName(place.host()))
                        .map(address -> new EquivalentAddressGroup(new InetSocketAddress(address, place.port())))
                        .toList();
                if (!addresses.equals(told)) {
                    told = addresses;
                    listener.onResult(ResolutionResult.newBuilder()
                            .setAddressesOrError(StatusOr.fromValue(addresses))
                            .build());
                }
            } catch (UnknownHostException e) {
                told = List.of();
                listener.onError(Status.UNAVAILABLE
                        .withDescription("cannot resolve " + place.host())
                        .withCause(e));
            }
        }

        @Override
        public void shutdown() {
            // A channel ignores an answer that comes after this.
        }
    }
}
