package org.posthouse.mailstore.segments;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.posthouse.mailstore.encoding.Hashes;

/// What a wipe writes over the stored bytes of a dead record: a marker, zeroes, and four bytes that give them their
/// former CRC-32C. So the record's header, the checksum of its file and every snapshot's manifest stay true.
public final class BlankRecords {
    private static final byte[] MARKER = "\0PH-WIPED\0\0\0".getBytes(StandardCharsets.US_ASCII);
    private static final int POLYNOMIAL = 0x82F63B78;

    private BlankRecords() {}

    /// Returns the blank for a record of more than four stored bytes. The checksum tells all of a shorter one.
    public static byte[] of(SegmentRecord header) {
        int free = header.storedLength() - Integer.BYTES;
        byte[] blank = new byte[header.storedLength()];
        System.arraycopy(MARKER, 0, blank, 0, Math.min(MARKER.length, free));
        // The CRC's register is run backwards from the wanted sum, over four bytes.
        int register = ~header.crc32c();
        for (int bit = 0; bit < Integer.SIZE; bit++) {
            register = register < 0 ? ((register ^ POLYNOMIAL) << 1) | 1 : register << 1;
        }
        ByteBuffer.wrap(blank).order(ByteOrder.LITTLE_ENDIAN).putInt(free, register ^ ~Hashes.crc32c(blank, 0, free));
        return blank;
    }

    /// Whether stored bytes begin as a blank does. A message may too, so a live record is never judged by this.
    public static boolean isBlank(byte[] bytes, int at, int storedLength) {
        return storedLength >= MARKER.length + Integer.BYTES
                && Arrays.equals(bytes, at, at + MARKER.length, MARKER, 0, MARKER.length);
    }

    /// The same for a whole record.
    public static boolean isBlank(byte[] record) {
        return isBlank(record, SegmentRecord.HEADER_BYTES, record.length - SegmentRecord.HEADER_BYTES);
    }
}
