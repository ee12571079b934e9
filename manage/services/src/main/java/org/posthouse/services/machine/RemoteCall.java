package org.posthouse.services.machine;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.posthouse.admin.Caller;
import org.posthouse.admin.Permission;
import org.posthouse.cluster.ClusterImage;

/// Bound while a command runs inside a node for the HTTP API.
///
/// @param password the answer if the command asks for one
/// @param reported the version of the image up to which events have been told
public record RemoteCall(
        ServingNode node, Caller caller, Optional<String> password, Consumer<String> progress, AtomicLong reported) {

    public static final ScopedValue<RemoteCall> CURRENT = ScopedValue.newInstance();

    /// Returns the call that this thread serves; empty on the command line.
    public static Optional<RemoteCall> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /// Tells what has happened in the cluster meanwhile, as progress.
    public void reportEvents() {
        ClusterImage image = node.image();
        long before = reported.getAndSet(image.version());
        if (caller.may(Permission.VIEW_CLUSTER)) {
            image.history().stream()
                    .filter(entry -> entry.version() > before)
                    .forEach(entry -> progress.accept(entry.text()));
        }
    }
}
