package org.posthouse.cluster.coordinator;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.cluster.Capacity;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.GroupNames;
import org.posthouse.cluster.NameChecks;
import org.posthouse.cluster.Node;
import org.posthouse.cluster.OpenEpoch;
import org.posthouse.cluster.ResourceState;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.accounts.AddressingDecisions;
import org.posthouse.cluster.accounts.AliasDecisions;
import org.posthouse.cluster.accounts.DirectoryDecisions;
import org.posthouse.cluster.accounts.ForwardOrigins;
import org.posthouse.cluster.accounts.ProviderDecisions;
import org.posthouse.cluster.accounts.TenantDecisions;
import org.posthouse.cluster.accounts.TenantUse;
import org.posthouse.cluster.accounts.Tenures;
import org.posthouse.cluster.change.AccessCommand;
import org.posthouse.cluster.change.AcmeCommand;
import org.posthouse.cluster.change.AddressingCommand;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Decision;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.MailFlowCommand;
import org.posthouse.cluster.change.MailMoveCommand;
import org.posthouse.cluster.change.NamedChanges;
import org.posthouse.cluster.change.ProviderCommand;
import org.posthouse.cluster.change.PublicAddressCommand;
import org.posthouse.cluster.change.RecoverGroup;
import org.posthouse.cluster.change.ReportAddress;
import org.posthouse.cluster.change.RestoreCommand;
import org.posthouse.cluster.change.ScanCommand;
import org.posthouse.cluster.change.SetSite;
import org.posthouse.cluster.change.TenantCommand;
import org.posthouse.cluster.change.Transition;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.change.UserImportCommand;
import org.posthouse.cluster.decisions.AccessDecisions;
import org.posthouse.cluster.decisions.AcmeDecisions;
import org.posthouse.cluster.decisions.FrontEndDecisions;
import org.posthouse.cluster.decisions.MailFlowDecisions;
import org.posthouse.cluster.decisions.PublicAddressDecisions;
import org.posthouse.cluster.decisions.ResourceChanges;
import org.posthouse.cluster.decisions.RestoreDecisions;
import org.posthouse.cluster.decisions.ScanRuleDecisions;
import org.posthouse.cluster.decisions.SettingDecisions;
import org.posthouse.cluster.decisions.SiteDecisions;
import org.posthouse.cluster.heartbeat.Facts;
import org.posthouse.cluster.moves.MoveDecisions;
import org.posthouse.cluster.quorum.SiteSpread;
import org.posthouse.cluster.quorum.Witness;
import org.posthouse.cluster.recovery.GroupRecovery;
import org.posthouse.cluster.tables.RegistryDecisions;
import org.posthouse.cluster.values.Reply;

/// The coordinator's decisions: an image, a command and the time in, events and an answer out. Changes nothing and
/// reads no clock, so every decision can be made again from what was kept of it.
public final class Coordinator {
    private Coordinator() {}

    /// Decides.
    ///
    /// @param now milliseconds since 1970 by the coordinator's clock
    public static Decision decide(ClusterImage image, Command command, long now) {
        if (image.needsMigration()) {
            return migrating(image, command, now);
        }
        // A tick reads no users, and comes too often to rename them all.
        ClusterImage input = command instanceof Command.Tick
                ? image.directory(image.directory().users(Collections.emptySortedMap()))
                : image;
        // Operators' names in and out: everything below knows only those.
        ClusterImage named = GroupNames.of(image).named(input);
        Decision plain = NamedChanges.created(image, decideByNames(named, NamedChanges.named(image, command), now));
        Decision decision = command instanceof Command.Request
                ? plain
                : ForwardOrigins.adopting(image, Tenures.noted(image, plain, now));
        Optional<String> taken = PublicAddressDecisions.refusal(image, decision.events())
                .or(() -> command instanceof Command.Request
                        ? Optional.empty()
                        : TenantUse.refusal(image, decision.events()));
        return taken.map(Decision::refused).orElse(decision);
    }

    /// Raises the image of an earlier release to the oldest level that this one serves. It waits for no node: those
    /// that cannot read that level cannot reach the cluster group either.
    private static Decision migrating(ClusterImage image, Command command, long now) {
        Event raise = new Event.FeatureLevelRaised(ClusterImage.OLDEST_SERVED_LEVEL);
        Decision then = decide(Transition.after(image, raise, image.version(), now), command, now);
        return new Decision(List.of(raise), then.reply()).and(then.events());
    }

    private static Decision decideByNames(ClusterImage image, Command command, long now) {
        if (!image.created() && !(command instanceof Command.CreateCluster)) {
            return Decision.refused("the cluster has not been created yet");
        }
        return switch (command) {
            case Command.CreateCluster c -> create(image, c);
            case Command.Tick c -> tick(image, c, now);
            case Command.RejoinNode c -> MembershipDecisions.rejoin(image, c);
            case Command.ReportLost c -> reportLost(image, c);
            case Command.Move c -> move(image, c);
            case Command.MoveReplica c -> ReplicaMove.decide(image, c);
            case Command.GiveUpMove c -> giveUpMove(image, c);
            case Command.ReportUnable c -> SharedPlanner.reportUnable(image, c, now);
            case Command.CreateGroup c -> GroupCreation.create(image, c);
            case Command.DeleteGroup c -> GroupCreation.delete(image, c);
            case Command.RenameGroup c -> GroupCreation.rename(image, c);
            case Command.ReportPutAside c -> GroupCreation.putAside(image, c);
            case Command.SetGroupWanted c -> GroupDecisions.setWanted(image, c);
            case Command.SetGroupProperty c -> GroupDecisions.setProperty(image, c);
            case Command.SetResourceWanted c -> ResourceDecisions.setWanted(image, c);
            case Command.SetResourceProperty c -> ResourceChanges.setProperty(image, c);
            case Command.FailResource c -> ResourceDecisions.fail(image, c);
            case Command.AddDependency c -> ResourceDecisions.addDependency(image, c);
            case Command.RemoveDependency c -> ResourceDecisions.removeDependency(image, c);
            case Command.CreateResource c -> ResourceCreation.create(image, c);
            case Command.DeleteResource c -> ResourceCreation.delete(image, c);
            case Command.RenameResource c -> ResourceCreation.rename(image, c);
            case Command.AddPossibleOwner c -> ResourceOwners.add(image, c);
            case Command.RemovePossibleOwner c -> ResourceOwners.remove(image, c);
            case Command.DeclareTypes c -> ResourceDecisions.declareTypes(image, c);
            case Command.NoteCertificates c -> MembershipDecisions.note(image, c);
            case Command.SetNodeDuty c -> MembershipDecisions.setDuty(image, c);
            case Command.AddNode c -> MembershipDecisions.add(image, c, now);
            case Command.EvictNode c -> MembershipDecisions.evict(image, c);
            case Command.WriteOffNode c -> MembershipDecisions.writeOff(image, c);
            case Command.AddDomain c -> DirectoryDecisions.addDomain(image, c);
            case Command.SetDomainProperty c -> DirectoryDecisions.setDomainProperty(image, c);
            case Command.RemoveDomain c -> DirectoryDecisions.removeDomain(image, c);
            case Command.AddUser c -> DirectoryDecisions.addUser(image, c);
            case Command.AddUsers c -> DirectoryDecisions.addUsers(image, c);
            case Command.RemoveUser c -> RemovedUsers.remove(image, c, now);
            case Command.RestoreUser c -> RemovedUsers.restore(image, c);
            case Command.ForgetPerson c -> RemovedUsers.forget(image, c);
            case Command.ReportSettled c -> RemovedUsers.settled(image, c);
            case Command.SetPassword c -> DirectoryDecisions.setPassword(image, c);
            case Command.SetEnabled c -> DirectoryDecisions.setEnabled(image, c);
            case Command.SetQuota c -> DirectoryDecisions.setQuota(image, c);
            case Command.AddAlias c -> AliasDecisions.add(image, c.address(), c.targets(), false);
            case Command.SetAlias c -> AliasDecisions.add(image, c.address(), c.targets(), true);
            case Command.RemoveAlias c -> AliasDecisions.remove(image, c);
            case Command.SetClusterProperty c -> SettingDecisions.set(image, c);
            case Command.NoteValidation c -> SettingDecisions.note(image, c);
            case Command.DrainFrontEnd c -> FrontEndDecisions.drain(image, c);
            case Command.ResumeFrontEnd c -> FrontEndDecisions.resume(image, c);
            case Command.SetFrontEndProperty c -> FrontEndDecisions.set(image, c);
            case Command.Family c -> decideInFamily(image, c, now);
            case Command.Request c -> once(image, c, now);
        };
    }

    private static Decision decideInFamily(ClusterImage image, Command.Family command, long now) {
        return switch (command) {
            case AccessCommand c -> AccessDecisions.decide(image, c);
            case AcmeCommand c -> AcmeDecisions.decide(image, c);
            case AddressingCommand c -> AddressingDecisions.decide(image, c, now);
            case MailFlowCommand c -> MailFlowDecisions.decide(image, c);
            case MailMoveCommand c -> MoveDecisions.decide(image, c);
            case ProviderCommand c -> ProviderDecisions.decide(image, c);
            case PublicAddressCommand c -> PublicAddressDecisions.decide(image, c);
            case RecoverGroup c -> GroupRecovery.decide(image, c);
            case ReportAddress c -> MembershipDecisions.reportAddress(image, c);
            case RestoreCommand c -> RestoreDecisions.decide(image, c);
            case ScanCommand c -> ScanRuleDecisions.decide(image, c, now);
            case SetSite c -> SiteDecisions.set(image, c);
            case TenantCommand c -> TenantDecisions.decide(image, c);
            case UpdateRegistry c -> RegistryDecisions.decide(image, c, now);
            case UserImportCommand c -> UserImports.decide(image, c, now);
        };
    }

    /// A request that was answered already is answered as it was then: an earlier attempt that comes late must not do
    /// what its sender was told is done, or refused. Nodes find out by themselves what is still to be done.
    private static Decision once(ClusterImage image, Command.Request request, long now) {
        Optional<Reply> before = image.answerTo(request.id());
        if (before.isPresent()) {
            return new Decision(List.of(), before.get());
        }
        Decision decision = decide(image, request.command(), now);
        if (decision.events().isEmpty() && request.command().fromNode()) {
            return decision;
        }
        return decision.and(List.of(new Event.Answered(request.id(), decision.reply())));
    }

    private static Decision create(ClusterImage image, Command.CreateCluster command) {
        if (image.created()) {
            return Decision.refused("the cluster exists already: " + image.name());
        }
        return Decision.decided(
                new Event.ClusterCreated(command.planned()),
                "cluster " + command.planned().name() + " created");
    }

    /// In this order: who lives, who has opened, whose replicas changed; from that who may own; then what state that
    /// makes.
    private static Decision tick(ClusterImage image, Command.Tick tick, long now) {
        Draft draft = new Draft(image, tick.facts(), now);
        judgeNodes(draft);
        raiseFeatureLevel(draft);
        Disks.plan(draft);
        recordOpens(draft);
        HandBackPlanner.note(draft, image);
        ReplicaPlanner.advance(draft);
        FailoverPlanner.plan(draft);
        OwnerPlanner.plan(draft);
        FarCopyPlanner.release(draft);
        ReplicaPlanner.replenish(draft);
        SitePlanner.plan(draft);
        HandBackPlanner.settle(draft, image);
        FarCopyPlanner.plan(draft);
        SeatPlanner.plan(draft);
        AddressPlanner.plan(draft);
        RemovedUsers.plan(draft, now - tick.doubtMillis());
        for (String name : draft.virtualServers()) {
            judgeState(draft, name);
        }
        return new Decision(draft.events(), Reply.done(""));
    }

    /// An image as it looks by what is heard now, recorded or not: for showing, also while no quorum records
    /// anything.
    public static ClusterImage seen(ClusterImage image, Facts facts, long now) {
        Draft draft = new Draft(image, facts, now);
        judgeNodes(draft);
        Disks.plan(draft);
        recordOpens(draft);
        for (String name : draft.virtualServers()) {
            judgeState(draft, name);
        }
        return draft.image();
    }

    private static void judgeNodes(Draft draft) {
        for (Node node : draft.image().nodes().values()) {
            Facts.Heard heard = draft.facts.nodes().get(node.name());
            // A process of an earlier incarnation lost what it had agreed to: it cannot bring the node up.
            boolean counts = heard != null && heard.heartbeat().incarnation() >= node.incarnation();
            long age = heard == null ? draft.facts.watchedMillis() : heard.ageMillis();
            if (counts && age <= Facts.DOWN_AFTER_MILLIS) {
                if (!node.up()) {
                    draft.add(new Event.NodeUp(node.name(), "its heartbeats arrive"));
                }
            } else if (node.up() && age > Facts.DOWN_AFTER_MILLIS && !(draft.facts.settling() && !counts)) {
                draft.add(new Event.NodeDown(node.name(), "not heard for " + age + " ms"));
            }
        }
    }

    /// What every node can read may be written from now on.
    private static void raiseFeatureLevel(Draft draft) {
        int readable = ClusterImage.FEATURE_LEVEL;
        for (String node : draft.image().nodes().keySet()) {
            Facts.Heard heard = draft.facts.nodes().get(node);
            readable = Math.min(readable, heard == null ? 1 : heard.heartbeat().featureLevel());
        }
        ClusterImage before = draft.image();
        if (readable > before.featureLevel()) {
            draft.add(new Event.FeatureLevelRaised(readable));
            DefaultsMigration.plan(draft, before);
        }
    }

    private static void recordOpens(Draft draft) {
        for (String name : draft.virtualServers()) {
            Event.OpenRecorded newest = null;
            for (Facts.Heard heard : draft.facts.nodes().values()) {
                Facts.Membership membership = heard.heartbeat().groups().get(name);
                if (membership == null
                        || membership.open().isEmpty()
                        || heard.ageMillis() > Facts.DOWN_AFTER_MILLIS
                        || !draft.image().nodes().containsKey(heard.heartbeat().node())) {
                    continue;
                }
                OpenEpoch epoch = membership.open().get();
                if (newest == null || epoch.compareTo(newest.epoch()) > 0) {
                    newest = new Event.OpenRecorded(name, heard.heartbeat().node(), epoch, membership.openVersion());
                }
            }
            var recorded = draft.virtualServer(name).opened();
            if (newest != null
                    && (recorded.isEmpty()
                            || newest.epoch().compareTo(recorded.get().epoch()) > 0)) {
                draft.add(newest);
            }
        }
    }

    private static void judgeState(Draft draft, String name) {
        VirtualServer server = draft.virtualServer(name);
        StateJudgement judged = StateJudgement.of(draft.image(), draft.facts, server, draft.now);
        if (judged == null) {
            return;
        }
        SortedMap<String, ResourceState> before = new TreeMap<>();
        server.resources().forEach((resource, is) -> before.put(resource, is.state()));
        if (judged.state() != server.state()
                || !judged.reason().equals(server.reason())
                || !judged.resources().equals(before)) {
            draft.add(new Event.StateChanged(name, judged.state(), judged.reason(), judged.resources()));
        }
    }

    private static Decision reportLost(ClusterImage image, Command.ReportLost command) {
        boolean known = image.virtualServers().containsKey(command.group())
                && image.replicas(command.group())
                        .flatMap(set -> set.of(command.node(), command.incarnation()))
                        .filter(replica -> !replica.lost())
                        .isPresent();
        return known
                ? Decision.decided(
                        new Event.ReplicaLost(command.group(), command.node(), command.incarnation(), command.reason()),
                        "it will be made anew")
                : Decision.unchanged("that replica does not count any more");
    }

    private static Decision move(ClusterImage image, Command.Move command) {
        VirtualServer server = image.virtualServers().get(command.virtualServer());
        if (server == null) {
            return Decision.noServer(image, command.virtualServer());
        }
        Node target = image.nodes().get(command.target());
        if (target == null) {
            return Decision.refused(NameChecks.noNode(image, command.target()));
        }
        if (target.witness()) {
            return Decision.refused(Witness.refusal(image, target.name(), "take over " + server.name()));
        }
        if (target.farCopy()) {
            return Decision.refused(SiteSpread.refusal(target, "take over " + server.name()));
        }
        if (server.permission().owner().equals(target.name())) {
            return Decision.unchanged(server.name() + " is on " + target.name() + " already");
        }
        if (!server.formed()) {
            return Decision.refused(server.name() + " is still being formed; try again in a moment");
        }
        if (server.move().filter(move -> move.target().equals(target.name())).isPresent()) {
            return Decision.unchanged(server.name() + " is being moved to " + target.name());
        }
        if (server.move().isPresent()) {
            return Decision.refused(server.name() + " is being moved to "
                    + server.move().get().target() + " already; wait until that is done");
        }
        if (!target.up()) {
            return Decision.refused("node " + target.name() + " is down: " + target.reason());
        }
        if (!target.takes()) {
            return Decision.refused("node " + target.name() + " is "
                    + target.duty().text() + ": 'posthouse node resume " + target.name() + "' first");
        }
        if (target.disk().isPresent() && server.shared().isEmpty()) {
            return Decision.refused(Disks.refusal(target));
        }
        if (!server.allows(target.name())) {
            return Decision.refused(
                    target.name() + " is not a possible owner of " + server.name() + ": " + server.ownersText());
        }
        if (!Capacity.on(image, target.name(), server)) {
            return Decision.refused(target.name() + " has no room: it owns "
                    + image.ownedBy(target.name()).keySet() + " and the policy is "
                    + server.policy().room().text());
        }
        for (VirtualServer other : image.virtualServers().values()) {
            boolean waiting =
                    other.permission().heir().filter(target.name()::equals).isPresent()
                            && !image.nodes().get(other.permission().owner()).up();
            if (waiting && !other.name().equals(server.name())) {
                return Decision.refused(target.name() + " is about to take over " + other.name() + ", whose owner "
                        + other.permission().owner() + " is down; try again when that is done");
            }
        }
        return Decision.decided(
                new Event.MoveStarted(server.name(), target.name(), "an operator asked for it"),
                server.name() + " is being moved to " + target.name());
    }

    private static Decision giveUpMove(ClusterImage image, Command.GiveUpMove command) {
        VirtualServer server = image.virtualServers().get(command.virtualServer());
        if (server == null
                || server.move()
                        .filter(move -> move.target().equals(command.target()))
                        .isEmpty()) {
            return Decision.unchanged("there is no such move any more");
        }
        return Decision.decided(new Event.MoveEnded(server.name(), false, command.reason()), "given up");
    }
}
