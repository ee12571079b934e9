package org.posthouse.session;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.cluster.ResourceType;
import org.posthouse.cluster.ServicePorts;
import org.posthouse.cluster.offers.ClientProtocol;
import org.posthouse.feature.ServiceContext;
import org.posthouse.wire.Listener;
import org.posthouse.wire.ServiceGate;
import org.posthouse.wire.tls.TlsProfile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A service of one virtual server with its ports, here called doors. Without doors it serves only front ends.
///
/// If the virtual server has no address of its own, the doors are on the node's address. They are bound while the
/// resource is open, whoever owns the virtual server, and clients wait until it is online here. An address that moves
/// with the virtual server is bound when the resource comes online, so such servers can have the same ports.
public abstract class ListeningResource implements ResourceType.Resource {
    static final Duration DISMISS_WITHIN = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(ListeningResource.class);
    private static final Duration GREETED_WITHIN = Duration.ofSeconds(5);
    private static final long TRY_AGAIN_MILLIS = 500;
    private static final String NOT_HERE = "annot assign requested address"; // of a BindException, for EADDRNOTAVAIL

    private final String name;
    private final String greeting;
    private final GreetingCheck check;
    private final ClientAccess access;
    private final Map<String, String> properties;
    private final Supplier<List<String>> addresses;
    private final ServiceGate gate = ServiceGate.closed();
    private final List<Door> doors = new ArrayList<>();
    private final List<Bound> standing = new ArrayList<>();
    private final SortedMap<String, Bound> moving = new TreeMap<>(); // guarded by this, by address and port
    private boolean online; // guarded by this

    private record Door(
            int port, boolean implicitTls, TlsProfile.Use use, Listener.Farewell farewell, Listener.Service service) {}

    private record Bound(Door door, Listener listener) {}

    protected ListeningResource(ServiceContext context, ClientProtocol protocol, ClientAccess access) {
        this.name = context.virtualServer() + " " + protocol.resourceType();
        this.greeting = protocol.greeting();
        this.check = new GreetingCheck(name, GREETED_WITHIN, Thread::startVirtualThread);
        this.access = access;
        this.properties = context.properties();
        this.addresses = context.addresses();
    }

    /// Listens on the port that a property names, if it is set. A subclass calls this from its constructor.
    ///
    /// @throws IOException if the port cannot be bound; the ports bound before are released
    protected final void listen(
            String property, TlsProfile.Use use, Listener.Farewell farewell, Listener.Service service)
            throws IOException {
        String port = properties.getOrDefault(property, "");
        if (port.isEmpty()) {
            return;
        }
        int number = Integer.parseInt(port);
        if (number > ServicePorts.PORT_MAX) {
            throw new IOException(property + " is not a port: " + port);
        }
        Door door = new Door(number, property.equals(ServicePorts.TLS_PORT), use, farewell, service);
        doors.add(door);
        if (!addresses.get().isEmpty()) {
            return;
        }
        try {
            standing.add(open(door, access.address()));
        } catch (IOException e) {
            standing.forEach(bound -> bound.listener().close());
            throw e;
        }
    }

    private Bound open(Door door, String address) throws IOException {
        Listener.Plan plan = new Listener.Plan(
                name,
                new InetSocketAddress(InetAddress.getByName(address), door.port()),
                access.limits(),
                Optional.of(access.tls().usedFor(door.use())),
                door.implicitTls(),
                gate,
                door.farewell());
        return new Bound(door, Listener.open(plan, door.service()));
    }

    @Override
    public final void online() throws IOException {
        bindMoving();
        serving(true);
        gate.open();
    }

    private synchronized void bindMoving() throws IOException {
        try {
            online = true;
            if (!openMoving()) {
                Thread.ofVirtual().name(name + " waits for its address").start(this::tryAgain);
            }
        } catch (IOException e) {
            online = false;
            closeMoving();
            throw e;
        }
    }

    /// Tells a subclass that the resource begins or ceases to serve. It must return at once.
    protected void serving(boolean now) {}

    /// Binds the addresses that move with the virtual server. The caller holds the lock.
    ///
    /// @return false if an address is not on this node yet
    private boolean openMoving() throws IOException {
        boolean all = true;
        for (String address : addresses.get()) {
            for (Door door : doors) {
                String at = address + " " + door.port();
                if (moving.containsKey(at)) {
                    continue;
                }
                try {
                    moving.put(at, open(door, address));
                } catch (IOException e) {
                    if (!(e.getCause() instanceof BindException cause)
                            || !String.valueOf(cause.getMessage()).contains(NOT_HERE)) {
                        throw e;
                    }
                    all = false;
                }
            }
        }
        return all;
    }

    private void tryAgain() {
        LOG.info("{}: waiting for addresses {} before listening.", name, addresses.get());
        boolean done = false;
        while (!done) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TRY_AGAIN_MILLIS));
            try {
                synchronized (this) {
                    done = !online || openMoving();
                }
            } catch (IOException e) {
                LOG.warn("{}: {}", name, e.getMessage());
                done = true;
            }
        }
    }

    private synchronized void closeMoving() {
        moving.values().forEach(bound -> bound.listener().close(Duration.ZERO));
        moving.clear();
    }

    private synchronized List<Bound> bound() {
        return Stream.concat(standing.stream(), moving.values().stream()).toList();
    }

    @Override
    public final void offline() {
        gate.close();
        dismiss();
        giveUp();
    }

    private void giveUp() {
        serving(false);
        synchronized (this) {
            online = false;
            closeMoving();
        }
    }

    /// Tells the clients that the service ends here, and closes their connections.
    void dismiss() {
        bound().forEach(one -> one.listener().dismiss(DISMISS_WITHIN));
    }

    @Override
    public final void terminate() {
        bound().forEach(one -> one.listener().dismiss(Duration.ZERO));
        giveUp();
    }

    @Override
    public final boolean looksAlive() {
        return gate.isOpen();
    }

    @Override
    public final boolean isAlive() {
        return gate.isOpen() && bound().stream().limit(1).allMatch(this::greets);
    }

    /// Checks a door's greeting. A door in TLS from the first byte only has to accept the connection.
    private boolean greets(Bound bound) {
        return check.passes(bound.listener().address(), bound.door().implicitTls() ? "" : greeting);
    }

    @Override
    public void close() {
        giveUp();
        standing.forEach(bound -> bound.listener().close());
    }
}
