package org.posthouse.faults.damage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Random;
import java.util.stream.IntStream;

/// What a failing disk does to a file.
enum Harm {
    FLIP,
    TRUNCATE,
    ZERO,
    DELETE;

    static final int BLOCK_BYTES = 4096;

    /// The bytes that were hit.
    ///
    /// @param to exclusive
    record Extent(int from, int to) {}

    /// Hits a byte that is not zero, and so no padding. It writes in place, so that hard links share the damage, and
    /// keeps the modification time.
    Extent apply(Path file, byte[] content, Random random) throws IOException {
        if (this == DELETE) {
            Files.delete(file);
            return new Extent(0, content.length);
        }
        int[] used = used(content).toArray();
        int at = used[(int) (random.nextDouble() * used.length)];
        FileTime modified = Files.getLastModifiedTime(file);
        Extent extent;
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            if (this == TRUNCATE) {
                extent = new Extent(at, content.length);
                open.setLength(at);
            } else if (this == ZERO) {
                int from = at - at % BLOCK_BYTES;
                extent = new Extent(from, Math.min(from + BLOCK_BYTES, content.length));
                open.seek(from);
                open.write(new byte[extent.to() - from]);
            } else {
                extent = new Extent(at, at + 1);
                open.seek(at);
                open.write(content[at] ^ (1 << random.nextInt(Byte.SIZE)));
            }
        }
        Files.setLastModifiedTime(file, modified);
        return extent;
    }

    boolean fits(byte[] content) {
        return this == DELETE || used(content).findAny().isPresent();
    }

    private static IntStream used(byte[] content) {
        return IntStream.range(0, content.length).filter(at -> content[at] != 0);
    }
}
