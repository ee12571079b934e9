package org.posthouse.transport;

import java.util.function.IntSupplier;

/// What all queues of a node share on their way out.
///
/// @param connectionsMax to one receiving host at a time, from the whole cluster
/// @param messagesMax over one connection
public record Egress(Dialer dialer, HostPermits permits, IntSupplier connectionsMax, IntSupplier messagesMax) {}
