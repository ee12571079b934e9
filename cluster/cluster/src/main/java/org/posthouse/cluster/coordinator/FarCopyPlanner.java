package org.posthouse.cluster.coordinator;

import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;
import org.posthouse.cluster.Quorum;
import org.posthouse.cluster.Replica;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.change.Event;

/// Gives each node of a far copy a replica without a vote of every virtual server. Each gets all of them because a
/// switch continues with one node alone.
///
/// A group changes one replica at a time, and filling a far one may take days. So it comes last, and gives way to a
/// move or a repair.
final class FarCopyPlanner {
    private FarCopyPlanner() {}

    static void plan(Draft draft) {
        for (String name : draft.virtualServers()) {
            VirtualServer server = draft.virtualServer(name);
            boolean free = server.formed()
                    && server.shared().isEmpty()
                    && server.replicas().change().isEmpty();
            if (free && !dropNeedless(draft, server)) {
                fill(draft, server);
            }
        }
    }

    /// Whether a group has something more urgent to change than a far copy.
    static boolean mustYield(Draft draft, VirtualServer server) {
        ClusterImage image = draft.image();
        boolean ownerless = !OwnerPlanner.ownerAble(image, draft.facts, server)
                && server.permission()
                        .heir()
                        .filter(heir -> OwnerPlanner.canTakeOver(image, draft.facts, server, heir))
                        .isEmpty();
        return server.move().isPresent()
                || ownerless
                || server.replicas().voters().stream().anyMatch(voter -> awaitsRepair(draft, server, voter));
    }

    private static boolean awaitsRepair(Draft draft, VirtualServer server, Replica voter) {
        Node node = draft.image().nodes().get(voter.node());
        boolean emptied = node.up() && (voter.lost() || node.incarnation() > voter.incarnation());
        return emptied
                || (ReplicaPlanner.overdue(draft, server, node)
                        && ReplicaPlanner.newcomer(draft.image(), server).isPresent());
    }

    /// Removes a copy whose node leaves, or is an ordinary one now and got no vote from the [SitePlanner].
    private static boolean dropNeedless(Draft draft, VirtualServer server) {
        for (Replica copy : server.replicas().replicas()) {
            Node node = draft.image().nodes().get(copy.node());
            boolean needless = !node.farCopy() || !node.stays();
            if (!copy.votes() && needless && Quorum.held(draft.image(), draft.facts, server.name())) {
                String reason = "node " + node.name() + " keeps no far copy any more";
                draft.add(new Event.ReplicasSwapped(server.name(), List.of(), List.of(copy), reason));
                return true;
            }
        }
        return false;
    }

    private static void fill(Draft draft, VirtualServer server) {
        for (Node node : draft.image().nodes().values()) {
            if (!node.farCopy()
                    || !node.up()
                    || !node.stays()
                    || server.replicas().of(node).isPresent()) {
                continue;
            }
            Optional<Replica> lost = server.replicas().replicas().stream()
                    .filter(replica -> replica.node().equals(node.name()))
                    .findFirst();
            if (lost.filter(Replica::votes).isEmpty() && !mustYield(draft, server)) {
                var copy = new Replica(node.name(), node.newestIncarnation() + 1, Replica.Role.LISTENER);
                if (ReplicaPlanner.start(draft, server.name(), copy, lost, "site " + node.site() + " is a far copy")) {
                    return;
                }
            }
        }
    }
}
