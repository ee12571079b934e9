package org.posthouse.sharing;

import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.posthouse.link.Link;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.apply.ActionCodec;
import org.posthouse.mailstore.apply.ApplyResult;
import org.posthouse.mailstore.index.ByteReader;
import org.posthouse.mailstore.index.ByteWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One virtual server as this node reaches it, whoever owns it: calls go to the current owner, and are repeated across
/// its failover ([Patience]). It stands for one generation of the server's epochs, in which ids are not reused.
final class PeerServer {
    /// Ids in a store are below this bit. A transient id has its server's [#tag] above.
    static final int TAG_SHIFT = 48;

    static final long ID_MASK = (1L << TAG_SHIFT) - 1;

    private static final Opening OPENING = new Opening(ClusterStores.KIND, new TreeMap<>());
    private static final Duration RETRY_AFTER = Duration.ofMillis(50);
    private static final Duration PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration PAUSE_MAX = Duration.ofMillis(500);

    private static final Duration ANSWER_WAIT_MIN = Duration.ofMillis(250);
    private static final Logger LOG = LoggerFactory.getLogger(PeerServer.class);

    private final String name;
    private final long tag;
    private final ServerMap servers;
    private final StoreCallService local;
    private final CatalogFollower follower;
    private final AtomicLong generation = new AtomicLong(-1);
    private final AtomicReference<Long> silentSince = new AtomicReference<>(); // null while it answers
    private final Deque<CommandId> spareCommands = new ConcurrentLinkedDeque<>();
    private final Map<LinkStream, Link> calls = new ConcurrentHashMap<>(); // awaiting that owner's answer
    private volatile boolean closed;

    PeerServer(String name, long tag, ServerMap servers, StoreCallService local, ClusterStores stores) {
        this.name = name;
        this.tag = tag;
        this.servers = servers;
        this.local = local;
        this.follower = new CatalogFollower(this, stores);
    }

    void start() {
        Thread.ofVirtual().name("catalog of " + name).start(follower::run);
    }

    void close() {
        closed = true;
        cancelStaleCalls();
        follower.wakeAll();
    }

    /// Ends the calls to a former owner: a frozen one ends nothing by itself.
    void cancelStaleCalls() {
        calls.forEach(this::cancelIfStale);
    }

    private void cancelIfStale(LinkStream call, Link owner) {
        if (closed || !servers.owner(name).equals(Optional.of(owner))) {
            call.reset("the owner of " + name + " has changed");
        }
    }

    /// Between attempts in the background; longer the longer the server has been down.
    void pause() {
        Long since = silentSince.get();
        long down = since == null ? 0 : System.nanoTime() - since;
        LockSupport.parkNanos(Math.clamp(down / 10, PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos()));
    }

    boolean isClosed() {
        return closed;
    }

    String name() {
        return name;
    }

    long tag() {
        return tag;
    }

    ShareCatalog catalog() {
        return follower.catalog();
    }

    /// For what bears repeating.
    ByteReader call(String topic, ByteWriter arguments) {
        return call(topic, arguments, false);
    }

    /// A change without a command id gets one here, so that a retry cannot repeat it.
    Object execute(CommandId command, Action<?> action, Duration deadline) {
        boolean own = command.session().equals(CommandId.NONE.session());
        CommandId spare = own ? spareCommands.poll() : null;
        CommandId used = !own ? command : spare != null ? spare : new CommandId(UUID.randomUUID(), 1, 0);
        ByteWriter arguments = new ByteWriter();
        StoreCodec.command(arguments, used);
        byte[] all = ActionCodec.encode(action).behind(arguments.number(deadline.toMillis()));
        byte[] result = call(StoreCallService.EXECUTE, new ByteWriter(all.length).raw(all), true)
                .blob();
        if (own) {
            spareCommands.push(new CommandId(used.session(), used.number() + 1, used.number()));
        }
        return ApplyResult.decode(result);
    }

    private ByteReader call(String topic, ByteWriter arguments, boolean changes) {
        byte[] request = request(topic, arguments);
        boolean brief = Patience.isBrief() && !changes;
        long now = System.nanoTime();
        Long silent = silentSince.get();
        long end = brief
                ? now + (silent == null ? Patience.BRIEF.toNanos() : 0)
                : (silent == null ? now : silent) + Patience.FAILOVER.toNanos();
        String reason = "it is down";
        boolean tried = false;
        while (end - System.nanoTime() > 0) {
            tried = true;
            try {
                return attempt(request, end);
            } catch (IOException e) {
                reason = e.getMessage();
                lost(now, reason);
            }
            if (brief) {
                break;
            }
            LockSupport.parkNanos(RETRY_AFTER.toNanos());
        }
        throw Patience.exhausted(name, reason, changes && tried);
    }

    /// One attempt at the long poll of a [CatalogFollower].
    ByteReader poll(ByteWriter arguments) {
        try {
            long end = System.nanoTime()
                    + CatalogFeed.POLL_MAX.plus(Patience.FAILOVER).toNanos();
            return attempt(request(StoreCallService.CATALOG, arguments), end);
        } catch (IOException e) {
            if (!servers.names().contains(name)) { // also when this node stops
                close();
            }
            lost(System.nanoTime(), e.getMessage());
            throw Patience.exhausted(name, e.getMessage(), false);
        }
    }

    private byte[] request(String topic, ByteWriter arguments) {
        return new ByteWriter().text(name).text(topic).doneWith(arguments);
    }

    /// @throws IOException if another attempt may succeed
    private ByteReader attempt(byte[] request, long end) throws IOException {
        if (closed) {
            throw replaced();
        }
        ByteReader reply = new ByteReader(servers.owned(name).isPresent() ? local.answer(request) : send(request, end));
        if (!reply.flag()) {
            StoreException refusal = new StoreException(StoreException.Kind.valueOf(reply.text()), reply.text());
            boolean ownerLost = refusal.kind() == StoreException.Kind.NOT_OPEN && !refusal.isMoving();
            if (ownerLost || refusal.kind() == StoreException.Kind.UNKNOWN) {
                throw new IOException(refusal.getMessage(), refusal);
            }
            throw refusal;
        }
        long now = reply.number();
        if (!generation.compareAndSet(-1, now) && generation.get() != now) {
            close();
            throw replaced();
        }
        if (silentSince.get() != null && silentSince.getAndSet(null) != null) {
            follower.wakeAll();
        }
        return reply;
    }

    /// Sessions then start over, as if their own owner was lost.
    static StoreException replaced() {
        return new StoreException(StoreException.Kind.NOT_OPEN, "the server of this mailbox was removed or recovered");
    }

    private byte[] send(byte[] request, long end) throws IOException {
        Link owner = servers.owner(name).orElseThrow(() -> new IOException("no link to its owner"));
        LinkStream stream = owner.open(OPENING, request);
        calls.put(stream, owner);
        try (stream) {
            cancelIfStale(stream, owner);
            stream.readTimeout(Duration.ofNanos(Math.max(end - System.nanoTime(), ANSWER_WAIT_MIN.toNanos())));
            byte[] reply = stream.input().readAllBytes();
            if (reply.length == 0) {
                throw new IOException("its owner ended the call");
            }
            return reply;
        } finally {
            calls.remove(stream);
        }
    }

    /// Calls that cannot wait are refused from now on, until a probe is answered.
    private void lost(long since, String reason) {
        if (silentSince.compareAndSet(null, since)) {
            LOG.debug("{} does not answer: {}", name, reason);
            Thread.ofVirtual().name("probe of " + name).start(this::probe);
        }
    }

    private void probe() {
        byte[] ping = request(StoreCall.PING.name(), new ByteWriter());
        while (!closed && silentSince.get() != null) {
            try {
                ByteReader _ = attempt(ping, System.nanoTime() + Patience.FAILOVER.toNanos());
            } catch (IOException | StoreException _) {
                pause();
            }
        }
    }
}
