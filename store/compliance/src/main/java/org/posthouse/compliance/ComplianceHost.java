package org.posthouse.compliance;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.posthouse.calendars.UserCollections;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.fulltext.FullText;
import org.posthouse.mailstore.MailStore;

/// What one virtual server's jobs need of their node.
public interface ComplianceHost {
    /// The storage group's name.
    String group();

    MailStore store();

    Optional<FullText> texts();

    /// This node's, which may lag.
    ClusterImage image();

    ClusterImage newestImage() throws IOException;

    /// @return whether it was accepted
    boolean submit(UpdateRegistry update) throws IOException;

    /// Unix time.
    long seconds();

    default UserCollections collections(String storedAs) {
        return UserCollections.openStored(store(), storedAs, () -> Instant.ofEpochSecond(seconds()));
    }
}
