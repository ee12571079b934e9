package org.posthouse.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;
import org.posthouse.cluster.ResourceType;
import org.posthouse.cluster.ResourceTypeFacts;
import org.posthouse.cluster.change.Command;
import org.posthouse.feature.ServiceContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the cluster which types of resources this node can bring online, until the image has it.
final class TypeDeclaration {
    private static final Logger LOG = LoggerFactory.getLogger(TypeDeclaration.class);
    private static final Duration SUBMIT_MAX = Duration.ofSeconds(5);

    private final String node;
    private final List<ResourceTypeFacts> types;
    private final ClusterMember cluster;
    private final AtomicBoolean busy = new AtomicBoolean();

    TypeDeclaration(String node, List<ResourceType<ServiceContext>> types, ClusterMember cluster) {
        this.node = node;
        this.types = Stream.concat(
                        Stream.of(ResourceTypeFacts.STORAGE_GROUP),
                        types.stream().map(ResourceType::facts))
                .toList();
        this.cluster = cluster;
    }

    /// Returns at once.
    void follow(ClusterImage image) {
        Node self = image.nodes().get(node);
        boolean due = self != null
                && image.featureLevel() == ClusterImage.FEATURE_LEVEL
                && !self.types().equals(types);
        if (due && busy.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("type-declaration").start(this::declare);
        }
    }

    private void declare() {
        try {
            cluster.submit(new Command.DeclareTypes(node, types), SUBMIT_MAX);
        } catch (IOException e) {
            LOG.debug("cannot register this node's resource types yet", e);
        } finally {
            busy.set(false);
        }
    }
}
