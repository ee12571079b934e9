package org.posthouse.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Where a node or front end puts temporary files that may hold users' text. Those must not leave an encrypted folder.
public final class TemporaryFiles {
    private static final String PROPERTY = "java.io.tmpdir";

    private TemporaryFiles() {}

    /// From now on. The JDK's own default stays what it was at the start.
    public static void keepIn(Path folder) {
        System.setProperty(PROPERTY, folder.toString());
    }

    /// Makes the folder if it is missing. If that fails, so does its use, with the reason.
    public static Path folder() {
        Path folder = Path.of(System.getProperty(PROPERTY));
        boolean _ = folder.toFile().mkdir();
        return folder;
    }

    /// A new empty file that only its owner can read.
    public static Path create(String suffix) throws IOException {
        return Files.createTempFile(folder(), "posthouse-", suffix);
    }
}
