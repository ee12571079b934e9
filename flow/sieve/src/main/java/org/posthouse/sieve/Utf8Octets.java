package org.posthouse.sieve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.HexFormat;
import org.posthouse.mail.Hashing;
import org.posthouse.mail.Octets;

/// Octet strings that hold UTF-8.
final class Utf8Octets {
    private static final int QUOTED_BYTES_MAX = 80;

    private Utf8Octets() {}

    static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= 0x80) {
                return false;
            }
        }
        return true;
    }

    static String of(String text) {
        return isAscii(text) ? text : new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    static String text(String octets) {
        return isAscii(octets) ? octets : new String(Octets.bytes(octets), UTF_8);
    }

    static boolean isValid(String octets) {
        return of(text(octets)).equals(octets);
    }

    static boolean isContinuation(int octet) {
        return (octet & 0xc0) == 0x80;
    }

    static boolean isDigit(int octet) {
        return octet >= '0' && octet <= '9';
    }

    static boolean inIdentifier(int octet) {
        return octet == '_' || (octet < 0x80 && Character.isLetterOrDigit(octet));
    }

    static boolean isIdentifier(String octets) {
        return !octets.isEmpty() && !isDigit(octets.charAt(0)) && octets.chars().allMatch(Utf8Octets::inIdentifier);
    }

    /// Of ASCII letters only.
    static String lower(String octets) {
        return flipCase(octets, 'A', 'Z');
    }

    /// Of ASCII letters only.
    static String upper(String octets) {
        return flipCase(octets, 'a', 'z');
    }

    private static String flipCase(String octets, char first, char last) {
        byte[] bytes = Octets.bytes(octets);
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (bytes[i] >= first && bytes[i] <= last ? bytes[i] ^ 0x20 : bytes[i]);
        }
        return Octets.of(bytes, 0, bytes.length);
    }

    /// Cuts between characters.
    static String truncate(String octets, int bytesMax) {
        if (octets.length() <= bytesMax) {
            return octets;
        }
        int end = bytesMax;
        while (end > Math.max(0, bytesMax - 3) && isContinuation(octets.charAt(end))) {
            end--;
        }
        return octets.substring(0, end);
    }

    /// As text, with a space for each line end or other control character.
    static String oneLine(String octets) {
        char[] chars = text(octets).replace("\r\n", " ").toCharArray();
        for (int i = 0; i < chars.length; i++) {
            chars[i] = Character.isISOControl(chars[i]) ? ' ' : chars[i];
        }
        return new String(chars);
    }

    /// As text for an error message.
    static String quoted(String octets) {
        return '"'
                + oneLine(truncate(octets, QUOTED_BYTES_MAX))
                + (octets.length() > QUOTED_BYTES_MAX ? "...\"" : "\"");
    }

    /// 32 hexadecimal digits. Callers store them, so the computation must not change.
    static String digest(String... pieces) {
        MessageDigest digest = Hashing.sha256();
        for (String piece : pieces) {
            digest.update((piece.length() + ":" + piece).getBytes(UTF_8));
        }
        return HexFormat.of().formatHex(digest.digest(), 0, 16);
    }
}
