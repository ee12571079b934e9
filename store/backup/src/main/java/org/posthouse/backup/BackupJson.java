package org.posthouse.backup;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.posthouse.wire.JsonMappers;

/// JSON in backups, and on links, where each value has its length before it.
final class BackupJson {
    private static final int FRAME_BYTES_MAX = 64 << 20;

    private BackupJson() {}

    static void send(DataOutputStream out, Object value) throws IOException {
        byte[] bytes = JsonMappers.COMPONENTS.writeValueAsBytes(value);
        out.writeInt(bytes.length);
        out.write(bytes);
        out.flush();
    }

    static <T> T receive(DataInputStream in, Class<T> type) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > FRAME_BYTES_MAX) {
            throw new IOException("the record exceeds " + FRAME_BYTES_MAX + " bytes");
        }
        return JsonMappers.COMPONENTS.readValue(in.readNBytes(length), type);
    }
}
