package org.posthouse.http;

import java.io.IOException;
import java.net.InetAddress;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.directory.DirectoryImage.User;

/// What signing in needs to know of roles, and what it reports to the audit log.
public interface Administration {
    /// Whether the user has a role, leaving aside changes that are not confirmed yet.
    boolean hasRole(ClusterImage image, User user);

    /// Whether the user has a role at this moment, which an unconfirmed change may have given or taken.
    boolean hasRoleNow(ClusterImage image, User user);

    /// Whether the user's role shows the state of the cluster. Only such users can sign in without a quorum.
    boolean viewsCluster(ClusterImage image, User user);

    /// Records a sign-in.
    void record(String who, InetAddress client, String what);

    /// Submits changes to a user's own account in order, and records them as one action.
    ///
    /// @throws Problem at the first that is refused
    void submit(String who, InetAddress client, String what, Command... commands) throws IOException;
}
