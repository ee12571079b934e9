package org.posthouse.smtp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.mail.Headers;
import org.posthouse.mail.Octets;

/// Completes the addresses without a domain that cron and other programs write: `root`, `root@localhost`.
///
/// @param domain is appended to them
/// @param author replaces such a name in From and Sender; `""` to append the domain there too
record LocalNames(String domain, String author) {
    private static final String NAME = "([\\w.+-]{1,64}+)(?:@(?i:localhost(?:\\.localdomain)?))?";
    private static final Pattern ADDRESS = Pattern.compile(NAME);
    /// Quoted strings and comments match only to be skipped.
    private static final Pattern IN_FIELD = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|\\([^()]*+\\)|(?<=^|[,<])(\\s*+)"
            + NAME + "(?=\\s*+(?:\\([^()]*+\\)\\s*+)?(?:>|,[^<]*+$|$))");

    static LocalNames of(SmtpSession session) {
        return session.user() == null
                ? new LocalNames(session.policy().ownDomain(session.options().postmasterDomain()), "")
                : new LocalNames(Addresses.asciiDomain(session.user()), Addresses.withAsciiDomain(session.user()));
    }

    String recipient(String address) {
        Matcher local = ADDRESS.matcher(address);
        return local.matches() ? local.group(1) + "@" + domain : address;
    }

    String sender(String address) {
        return !author.isEmpty() && ADDRESS.matcher(address).matches() ? author : recipient(address);
    }

    byte[] header(byte[] block) {
        Headers fields = Headers.of(block);
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (int i = 0; i < fields.size(); i++) {
            boolean from = fields.named(i, "From") || fields.named(i, "Sender");
            if ((from || fields.named(i, "To") || fields.named(i, "Cc"))
                    && fields.end(i) - fields.start(i) <= Authors.BYTES_MAX) {
                int value = fields.start(i)
                        + Octets.of(block, fields.start(i), fields.end(i)).indexOf(':')
                        + 1;
                text.append(Octets.of(block, copied, value));
                copied = fields.end(i);
                text.append(complete(Octets.of(block, value, copied), from ? this::sender : this::recipient));
            }
        }
        return Octets.bytes(text + Octets.of(block, copied, block.length));
    }

    private static String complete(String value, UnaryOperator<String> address) {
        return IN_FIELD.matcher(value)
                .replaceAll(found -> found.group(2) == null
                        ? "$0"
                        : "$1"
                                + Matcher.quoteReplacement(
                                        new String(address.apply(found.group(2)).getBytes(UTF_8), ISO_8859_1)));
    }
}
