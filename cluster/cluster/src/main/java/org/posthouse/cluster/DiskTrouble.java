package org.posthouse.cluster;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.heartbeat.Facts;

/// Why a node gives away what it owns, and is given nothing as long as another can take it: its disk.
///
/// @param since milliseconds since 1970
/// @param reason as it was when that was noticed
public record DiskTrouble(Kind kind, long since, String reason) {

    /// What is known to be wrong with a node's disk, also after the node has halted because of it: the recorded
    /// trouble, or else the failure in the node's last heartbeat, since the node may have been the coordinator.
    public static Optional<DiskTrouble> of(Facts facts, Node node) {
        return node.disk().or(() -> Optional.ofNullable(facts.nodes().get(node.name()))
                .filter(heard -> heard.ageMillis() > Facts.DOWN_AFTER_MILLIS)
                .flatMap(heard -> heard.heartbeat().disk())
                .filter(disk -> !disk.failure().isEmpty())
                .flatMap(disk -> disk.judge(Optional.empty(), 0))
                .map(verdict -> new DiskTrouble(verdict.kind(), node.since(), verdict.reason())));
    }

    /// Returns the node as it is after an event about its disk.
    static Node apply(Node node, Event.OfDisk event, long at) {
        return switch (event) {
            case Event.DiskTroubled e ->
                node.disk(Optional.of(new DiskTrouble(e.kind(), at, e.reason())), node.tries());
            case Event.DiskWell _ -> node.disk(Optional.empty(), Optional.empty());
        };
    }

    /// What is wrong with a disk.
    public enum Kind {
        /// Less is free than is to be.
        FULL("full"),
        /// It can be read only.
        READ_ONLY("read-only"),
        /// Writes fail.
        FAILING("failing"),
        /// Writes hang, or take very long.
        SLOW("slow");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        /// As shown and stored.
        @JsonValue
        public String text() {
            return text;
        }
    }
}
