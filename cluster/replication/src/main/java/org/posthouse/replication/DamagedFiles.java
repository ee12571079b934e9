package org.posthouse.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Reads from a disk that may fail.
public final class DamagedFiles {
    private static final int PAGE_BYTES = 4096;
    private static final int READ_BYTES = 1 << 20;

    private DamagedFiles() {}

    /// As [#readPages], but returns nothing if the file cannot be opened.
    public static byte[] read(Path file) {
        try {
            return readPages(file);
        } catch (IOException | ArithmeticException _) {
            return new byte[0];
        }
    }

    /// Returns a file's bytes, with zeroes for unreadable pages. The caller's checksums find what is missing.
    public static byte[] readPages(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            byte[] bytes = new byte[Math.toIntExact(channel.size())];
            int step = READ_BYTES;
            for (int at = 0; at < bytes.length; ) {
                try {
                    at += Math.max(1, channel.read(ByteBuffer.wrap(bytes, at, Math.min(step, bytes.length - at)), at));
                } catch (ClosedChannelException e) {
                    throw e;
                } catch (IOException _) {
                    at += step == PAGE_BYTES ? PAGE_BYTES - at % PAGE_BYTES : 0;
                    step = PAGE_BYTES;
                }
            }
            return bytes;
        }
    }

    /// Returns the entries of a folder whose names match a regular expression, sorted; none if there is no folder.
    public static List<Path> list(Path folder, String names, RescueFindings findings) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> entry.getFileName().toString().matches(names))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException | UncheckedIOException e) {
            findings.lost(folder, "cannot be listed: " + e);
            return List.of();
        }
    }
}
