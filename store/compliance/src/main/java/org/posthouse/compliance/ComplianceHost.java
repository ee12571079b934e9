package org.posthouse.compliance;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import org.posthouse.calendars.UserCollections;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.fulltext.FullText;
import org.posthouse.mailstore.MailStore;
import org.posthouse.wire.TrustedClock;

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

    /// The node's [TrustedClock#stamps].
    InstantSource clock();

    /// Unix time, for stamps.
    default long seconds() {
        return clock().instant().getEpochSecond();
    }

    /// The Unix time that has certainly come, for deleting.
    default long earliestSeconds() {
        return TrustedClock.earliest(clock()).getEpochSecond();
    }

    default UserCollections collections(String storedAs) {
        return UserCollections.openStored(store(), storedAs, clock());
    }
}
