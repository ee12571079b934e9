package org.posthouse.backup.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.function.IOBiConsumer;

/// Named objects in a folder or bucket. Thread-safe.
public interface Storage {
    /// Stores or replaces an object, durably, and whole or not at all.
    void put(String name, Path file, String sha256) throws IOException;

    /// @return false if there is no such object
    boolean get(String name, Path into) throws IOException;

    /// The object's file, if it can be read in place.
    default Optional<Path> file(String name) {
        return Optional.empty();
    }

    /// Visits names and sizes. The list may be incomplete, so nothing is ever deleted because of what it lacks.
    ///
    /// @param prefix ends with `/`
    void list(String prefix, IOBiConsumer<String, Long> each) throws IOException;

    /// Nothing if there is no such object.
    void delete(String name) throws IOException;
}
