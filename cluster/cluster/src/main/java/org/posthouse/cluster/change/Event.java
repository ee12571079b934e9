package org.posthouse.cluster.change;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.cluster.Certificates;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.ClusterSettings;
import org.posthouse.cluster.DiskTrouble;
import org.posthouse.cluster.GroupState;
import org.posthouse.cluster.Node;
import org.posthouse.cluster.NodeDuty;
import org.posthouse.cluster.OpenEpoch;
import org.posthouse.cluster.ReleaseNames;
import org.posthouse.cluster.Replica;
import org.posthouse.cluster.ResourceState;
import org.posthouse.cluster.ResourceTypeFacts;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.flow.OutgoingMail;
import org.posthouse.cluster.values.OmitDefault;
import org.posthouse.cluster.values.Reply;

/// What happened: the only thing that the cluster group's log holds. Applied without deciding anything. A new event
/// joins a [Family], and the compiler names each switch that has to say something of it.
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "event")
public sealed interface Event {

    /// Events of one topic, with all that is to be said of them in a file of their own.
    sealed interface Family extends Event
            permits AccessEvent,
                    AcmeChanged,
                    AddressingEvent,
                    GroupRecovered,
                    HistoryErased,
                    MailFlowEvent,
                    MailPropertySet,
                    NodeAddressChanged,
                    ProviderEvent,
                    PublicAddressEvent,
                    RegistryUpdated,
                    RestoreEvent,
                    ScanEvent,
                    SiteSet,
                    TenantEvent {
        /// As [Event#history].
        Optional<String> told();

        /// The image after it, in a change that makes this version at this time. Decides nothing.
        ClusterImage applyTo(ClusterImage image, long version, long at);
    }

    /// The cluster came into being, as planned before any process started.
    record ClusterCreated(ClusterImage image) implements Event {}

    /// A node may join.
    record NodeAdded(Node node) implements Event {
        private Optional<String> told() {
            return Optional.of(
                    (node.witness() ? "witness " : "node ") + node.name() + " was added at " + node.address());
        }
    }

    /// A node is no member any more; nothing names it.
    record NodeEvicted(String node) implements Event {}

    /// A node shows this certificate on its links; if it showed another before, that one is refused from now on.
    ///
    /// @param another whether it showed another before
    record NodeCertified(String node, Certificates.Certificate certificate, boolean another) implements Event {
        private Optional<String> told() {
            return another
                    ? Optional.of("node " + node + " shows another certificate; the one before is refused from now on")
                    : Optional.empty();
        }
    }

    /// A node's heartbeats arrive (again).
    record NodeUp(String node, String reason) implements Event {}

    /// A node was not heard for a second.
    record NodeDown(String node, String reason) implements Event {}

    /// A node's disk was judged otherwise than before.
    sealed interface OfDisk extends Event {
        /// Whose it is.
        String node();

        /// For the history.
        default String told() {
            return switch (this) {
                case DiskTroubled e ->
                    "the disk of node " + e.node() + " is " + e.kind().text() + ": " + e.reason()
                            + "; the node gives away what it owns, as far as others can take it";
                case DiskWell e -> "the disk of node " + e.node() + " is well again: " + e.reason();
            };
        }
    }

    /// Something is wrong with it.
    record DiskTroubled(String node, DiskTrouble.Kind kind, String reason) implements OfDisk {}

    /// Nothing is wrong with it any more.
    record DiskWell(String node, String reason) implements OfDisk {}

    /// An operator said of a node that is down that it will not be back soon.
    record NodeWrittenOff(String node) implements Event {}

    /// A node came back without its replica of the cluster group, and takes part there under a new incarnation from
    /// now on.
    ///
    /// @param whole whether everything else that it held is lost too
    record NodeReincarnated(String node, int incarnation, boolean whole, String reason) implements Event {}

    /// A node found its replica of a virtual server damaged or gone.
    record ReplicaLost(String group, String node, int incarnation, String reason) implements Event {}

    /// A replica said to be lost works after all, under its old incarnation: its node could open it again.
    record ReplicaFound(String group, String node, int incarnation) implements Event {}

    /// A storage group has committed and applied an `Open`: its node is the owner.
    record OpenRecorded(String virtualServer, String node, OpenEpoch epoch, long version) implements Event {}

    /// Owner and heir were chosen.
    record Permitted(String virtualServer, String owner, Optional<String> heir, String reason) implements Event {}

    /// A change of replicas was planned; step one is to be carried out.
    record ReplicaChangeStarted(String group, Replica added, Optional<Replica> removed, String reason)
            implements Event {}

    /// The new replica has caught up; step two is to be carried out.
    record ReplicaPromoted(String group) implements Event {}

    /// The Raft group's configuration is as the image wants it.
    record ReplicaChangeDone(String group) implements Event {}

    /// The new replica was lost before it was promoted; the old ones stay.
    record ReplicaChangeAbandoned(String group, String reason) implements Event {}

    /// A change was planned that needs no filling: those added follow already and get the role that they have here,
    /// those removed go. A node whose replica of the cluster group goes joins it again under another incarnation,
    /// unless it leaves.
    record ReplicasSwapped(String group, List<Replica> added, List<Replica> removed, String reason) implements Event {}

    /// A move was asked for.
    record MoveStarted(String virtualServer, String target, String reason) implements Event {}

    /// A move is done, or given up: the heir stays what it became.
    record MoveEnded(String virtualServer, boolean moved, String reason) implements Event {}

    /// A virtual server or one of its resources came into another state.
    record StateChanged(
            String virtualServer, GroupState state, String reason, SortedMap<String, ResourceState> resources)
            implements Event {}

    /// An operator made a virtual server; its storage group is yet to be formed.
    record GroupCreated(VirtualServer server) implements Event {}

    /// An operator deleted a virtual server. Each node with a replica of its storage group still has to put that aside.
    record GroupDeleted(String virtualServer) implements Event {}

    /// An operator gave a virtual server another name; also the first event of one whose name was taken when it was
    /// created, by the storage group of one that was renamed.
    ///
    /// @param virtualServer the name that it was created with
    /// @param before the name that it had; `""` for one that is about to be created
    record GroupRenamed(String virtualServer, String name, String before) implements Event {
        private Optional<String> told() {
            return before.isEmpty()
                    ? Optional.empty()
                    : Optional.of(before + " is " + name + " from now on: an operator asked for it");
        }
    }

    /// A node takes no part any more in the storage group of a virtual server that was deleted.
    record RemainsPutAside(String group, String node, int incarnation) implements Event {}

    /// An operator wants a virtual server online, or offline.
    record GroupWanted(String virtualServer, boolean wanted) implements Event {
        private Optional<String> told() {
            return Optional.of(
                    virtualServer + " is to be " + (wanted ? "online" : "offline") + ": an operator asked for it");
        }
    }

    /// An operator set a virtual server's policy.
    ///
    /// @param what changed, for the history
    record GroupPolicySet(String virtualServer, VirtualServer.Policy policy, String what) implements Event {}

    /// A virtual server's own resources make it fail over, which counts against its policy.
    record FailoverCounted(String virtualServer, String reason) implements Event {}

    /// An operator has dealt with what made a virtual server fail over: its failovers do not count any more.
    record FailoversForgotten(String virtualServer) implements Event {}

    /// Something happened to a virtual server's resources.
    sealed interface OfResource extends Event {
        /// Whose it is.
        String virtualServer();

        /// As [Event#history].
        default String told() {
            return switch (this) {
                case ResourcePut e -> e.virtualServer() + "/" + e.resource().name() + ": " + e.what();
                case ResourceCreated e ->
                    e.virtualServer() + "/" + e.resource().name() + " of type "
                            + e.resource().type() + " was created: an operator asked for it";
                case ResourceDeleted e ->
                    e.virtualServer() + "/" + e.resource() + " was deleted: an operator asked for it";
                case ResourceRenamed e ->
                    e.virtualServer() + "/" + e.resource() + " is " + e.virtualServer() + "/" + e.name()
                            + " from now on: an operator asked for it";
            };
        }
    }

    /// An operator changed a resource: what is wanted of it, its policy, its dependencies.
    ///
    /// @param what changed, for the history
    record ResourcePut(String virtualServer, VirtualServer.Resource resource, String what) implements OfResource {}

    /// An operator gave a virtual server another resource.
    record ResourceCreated(String virtualServer, VirtualServer.Resource resource) implements OfResource {}

    /// An operator took a resource away.
    record ResourceDeleted(String virtualServer, String resource) implements OfResource {}

    /// An operator gave a resource another name.
    record ResourceRenamed(String virtualServer, String resource, String name) implements OfResource {}

    /// A node has told which types of resources it can bring online.
    record TypesDeclared(String node, List<ResourceTypeFacts> types) implements Event {}

    /// Every node can read what this level allows to be written.
    record FeatureLevelRaised(int level) implements Event {}

    /// An operator gave up a majority that is lost for good: one node goes on alone, as a new cluster with the old
    /// one's virtual servers and directory. Written by [ClusterRecovery] while that node was stopped.
    ///
    /// @param id of the new cluster: nothing of the old one's is understood by it
    /// @param incarnation under which the node takes part in the cluster group
    /// @param held virtual servers of which it has a replica, and under which incarnation
    /// @param followers the other nodes of its far site, which stay members, each with what it holds
    record Recovered(
            String id,
            String node,
            int incarnation,
            SortedMap<String, Integer> held,
            String reason,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, SortedMap<String, Integer>> followers)
            implements Event {
        public Recovered {
            followers = followers == null ? new TreeMap<>() : followers;
        }

        public Recovered(String id, String node, int incarnation, SortedMap<String, Integer> held, String reason) {
            this(id, node, incarnation, held, reason, new TreeMap<>());
        }

        /// What each node of the new cluster holds.
        public SortedMap<String, SortedMap<String, Integer>> byNode() {
            SortedMap<String, SortedMap<String, Integer>> all = new TreeMap<>(followers);
            all.put(node, held);
            return all;
        }

        private String told() {
            return "the cluster was recovered on "
                    + (followers.isEmpty()
                            ? "node " + node + " alone, with what it holds of " + held.keySet()
                            : "the nodes " + byNode().keySet())
                    + "; all other nodes are out: " + reason;
        }
    }

    /// An operator lets a node take things over, or no more.
    record NodeDutySet(String node, NodeDuty duty) implements Event {}

    /// Something happened in the directory.
    sealed interface OfDirectory extends Event {
        /// As [Event#history].
        default Optional<String> told() {
            return switch (this) {
                case DomainAdded e -> Optional.of("domain " + e.domain().name() + " added");
                case DomainRemoved e -> Optional.of("domain " + e.name() + " removed");
                case RemovedPut e -> Optional.of(e.failure()).filter(failure -> !failure.isEmpty());
                case UserPut _, UsersPut _, UserRemoved _, RemovedGone _, DomainSet _ -> Optional.empty();
                case AliasPut _, AliasRemoved _ -> Optional.empty();
            };
        }
    }

    /// Mail for a domain is received from now on.
    record DomainAdded(DirectoryImage.Domain domain) implements OfDirectory {}

    /// A property of a domain was set.
    record DomainSet(DirectoryImage.Domain domain) implements OfDirectory {}

    /// Mail for a domain is not received any more.
    record DomainRemoved(String name) implements OfDirectory {}

    /// A user was added or changed.
    record UserPut(DirectoryImage.User user) implements OfDirectory {}

    /// Many were added at once.
    record UsersPut(List<DirectoryImage.User> users) implements OfDirectory {}

    /// A user is gone; the mail stays in the virtual server.
    record UserRemoved(String address) implements OfDirectory {}

    /// What is to become of the mail of a user who is gone.
    ///
    /// @param failure why it is not what was asked for, for the history; `""` if it is
    record RemovedPut(DirectoryImage.Removed removed, String failure) implements OfDirectory {
        /// As it was asked for.
        public RemovedPut(DirectoryImage.Removed removed) {
            this(removed, "");
        }
    }

    /// That mail is deleted or somebody else's, or the user is one again.
    ///
    /// @param storeName the name that it lay under
    record RemovedGone(String storeName) implements OfDirectory {}

    /// An alias was added or changed.
    ///
    /// @param spread whether it leads to several virtual servers, which earlier releases could not deliver to
    record AliasPut(
            DirectoryImage.Alias alias,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean spread) implements OfDirectory {}

    /// An alias is gone.
    record AliasRemoved(String address) implements OfDirectory {}

    /// An operator set a property of the cluster as a whole; see [ClusterSettings].
    ///
    /// @param what changed, for the history
    /// @param freeMin see [ClusterSettings]
    record ClusterPropertySet(
            int validateEvery,
            String vendor,
            String what,

            @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = OmitDefault.class)
            OutgoingMail outgoing,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int freeMin)
            implements Event {
        public ClusterPropertySet {
            outgoing = outgoing == null ? OutgoingMail.DIRECT : outgoing;
        }

        private Optional<String> told() {
            return Optional.of("the cluster's " + what + ": an operator asked for it");
        }
    }

    /// The coordinator's node has validated the cluster on schedule.
    ///
    /// @param what is otherwise than before, for the history; `""` for nothing
    record Validated(ClusterSettings.Validation found, String what) implements Event {
        private Optional<String> told() {
            return what.isEmpty() ? Optional.empty() : Optional.of("validation: " + what);
        }
    }

    /// An operator wants something of a front end.
    sealed interface OfFrontEnd extends Event {
        /// Which one.
        String frontEnd();

        /// For the history.
        default String told() {
            return "front end " + frontEnd()
                    + switch (this) {
                        case FrontEndDrained _ -> " is drained: an operator asked for it";
                        case FrontEndResumed _ -> " takes clients again: an operator asked for it";
                        case FrontEndWeighed e -> " has weight " + e.weight() + ": an operator asked for it";
                    };
        }
    }

    /// It takes no more clients, and sends those away whom it has after some seconds.
    record FrontEndDrained(String frontEnd, long seconds) implements OfFrontEnd {}

    /// It takes clients again.
    record FrontEndResumed(String frontEnd) implements OfFrontEnd {}

    /// How many of the public addresses it is to hold, compared with others.
    record FrontEndWeighed(String frontEnd, int weight) implements OfFrontEnd {}

    /// A request was carried out by the events before this one; if it is repeated, this is the answer.
    record Answered(String request, Reply reply) implements Event {}

    /// The resources that it gives to a virtual server, or changes.
    default List<VirtualServer.Resource> resourcesPut() {
        return switch (this) {
            case GroupCreated e -> List.copyOf(e.server().resources().values());
            case ResourceCreated e -> List.of(e.resource());
            case ResourcePut e -> List.of(e.resource());
            case ResourceDeleted _, ResourceRenamed _, ClusterCreated _, Recovered _, FeatureLevelRaised _ -> List.of();
            case ClusterPropertySet _, Validated _, Answered _, NodeAdded _, NodeEvicted _ -> List.of();
            case NodeCertified _, NodeUp _, NodeDown _, NodeWrittenOff _, NodeReincarnated _ -> List.of();
            case NodeDutySet _, TypesDeclared _, ReplicaLost _, ReplicaFound _, ReplicaChangeStarted _ -> List.of();
            case ReplicaPromoted _, ReplicaChangeDone _, ReplicaChangeAbandoned _, ReplicasSwapped _ -> List.of();
            case RemainsPutAside _, OpenRecorded _, Permitted _, MoveStarted _, MoveEnded _ -> List.of();
            case StateChanged _, GroupDeleted _, GroupRenamed _, GroupWanted _, GroupPolicySet _ -> List.of();
            case FailoverCounted _, FailoversForgotten _, OfDisk _, OfDirectory _, OfFrontEnd _ -> List.of();
            case AccessEvent _, AcmeChanged _, AddressingEvent _, MailFlowEvent _, MailPropertySet _ -> List.of();
            case HistoryErased _, NodeAddressChanged _, TenantEvent _ -> List.of();
            case ProviderEvent _, PublicAddressEvent _, RegistryUpdated _, ScanEvent _, SiteSet _ -> List.of();
            case RestoreEvent.SettingsRestored _, RestoreEvent.DirectoryRestored _, GroupRecovered _ -> List.of();
        };
    }

    /// The event as a line of the history; empty for what would only fill it (a user's new password, say).
    default Optional<String> history() {
        return switch (this) {
            case ClusterCreated e ->
                Optional.of("cluster " + e.image().name() + " created with nodes "
                        + List.copyOf(e.image().nodes().keySet()));
            case NodeAdded e -> e.told();
            case NodeEvicted e -> Optional.of("node " + e.node() + " has left the cluster");
            case NodeCertified e -> e.told();
            case NodeUp e -> Optional.of("node " + e.node() + " is up: " + e.reason());
            case NodeDown e -> Optional.of("node " + e.node() + " is down: " + e.reason());
            case OfDisk e -> Optional.of(e.told());
            case NodeWrittenOff e -> Optional.of("node " + e.node() + " is lost: an operator wrote it off");
            case NodeReincarnated e ->
                Optional.of(
                        "node " + e.node() + " takes part as " + e.node() + "." + e.incarnation() + ": " + e.reason());
            case ReplicaLost e ->
                Optional.of(e.group() + ": replica " + e.node() + "." + e.incarnation() + " is lost: " + e.reason());
            case ReplicaFound e ->
                Optional.of(e.group() + ": replica " + e.node() + "." + e.incarnation() + " works after all");
            case OpenRecorded e -> Optional.of(e.virtualServer() + " opened on " + e.node() + " in epoch " + e.epoch());
            case Permitted e ->
                Optional.of(e.virtualServer() + ": owner " + e.owner() + ", heir "
                        + e.heir().orElse("none") + ": " + e.reason());
            case ReplicaChangeStarted e ->
                Optional.of(e.group() + ": replica " + e.added()
                        + e.removed()
                                .map(removed -> " is to replace " + removed)
                                .orElse(" is to be added")
                        + ": " + e.reason());
            case ReplicaPromoted e -> Optional.of(e.group() + ": the new replica has caught up and takes its role");
            case ReplicaChangeDone e -> Optional.of(e.group() + ": the change of replicas is done");
            case ReplicaChangeAbandoned e ->
                Optional.of(e.group() + ": the change of replicas was given up: " + e.reason());
            case ReplicasSwapped e -> Optional.of(swapped(e));
            case MoveStarted e -> Optional.of(e.virtualServer() + " is to move to " + e.target() + ": " + e.reason());
            case MoveEnded e ->
                Optional.of(e.virtualServer() + (e.moved() ? " has moved: " : " was not moved: ") + e.reason());
            case StateChanged e ->
                Optional.of(e.virtualServer() + " is " + e.state().text()
                        + (e.reason().isEmpty() ? "" : ": " + e.reason()));
            case GroupCreated e ->
                Optional.of(e.server().name() + " was created with replicas "
                        + e.server().replicas().replicas() + ": an operator asked for it");
            case GroupDeleted e -> Optional.of(e.virtualServer() + " was deleted: an operator asked for it");
            case GroupRenamed e -> e.told();
            case RemainsPutAside e ->
                Optional.of(e.group() + ": what " + e.node() + "." + e.incarnation() + " held of it was put aside");
            case GroupWanted e -> e.told();
            case GroupPolicySet e -> Optional.of(e.virtualServer() + ": " + e.what());
            case FailoverCounted e -> Optional.of(e.virtualServer() + " fails over: " + e.reason());
            case FailoversForgotten e ->
                Optional.of(e.virtualServer() + ": its failovers so far do not count any more");
            case OfResource e -> Optional.of(e.told());
            case FeatureLevelRaised e ->
                Optional.of("feature level " + e.level() + " (" + ReleaseNames.introducing(e.level())
                        + ") is reached: every node can read it");
            case Recovered e -> Optional.of(e.told());
            case NodeDutySet e ->
                Optional.of("node " + e.node() + " is " + e.duty().text() + ": an operator asked for it");
            case ClusterPropertySet e -> e.told();
            case Validated e -> e.told();
            case OfFrontEnd e -> Optional.of(e.told());
            case Family e -> e.told();
            case OfDirectory e -> e.told();
            case TypesDeclared _, Answered _ -> Optional.empty();
        };
    }

    private static String swapped(ReplicasSwapped e) {
        List<String> parts = new ArrayList<>();
        e.added().forEach(added -> parts.add(added + " gets a vote"));
        e.removed().forEach(removed -> parts.add(removed + " is taken out"));
        return e.group() + ": " + String.join(", ", parts) + ": " + e.reason();
    }
}
