package org.posthouse.app;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.link.Link;
import org.posthouse.services.flow.FrontEndDialer;
import org.posthouse.services.machine.NodeSetup;
import org.posthouse.transport.Dialer;
import org.posthouse.transport.Egress;
import org.posthouse.transport.HostPermits;

/// Makes a node's [Egress] follow the cluster's image.
record NodeEgress(CompletableFuture<NodeAgent> agent) {

    /// @param agent the node, once it has started; nothing leaves before
    static Egress of(NodeSetup setup, CompletableFuture<NodeAgent> agent) {
        NodeEgress node = new NodeEgress(agent);
        FrontEndDialer dialer = new FrontEndDialer(
                node::image,
                () -> agent.join().exits(),
                setup.folder(),
                setup.trial().isPresent());
        var _ = agent.thenAccept(started -> dialer.watch(started::closed));
        return new Egress(
                new Dialer() {
                    @Override
                    public Line open(InetSocketAddress to, Duration within) throws IOException {
                        return open(to, within, "");
                    }

                    @Override
                    public Line open(InetSocketAddress to, Duration within, String queue) throws IOException {
                        if (!agent.isDone()) {
                            throw new Dialer.NoWayException(setup.name() + " is still starting");
                        }
                        return dialer.open(to, within, queue);
                    }
                },
                new HostPermits(node::keeper, System::nanoTime),
                () -> node.image().settings().get(MailSettings.OUTGOING_CONNECTIONS_MAX),
                () -> node.image().settings().get(MailSettings.OUTGOING_MESSAGES_MAX));
    }

    private ClusterImage image() {
        return agent.isDone() ? agent.join().image() : ClusterImage.EMPTY;
    }

    /// A node has no link to itself.
    private Optional<Link> keeper(String host) {
        List<String> nodes = image().nodes().values().stream()
                .filter(node -> node.up() && !node.witness())
                .map(node -> node.name())
                .toList();
        return HostPermits.keeperOf(host, nodes)
                .flatMap(node -> agent.join().links().link("node:" + node));
    }
}
