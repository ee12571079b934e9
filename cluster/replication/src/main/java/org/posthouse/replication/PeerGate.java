package org.posthouse.replication;

/// Decides with whom this process takes part in Raft. A request that it refuses fails as if the peer were down. Called
/// for every request, on Ratis' threads; must return at once.
public interface PeerGate {
    /// Admits everything.
    PeerGate OPEN = (_, _, _) -> true;

    /// @param node the peer that sent the request, or that is to be asked for its vote
    /// @param vote whether the request is for a vote, and no pre-vote
    boolean admits(GroupName group, String node, boolean vote);
}
