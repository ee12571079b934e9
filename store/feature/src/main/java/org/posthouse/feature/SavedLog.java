package org.posthouse.feature;

import java.io.IOException;
import java.util.SortedMap;

/// A log that backups hold beside the mail. Its files only grow, so of two copies the longer one is right.
public interface SavedLog {
    /// Returns the length of each file by its name, after fetching what other nodes have more.
    SortedMap<String, Long> files() throws IOException;

    byte[] read(String name) throws IOException;

    /// Adds what is missing of a file.
    void restore(String name, byte[] content) throws IOException;
}
