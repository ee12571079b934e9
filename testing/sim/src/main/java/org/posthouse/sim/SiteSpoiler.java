package org.posthouse.sim;

import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;
import org.posthouse.cluster.Replica;
import org.posthouse.cluster.change.Event;

/// Makes the coordinator's [Mistake]s about sites.
final class SiteSpoiler {
    private SiteSpoiler() {}

    /// An event as it is proposed; empty if it is forgotten.
    static Optional<Event> spoil(World world, ClusterImage image, Event event) {
        if (event instanceof Event.ReplicaChangeStarted started
                && !started.group().equals(ClusterImage.CLUSTER_GROUP)) {
            return spoil(world, image, started);
        }
        if (event instanceof Event.ReplicasSwapped swapped
                && world.makes(Mistake.VOTES_NOT_SPREAD)
                && swapped.reason().contains("spread")) {
            return Optional.empty();
        }
        if (event instanceof Event.Permitted permitted && world.makes(Mistake.HEIR_BESIDE_OWNER)) {
            return Optional.of(besideOwner(image, permitted));
        }
        return Optional.of(event);
    }

    private static Optional<Event> spoil(World world, ClusterImage image, Event.ReplicaChangeStarted started) {
        Replica added = started.added();
        boolean far = image.nodes().get(added.node()).farCopy();
        if (far && world.makes(Mistake.FAR_COPY_VOTES)) {
            Replica voter = new Replica(added.node(), added.incarnation(), Replica.Role.VOTER);
            return Optional.of(
                    new Event.ReplicaChangeStarted(started.group(), voter, started.removed(), started.reason()));
        }
        Node first = image.nodes().get(SiteLayout.FAR_SITE + 1);
        if (far
                && world.makes(Mistake.FAR_COPY_ON_ONE_NODE)
                && first != null
                && !first.name().equals(added.node())) {
            Replica copy = new Replica(first.name(), first.newestIncarnation() + 1, added.role());
            return image.replicas(started.group()).orElseThrow().on(first.name())
                    ? Optional.empty()
                    : Optional.of(
                            new Event.ReplicaChangeStarted(started.group(), copy, started.removed(), started.reason()));
        }
        boolean forgotten = far
                ? world.makes(Mistake.FAR_COPY_FORGOTTEN)
                : world.makes(Mistake.REPLICAS_NOT_SPREAD) && started.reason().contains("spread");
        return forgotten ? Optional.empty() : Optional.of(started);
    }

    private static Event besideOwner(ClusterImage image, Event.Permitted permitted) {
        Node owner = image.nodes().get(permitted.owner());
        var server = image.virtualServers().get(permitted.virtualServer());
        return server.replicas().voters().stream()
                .map(voter -> image.nodes().get(voter.node()))
                .filter(node -> permitted.heir().isPresent()
                        && !node.equals(owner)
                        && node.site().equals(owner.site())
                        && node.takes()
                        && server.allows(node.name())
                        && PolicyCheck.room(image, server, node.name()))
                .findFirst()
                .map(node -> new Event.Permitted(server.name(), owner.name(), Optional.of(node.name()), "nearby"))
                .orElse(permitted);
    }
}
