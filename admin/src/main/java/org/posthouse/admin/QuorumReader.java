package org.posthouse.admin;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.posthouse.cluster.ClusterImage;

/// Reads the image by which a request is judged: the newest, or without a quorum this node's own. Only the first
/// request waits long for a quorum that is gone.
final class QuorumReader {
    private static final long PROBE_MILLIS = 200;

    private final ClusterView cluster;
    private volatile boolean lost;
    private CompletableFuture<Boolean> probe = CompletableFuture.completedFuture(false);

    /// @param quorum whether the image is known to be the newest
    record Read(ClusterImage image, boolean quorum) {}

    QuorumReader(ClusterView cluster) {
        this.cluster = cluster;
    }

    Read read() {
        boolean worthAsking = !lost
                || probe().copy()
                        .completeOnTimeout(false, PROBE_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
        return worthAsking ? ask() : new Read(cluster.image(), false);
    }

    /// Whether the last attempt found no quorum.
    boolean lost() {
        return lost;
    }

    private synchronized CompletableFuture<Boolean> probe() {
        if (probe.isDone()) {
            probe = CompletableFuture.supplyAsync(() -> ask().quorum(), Thread::startVirtualThread);
        }
        return probe;
    }

    private Read ask() {
        try {
            ClusterImage image = cluster.currentImage();
            lost = false;
            return new Read(image, true);
        } catch (IOException _) {
            lost = true;
            return new Read(cluster.image(), false);
        }
    }
}
