package org.posthouse.services.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.posthouse.cluster.ResourceType;
import org.posthouse.cluster.ResourceTypeFacts;
import org.posthouse.cluster.Setting;
import org.posthouse.delivery.AddressBook;
import org.posthouse.directory.Redirects;
import org.posthouse.feature.ServiceContext;
import org.posthouse.jobs.Background;
import org.posthouse.mailstore.StoreException;
import org.posthouse.services.flow.SigningKeys;
import org.posthouse.transport.DigestReplies;
import org.posthouse.transport.Egress;
import org.posthouse.transport.Transport;
import org.posthouse.transport.TransportRuntime;
import org.posthouse.transport.WayOut;
import org.posthouse.transport.Ways;
import org.posthouse.wire.TrustedClock;

/// The type `transport`: takes messages that a virtual server took in for others to them, on other virtual
/// servers and outside.
public final class TransportType implements ResourceType<ServiceContext> {
    /// Its name in the image.
    public static final String TYPE = "transport";

    private static final Setting<Duration> GIVE_UP_AFTER = Setting.ofResource(
                    "give-up-after",
                    "for how many days somebody is tried who cannot be reached, before the sender is told that"
                            + " it has failed (1 to 99)",
                    "5",
                    "[1-9]\\d?")
            .as(days -> Duration.ofDays(Long.parseLong(days)))
            .live();
    public static final String HOST_NAME = "host-name";

    private static final ResourceTypeFacts FACTS = ResourceTypeFacts.of(
            TYPE,
            "Delivery onward: from the queue of a virtual server to mailboxes of others, and to other domains.",
            true,
            false,
            List.of(
                    GIVE_UP_AFTER,
                    Setting.ofResource(
                            HOST_NAME,
                            "who it is to senders, and to other mail servers where no front end sends;"
                                    + " the virtual server's name if not set",
                            "",
                            "|[A-Za-z0-9.-]{1,253}")));

    private final AddressBook addresses;
    private final Redirects redirects;
    private final Ways ways;
    private final Egress egress;
    private final DigestReplies replies;
    private final Supplier<WayOut> wayOut;
    private final SigningKeys keys;
    private final Map<String, Running> opened = new ConcurrentHashMap<>();

    /// @param addresses the directory
    /// @param ways to other virtual servers
    /// @param wayOut of the cluster
    /// @param keys with which mail that leaves is signed
    public TransportType(
            AddressBook addresses,
            Redirects redirects,
            Ways ways,
            Supplier<WayOut> wayOut,
            SigningKeys keys,
            Egress egress,
            DigestReplies replies) {
        this.replies = replies;
        this.egress = egress;
        this.keys = keys;
        this.wayOut = wayOut;
        this.addresses = addresses;
        this.redirects = redirects;
        this.ways = ways;
    }

    /// Whether a virtual server has a transport, online or not, as this node knows it.
    public boolean serves(String virtualServer) {
        return opened.containsKey(virtualServer);
    }

    /// A virtual server is about to leave this node.
    public void beforeMove(String virtualServer) {
        Optional.ofNullable(opened.get(virtualServer)).ifPresent(running -> running.transport.beforeMove());
    }

    /// That of a virtual server.
    public Optional<Transport> transport(String virtualServer) {
        return Optional.ofNullable(opened.get(virtualServer)).map(running -> running.transport);
    }

    /// All of this node.
    public List<Transport> transports() {
        return opened.values().stream().map(running -> running.transport).toList();
    }

    @Override
    public ResourceTypeFacts facts() {
        return FACTS;
    }

    @Override
    public Resource open(ServiceContext context) {
        String name = context.properties().get(HOST_NAME);
        Transport.Settings settings = Transport.Settings.of(name.isEmpty() ? context.virtualServer() : name)
                .giveUpAfter(() -> context.get(GIVE_UP_AFTER));
        Running running = new Running(
                context,
                new Transport(
                        context.virtualServer(),
                        context.store(),
                        addresses,
                        redirects,
                        ways,
                        wayOut,
                        egress,
                        keys::of,
                        replies,
                        settings,
                        new TransportRuntime(TrustedClock.system().stamps(), Background.system(), new Random())));
        opened.put(context.virtualServer(), running);
        return running;
    }

    /// One virtual server's.
    private final class Running implements Resource {
        private final ServiceContext context;
        private final Transport transport;

        Running(ServiceContext context, Transport transport) {
            this.context = context;
            this.transport = transport;
        }

        @Override
        public void online() {
            transport.begin();
        }

        @Override
        public void offline() {
            transport.end();
        }

        @Override
        public void terminate() {
            transport.end();
        }

        @Override
        public boolean looksAlive() {
            return transport.trouble().isEmpty();
        }

        @Override
        public boolean isAlive() {
            try {
                return looksAlive() && transport.waiting() >= 0;
            } catch (StoreException e) {
                return e.kind() == StoreException.Kind.NOT_OPEN; // that is the storage group's own failure
            }
        }

        @Override
        public void close() {
            opened.remove(context.virtualServer(), this);
            transport.close();
        }
    }
}
