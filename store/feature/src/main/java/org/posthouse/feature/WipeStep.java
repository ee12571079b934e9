package org.posthouse.feature;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Takes what has been deleted out of a feature's own files on this node (docs/design/erasure.md).
///
/// A step runs on a thread that may block, after this node's replicas have applied the deletions, and before their
/// files are wiped.
///
/// @param what the files, for a receipt: `full text`
public record WipeStep(String what, Work work) {
    @FunctionalInterface
    public interface Work {
        /// Returns once the files are clean, with what had to stay.
        ///
        /// @throws IOException if that is not possible now; the message says why, and the wipe is tried again
        List<Remainder> run() throws IOException;
    }

    /// Something that may still hold deleted data.
    ///
    /// @param until when it goes by itself; empty if only a person can end it
    public record Remainder(String what, Optional<Instant> until, String why) {}
}
