package org.posthouse.transport.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.posthouse.cluster.ResourceType;
import org.posthouse.cluster.ResourceTypeFacts;
import org.posthouse.cluster.Setting;
import org.posthouse.delivery.AddressBook;
import org.posthouse.directory.Redirects;
import org.posthouse.feature.EraseStep;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.OwnerCalls;
import org.posthouse.feature.ServiceContext;
import org.posthouse.link.call.Offer;
import org.posthouse.mailstore.StoreException;
import org.posthouse.transport.Dialer;
import org.posthouse.transport.DigestReplies;
import org.posthouse.transport.DirectMail;
import org.posthouse.transport.QueueErasure;
import org.posthouse.transport.Transport;
import org.posthouse.transport.TransportRuntime;
import org.posthouse.transport.Ways;
import org.posthouse.transport.reports.DmarcReport;
import org.posthouse.transport.signing.SigningKeys;

/// The type `transport`: takes messages that a virtual server took in for others to them, on other virtual
/// servers and outside.
public final class TransportType implements Feature, ResourceType<ServiceContext> {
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

    private final LocalNode node;
    private final AddressBook addresses;
    private final Redirects redirects;
    private final Ways ways;
    private final NodeEgress egress;
    private final SigningKeys keys;
    private final DigestReplies replies;
    private final Map<String, Running> opened = new ConcurrentHashMap<>();

    public TransportType(
            LocalNode node,
            AddressBook addresses,
            Redirects redirects,
            Ways ways,
            NodeEgress egress,
            SigningKeys keys,
            DigestReplies replies) {
        this.node = node;
        this.addresses = addresses;
        this.redirects = redirects;
        this.ways = ways;
        this.egress = egress;
        this.keys = keys;
        this.replies = replies;
    }

    @Override
    public List<ResourceType<ServiceContext>> resourceTypes() {
        return List.of(this);
    }

    @Override
    public List<EraseStep> eraseSteps() {
        return List.of(QueueErasure.STEP);
    }

    @Override
    public List<Offer> calls() {
        return List.of(
                QueueCall.CALL.answeredBy((_, request) -> QueueCall.answer(transports(), request)),
                QueueCall.OWN.answeredBy((_, request) -> QueueCall.answer(transports(), request)),
                OwnerCalls.answer(
                        node, QueueCall.STEP, (owned, step) -> step.take(transport(owned.server()), owned.store())));
    }

    /// Returns a sender that bypasses every queue, for alerts.
    public DirectMail direct(Dialer dialer) {
        return new DirectMail(
                () -> node.image().directory(), redirects, ways, egress.way(), dialer, keys::of, node.clock());
    }

    /// Counts a row for the DMARC report to a domain, if the virtual server has a transport.
    public void countDmarc(String virtualServer, String domain, String row) {
        transport(virtualServer).ifPresent(transport -> transport.reports().count(DmarcReport.NAME, domain, row, 1));
    }

    /// Whether a virtual server has a transport, online or not, as this node knows it.
    public boolean serves(String virtualServer) {
        return opened.containsKey(virtualServer);
    }

    @Override
    public void beforeLeaving(String virtualServer) {
        transport(virtualServer).ifPresent(Transport::beforeMove);
    }

    private Optional<Transport> transport(String virtualServer) {
        return Optional.ofNullable(opened.get(virtualServer)).map(running -> running.transport);
    }

    private List<Transport> transports() {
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
                        egress.way(),
                        egress.forQueues(),
                        keys::of,
                        replies,
                        settings,
                        new TransportRuntime(node.clock().stamps(), node.background(), node.random())),
                opened);
        opened.put(context.virtualServer(), running);
        return running;
    }

    /// The transport of one virtual server.
    private record Running(ServiceContext context, Transport transport, Map<String, Running> opened)
            implements Resource {
        @Override
        public void online() {
            transport.begin();
        }

        @Override
        public void offline() {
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
