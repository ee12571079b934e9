package org.posthouse.replication;

import java.io.IOException;

/// A replica's files are damaged beyond what this node can repair. They stay where they are, until the group is joined
/// under the next incarnation or an operator recovers it.
public final class DamagedReplicaException extends IOException {
    private static final long serialVersionUID = 1;

    public DamagedReplicaException(String message) {
        super(message);
    }
}
