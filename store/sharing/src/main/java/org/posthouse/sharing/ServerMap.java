package org.posthouse.sharing;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.posthouse.link.Link;
import org.posthouse.mailstore.MailStore;

/// What [ClusterStores] needs to know of the cluster. Servers have the names of their storage groups. Every method
/// returns at once.
public interface ServerMap {
    /// All virtual servers; none while sharing cannot cross them.
    SortedSet<String> names();

    /// The server that holds a user's mail, if it is one of [#names].
    Optional<String> serverOf(String user);

    /// A server's store, if this node owns it.
    Optional<MailStore> owned(String server);

    /// The link to a server's owner, if that is another node and the link is up.
    Optional<Link> owner(String server);

    /// Whether grants to `anyone` and to lists reach the users of other servers.
    boolean grantsReachCluster();

    /// The servers on which a user administers the mailboxes under `Shared/`.
    List<String> administered(String user);

    /// The owners on a server whose mailboxes are all shared, whatever their access control lists say.
    List<String> teams(String server);

    /// A different object whenever users' names or [#teams] may have changed.
    Object directoryVersion();
}
