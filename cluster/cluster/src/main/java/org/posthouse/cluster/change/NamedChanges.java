package org.posthouse.cluster.change;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.GroupNames;
import org.posthouse.cluster.MailMove;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.heartbeat.NamedFacts;

/// Puts commands into operators' names for virtual servers, and events back into storage groups' ([GroupNames]). Each
/// image here is in storage groups' names.
public final class NamedChanges {
    private static final int NAME_LENGTH_MAX = 63;
    private static final int SUFFIX_LENGTH_MAX = 4;

    private NamedChanges() {}

    /// A command in operators' names: nodes give theirs in storage groups'.
    public static Command named(ClusterImage image, Command command) {
        GroupNames names = GroupNames.of(image);
        if (names.none()) {
            return command;
        }
        return switch (command) {
            case Command.Tick c -> new Command.Tick(NamedFacts.of(image, c.facts()), c.doubtMillis());
            case Command.ReportLost c ->
                new Command.ReportLost(names.name(c.group()), c.node(), c.incarnation(), c.reason());
            case Command.GiveUpMove c -> new Command.GiveUpMove(names.name(c.virtualServer()), c.target(), c.reason());
            case Command.ReportUnable c ->
                new Command.ReportUnable(names.name(c.virtualServer()), c.node(), c.damaged(), c.reason());
            case Command.Request c -> new Command.Request(c.id(), named(image, c.command()));
            case Command.RejoinNode _, Command.ReportPutAside _, Command.ReportSettled _ -> command;
            case Command.DeclareTypes _, Command.NoteCertificates _, Command.NoteValidation _ -> command;
            case Command.CreateCluster _, Command.ForgetPerson _ -> command;
            // Where nodes give these, they name no virtual server.
            case AccessCommand _, AcmeCommand _, AddressingCommand _, MailFlowCommand _ -> command;
            case ReportAddress _, TenantCommand _ -> command;
            case PublicAddressCommand _, SetSite _, UserImportCommand _, UpdateRegistry _ -> command;
            case MailMoveCommand.SettleMoves c -> c.renamed(names::name);
            case MailMoveCommand _ -> command; // A node names a move by its key.
            case ScanCommand.AddScanRule _, ScanCommand.RemoveScanRule _, ScanCommand.ReportEngine _ -> command;
            // An LDAP entry names its virtual server as operators do.
            case ProviderCommand.SetLdap _, ProviderCommand.SetOidc _, ProviderCommand.SyncLdapUsers _ -> command;
            case ProviderCommand.CacheLdapPassword _, ProviderCommand.ForgetLdapPassword _ -> command;
            case ProviderCommand.NoteOidcKeys _, ProviderCommand.NoteProviderProblem _ -> command;
            case ProviderCommand.SyncLdapGroup _, ProviderCommand.ForTenant _ -> command;
            // A restore names the virtual server as operators do, and users' rows stay as the backup has them.
            case RestoreCommand.RestoreSettings _, RestoreCommand.RestoreDirectory _ -> command;
            case RestoreCommand.RestoreResources _ -> command;
            // Operators use their own names.
            case Command.OfGroup _, Command.OfResource _, Command.OfNode _, Command.OfFrontEnd _ -> command;
            case Command.OfDirectory _, Command.SetClusterProperty _, RecoverGroup _ -> command;
        };
    }

    /// A decision with its events in storage groups' names.
    public static Decision created(ClusterImage image, Decision decision) {
        GroupNames names = GroupNames.of(image);
        List<Event> events = new ArrayList<>();
        for (Event event : decision.events()) {
            if (event instanceof Event.GroupCreated(VirtualServer server)) {
                String group = free(image, server.name());
                if (!group.equals(server.name())) {
                    events.add(new Event.GroupRenamed(group, server.name(), ""));
                }
                events.add(new Event.GroupCreated(server.named(group)));
            } else {
                events.add(names.none() ? event : renamed(event, names::group));
            }
        }
        return new Decision(List.copyOf(events), decision.reply());
    }

    /// A name for the storage group of a new virtual server: its own, unless one that was renamed has it.
    private static String free(ClusterImage image, String name) {
        String start = name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX - SUFFIX_LENGTH_MAX));
        String group = name;
        for (int number = 2; taken(image, group); number++) {
            group = start + "-" + number;
        }
        return group;
    }

    private static boolean taken(ClusterImage image, String group) {
        return image.virtualServers().containsKey(group)
                || image.nodes().values().stream()
                        .anyMatch(node -> node.remains().stream()
                                .anyMatch(remains -> remains.group().equals(group)));
    }

    /// An event in operators' names, for the history.
    static Event named(ClusterImage image, Event event) {
        GroupNames names = GroupNames.of(image);
        return names.none() ? event : renamed(event, names::name);
    }

    private static Event renamed(Event event, UnaryOperator<String> by) {
        return switch (event) {
            case Event.ReplicaLost e ->
                new Event.ReplicaLost(by.apply(e.group()), e.node(), e.incarnation(), e.reason());
            case Event.ReplicaFound e -> new Event.ReplicaFound(by.apply(e.group()), e.node(), e.incarnation());
            case Event.OpenRecorded e ->
                new Event.OpenRecorded(by.apply(e.virtualServer()), e.node(), e.epoch(), e.version());
            case Event.Permitted e -> new Event.Permitted(by.apply(e.virtualServer()), e.owner(), e.heir(), e.reason());
            case Event.ReplicaChangeStarted e ->
                new Event.ReplicaChangeStarted(by.apply(e.group()), e.added(), e.removed(), e.reason());
            case Event.ReplicaPromoted e -> new Event.ReplicaPromoted(by.apply(e.group()));
            case Event.ReplicaChangeDone e -> new Event.ReplicaChangeDone(by.apply(e.group()));
            case Event.ReplicaChangeAbandoned e -> new Event.ReplicaChangeAbandoned(by.apply(e.group()), e.reason());
            case Event.ReplicasSwapped e ->
                new Event.ReplicasSwapped(by.apply(e.group()), e.added(), e.removed(), e.reason());
            case Event.MoveStarted e -> new Event.MoveStarted(by.apply(e.virtualServer()), e.target(), e.reason());
            case Event.MoveEnded e -> new Event.MoveEnded(by.apply(e.virtualServer()), e.moved(), e.reason());
            case Event.StateChanged e ->
                new Event.StateChanged(by.apply(e.virtualServer()), e.state(), e.reason(), e.resources());
            case Event.GroupCreated e ->
                new Event.GroupCreated(e.server().named(by.apply(e.server().name())));
            case GroupRecovered e -> new GroupRecovered(by.apply(e.virtualServer()), e.node(), e.empty());
            case Event.GroupDeleted e -> new Event.GroupDeleted(by.apply(e.virtualServer()));
            case Event.GroupRenamed e -> new Event.GroupRenamed(by.apply(e.virtualServer()), e.name(), e.before());
            case Event.GroupWanted e -> new Event.GroupWanted(by.apply(e.virtualServer()), e.wanted());
            case Event.GroupPolicySet e -> new Event.GroupPolicySet(by.apply(e.virtualServer()), e.policy(), e.what());
            case Event.FailoverCounted e -> new Event.FailoverCounted(by.apply(e.virtualServer()), e.reason());
            case Event.FailoversForgotten e -> new Event.FailoversForgotten(by.apply(e.virtualServer()));
            case Event.OfResource e -> resource(e, by.apply(e.virtualServer()));
            case Event.UserPut e -> new Event.UserPut(GroupNames.on(e.user(), by));
            case Event.UsersPut e ->
                new Event.UsersPut(
                        e.users().stream().map(user -> GroupNames.on(user, by)).toList());
            case Event.RemovedPut e -> new Event.RemovedPut(GroupNames.on(e.removed(), by), e.failure());
            case ProviderEvent e -> e.renamed(by);
            // Of what remains of deleted ones only the storage group's name is known.
            case Event.RemainsPutAside _, Event.Recovered _, Event.ClusterCreated _ -> event;
            case Event.NodeAdded _, Event.NodeEvicted _, Event.NodeCertified _, Event.NodeUp _ -> event;
            case Event.NodeDown _, Event.NodeWrittenOff _, Event.NodeReincarnated _, Event.NodeDutySet _ -> event;
            case Event.OfDisk _, TenantEvent _ -> event;
            case Event.TypesDeclared _, Event.FeatureLevelRaised _, Event.Answered _ -> event;
            case Event.DomainAdded _, Event.DomainRemoved _, Event.UserRemoved _, Event.RemovedGone _ -> event;
            case Event.AliasPut _, Event.AliasRemoved _, Event.DomainSet _ -> event;
            case Event.ClusterPropertySet _, Event.Validated _, HistoryErased _ -> event;
            case Event.OfFrontEnd _, AccessEvent _, AcmeChanged _, AddressingEvent _, MailFlowEvent _ -> event;
            case MailPropertySet _, NodeAddressChanged _, SiteSet _, PublicAddressEvent _ -> event;
            case RegistryUpdated e -> new RegistryUpdated(renamed(e.writes(), by), e.text());
            // An engine is known by a number; its name is only for the history.
            case ScanEvent.ScanRulesSet _, ScanEvent.EngineReported _ -> event;
            // A backup has storage groups' names.
            case RestoreEvent.SettingsRestored _, RestoreEvent.DirectoryRestored _ -> event;
        };
    }

    private static Event resource(Event.OfResource event, String server) {
        return switch (event) {
            case Event.ResourcePut e -> new Event.ResourcePut(server, e.resource(), e.what());
            case Event.ResourceCreated e -> new Event.ResourceCreated(server, e.resource());
            case Event.ResourceDeleted e -> new Event.ResourceDeleted(server, e.resource());
            case Event.ResourceRenamed e -> new Event.ResourceRenamed(server, e.resource(), e.name());
        };
    }

    /// Writes with other names for the virtual servers of moves.
    static List<UpdateRegistry.Write> renamed(List<UpdateRegistry.Write> writes, UnaryOperator<String> by) {
        return writes.stream()
                .map(write -> write.table().equals(MailMove.TABLE)
                                && !write.value().isEmpty()
                        ? UpdateRegistry.Write.put(MailMove.TABLE, write.key(), MailMove.renamed(write.value(), by))
                        : write)
                .toList();
    }
}
