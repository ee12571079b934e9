package org.posthouse.cluster.change;

import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.recovery.GroupRecovery;

/// Gives up the lost majority of one virtual server's replicas (`group recover`).
///
/// @param survivor the node whose replica goes on; `""` to begin empty, which is refused while one survives
public record RecoverGroup(String virtualServer, String survivor) implements Command.Family {
    @Override
    public Command.Origin givenBy() {
        return Command.Origin.OPERATOR;
    }

    @Override
    public Decision decide(ClusterImage image, long now) {
        return GroupRecovery.decide(image, this);
    }
}
