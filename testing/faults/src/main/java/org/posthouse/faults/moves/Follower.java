package org.posthouse.faults.moves;

import java.io.IOException;
import org.posthouse.faults.CampaignReport;

/// A client that has read an account, and keeps up with it while it moves.
public interface Follower extends AutoCloseable {
    String name();

    /// Asks for what is new.
    void turn() throws IOException;

    /// Checks, once nothing changes any more, that it has everything and fetched nothing twice.
    void verify(CampaignReport report) throws IOException;

    @Override
    default void close() {}
}
