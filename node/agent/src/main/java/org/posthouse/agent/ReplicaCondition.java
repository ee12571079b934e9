package org.posthouse.agent;

import java.util.Optional;
import org.posthouse.mailstore.housekeeping.ScrubStatus;
import org.posthouse.replication.CatchUp;

/// What an operator should know about one replica, beyond its position in the log.
public record ReplicaCondition(
        Optional<CatchUp> catchUp, Optional<ScrubStatus> scrub, Optional<Divergence> divergence) {

    /// The replica's digest differed from the others' at the same log entry.
    ///
    /// @param setAside the folder on that node that holds what differed; `""` while undecided
    public record Divergence(Stage stage, String setAside) {}

    /// How far a divergence has been dealt with.
    public enum Stage {
        /// No majority of the replicas agrees, so nothing is changed. An operator has to rebuild the wrong one.
        UNDECIDED,
        /// The replica was outvoted. It cannot be owner until it is refilled.
        REFILLING,
        /// The replica is correct again. This is reported until the folder is deleted.
        REFILLED
    }
}
