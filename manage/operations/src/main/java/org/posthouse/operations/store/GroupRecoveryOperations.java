package org.posthouse.operations.store;

import static org.posthouse.admin.Permission.MANAGE_CLUSTER;
import static org.posthouse.operations.Op.Trait.CHANGE;
import static org.posthouse.operations.Op.Trait.TASK;
import static org.posthouse.operations.Op.Trait.TEXT;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.posthouse.agent.StatusReport;
import org.posthouse.agent.damage.ReplicaDamage;
import org.posthouse.cluster.BackupStatus;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Replica;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.change.RecoverGroup;
import org.posthouse.cluster.recovery.GroupRecovery;
import org.posthouse.monitoring.Activity;
import org.posthouse.monitoring.Reading;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.operations.client.Failures;
import org.posthouse.operations.client.MonitoringClient;
import org.posthouse.operations.client.StatusQuery;
import org.posthouse.operations.cluster.GroupOperations;
import org.posthouse.wire.damage.Damage;

/// `group recover`, which brings back a virtual server that has lost most of its replicas.
@Topic(name = "group")
public final class GroupRecoveryOperations {
    /// A survivor may have to be copied to a node that has room first.
    private static final Duration WAIT_MAX = Duration.ofMinutes(3);

    /// @param from `replica`, `backup` or `nothing`
    /// @param node whose replica goes on; `""` if none survives
    /// @param givenUp the nodes of the other replicas
    /// @param recovered false without `--yes`
    record Recovered(String from, String node, List<String> givenUp, boolean recovered) {}

    @Op(
            name = "group recover",
            needs = MANAGE_CLUSTER,
            is = {CHANGE, TASK, TEXT},
            help = {
                "Bring a virtual server back that has lost most of its replicas for good: from the surviving one,"
                        + " even if its log is damaged, or else from the backup."
                        + " The other virtual servers are not disturbed.",
                "Without --yes it only says what would be lost. If a lost node can come back, waiting loses nothing."
            })
    record Recover(
            @Arg("GROUP") String name,

            @Arg(value = "--yes", help = "Give up the lost replicas.")
            boolean yes,

            @Arg(value = "--empty", help = "If no replica survives, begin without mail and restore nothing.")
            boolean empty)
            implements OperationRequest<Recovered> {
        @Override
        public Recovered run(Invocation call) throws IOException {
            ClusterImage image = call.image();
            VirtualServer server = GroupOperations.server(image, name);
            Optional<String> objection = GroupRecovery.objection(image, server);
            if (objection.isPresent()) {
                throw Failures.refused(objection.get());
            }
            Optional<StatusReport.ReplicaStatus> survivor = survivor(call, image, server);
            if (survivor.isPresent() && empty) {
                throw Failures.refused("a replica of " + name + " survives on "
                        + survivor.get().node() + ": leave out --empty");
            }
            Optional<Recovered> fromStore =
                    survivor.isEmpty() && !empty ? fromStore(call, image, server) : Optional.empty();
            if (fromStore.isPresent()) {
                return fromStore.get();
            }
            if (survivor.isEmpty()) {
                GroupRecovery.outOfService(image, server)
                        .forEach(replica -> call.announce("The replica on " + replica.node()
                                + " is out of service, but may hold readable mail. To save that first,"
                                + " stop the node and run 'posthouse node rescue'."));
            }
            boolean restores = survivor.isEmpty() && !empty;
            if (restores && BackupStatus.Field.TARGET.entry(image).isEmpty()) {
                throw Failures.refused("no replica of " + name + " is up, and backups are not set up. Bring one of its"
                        + " nodes back, or give --empty and then use 'posthouse restore server " + name
                        + " --in-place --from'");
            }
            String node = survivor.map(StatusReport.ReplicaStatus::node).orElse("");
            call.announce(
                    loss(image, survivor, givenUp(server, node), restores ? RestoreOperations.newestPoint(call) : ""));
            return finish(call, server, node, restores);
        }

        /// Goes on from a replica that is out of service only because its log is damaged, if there is one.
        private Optional<Recovered> fromStore(Invocation call, ClusterImage image, VirtualServer server)
                throws IOException {
            List<String> nodes = GroupRecovery.outOfService(image, server).stream()
                    .map(Replica::node)
                    .toList();
            if (nodes.isEmpty()) {
                return Optional.empty();
            }
            JsonNode status = MonitoringClient.complete(call.control().status(), call.control());
            String item = ReplicaDamage.logItem(
                    ClusterControl.virtualServer(status, name).path("storage").asText());
            for (Reading node : Activity.in(status).processes()) {
                for (Damage damage : nodes.contains(node.process()) ? node.damage() : List.<Damage>of()) {
                    if (damage.item().equals(item) && damage.state() == Damage.State.DAMAGED) {
                        List<String> others = givenUp(server, node.process());
                        call.announce(name + " goes on from its store on " + node.process()
                                + ", whose log is damaged.\n- "
                                + damage.detail().substring(damage.detail().lastIndexOf("LOST"))
                                + (others.isEmpty()
                                        ? ""
                                        : "\n- The replicas on " + String.join(", ", others)
                                                + " are given up, with the mail that only they had."));
                        return Optional.of(finish(call, server, node.process(), false));
                    }
                }
            }
            return Optional.empty();
        }

        private static List<String> givenUp(VirtualServer server, String survivor) {
            return server.replicas().replicas().stream()
                    .map(Replica::node)
                    .filter(other -> !other.equals(survivor))
                    .distinct()
                    .toList();
        }

        private Recovered finish(Invocation call, VirtualServer server, String node, boolean restores)
                throws IOException {
            if (yes) {
                recover(call, server, node, restores);
            } else {
                call.say("Nothing was changed. To go ahead, add --yes.");
            }
            return new Recovered(
                    !node.isEmpty() ? "replica" : restores ? "backup" : "nothing", node, givenUp(server, node), yes);
        }

        @Override
        public Object text(Recovered result) {
            return "";
        }

        /// The survivor that has applied the most entries. A replica that was never filled does not count.
        private Optional<StatusReport.ReplicaStatus> survivor(Invocation call, ClusterImage image, VirtualServer server)
                throws IOException {
            List<Replica> living = GroupRecovery.survivors(image, server);
            return call.control().newest().virtualServers().stream()
                    .filter(status -> status.name().equals(name))
                    .flatMap(status -> status.replicas().stream())
                    .filter(status -> living.stream()
                            .anyMatch(replica -> replica.belongsTo(status.node(), status.incarnation())
                                    && (status.appliedIndex() > 0 || replica.role() != Replica.Role.ADDING)))
                    .max(Comparator.comparingLong(StatusReport.ReplicaStatus::appliedIndex));
        }

        private String loss(
                ClusterImage image, Optional<StatusReport.ReplicaStatus> survivor, List<String> givenUp, String point) {
            long users = image.directory().users().values().stream()
                    .filter(user -> user.virtualServer().equals(name))
                    .count();
            String lost = survivor.map(replica -> "goes on from its replica on " + replica.node() + " ("
                            + replica.role()
                            + ", at log entry " + replica.appliedIndex() + ").\n- LOST is the mail that only the other"
                            + " replicas had: normally less than a second's, but all that came while " + replica.node()
                            + " was away or behind. How much cannot be known here.")
                    .orElse(
                            point.isEmpty()
                                    ? "begins empty.\n- LOST is all its mail."
                                    : "is restored from the backup.\n- LOST is every change since restore point "
                                            + point + ".");
            String nodes = givenUp.stream()
                    .map(node -> node + " (" + image.nodes().get(node).state().text() + ")")
                    .collect(Collectors.joining(", "));
            return name + ", with " + users + " users, " + lost
                    + (givenUp.isEmpty()
                            ? ""
                            : "\n- The replicas on " + nodes + " are given up. A node that returns"
                                    + " moves its own to removed/ in its folder.");
        }

        private void recover(Invocation call, VirtualServer server, String node, boolean restores) throws IOException {
            call.announce(call.submit(new RecoverGroup(name, node)).message() + ".");
            String restore = "'posthouse restore server " + name + " --in-place'";
            if (restores) {
                call.tell("If this is interrupted, go on with " + restore + ".");
            }
            if (server.wanted()) {
                call.control()
                        .await(
                                WAIT_MAX,
                                name + " to be online",
                                status ->
                                        StatusQuery.is(ClusterControl.virtualServer(status, name), "state", "online"));
            }
            if (restores) {
                RestoreOperations.restoreInPlace(call, name);
            }
            if (call.image().nodes().size() > 1) {
                call.say(
                        name + " gets new replicas by itself; 'posthouse status --wait 300' returns when it has them.");
            }
        }
    }
}
