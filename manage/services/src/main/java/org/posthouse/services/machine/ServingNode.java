package org.posthouse.services.machine;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.posthouse.admin.ClusterView;
import org.posthouse.agent.NodeAgent;
import org.posthouse.agent.StatusReport;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.link.Link;
import org.posthouse.link.LinkListener;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkSettings;
import org.posthouse.link.Links;
import org.posthouse.link.PeerIdentity;

/// The cluster as a node that serves HTTP sees it. To commands it looks like an operator's machine with no node or
/// front end: their folder is `api/` in the node's, and they share links to all nodes, this one included.
public final class ServingNode implements ClusterView {
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final Duration LINK_WITHIN = Duration.ofSeconds(2);

    private final NodeSetup setup;
    private final NodeAgent agent;
    private final PeerIdentity identity;
    private final Machine workplace;
    private final Supplier<JsonNode> status;
    private Links toAll;

    public ServingNode(NodeSetup setup, NodeAgent agent, PeerIdentity identity, Supplier<JsonNode> status) {
        this.setup = setup;
        this.agent = agent;
        this.identity = identity;
        this.status = status;
        this.workplace = new Machine(setup.folder().resolve("api").toAbsolutePath());
    }

    public String node() {
        return setup.name();
    }

    @Override
    public ClusterImage image() {
        return agent.image();
    }

    @Override
    public ClusterImage currentImage() throws IOException {
        return agent.linearizableImage(DEADLINE);
    }

    @Override
    public JsonNode status() {
        return status.get();
    }

    /// Waits until this node has applied what the cluster has decided.
    public void catchUp() {
        try {
            var _ = currentImage();
        } catch (IOException _) {
            // What was decided stands, and must not be reported as failed.
        }
    }

    /// Returns the standing links to the other nodes.
    public List<Link> links() {
        return agent.links().standing();
    }

    public StatusReport report() {
        return agent.status();
    }

    public PeerIdentity identity() {
        return identity;
    }

    public Machine workplace() {
        return workplace;
    }

    /// Returns [NodeSetup#trial].
    public Optional<Path> trial() {
        return setup.trial();
    }

    /// The commands' links, made at first use. They end with the node.
    public synchronized Links toAll() throws IOException {
        if (toAll == null) {
            Links made = new Links(identity, new LinkServices(), LinkSettings.DEFAULT);
            made.listen(new LinkListener() {
                @Override
                public void up(Link link) {}

                @Override
                public void down(Link link, String reason) {
                    if (agent.closed()) {
                        made.close();
                    }
                }
            });
            toAll = made;
        }
        SortedMap<String, InetSocketAddress> peers = new TreeMap<>();
        agent.image()
                .nodes()
                .forEach((name, node) ->
                        peers.put("node:" + name, InetSocketAddress.createUnresolved(node.host(), node.linkPort())));
        toAll.peers(peers);
        // A command that asks all nodes takes the links that stand.
        var _ = toAll.await("node:" + node(), DEADLINE);
        for (Link live : links()) {
            try {
                var _ = toAll.await(live.peer(), LINK_WITHIN);
            } catch (IOException _) {
                // It has just been lost.
            }
        }
        return toAll;
    }
}
