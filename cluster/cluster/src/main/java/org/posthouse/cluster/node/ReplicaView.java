package org.posthouse.cluster.node;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.posthouse.cluster.OpenEpoch;
import org.posthouse.cluster.ResourceState;
import org.posthouse.cluster.heartbeat.Facts;
import org.posthouse.cluster.heartbeat.Seat;

/// A reading of a node's replica of one group: what Raft and the gate say, not yet judged.
///
/// @param failed whether it went out of service
/// @param leading whether it leads and has applied its own term's first entry
/// @param members the configuration in force, committed or not
/// @param settled whether that configuration is committed, and not on the way to another
/// @param snapshot see [Facts.Membership#snapshot]
/// @param open the epoch under which the gate is open, if it is
/// @param openVersion image version that the newest applied `Open` carries; 0 for none
public record ReplicaView(
        Kind kind,
        int incarnation,
        boolean failed,
        boolean leading,
        List<Seat> members,
        boolean settled,
        long committed,
        long applied,
        long snapshot,
        Optional<OpenEpoch> open,
        long openVersion) {

    /// Where the replica lies.
    public enum Kind {
        /// In the node's own folder.
        LOCAL,
        /// In a shared folder that the node has taken over.
        SHARED,
        /// The node remembers it, but could not open it.
        UNOPENED
    }

    /// One that the node remembers, but could not open.
    public static ReplicaView unopened(int incarnation) {
        return new ReplicaView(Kind.UNOPENED, incarnation, true, false, List.of(), false, 0, 0, 0, Optional.empty(), 0);
    }

    /// What heartbeats tell of it. A leader tells its configuration only once that is committed: otherwise the
    /// coordinator would take a change for done, and a node would delete a replica that may still be needed.
    public Optional<Facts.Membership> membership(SortedMap<String, ResourceState> resources) {
        if (kind == Kind.UNOPENED) {
            return Optional.empty();
        }
        List<Seat> told = leading && settled ? members : List.of();
        return Optional.of(new Facts.Membership(
                incarnation, leading, open, openVersion, committed, applied, told, failed, resources, snapshot));
    }

    /// A node that no coordinator answers keeps no shared folder: another owner may have been named.
    NodeDecisions.LocalGroup local(boolean opening, boolean acknowledged) {
        boolean running = !failed && (kind != Kind.SHARED || acknowledged);
        return new NodeDecisions.LocalGroup(
                incarnation, running, leading, members, open.isPresent(), opening, kind == Kind.SHARED);
    }
}
