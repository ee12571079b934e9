package org.posthouse.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Figures, sentences and links as pages write them.
final class Text {
    private static final Pattern PLAIN_WORD = Pattern.compile("[a-z]+[ ,]");

    private Text() {}

    /// With a full stop, and a capital unless it begins with a name like `vs1`.
    static String sentence(String text) {
        String said = text.strip();
        if (PLAIN_WORD.matcher(said).lookingAt()) {
            said = Character.toUpperCase(said.charAt(0)) + said.substring(1);
        }
        return said.isEmpty() || said.endsWith(".") || said.endsWith("?") ? said : said + ".";
    }

    static String number(long number) {
        return String.format(Locale.US, "%,d", number);
    }

    /// `1 user`, `20,000 users`.
    static String count(long number, String noun) {
        return number(number) + " " + noun + (number == 1 ? "" : "s");
    }

    /// @param query names and values in turn; empty values are left out
    static String url(String path, String... query) {
        StringJoiner url = new StringJoiner("&", path + "?", "").setEmptyValue(path);
        for (int i = 0; i < query.length; i += 2) {
            if (!query[i + 1].isEmpty()) {
                url.add(query[i] + "=" + URLEncoder.encode(query[i + 1], UTF_8));
            }
        }
        return url.toString();
    }
}
