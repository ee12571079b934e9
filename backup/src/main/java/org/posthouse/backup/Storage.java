package org.posthouse.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/// Named objects in a folder or bucket. Thread-safe.
interface Storage {
    /// Stores or replaces an object, durably, and whole or not at all.
    void put(String name, Path file, String sha256) throws IOException;

    /// @return false if there is no such object
    boolean get(String name, Path into) throws IOException;

    /// Sizes by name. The list may be incomplete, so nothing is ever deleted because of what it lacks.
    ///
    /// @param prefix ends with `/`
    Map<String, Long> list(String prefix) throws IOException;

    /// Nothing if there is no such object.
    void delete(String name) throws IOException;
}
