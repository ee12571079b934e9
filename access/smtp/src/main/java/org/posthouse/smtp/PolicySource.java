package org.posthouse.smtp;

import java.io.IOException;

/// Where a process gets the [IncomingPolicy]: a node from its image, a front end from any node.
@FunctionalInterface
public interface PolicySource {
    /// @throws IOException if the policy has not been learned yet
    IncomingPolicy policy() throws IOException;

    /// Returns the policy for background work, which must not make sessions skip a refresh of their own.
    default IncomingPolicy pollPolicy() throws IOException {
        return policy();
    }

    /// Returns [IncomingPolicy#NONE] if the policy cannot be learned soon.
    default IncomingPolicy policyOrNone() {
        try {
            return policy();
        } catch (IOException _) {
            return IncomingPolicy.NONE;
        }
    }
}
