package org.posthouse.jmap;

import java.io.IOException;
import java.util.Optional;
import org.posthouse.directory.Addresses;
import org.posthouse.mailstore.MailStore;

/// What one virtual server's JMAP needs from the rest of the cluster to share mailboxes.
public interface JmapCluster {
    /// A single virtual server without a directory.
    JmapCluster STANDALONE = new JmapCluster() {};

    /// Where a user's mail is served.
    enum Location {
        HERE,
        ELSEWHERE,
        /// The user does not exist, or is on a virtual server without web access.
        NOWHERE
    }

    /// The caller's store, extended by the mailboxes that other virtual servers share with the caller.
    default MailStore view(JmapCaller caller) {
        return caller.store();
    }

    default Location locate(String user) {
        return Location.HERE;
    }

    /// Hands a message to [Jmap#serve] on the owner of a user's virtual server, and repeats it across a failover.
    ///
    /// @throws IOException if no owner answers; the message may have arrived all the same
    default byte[] send(String user, byte[] message) throws IOException {
        throw new IOException("there is no other virtual server");
    }

    /// The user whom an address names, if that user can be given rights.
    default Optional<String> user(String address) {
        return Addresses.canonical(address);
    }

    /// Whether a user has all rights to the mailboxes under `Shared/`.
    default boolean administersShared(String user) {
        return false;
    }
}
