package org.posthouse.scan;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Objects;
import org.posthouse.mail.DecodedInput;
import org.posthouse.mail.Hashing;
import org.posthouse.mail.MimePart;
import org.posthouse.mail.MimeScanner;

/// The bytes of a message, header included. Several threads read at once, none after [Scanner#scan] has returned.
public record Body(long length, Source source) {
    static final int BLOCK_BYTES = 32 << 10;

    /// Most mail is no larger, and is read in a moment.
    static final int SMALL_BYTES_MAX = 64 << 10;

    @FunctionalInterface
    public interface Source {
        /// Reads from an offset before the end.
        ///
        /// @return how many bytes, at least one
        int read(long at, byte[] into) throws IOException;
    }

    public static Body of(byte[] bytes) {
        return new Body(bytes.length, (at, into) -> {
            int count = (int) Math.min(into.length, bytes.length - at);
            System.arraycopy(bytes, (int) at, into, 0, count);
            return count;
        });
    }

    /// A range of it. A MIME part with its header can be scanned like a message.
    public Body slice(long from, long to) {
        Objects.checkFromToIndex(from, to, length);
        return new Body(to - from, (at, into) -> (int) Math.min(source.read(from + at, into), to - from - at));
    }

    /// Its first bytes.
    public byte[] head(int bytesMax) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        slice(0, Math.min(length, bytesMax)).copyTo(head::write);
        return head.toByteArray();
    }

    /// Reads all of it, and returns its parts.
    public MimePart structure() throws IOException {
        MimeScanner scanner = new MimeScanner();
        copyTo(scanner::feed);
        return scanner.finish();
    }

    /// The content of one of its parts, without the transfer encoding.
    InputStream decoded(MimePart part, Deadline deadline) {
        DecodedInput.Source timed = (at, into, _) -> {
            deadline.check();
            return read(at, into);
        };
        String encoding = part.headers().first("Content-Transfer-Encoding");
        return new BlockStream(new DecodedInput(timed, part.bodyStart(), part.bodyEnd(), encoding)::read);
    }

    @FunctionalInterface
    public interface Sink {
        void write(byte[] bytes, int from, int count) throws IOException;
    }

    /// Hands over all of it, block by block.
    public void copyTo(Sink sink) throws IOException {
        byte[] block = new byte[(int) Math.min(length, BLOCK_BYTES)];
        for (long at = 0; at < length; ) {
            int count = read(at, block);
            sink.write(block, 0, count);
            at += count;
        }
    }

    int read(long at, byte[] into) throws IOException {
        int count = source.read(at, into);
        if (count <= 0) {
            throw new EOFException("the message ends after " + at + " of " + length + " bytes");
        }
        return (int) Math.min(count, length - at);
    }

    /// Computes its SHA-256, in hexadecimal.
    public String hash() throws IOException {
        MessageDigest digest = Hashing.sha256();
        copyTo(digest::update);
        return HexFormat.of().formatHex(digest.digest());
    }
}
