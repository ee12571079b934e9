package org.posthouse.calls;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;

/// How a process reaches the nodes. A node and the command line each have their own.
public interface CallRoutes {
    /// Returns a recent image. It is asked for before every attempt.
    ClusterImage image() throws IOException;

    /// Returns the link to a node if it is up. Does not wait: the node may be dead, and the next image name another.
    Optional<Link> link(String node);

    /// Returns the links to nodes that are up, in the order in which to ask them.
    List<Link> nodes() throws IOException;

    /// Returns what to throw when no node has answered a call.
    ///
    /// @param timedOut the nodes that are connected but did not answer in time
    default IOException unanswered(IOException last, List<String> timedOut) {
        return last;
    }

    /// Returns the link to a node that a caller has picked. A process that has just started waits for it to connect.
    default Optional<Link> awaitLink(String node) throws IOException {
        return link(node);
    }

    /// Returns this process if it is a node, which has no link to itself.
    default Optional<Self> self() {
        return Optional.empty();
    }

    /// Whether the image names virtual servers as operators do, not by their storage groups.
    default boolean usesOperatorNames() {
        return false;
    }

    /// A calling node and the calls that it answers itself.
    record Self(String node, LinkServices services) {}
}
