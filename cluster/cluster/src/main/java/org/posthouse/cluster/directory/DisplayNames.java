package org.posthouse.cluster.directory;

import java.util.Optional;
import java.util.regex.Pattern;

/// A display name is one line of text, safe to show in a terminal.
public final class DisplayNames {
    public static final int CHARACTERS_MAX = 100;

    /// White space, control characters, lone surrogates, byte order marks and direction overrides.
    private static final Pattern BLANKS =
            Pattern.compile("[\\p{Z}\\p{Cc}\\p{Cs}\\x{FEFF}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]+");

    private DisplayNames() {}

    /// For names from LDAP and from files, which must not keep a user out. Truncates.
    public static String clean(String text) {
        return clean(text, CHARACTERS_MAX);
    }

    static String clean(String text, int charactersMax) {
        String line = BLANKS.matcher(text).replaceAll(" ").strip();
        return line.codePointCount(0, line.length()) > charactersMax
                ? line.substring(0, line.offsetByCodePoints(0, charactersMax)).strip()
                : line;
    }

    /// Why a typed name is rejected.
    public static Optional<String> objection(String text) {
        return text.codePointCount(0, text.length()) > CHARACTERS_MAX
                ? Optional.of("a display name has at most " + CHARACTERS_MAX + " characters")
                : Optional.empty();
    }
}
