package org.posthouse.cluster.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry.Write;

/// The users whom nothing may bring back (docs/design/erased-mail.md). An ordinary removal is not noted here, so that
/// a backup can undo it.
public final class ErasedUsers {
    /// Has the time of each erasure in milliseconds since 1970, by [#key].
    public static final String TABLE = "erased-users";

    private static final int KEY_BYTES = 16;

    private ErasedUsers() {}

    /// Returns the write that bars a user from all restores. It is for a user whose removal has been accepted, and
    /// needs `Capability.ERASURE`.
    public static Write bar(String storedAs, long nowMillis) {
        return Write.put(TABLE, key(storedAs), Long.toString(nowMillis));
    }

    public static boolean has(ClusterImage image, String storedAs) {
        return !image.registry().table(TABLE).isEmpty()
                && image.registry().get(TABLE, key(storedAs)).isPresent();
    }

    /// Returns the hash that stands for a stored name, which no move or rename changes.
    public static String key(String storedAs) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(storedAs.getBytes(UTF_8));
            return HexFormat.of().formatHex(hash, 0, KEY_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
