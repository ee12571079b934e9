package org.posthouse.http;

import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import javax.crypto.Mac;
import org.posthouse.directory.RandomSecrets;
import org.posthouse.mail.Hashing;

/// Time-based one-time passwords (RFC 6238) as every authenticator app makes them: SHA-1, six digits, 30 seconds.
///
/// @param secret 160 bits in Base32
public record Totp(String secret) {
    private static final String BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int SECRET_CHARS = 32;
    private static final long STEP_MILLIS = 30_000;

    public Totp {
        if (!secret.matches("[A-Z2-7]{" + SECRET_CHARS + "}")) {
            throw new IllegalArgumentException("invalid authenticator key");
        }
    }

    /// Returns a key with a new secret.
    public static Totp draw() {
        return new Totp(RandomSecrets.of(BASE32, SECRET_CHARS));
    }

    /// Returns what an app reads from the QR code.
    public String uri(String user) {
        return "otpauth://totp/Posthouse:" + URLEncoder.encode(user, StandardCharsets.UTF_8) + "?secret=" + secret
                + "&issuer=Posthouse";
    }

    /// Returns the code that is valid at a time.
    public String code(long millis) {
        Mac mac = Hashing.mac("HmacSHA1", key());
        byte[] hash = mac.doFinal(
                ByteBuffer.allocate(Long.BYTES).putLong(millis / STEP_MILLIS).array());
        int number = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE; // RFC 4226, 5.3
        return String.format(Locale.ROOT, "%06d", number % 1_000_000);
    }

    /// The time step of a code, if it is the present one or next to it (RFC 6238, 5.2).
    OptionalLong step(String typed, long millis) {
        byte[] given = typed.replaceAll("[-\\h\\v]", "").getBytes(StandardCharsets.UTF_8);
        return LongStream.rangeClosed(millis / STEP_MILLIS - 1, millis / STEP_MILLIS + 1)
                .filter(step -> MessageDigest.isEqual(code(step * STEP_MILLIS).getBytes(StandardCharsets.UTF_8), given))
                .max();
    }

    private byte[] key() {
        byte[] key = new byte[SECRET_CHARS * 5 / 8];
        for (int bit = 0; bit < key.length * 8; bit++) {
            int value = (BASE32.indexOf(secret.charAt(bit / 5)) >> (4 - bit % 5)) & 1;
            key[bit / 8] = (byte) ((key[bit / 8] << 1) | value);
        }
        return key;
    }

    @Override
    public String toString() {
        return "Totp";
    }
}
