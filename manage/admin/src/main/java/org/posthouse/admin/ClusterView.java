package org.posthouse.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.posthouse.cluster.ClusterImage;

/// The cluster as seen from the node that serves a request. Nothing here checks permissions or is audited.
public interface ClusterView {
    /// This node's name.
    String node();

    /// This node's image. Free, but it may be behind, and it names virtual servers by their storage groups
    /// ([ClusterImage#named]).
    ClusterImage image();

    /// An image with every change acknowledged so far.
    ///
    /// @throws IOException without a quorum
    ClusterImage currentImage() throws IOException;

    /// What `status --json` prints, about a second old at most. Shared: do not change it.
    JsonNode status() throws IOException;
}
