package org.posthouse.cli;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import org.posthouse.services.machine.ClusterFolder;
/// The segment files of a sample cluster.

final class SegmentFiles {
    private SegmentFiles() {}

    /// By inode, so that hard links count once.
    static Map<Object, Long> sizes(ClusterFolder folder) throws IOException {
        Map<Object, Long> sizes = new HashMap<>();
        Files.walkFileTree(folder.dir(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".seg")) {
                    sizes.put(attributes.fileKey(), attributes.size());
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
            }
        });
        return sizes;
    }
}
