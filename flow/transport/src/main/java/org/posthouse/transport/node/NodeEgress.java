package org.posthouse.transport.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.posthouse.cluster.MailSettings;
import org.posthouse.dns.DnsClient;
import org.posthouse.feature.Feature;
import org.posthouse.feature.FrontEndExit;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.Offer;
import org.posthouse.transport.Dialer;
import org.posthouse.transport.Egress;
import org.posthouse.transport.HostPermits;
import org.posthouse.wire.tls.TlsProfile;

/// A node's way to other servers: through front ends or directly, and within the cluster's limits for each host.
public final class NodeEgress implements Feature, Dialer {
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);
    private static final Duration QUERY_WITHIN = Duration.ofSeconds(10);

    private final LocalNode node;
    private final OutgoingWay way;
    private final FrontEndDialer dialer;
    private final HostPermits permits;
    private volatile boolean started;

    /// @param trial the file that says where the mail of a sample cluster goes; empty for a real cluster
    /// @param exits returns the front ends that this node knows of
    public NodeEgress(LocalNode node, Secrets secrets, Optional<Path> trial, Supplier<List<FrontEndExit>> exits) {
        this.node = node;
        this.way = new OutgoingWay(node, secrets, trial);
        this.dialer = new FrontEndDialer(node::image, exits, node.folder(), trial.isPresent());
        this.permits = new HostPermits(this::keeper, node.background()::nanos);
    }

    @Override
    public List<Offer> calls() {
        return List.of(Offer.streams(HostPermits.KIND, LinkServices::nodes, permits));
    }

    /// Watches for the first front end, even while no mail leaves from here.
    @Override
    public void start() {
        started = true;
        node.background().start("first-front-end", () -> {
            while (!node.stopped() && !dialer.hadFrontEnds()) {
                node.background().sleep(LOOK_EVERY);
            }
        });
    }

    public OutgoingWay way() {
        return way;
    }

    /// Returns a dialer for hosts that an operator has named.
    public HostDialer hosts() {
        return new HostDialer(new DnsClient(() -> way.get().nameServers(), QUERY_WITHIN), this);
    }

    Egress forQueues() {
        return new Egress(
                this,
                permits,
                () -> node.image().settings().get(MailSettings.OUTGOING_CONNECTIONS_MAX),
                () -> node.image().settings().get(MailSettings.OUTGOING_MESSAGES_MAX));
    }

    @Override
    public Line open(InetSocketAddress to, Duration within) throws IOException {
        return open(to, within, "");
    }

    @Override
    public Line open(InetSocketAddress to, Duration within, String queue) throws IOException {
        if (!started) {
            throw new NoWayException(node.name() + " is still starting");
        }
        TlsProfile tls = TlsProfile.of(node.image().settings().get(MailSettings.TLS_PROFILE));
        return dialer.open(to, within, queue).with(tls);
    }

    /// Returns the link to the node that counts the connections to a host; empty if this node counts them.
    private Optional<Link> keeper(String host) {
        List<String> nodes = node.image().nodes().values().stream()
                .filter(each -> each.up() && !each.witness())
                .map(each -> each.name())
                .toList();
        return HostPermits.keeperOf(host, nodes).flatMap(node::link);
    }
}
