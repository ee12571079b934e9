package org.posthouse.replication.health;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/// Whether a disk takes anything at present. What cannot be written because its disk is full or read-only, or
/// because it has the wrong owner, is not damaged: whoever is about to give something up asks here first.
public final class DiskCheck {
    /// The small file that comes and goes.
    public static final String FILE = "disk.tmp";

    private static final int PROBE_BYTES = 1 << 20;

    /// Less is no room: what fails on a full disk frees the megabytes that its files had taken in advance, and needs
    /// them to be opened again.
    private static final long ROOM_BYTES = 32L << 20;

    private DiskCheck() {}

    /// Why nothing can be written in a folder; empty if something can. Blocks for as long as the disk does.
    public static Optional<String> refusal(Path folder) {
        Optional<DeniedFile> denied = DeniedFile.isNode(folder)
                ? DeniedFile.inStateOf(folder, DeniedFile.ANY_DEPTH)
                : DeniedFile.unwritable(folder, DeniedFile.ANY_DEPTH);
        if (denied.isPresent()) {
            return Optional.of(denied.get().explain(folder));
        }
        long free = folder.toFile().getUsableSpace();
        long needed = Math.min(ROOM_BYTES, folder.toFile().getTotalSpace() / 4);
        return free < needed ? Optional.of("less than " + (needed >> 20) + " MB are free") : write(folder, PROBE_BYTES);
    }

    /// Writes so many bytes in a folder, brings them to stable storage and deletes them.
    ///
    /// @return what the system said if that failed
    public static Optional<String> write(Path folder, int size) {
        Path file = folder.resolve(FILE);
        try {
            try (FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
                ByteBuffer bytes = ByteBuffer.allocate(size);
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(true);
            } finally {
                Files.deleteIfExists(file);
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
