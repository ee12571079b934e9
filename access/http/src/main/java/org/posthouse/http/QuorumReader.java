package org.posthouse.http;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.posthouse.cluster.ClusterImage;

/// Reads the image by which a request is judged: the newest, or without a quorum this node's own. Only the first
/// request waits long for a quorum that is gone.
public final class QuorumReader {
    private static final long PROBE_MILLIS = 200;
    private static final long PATIENCE_MILLIS = 5000;

    private final WebAccess access;
    private volatile boolean lost;
    private CompletableFuture<Read> probe;

    /// @param quorum whether the image is known to be the newest
    public record Read(ClusterImage image, boolean quorum) {}

    QuorumReader(WebAccess access) {
        this.access = access;
    }

    /// @throws Problem if this node is starting and has no image: it would know no user and no session
    public Read read() {
        Read read = newestOrLocal();
        if (!read.quorum() && !read.image().created()) {
            throw new Problem(503, "this node is still starting; try again");
        }
        return read;
    }

    private Read newestOrLocal() {
        if (!lost || within(probe().copy(), PROBE_MILLIS).quorum()) {
            Read read = within(ask(), PATIENCE_MILLIS);
            lost = !read.quorum();
            return read;
        }
        return local();
    }

    /// Whether the last attempt found no quorum.
    public boolean lost() {
        return lost;
    }

    private synchronized CompletableFuture<Read> probe() {
        if (probe == null || probe.isDone()) {
            probe = ask();
        }
        return probe;
    }

    private CompletableFuture<Read> ask() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        ClusterImage image = access.currentImage();
                        lost = false;
                        return new Read(image, true);
                    } catch (IOException _) {
                        return local();
                    }
                },
                Thread::startVirtualThread);
    }

    private Read within(CompletableFuture<Read> answer, long millis) {
        return answer.completeOnTimeout(local(), millis, TimeUnit.MILLISECONDS).join();
    }

    private Read local() {
        return new Read(access.node.image(), false);
    }
}
