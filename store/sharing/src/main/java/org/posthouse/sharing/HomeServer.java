package org.posthouse.sharing;

import java.util.List;
import org.posthouse.mailstore.MailStore;

/// The cluster's stores as the services of one virtual server use them.
public record HomeServer(ClusterStores stores, String name) {
    /// A user's store together with all other servers'.
    public MailStore view(MailStore own, String user) {
        return new ClusterStore(stores, name, own, user);
    }

    /// Whether a user administers the shared mailboxes of the other server that has this mailbox.
    public boolean administers(String user, long transientId) {
        return stores.servers().administered(user).contains(stores.serverOf(transientId));
    }

    /// Whether a user administers the shared mailboxes of any other server.
    public boolean administersElsewhere(String user) {
        List<String> administered = stores.servers().administered(user);
        return stores.others(name).stream().anyMatch(server -> administered.contains(server.name()));
    }
}
