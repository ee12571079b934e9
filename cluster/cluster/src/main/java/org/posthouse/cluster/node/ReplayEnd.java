package org.posthouse.cluster.node;

import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;

/// Where the replay of the cluster group's log ends after a start. The images before that are history: they have
/// members that left, passwords that were changed and owners that were deposed, so the node acts on none of them.
///
/// @param cluster id of the cluster that the node is in; the log of a recovered cluster begins under an older one
/// @param incarnation of the node's replica; one that joined empty is filled from the beginning of the log
/// @param committed the last entry that the replica knew to be committed when it was opened
public record ReplayEnd(String cluster, String node, int incarnation, long committed) {

    /// Whether the image that the log has made up to an entry is no longer history.
    public boolean reached(ClusterImage image, long index) {
        Node self = image.nodes().get(node);
        return index >= committed
                && image.id().equals(cluster)
                && self != null
                && self.clusterIncarnation() >= incarnation;
    }
}
