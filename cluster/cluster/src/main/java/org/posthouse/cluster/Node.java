package org.posthouse.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A member of the cluster.
///
/// @param name lower-case letters, digits and hyphens
/// @param incarnation under which it began with an empty folder: whatever it held under a lower one is lost
/// @param newestIncarnation given to one of its replicas so far: each new replica gets the next, so that no id in a
///     Raft group is ever used again
/// @param clusterIncarnation under which it takes part in the cluster group
/// @param host address that its replication and link ports are bound to
/// @param hardware what it runs on, so that replicas are kept apart; `""` if not known
/// @param state as the coordinator sees it
/// @param since milliseconds since 1970 when it came into that state
/// @param reason why it is in that state; never empty once it was seen
/// @param duty whether an operator lets it take things over
/// @param types of resources that it can bring online, as its process told; empty before it first ran
/// @param remains replicas of deleted or recovered virtual servers that it has not said to have put aside
/// @param witness whether it only votes and keeps a log, and hosts nothing: see [Witness]
/// @param disk what is wrong with its disk
/// @param tries to make a replica there that failed, until one succeeds
/// @param site where its machine is; `""` if not set. See [SiteSpread]
/// @param farCopy whether its site only keeps a copy: it is given no vote and nothing to own
public record Node(
        String name,
        int incarnation,
        int newestIncarnation,
        int clusterIncarnation,
        String host,
        int replicationPort,
        int linkPort,
        String hardware,
        NodeState state,
        long since,
        String reason,
        NodeDuty duty,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ResourceTypeFacts> types,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Remains> remains,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean witness,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<DiskTrouble> disk,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<Tries> tries,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String site,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean farCopy) {

    /// What a node held of a virtual server when that was deleted. Until it has said that it takes part no more, or is
    /// evicted, no other virtual server gets the name.
    public record Remains(String group, int incarnation) {}

    public Node {
        types = types == null ? List.of() : types; // an image of feature level 1
        remains = remains == null ? List.of() : remains; // the same
        disk = disk == null ? Optional.empty() : disk; // of feature level 7
        tries = tries == null ? Optional.empty() : tries; // the same
        site = site == null ? "" : site;
    }

    /// Whether its heartbeats arrive.
    public boolean up() {
        return state == NodeState.UP;
    }

    /// Where its links go, for people.
    public String address() {
        return host + ":" + linkPort;
    }

    public boolean sameAddress(Node other) {
        return host.equals(other.host) && replicationPort == other.replicationPort && linkPort == other.linkPort;
    }

    Node in(NodeState newState, long at, String why) {
        return with(newState, at, why, duty, types, remains);
    }

    /// Whether it takes part and is to go on doing so.
    public boolean stays() {
        return state != NodeState.JOINING && duty != NodeDuty.EVICTING;
    }

    /// Whether it stays, and is one of those among which votes are shared out.
    public boolean counts() {
        return stays() && !farCopy;
    }

    /// Whether it may be given anything to own or to hold.
    public boolean takes() {
        return duty == NodeDuty.ACTIVE && !witness && !farCopy;
    }

    /// Whether it is a witness that may be given a vote in a storage group.
    boolean witnesses() {
        return duty == NodeDuty.ACTIVE && witness;
    }

    public Node on(NodeDuty changed) {
        return with(state, since, reason, changed, types, remains);
    }

    Node having(List<ResourceTypeFacts> told) {
        return with(state, since, reason, duty, told, remains);
    }

    public Node incarnations(int own, int newest, int cluster) {
        return new Node(
                name,
                own,
                newest,
                cluster,
                host,
                replicationPort,
                linkPort,
                hardware,
                state,
                since,
                reason,
                duty,
                types,
                remains,
                witness,
                disk,
                tries,
                site,
                farCopy);
    }

    /// With what is known of its disk and of the tries to make a replica there.
    public Node disk(Optional<DiskTrouble> trouble, Optional<Tries> failed) {
        return new Node(
                name,
                incarnation,
                newestIncarnation,
                clusterIncarnation,
                host,
                replicationPort,
                linkPort,
                hardware,
                state,
                since,
                reason,
                duty,
                types,
                remains,
                witness,
                trouble,
                failed,
                site,
                farCopy);
    }

    /// In another site.
    public Node inSite(String newSite, boolean far) {
        return new Node(
                name,
                incarnation,
                newestIncarnation,
                clusterIncarnation,
                host,
                replicationPort,
                linkPort,
                hardware,
                state,
                since,
                reason,
                duty,
                types,
                remains,
                witness,
                disk,
                tries,
                newSite,
                far);
    }

    /// At another address.
    public Node at(String newHost) {
        return new Node(
                name,
                incarnation,
                newestIncarnation,
                clusterIncarnation,
                newHost,
                replicationPort,
                linkPort,
                hardware,
                state,
                since,
                reason,
                duty,
                types,
                remains,
                witness,
                disk,
                tries,
                site,
                farCopy);
    }

    /// With what is left of a virtual server that was deleted.
    public Node keeping(Remains more) {
        List<Remains> all = new ArrayList<>(remains);
        all.add(more);
        return remaining(List.copyOf(all));
    }

    /// Without it.
    Node without(Remains gone) {
        return remaining(remains.stream().filter(one -> !one.equals(gone)).toList());
    }

    Node remaining(List<Remains> left) {
        return with(state, since, reason, duty, types, left);
    }

    private Node with(
            NodeState newState,
            long at,
            String why,
            NodeDuty newDuty,
            List<ResourceTypeFacts> told,
            List<Remains> left) {
        return new Node(
                name,
                incarnation,
                newestIncarnation,
                clusterIncarnation,
                host,
                replicationPort,
                linkPort,
                hardware,
                newState,
                at,
                why,
                newDuty,
                told,
                left,
                witness,
                disk,
                tries,
                site,
                farCopy);
    }
}
