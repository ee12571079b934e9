package org.posthouse.replication;

import java.io.IOException;
import java.nio.file.Path;

/// The steps that take the entries up to an index out of a member's files (docs/design/erasure.md). Each blocks, and
/// its exception says what has to be waited for.
public interface LogWipe {
    /// An entry without content.
    ///
    /// @param everywhere whether all members have it
    record Mark(long index, boolean everywhere) {}

    /// Returns the folder that holds the folders of the member's snapshots.
    Path snapshotFolders();

    /// On the leader: appends a mark behind all that is committed, and waits briefly for the members that are up.
    Mark mark() throws IOException;

    /// Has later entries go to another file than an applied one.
    ///
    /// @return the last entry of the file that has it
    long endFile(long index) throws IOException;

    /// Deletes the log up to the end of a file, even if an absent member needs it, and all older snapshots. The log
    /// must go on behind it, and a snapshot must reach it. A witness drops only what all full replicas have.
    void drop(long upto) throws IOException;
}
