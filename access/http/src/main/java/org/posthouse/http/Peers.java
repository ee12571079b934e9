package org.posthouse.http;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.posthouse.link.Link;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Does something with all other nodes at once.
public final class Peers {
    /// How long one call may take.
    public static final Duration DEADLINE = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(Peers.class);

    public interface Exchange {
        void with(Link node) throws IOException;
    }

    private Peers() {}

    /// Returns when each has answered or failed.
    public static void each(List<Link> nodes, Exchange exchange) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Link node : nodes) {
                threads.execute(() -> {
                    try {
                        exchange.with(node);
                    } catch (IOException e) {
                        LOG.debug("Skipping {}: {}", node.peer(), e.toString());
                    }
                });
            }
        }
    }
}
