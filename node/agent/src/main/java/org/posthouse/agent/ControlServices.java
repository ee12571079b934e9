package org.posthouse.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.change.RestrictedRole;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;

/// The calls that an agent answers: `submit`, `image`, `status`.
final class ControlServices {
    static final String DEADLINE_FIELD = "deadline-millis";
    private static final Duration HOP_MAX = Duration.ofSeconds(3);
    private static final Duration DEADLINE_MAX = Duration.ofSeconds(60);
    private static final Duration VERSION_MAX = Duration.ofMillis(500);

    private static final String NOT_PLACED_HERE = "a third-party cluster service decides where this virtual server"
            + " runs, and whether it does: it is one process on one node here, so there are no other nodes, replicas or"
            + " virtual servers to move, make or take away. Ask that service (Pacemaker: 'crm_resource --move',"
            + " 'crm resource stop')";

    private ControlServices() {}

    /// @param ownershipAuthority says who decides what runs where
    static void register(
            LinkServices services,
            ClusterMember cluster,
            StatusGatherer status,
            OwnershipAuthority ownershipAuthority,
            Supplier<OperatorSubmissions> around) {
        services.registerVital(ClusterMember.SUBMIT, LinkServices::nodesAndOperators, new LinkService() {
            @Override
            public byte[] call(Link from, Opening head, byte[] request) throws IOException {
                return submit(cluster, ownershipAuthority, around.get(), from, head, request);
            }
        });
        services.registerVital(ClusterMember.IMAGE, LinkServices::nodesAndOperators, new LinkService() {
            @Override
            public byte[] call(Link from, Opening head, byte[] request) throws IOException {
                if (head.fields().containsKey(ClusterMember.VERSION_FIELD)) {
                    long version = cluster.confirmedVersion(VERSION_MAX);
                    return Long.toString(version).getBytes(StandardCharsets.US_ASCII);
                }
                ClusterImage image = newestFor(from, cluster, deadline(head));
                boolean operator = !LinkServices.nodes(from.peer());
                return Compressed.pack(Json.bytes(operator ? image.named() : image));
            }
        });
        services.registerVital(StatusGatherer.KIND, LinkServices::nodesAndOperators, new LinkService() {
            @Override
            public byte[] call(Link from, Opening head, byte[] request) throws IOException {
                Set<String> fields = head.fields().keySet();
                return fields.contains(StatusGatherer.LOCAL_FIELD)
                        ? Json.bytes(status.local(fields))
                        : Compressed.pack(status.gather(
                                        fields.contains(StatusGatherer.CONDITIONS_FIELD),
                                        fields.contains(Hazards.FIELD))
                                .json());
            }
        });
    }

    private static byte[] submit(
            ClusterMember cluster,
            OwnershipAuthority ownershipAuthority,
            OperatorSubmissions around,
            Link from,
            Opening head,
            byte[] request)
            throws IOException {
        String theirs = head.fields().getOrDefault(Heartbeats.CLUSTER_FIELD, cluster.clusterId());
        if (!theirs.equals(cluster.clusterId())) {
            throw new IOException(from.peer() + " is in the cluster with id " + theirs + ", this node in "
                    + cluster.clusterId() + ": one of them was left behind when the cluster was recovered");
        }
        Command command = Json.read(request, Command.class);
        if (!allowed(command, from.peer())) {
            throw new IOException(from.peer() + " may not give this command");
        }
        Optional<String> forbidden =
                LinkServices.nodesAndFullOperators(from.peer()) ? Optional.empty() : RestrictedRole.forbids(command);
        if (forbidden.isPresent()) {
            return Json.bytes(Reply.refused("a restricted operator may not " + forbidden.get()));
        }
        if (ownershipAuthority.decider() == OwnershipAuthority.Decider.OUTSIDE
                && command.origin() == Command.Origin.PLACING_OPERATOR) {
            return Json.bytes(Reply.refused(NOT_PLACED_HERE));
        }
        long end = System.nanoTime() + deadline(head).toNanos();
        if (!LinkServices.nodes(from.peer())) {
            ClusterImage image = newestFor(from, cluster, deadline(head));
            return Json.bytes(
                    around.submit(from, head, image, command, () -> cluster.submit(command, ClusterReplica.left(end))));
        }
        String hops = head.fields().get(ClusterMember.HOPS_FIELD);
        return Json.bytes(
                hops == null
                        ? cluster.submit(command, ClusterReplica.left(end))
                        : cluster.submitOnce(command, Integer.parseInt(hops), HOP_MAX));
    }

    /// The newest image, if that does not refuse the peer: a node that has just started, or was away, takes the link of
    /// an operator of whose eviction it has not heard yet.
    private static ClusterImage newestFor(Link from, ClusterMember cluster, Duration deadline) throws IOException {
        ClusterImage image = cluster.linearizable(deadline);
        Optional<String> refusal =
                image.certificates().refusal(from.peer(), from.certificate().fingerprint());
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        return image;
    }

    private static boolean allowed(Command command, String peer) {
        return switch (command.origin()) {
            case NOBODY -> false;
            case NODE -> LinkServices.nodes(peer);
            case OPERATOR, PLACING_OPERATOR -> true;
        };
    }

    private static Duration deadline(Opening head) {
        String millis = head.fields().get(DEADLINE_FIELD);
        Duration asked = millis == null ? HOP_MAX : Duration.ofMillis(Long.parseLong(millis));
        return asked.compareTo(DEADLINE_MAX) < 0 ? asked : DEADLINE_MAX;
    }
}
