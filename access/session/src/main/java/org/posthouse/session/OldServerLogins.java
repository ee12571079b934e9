package org.posthouse.session;

import java.util.Optional;
import org.posthouse.cluster.directory.DirectoryImage;

/// Knows which users still work at the server that they are migrating from.
public interface OldServerLogins {
    /// Whether a user's sessions use the mailbox in this cluster.
    boolean servedHere(DirectoryImage.User user);

    /// Returns what becomes of a successful login; empty if the mailbox is here.
    Optional<Login.Outcome> route(DirectoryImage.User user, String signature, Login.Attempt attempt);
}
