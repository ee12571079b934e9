package org.posthouse.admin;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/// The checksum of a line of the audit log: a last field `crc`, which earlier releases ignore and do not write.
final class AuditLines {
    private static final int ENDING_CHARS = ending("").length();

    private AuditLines() {}

    /// Adds the checksum to a JSON object.
    static String sealed(String json) {
        String start = json.substring(0, json.length() - 1);
        return start + ending(start);
    }

    static boolean intact(String line) {
        if (line.endsWith("]}")) {
            return line.startsWith("{") && line.indexOf(0) < 0; // of an earlier release
        }
        return line.length() > ENDING_CHARS && line.endsWith(ending(line.substring(0, line.length() - ENDING_CHARS)));
    }

    /// Returns where the damaged lines of a segment begin. The half line that a crash leaves is not damaged.
    static List<Integer> damaged(byte[] segment) {
        List<Integer> starts = new ArrayList<>();
        int start = 0;
        for (int end = 0; end < segment.length; end++) {
            if (segment[end] == '\n') {
                if (end > start && !intact(new String(segment, start, end - start, StandardCharsets.UTF_8))) {
                    starts.add(start);
                }
                start = end + 1;
            }
        }
        String rest = new String(segment, start, segment.length - start, StandardCharsets.UTF_8);
        int checksum = rest.indexOf(",\"crc\":");
        if (rest.indexOf(0) >= 0 || (checksum >= 0 && rest.length() > checksum + ENDING_CHARS)) {
            starts.add(start);
        }
        return starts;
    }

    private static String ending(String start) {
        CRC32C crc = new CRC32C();
        crc.update(start.getBytes(StandardCharsets.UTF_8));
        return ",\"crc\":\"" + HexFormat.of().toHexDigits((int) crc.getValue()) + "\"}";
    }
}
