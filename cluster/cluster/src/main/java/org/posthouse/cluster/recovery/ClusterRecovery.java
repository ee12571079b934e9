package org.posthouse.cluster.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.GroupState;
import org.posthouse.cluster.Node;
import org.posthouse.cluster.NodeDuty;
import org.posthouse.cluster.Replica;
import org.posthouse.cluster.ReplicaSet;
import org.posthouse.cluster.Room;
import org.posthouse.cluster.RoomPolicy;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.Witness;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.RegistryUpdated;

/// A cluster that has lost its majority for good goes on with one node alone (`cluster recover`).
///
/// What the lost nodes decided after this image cannot be known: they may have counted versions on, so the new image's
/// version is far above any of theirs, and what compares versions takes the new one for newer.
///
/// A virtual server for which the node has no room, or no replica, has no owner (`""`); the coordinator names one as
/// soon as a node can take it.
public final class ClusterRecovery {
    /// By how much the version rises at a recovery.
    public static final long VERSION_LEAP = 1_000_000;

    /// The reason for the failure of a virtual server that has no replica left.
    public static final String NO_REPLICA =
            "no replica survived when the cluster was recovered: its mail is lost, unless one"
                    + " of the lost nodes' disks can be read";

    private ClusterRecovery() {}

    /// The change that makes an image that of one node alone.
    ///
    /// @param image the newest that the node has
    /// @param now milliseconds since 1970
    /// @throws IllegalArgumentException if the cluster was never created, does not know the node, or has no such
    ///     virtual server
    public static Change plan(ClusterImage image, Event.Recovered recovered, long now) {
        if (!image.created()) {
            throw new IllegalArgumentException("the cluster was never formed");
        }
        if (!image.nodes().containsKey(recovered.node())) {
            throw new IllegalArgumentException(
                    "node " + recovered.node() + " is not a member of the cluster, which has "
                            + image.nodes().keySet());
        }
        if (image.nodes().get(recovered.node()).witness()) {
            throw new IllegalArgumentException(Witness.noRecovery(recovered.node()));
        }
        for (String server : recovered.held().keySet()) {
            if (!image.virtualServers().containsKey(server)) {
                throw new IllegalArgumentException("there is no virtual server '" + server + "'");
            }
        }
        List<Event> events = new ArrayList<>();
        if (image.featureLevel() < ClusterImage.ACCIDENTS_LEVEL) {
            // The stores need this level to skip ids, and the one node that is left can read it.
            events.add(new Event.FeatureLevelRaised(ClusterImage.ACCIDENTS_LEVEL));
        }
        if (image.nodes().get(recovered.node()).farCopy()) {
            events.addAll(roomForAll(image));
        }
        events.add(recovered);
        if (image.virtualServers().size() > 1 && !recovered.held().isEmpty()) {
            events.add(new RegistryUpdated(
                    recovered.held().keySet().stream()
                            .map(group -> RecoveredGroups.add(group, RecoveredGroups.Source.STOPPED_NODE))
                            .toList(),
                    ""));
        }
        return new Change(image.version(), now, events);
    }

    /// A far copy is there to serve everybody at once.
    private static List<Event> roomForAll(ClusterImage image) {
        int all = image.virtualServers().size();
        RoomPolicy room = new RoomPolicy(Math.max(1, all));
        return image.virtualServers().values().stream()
                .filter(server -> server.policy().room().limit() < all)
                .<Event>map(server -> new Event.GroupPolicySet(
                        server.name(),
                        server.policy().with(room),
                        "room is now " + room.text() + ", for the switch to the far copy"))
                .toList();
    }

    public static ClusterImage apply(ClusterImage image, Event.Recovered e, long at) {
        Node node = image.nodes().get(e.node());
        int newest = Math.max(node.newestIncarnation(), e.incarnation());
        for (int held : e.held().values()) {
            newest = Math.max(newest, held);
        }
        node = node.incarnations(node.incarnation(), newest, e.incarnation())
                .on(NodeDuty.ACTIVE)
                .inSite(node.site(), false);
        SortedMap<String, Node> nodes = new TreeMap<>();
        nodes.put(node.name(), node);
        SortedMap<String, VirtualServer> servers = new TreeMap<>();
        List<VirtualServer> owned = new ArrayList<>();
        for (VirtualServer server : image.virtualServers().values()) {
            VirtualServer alone = replicas(image, server, e);
            // A server whose first `Open` this image has not seen is not planned for: it stays with the node, which
            // opens it
            // once there is room.
            boolean room = !alone.formed() || Room.among(owned, alone);
            boolean has = alone.replicas().on(e.node()) || alone.shared().isPresent();
            boolean owner = has && alone.allows(e.node()) && room;
            var permission = new VirtualServer.Permission(
                    owner ? e.node() : "",
                    Optional.empty(),
                    image.version() + VERSION_LEAP + 1,
                    at,
                    "the cluster was recovered on " + e.node() + " alone");
            alone = alone.permitted(permission);
            servers.put(server.name(), alone);
            if (owner) {
                owned.add(alone);
            }
        }
        return new ClusterImage(
                e.id(),
                image.name(),
                image.version(),
                image.featureLevel(),
                nodes,
                only(e.node(), e.incarnation()),
                servers,
                image.directory(),
                image.history(),
                image.answers(),
                image.certificates().of(e.node()),
                image.names(),
                image.settings(),
                image.frontEnds(),
                image.mailFlow(),
                image.registry());
    }

    private static ReplicaSet only(String node, int incarnation) {
        return new ReplicaSet(List.of(new Replica(node, incarnation, Replica.Role.VOTER)), Optional.empty());
    }

    /// A virtual server that was formed counts as formed further on, with or without a replica: it is never made anew
    /// empty.
    private static VirtualServer replicas(ClusterImage image, VirtualServer server, Event.Recovered e) {
        VirtualServer alone = server.move(Optional.empty());
        for (String other : image.nodes().keySet()) {
            alone = other.equals(e.node()) ? alone : alone.without(other);
        }
        if (alone.shared().isPresent()) {
            return alone.state(GroupState.PENDING, "the cluster was recovered", new TreeMap<>());
        }
        Integer incarnation = e.held().get(server.name());
        return incarnation != null
                ? alone.replicas(only(e.node(), incarnation))
                        .state(GroupState.PENDING, "the cluster was recovered", new TreeMap<>())
                : alone.replicas(new ReplicaSet(List.of(), Optional.empty()))
                        .state(GroupState.FAILED, NO_REPLICA, new TreeMap<>());
    }
}
