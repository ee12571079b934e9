package org.posthouse.app;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.posthouse.backup.RestoreGate;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.feature.ImageCache;
import org.posthouse.link.Link;
import org.posthouse.services.AgentCluster;
import org.posthouse.smtp.IncomingChecks;
import org.posthouse.smtp.IncomingPolicy;
import org.posthouse.transport.node.NameServers;
import org.posthouse.transport.node.TransportType;

/// The cluster as the checks of incoming mail see it on a node.
final class NodeIncoming implements IncomingChecks.Cluster {
    private final Optional<Path> trial;
    private final AgentCluster cluster;
    private final CompletableFuture<TransportType> transports;
    private final ImageCache<IncomingPolicy> cached;

    /// @param trial as in [NameServers]
    NodeIncoming(Optional<Path> trial, AgentCluster cluster, CompletableFuture<TransportType> transports) {
        this.trial = trial;
        this.cluster = cluster;
        this.transports = transports;
        // Only a sample cluster has a file to read again.
        this.cached = new ImageCache<>(this::load, trial.isPresent() ? System::nanoTime : () -> 0);
    }

    @Override
    public IncomingPolicy policy() throws IOException {
        ClusterImage image = RestoreGate.require(cluster.image());
        if (image.nodes().isEmpty()) {
            throw new IOException("this node does not know the cluster yet");
        }
        if (image.featureLevel() < MailSettings.LEVEL) {
            // Nobody could set anything yet, and an earlier release would sign what begins with our verdicts.
            return IncomingPolicy.NONE;
        }
        return cached.get(image);
    }

    private IncomingPolicy load(ClusterImage image) throws IOException {
        IncomingPolicy policy =
                IncomingPolicy.of(image).with(MailSettings.NAME_SERVERS, NameServers.setting(image, trial));

        // A sample cluster's Internet is this machine.
        boolean all = trial.isPresent()
                && !image.settings().get(MailSettings.INCOMING_CHECKS).equals("off");
        return all ? policy.with(MailSettings.INCOMING_CHECKS, "all") : policy;
    }

    @Override
    public List<Link> nodes() {
        return cluster.links();
    }

    @Override
    public void count(String virtualServer, String domain, String row) {
        transports.join().countDmarc(virtualServer, domain, row);
    }
}
