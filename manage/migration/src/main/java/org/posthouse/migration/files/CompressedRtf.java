package org.posthouse.migration.files;

import com.pff.LZFu;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Unpacks an item's RTF (MS-OXRTFCP). java-libpst decodes the result as UTF-8, which ruins pictures and 8-bit text.
final class CompressedRtf {
    private static final int COMPRESSED = 0x75465a4c;
    private static final int UNCOMPRESSED = 0x414c454d;
    private static final int HEADER_BYTES = 16;
    private static final int WINDOW_BYTES = 4096;
    /// The library has the line end reversed.
    private static final String DICTIONARY = LZFu.LZFU_HEADER.replace("\n\r", "\r\n");

    private CompressedRtf() {}

    /// @return one character for each octet; `""` for an empty property
    static String unpack(byte[] packed) throws IOException {
        if (packed.length <= HEADER_BYTES) {
            return "";
        }
        ByteBuffer in = ByteBuffer.wrap(packed).order(ByteOrder.LITTLE_ENDIAN);
        int size = in.getInt(4);
        int type = in.getInt(8);
        if (type == UNCOMPRESSED) {
            return new String(packed, HEADER_BYTES, packed.length - HEADER_BYTES, StandardCharsets.ISO_8859_1);
        }
        if (type != COMPRESSED) {
            throw new IOException("unknown RTF compression");
        }
        in.order(ByteOrder.BIG_ENDIAN).position(HEADER_BYTES);
        char[] window = Arrays.copyOf(DICTIONARY.toCharArray(), WINDOW_BYTES);
        StringBuilder out = new StringBuilder();
        // Each bit of a control byte says whether a literal or a reference follows.
        for (int control = 1; out.length() < size; control >>= 1) {
            if (control == 1 && in.hasRemaining()) {
                control = 0x100 | Byte.toUnsignedInt(in.get());
            }
            boolean literal = (control & 1) == 0;
            if (in.remaining() < (literal ? 1 : 2)) {
                throw new IOException("the RTF is truncated");
            }
            int token = literal ? Byte.toUnsignedInt(in.get()) : in.getChar();
            int length = literal ? 1 : (token & 0xf) + 2;
            for (int i = 0; i < length && out.length() < size; i++) {
                char next = literal ? (char) token : window[((token >> 4) + i) % WINDOW_BYTES];
                window[(DICTIONARY.length() + out.length()) % WINDOW_BYTES] = next;
                out.append(next);
            }
        }
        return out.toString();
    }
}
