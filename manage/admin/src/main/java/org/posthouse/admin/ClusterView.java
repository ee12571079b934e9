package org.posthouse.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.posthouse.cluster.ClusterImage;

/// The cluster as the console's pages see it. Nothing here checks permissions or is audited.
public interface ClusterView {
    /// Returns this node's image. It may be behind, and it names virtual servers by their storage groups
    /// ([ClusterImage#named]).
    ClusterImage image();

    /// Returns an image with every change acknowledged so far.
    ///
    /// @throws IOException without a quorum
    ClusterImage currentImage() throws IOException;

    /// Returns what `status --json` prints, about a second old at most. Shared: do not change it.
    JsonNode status() throws IOException;
}
