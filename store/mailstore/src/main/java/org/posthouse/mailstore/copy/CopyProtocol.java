package org.posthouse.mailstore.copy;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// What [ReplicaCopy] and [CopySource] send each other. A connection serves one of three requests:
///
/// | Receiver | Source |
/// |---|---|
/// | [#ROWS] | its [Meta], and the bytes of its stored bodies |
/// | batches of [Range], then an empty batch | for each: whether it differs, and if so its rows and an empty key |
/// | [#CHANGES] | as for [#ROWS] |
/// | a log index | whether it knows what has changed since; if so, batches of changes, then an empty batch |
/// | a key, and the ranges from there on | as for [#ROWS] |
/// | [#BODIES], the log index that the source must have applied | |
/// | batches of [BodyRequest], then an empty batch | for each: segment records, an empty one, and a status |
///
/// A batch begins with its size, and a byte string with its length. A change is a key, whether the row exists,
/// and if so its value. A batch of changes ends with the log index up to which all have been sent.
final class CopyProtocol {
    static final int ROWS = 1;
    static final int BODIES = 2;
    static final int CHANGES = 3;

    /// The body was sent whole.
    static final int SENT = 0;

    /// The source has no such body.
    static final int ABSENT = 1;

    /// The source's body is damaged, or is a different one.
    static final int UNUSABLE = 2;

    /// Two batches of requests must fit in a socket's buffers, since one thread both asks and reads.
    static final int BATCH = 512;

    static final byte[] EMPTY = {};

    private static final int BUFFER_BYTES = 128 << 10;
    private static final int STRING_BYTES_MAX = 64 << 20;

    private CopyProtocol() {}

    /// The receiver's replicated rows from the previous range's end up to this one's.
    ///
    /// @param hash the sum of [Hashes#row]
    record Range(byte[] end, int rows, long hash) {
        static Range read(DataInputStream in) throws IOException {
            return new Range(readBytes(in), in.readUnsignedByte(), in.readLong());
        }

        void write(DataOutputStream out) throws IOException {
            writeBytes(out, end);
            out.writeByte(rows);
            out.writeLong(hash);
        }
    }

    /// @param staged whether it is the beginning of a body whose upload was under way
    record BodyRequest(long id, long length, int crc32c, boolean staged) {
        static BodyRequest read(DataInputStream in) throws IOException {
            return new BodyRequest(in.readLong(), in.readLong(), in.readInt(), in.readBoolean());
        }

        void write(DataOutputStream out) throws IOException {
            out.writeLong(id);
            out.writeLong(length);
            out.writeInt(crc32c);
            out.writeBoolean(staged);
        }
    }

    static DataInputStream buffered(InputStream in) {
        return new DataInputStream(new BufferedInputStream(in, BUFFER_BYTES));
    }

    static DataOutputStream buffered(OutputStream out) {
        return new DataOutputStream(new BufferedOutputStream(out, BUFFER_BYTES));
    }

    static int readSize(DataInputStream in, int max) throws IOException {
        int size = in.readInt();
        if (size < 0 || size > max) {
            throw new IOException("invalid size in a replica copy: " + size);
        }
        return size;
    }

    static byte[] readBytes(DataInputStream in) throws IOException {
        byte[] bytes = new byte[readSize(in, STRING_BYTES_MAX)];
        in.readFully(bytes);
        return bytes;
    }

    static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
