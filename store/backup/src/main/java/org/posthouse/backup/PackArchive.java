package org.posthouse.backup;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.io.IOUtils;
import org.posthouse.mailstore.Limits;
import org.posthouse.mailstore.segments.BodyFrame;

/// The tar archive of a pack while it is written.

sealed interface PackArchive extends Closeable {
    /// Adds a file of the entry's size.
    ///
    /// @param records whether the bytes are segment records, which only [Framed] takes
    Point.Ref add(String pack, TarArchiveEntry entry, InputStream bytes, boolean records) throws IOException;

    /// Uncompressed, so far.
    long length();

    /// Is compressed as a whole when it is stored.
    final class Plain implements PackArchive {
        private final TarArchiveOutputStream tar;

        Plain(OutputStream out) {
            tar = new TarArchiveOutputStream(out, "UTF-8");
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        }

        @Override
        public Point.Ref add(String pack, TarArchiveEntry entry, InputStream bytes, boolean records)
                throws IOException {
            tar.putArchiveEntry(entry);
            long offset = tar.getBytesWritten();
            CRC32C sum = new CRC32C();
            new CheckedInputStream(bytes, sum).transferTo(tar);
            tar.closeArchiveEntry();
            return new Point.Ref(pack, entry.getName(), offset, entry.getSize(), (int) sum.getValue());
        }

        @Override
        public long length() {
            return tar.getBytesWritten();
        }

        @Override
        public void close() throws IOException {
            tar.close();
        }
    }

    /// Takes segment records, and writes their zstd frames with tar's headers as frames between them. Frames in a row
    /// decompress as one stream (RFC 8878 section 3.1).
    final class Framed implements PackArchive {
        private static final int BLOCK_BYTES = 512;

        private final OutputStream out;
        private final byte[] scratch = new byte[Limits.INLINE_BYTES_MAX];
        private long length;
        private long written;

        Framed(OutputStream out) {
            this.out = out;
        }

        @Override
        public Point.Ref add(String pack, TarArchiveEntry entry, InputStream bytes, boolean records)
                throws IOException {
            byte[] header = new byte[BLOCK_BYTES];
            entry.writeEntryHeader(header); // A server's name has 63 characters at most, so the file's fits.
            writeAligned(header);
            long offset = length;
            List<Long> frames = new ArrayList<>(List.of(written));
            DataInputStream in = new DataInputStream(bytes);
            CRC32C sum = new CRC32C();
            do {
                BodyFrame frame = records
                        ? BodyFrame.readRecord(in)
                        : BodyFrame.compress(IOUtils.toByteArray(
                                in, (int) Math.min(scratch.length, offset + entry.getSize() - length)));
                if (!frame.addTo(sum, scratch)) {
                    throw new IOException(entry.getName() + " is damaged in the store");
                }
                write(frame);
                frames.add(written);
            } while (length - offset < entry.getSize());
            IOUtils.consume(in); // An empty piece may follow.
            return new Point.Ref(
                    pack, entry.getName(), offset, length - offset, (int) sum.getValue(), List.copyOf(frames));
        }

        private void writeAligned(byte[] blocks) throws IOException {
            int padding = Math.floorMod(-length, BLOCK_BYTES);
            write(BodyFrame.compress(ByteBuffer.allocate(padding + blocks.length)
                    .put(padding, blocks)
                    .array()));
        }

        private void write(BodyFrame frame) throws IOException {
            out.write(frame.bytes());
            written += frame.bytes().length;
            length += frame.length();
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public void close() throws IOException {
            try (out) {
                writeAligned(new byte[2 * BLOCK_BYTES]);
            }
        }
    }
}
