package org.posthouse.replication;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.posthouse.replication.idle.BatchReceiver;
import org.posthouse.replication.idle.HeartbeatBatcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One gRPC endpoint for all groups of the process.
///
/// Ratis gives a server one peer id for all its groups. Ours differ by group: a single group that was quarantined
/// comes back under the next incarnation while the node's other groups keep theirs. So each group has a Ratis server
/// of its own, and they share this endpoint (a listener and a channel to each peer), which would be the expensive
/// part. What arrives is handed to the server of the group named in it, and only if it is meant for the very member id
/// that the group has here: an entry sent to the incarnation that was lost must never be acknowledged by the one that
/// took its place, nor a vote given.
public final class SharedRpc implements ServerFactory {
    private static final Logger LOG = LoggerFactory.getLogger(SharedRpc.class);
    private static final Duration REFUSED_RECONNECT = Duration.ofSeconds(1);
    private static final Duration SILENT_RECONNECT = Duration.ofSeconds(10);
    /// A peer that has answered within this time is only slow. A new connection would interrupt all groups.
    private static final Duration ALIVE_WITHIN = Duration.ofSeconds(2);

    private static final Duration GREET_AGAIN = Duration.ofSeconds(4);
    private static final Duration PORT_CLOSE_MAX = Duration.ofSeconds(1);
    private static final Duration BIND_PAUSE = Duration.ofMillis(100);
    private static final int BIND_ATTEMPTS = 50;

    /// How long a silent leader is given to vote.
    private static final Duration SILENT_VOTE = Duration.ofMillis(100);
    private static final String KEY = "posthouse.shared-rpc";

    private final Map<RaftGroupId, EntryReceiver> servers = new ConcurrentHashMap<>();
    /// When a connection was last replaced ([System#nanoTime]).
    private final Map<RaftPeerId, Long> reconnected = new ConcurrentHashMap<>();
    /// When a peer was last greeted on its present connection.
    private final Map<RaftPeerId, Long> greeted = new ConcurrentHashMap<>();

    /// When a peer last answered a request for its vote.
    private final Map<RaftPeerId, Long> answered = new ConcurrentHashMap<>();

    private final Map<RaftGroupId, GroupName> names = new ConcurrentHashMap<>();
    private volatile PeerGate gate = PeerGate.OPEN;

    private final PeerLocations locations = new PeerLocations();
    private final Optional<PeerGuard> guard;
    private final HeartbeatBatcher batcher;
    private final GrpcServicesImpl grpc;
    private final boolean sharesChannels;
    private final Duration silentAfter;
    private final String node;

    private SharedRpc(Settings settings) throws IOException {
        node = settings.node();
        silentAfter = settings.limits().electionMin();
        Parameters parameters = new Parameters();
        if (settings.tls().isPresent()) {
            Settings.Tls tls = settings.tls().get();
            GrpcConfigKeys.TLS.setConf(parameters, new GrpcTlsConfig(tls.key(), TlsMaterial.trust(tls), true));
        }
        guard = settings.tls().map(tls -> new PeerGuard(tls.refusal(), peer -> reconnect(peer, Duration.ZERO)));
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, (builder, _) -> {
            guard.ifPresent(builder::intercept);
            return builder.addService(BatchReceiver.service(this::appendEntriesAsync));
        });
        batcher = new HeartbeatBatcher(
                silentAfter.dividedBy(2), GrpcUtil.buildSslContextForClient(GrpcConfigKeys.TLS.conf(parameters)));
        RaftServer router = new RpcRouter(
                RaftPeerId.valueOf(settings.node()),
                RatisProperties.ofEndpoint(settings.limits(), settings.host(), settings.port()),
                this);
        grpc = (GrpcServicesImpl) new GrpcFactory(parameters).newRaftServerRpc(router);
        sharesChannels = RatisPatches.current.shareChannels(grpc.getProxies(), locations::channel);
    }

    /// Opens the endpoint.
    ///
    /// @throws IOException if the address cannot be bound or the TLS files not be read
    static SharedRpc start(Settings settings) throws IOException {
        try {
            awaitFree(new InetSocketAddress(InetAddress.getByName(settings.host()), settings.port()));
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen for replication on " + settings.host() + ":" + settings.port() + ": "
                            + e.getMessage(),
                    e);
        }
        SharedRpc rpc = new SharedRpc(settings);
        rpc.locations.open();
        rpc.grpc.start();
        rpc.batcher.start();
        return rpc;
    }

    /// Ratis ends the process when it cannot bind, so this finds out before. An endpoint that was just closed may
    /// hold the port a little longer than [#close] waits.
    private static void awaitFree(InetSocketAddress address) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(address);
                return;
            } catch (BindException e) {
                if (attempt == BIND_ATTEMPTS) {
                    throw e;
                }
                LockSupport.parkNanos(BIND_PAUSE.toNanos());
            }
        }
    }

    /// Sets who decides on the requests of all groups. It is to be set before the first group is opened.
    public void gate(PeerGate other) {
        gate = other;
    }

    /// Has the [PeerGate] asked about a group's requests, under this name.
    void guard(RaftGroupId group, GroupName name) {
        names.put(group, name);
    }

    private void admit(RaftRpcRequestProto request, ByteString peer, boolean vote) throws GroupMismatchException {
        GroupName group = names.get(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
        String node = RaftIds.member(RaftPeerId.valueOf(peer)).node();
        if (group != null && !gate.admits(group, node, vote)) {
            throw new GroupMismatchException(group + " is not open to " + node + " yet");
        }
    }

    HeartbeatBatcher batcher() {
        return batcher;
    }

    int port() {
        return grpc.getInetSocketAddress().getPort();
    }

    /// Says where a node is, whatever configurations have. Returns at once.
    ///
    /// @param port 0 for that of the configurations
    public void locate(String peer, String host, int port) {
        locations.locate(peer, host, port).forEach(member -> reconnect(member, Duration.ZERO));
    }

    String address(RaftPeer peer) {
        return locations.address(peer);
    }

    /// Makes the next call to a peer use a new connection, because the old one may wait long for nothing: gRPC
    /// doubles the time between attempts up to two minutes, and a connection to a machine that lost its power
    /// breaks only when TCP next tries, which may be as late. The peer may have been back for long by then, and
    /// its vote needed.
    ///
    /// @param pause at most one new connection in this time
    void reconnect(RaftPeerId peer, Duration pause) {
        if (claim(reconnected, locations.channel(peer), pause)) {
            greeted.remove(locations.channel(peer));
            // Ending the old channel may take seconds.
            Thread.ofVirtual().name("reconnect-" + peer).start(() -> grpc.getProxies()
                    .resetProxy(peer));
        }
    }

    /// The same for a peer that one group does not hear, unless it has just answered another.
    void reconnectSilent(RaftPeerId peer, Duration pause) {
        Long last = answered.get(locations.channel(peer));
        if (last == null || System.nanoTime() - last > ALIVE_WITHIN.toNanos()) {
            reconnect(peer, pause);
        }
    }

    /// Whether the caller is to greet a peer now. All groups share the connection, so one greeting is enough.
    public boolean claimGreeting(RaftPeerId peer) {
        return claim(greeted, locations.channel(peer), GREET_AGAIN);
    }

    /// Asks for no vote, in no group: so a connection to this peer is made, and kept. Blocks for a second at most.
    ///
    /// @throws IOException or StatusRuntimeException if it does not answer, or another node has its address
    public void greet(MemberId from, RaftPeerId peer) throws IOException {
        var _ = grpc.requestVote(RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(RaftIds.peer(from).toByteString())
                        .setReplyId(peer.toByteString()))
                .setPreVote(true)
                .build());
    }

    /// True for one caller in each pause.
    private static boolean claim(Map<RaftPeerId, Long> times, RaftPeerId peer, Duration pause) {
        long now = System.nanoTime();
        Long last = times.get(peer);
        if (last != null && now - last < pause.toNanos()) {
            return false;
        }
        return last == null ? times.putIfAbsent(peer, now) == null : times.replace(peer, last, now);
    }

    /// Lets a server be called. One that hears its leader while it starts takes half of it in (Ratis 3.3.0: an
    /// `installSnapshot` before its log is open), and may stay deaf to all leaders after that.
    ///
    /// @throws IllegalStateException if it has not started
    public void register(RaftGroupId group, RaftServer server) {
        if (server.getLifeCycleState() != LifeCycle.State.RUNNING) {
            throw new IllegalStateException(group + " is " + server.getLifeCycleState() + ", not started yet");
        }
        servers.put(group, new EntryReceiver(server, group, ((Share) server.getServerRpc()).heard()));
    }

    public void unregister(RaftGroupId group, RaftServer server) {
        servers.computeIfPresent(group, (_, now) -> now.server() == server ? null : now);
    }

    /// Frees the port. Ratis then gives each channel to a peer that does not answer 3 s to end in order, one after
    /// the other; nobody has to wait for that.
    void close() {
        batcher.close();
        Thread closing = Thread.ofPlatform()
                .daemon()
                .name("replication-port-close")
                .start(() -> {
                    try {
                        grpc.close();
                    } catch (IOException e) {
                        LOG.warn("closing the replication port failed", e);
                    } finally {
                        locations.close();
                    }
                });
        try {
            closing.join(PORT_CLOSE_MAX);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// The server that a request is meant for.
    public RaftServer serverOf(RaftRpcRequestProto request) throws GroupMismatchException {
        return receiverOf(request).server();
    }

    private EntryReceiver receiverOf(RaftRpcRequestProto request) throws GroupMismatchException {
        RaftGroupId group = ProtoUtils.toRaftGroupId(request.getRaftGroupId());
        RaftPeerId meant = RaftPeerId.valueOf(request.getReplyId());
        EntryReceiver receiver = servers.get(group);
        if (receiver == null) {
            throw new GroupMismatchException(meant + ": " + group + " is not here");
        }
        RaftPeerId here = receiver.server().getId();
        if (!here.equals(meant)) {
            throw new GroupMismatchException(meant + " is not here; in " + group + " this is " + here);
        }
        admit(request, request.getRequestorId(), false);
        guard.ifPresent(each -> each.calledBy(RaftPeerId.valueOf(request.getRequestorId())));
        return receiver;
    }

    /// Passes this object to the Ratis server that is being built.
    Parameters parameters() {
        Parameters parameters = new Parameters();
        parameters.put(KEY, this, SharedRpc.class);
        return parameters;
    }

    @Override
    public RpcType getRpcType() {
        return SupportedRpcType.GRPC;
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
        return new Share(this, grpc, new Senders(), new Heard());
    }

    @Override
    public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        Senders senders = ((Share) server.getRaftServer().getServerRpc()).senders();
        EntrySender sender = new EntrySender(server, new LeaseRenewal(state, senders.lease()), follower);
        senders.add(sender);
        return sender;
    }

    /// Named in the properties of a group's server; Ratis makes it by reflection.
    static final class Type implements RpcType {
        @Override
        public String name() {
            return "SHARED_GRPC";
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return parameters.getNonNull(KEY, SharedRpc.class);
        }
    }

    /// The leader that a follower here heard last, and that its log was longer than a candidate's.
    public static final class Heard {
        private record Said(RaftPeerId leader, long at) {}

        private volatile Said last;
        private volatile Runnable onShorter = () -> {};

        /// Until when ([System#nanoTime]) it asks for no pre-vote; see [StartingMember].
        volatile long heldUntil = System.nanoTime();

        /// Whether it is stalled, and so does not stand for election.
        volatile boolean barred;

        /// See [BacklogWatch#admits].
        public volatile Function<AppendEntriesRequestProto, BacklogWindow.Admission> admission =
                _ -> BacklogWindow.Admission.ACCEPT;

        void leader(RaftPeerId leader) {
            last = new Said(leader, System.nanoTime());
        }

        /// For how long a peer has said nothing, if it led when it was heard last.
        OptionalLong silentNanos(RaftPeerId peer) {
            Said said = last;
            return said == null || !said.leader().equals(peer)
                    ? OptionalLong.empty()
                    : OptionalLong.of(System.nanoTime() - said.at());
        }

        /// Sets what is done when a candidate is refused whose log is shorter than the one here; it must return at
        /// once.
        void onShorter(Runnable other) {
            onShorter = other;
        }

        void answered(RequestVoteRequestProto question, RequestVoteReplyProto answer) {
            boolean shorter = question.getPreVote()
                    && !answer.getServerReply().getSuccess()
                    && TermIndex.valueOf(answer.getLastEntry())
                                    .compareTo(TermIndex.valueOf(question.getCandidateLastEntry()))
                            > 0;
            if (shorter) {
                onShorter.run();
            }
        }
    }

    /// One group's view of the endpoint, which neither starts nor ends with the group.
    public record Share(SharedRpc rpc, GrpcServicesImpl grpc, Senders senders, Heard heard) implements RaftServerRpc {
        @Override
        public void start() {
            // The endpoint was started by the host.
        }

        @Override
        public void close() {
            // The endpoint is closed by the host.
        }

        @Override
        public RpcType getRpcType() {
            return grpc.getRpcType();
        }

        @Override
        public InetSocketAddress getInetSocketAddress() {
            return grpc.getInetSocketAddress();
        }

        @Override
        public void handleException(RaftPeerId peer, Exception e, boolean reconnect) {
            grpc.handleException(peer, e, reconnect);
        }

        @Override
        public void notifyNotLeader(RaftGroupId group) {
            grpc.notifyNotLeader(group);
        }

        @Override
        public RaftServerAsynchronousProtocol async() {
            return grpc.async();
        }

        @Override
        public void addRaftPeers(Collection<RaftPeer> peers) {
            if (rpc.sharesChannels) {
                peers.forEach(peer -> rpc.locations.share(peer, grpc));
            } else {
                grpc.addRaftPeers(peers.stream().map(rpc.locations::byId).toList());
            }
        }

        /// A leader that was lost without a word is not waited for as others are. A candidate of a lower priority
        /// would give it its whole timeout twice.
        @Override
        public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
            if (request.getPreVote() && heard.heldUntil - System.nanoTime() > 0) {
                throw new IOException("not its turn to stand"); // That makes a candidate a follower again.
            }
            rpc.admit(request.getServerRequest(), request.getServerRequest().getReplyId(), !request.getPreVote());
            RaftPeerId peer = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
            OptionalLong silent = heard.silentNanos(peer);
            return silent.isPresent() && silent.getAsLong() > rpc.silentAfter.toNanos()
                    ? briefly(request, peer)
                    : requestVote(request, peer);
        }

        private RequestVoteReplyProto briefly(RequestVoteRequestProto request, RaftPeerId peer) throws IOException {
            CompletableFuture<RequestVoteReplyProto> answer = new CompletableFuture<>();
            Thread.ofVirtual().name("vote-" + peer).start(() -> {
                try {
                    answer.complete(requestVote(request, peer));
                } catch (IOException | RuntimeException e) {
                    answer.completeExceptionally(e);
                }
            });
            try {
                return answer.get(SILENT_VOTE.toMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw new IOException(peer + " did not vote", e.getCause());
            } catch (TimeoutException e) {
                throw new IOException(peer + ", which is silent, did not vote within " + SILENT_VOTE, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }

        /// A peer that says nothing gets a new connection. One whose vote was not needed any more does not: the
        /// candidate leads by now, and that peer is to have its first entry at once.
        private RequestVoteReplyProto requestVote(RequestVoteRequestProto request, RaftPeerId peer) throws IOException {
            long asked = System.nanoTime();
            try {
                RequestVoteReplyProto reply = grpc.requestVote(request);
                rpc.answered.put(rpc.locations.channel(peer), System.nanoTime());
                return reply;
            } catch (StatusRuntimeException e) {
                switch (e.getStatus().getCode()) {
                    case UNAVAILABLE -> rpc.reconnect(peer, REFUSED_RECONNECT);
                    case CANCELLED, DEADLINE_EXCEEDED -> {
                        if (System.nanoTime() - asked > rpc.silentAfter.toNanos()) {
                            rpc.reconnectSilent(peer, SILENT_RECONNECT);
                        }
                    }
                    default -> LOG.debug("{} refuses to vote", peer, e);
                }
                throw e;
            }
        }

        @Override
        public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
            return grpc.appendEntries(request);
        }

        @Override
        public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
            return grpc.installSnapshot(request);
        }

        @Override
        public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
                throws IOException {
            return grpc.startLeaderElection(request);
        }
    }

    /// One in no group is a greeting.
    RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        if (!request.getServerRequest().hasRaftGroupId()) {
            MemberId meant =
                    RaftIds.member(RaftPeerId.valueOf(request.getServerRequest().getReplyId()));
            if (!meant.node().equals(node)) {
                throw new GroupMismatchException(meant + " is not here; this is " + node);
            }
            return RequestVoteReplyProto.getDefaultInstance();
        }
        EntryReceiver receiver = receiverOf(request.getServerRequest());
        if (!request.getPreVote()) {
            admit(request.getServerRequest(), request.getServerRequest().getRequestorId(), true);
        }
        RequestVoteReplyProto reply = receiver.server().requestVote(request);
        if (receiver.heard().barred && !reply.getServerReply().getSuccess()) {
            // In Ratis, a refusal from a higher priority defeats a candidate that has a majority.
            throw new IOException(node + " is stalled and abstains");
        }
        receiver.heard().answered(request, reply);
        return reply;
    }

    StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request) throws IOException {
        return serverOf(request.getServerRequest()).startLeaderElection(request);
    }

    CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) throws IOException {
        return serverOf(request.getServerRequest()).readIndexAsync(request);
    }

    CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto request)
            throws IOException {
        return receiverOf(request.getServerRequest()).append(request);
    }

    AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        try {
            return appendEntriesAsync(request).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        }
    }

    InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return serverOf(request.getServerRequest()).installSnapshot(request);
    }

    /// The groups that are open now.
    List<RaftGroupId> groups() {
        return List.copyOf(servers.keySet());
    }
}
