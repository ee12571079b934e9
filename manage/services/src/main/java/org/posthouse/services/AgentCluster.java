package org.posthouse.services;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;

/// The cluster as a node's agent has it; empty while that is starting.
public record AgentCluster(CompletableFuture<NodeAgent> agent) {
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    public ClusterImage image() {
        return agent.isDone() ? agent.join().image() : ClusterImage.EMPTY;
    }

    public List<Link> links() {
        return agent.isDone()
                ? agent.join().links().standing().stream()
                        .filter(link -> LinkServices.nodes(link.peer()))
                        .toList()
                : List.of();
    }

    public ClusterImage after(Command command) throws IOException {
        if (!agent.isDone()) {
            throw new IOException("the node is still starting");
        }
        var _ = agent.join().submit(command, DEADLINE);
        return agent.join().linearizableImage(DEADLINE);
    }
}
