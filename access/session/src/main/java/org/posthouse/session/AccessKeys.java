package org.posthouse.session;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.posthouse.mail.Hashing;

/// The secret keys that the mail store keeps for users, and what is signed with them: tickets, and URLs (RFC 4467).
public final class AccessKeys {
    private static final String VERSION = "01";
    private static final int KEY_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private AccessKeys() {}

    /// A random one.
    public static byte[] newKey() {
        byte[] key = new byte[KEY_BYTES];
        RANDOM.nextBytes(key);
        return key;
    }

    /// A version and the HMAC-SHA-256 of a text, in hexadecimal.
    public static String token(byte[] key, String text) {
        return VERSION
                + HexFormat.of()
                        .formatHex(Hashing.mac("HmacSHA256", key).doFinal(text.getBytes(StandardCharsets.US_ASCII)));
    }
}
