package org.posthouse.delivery.rules;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.posthouse.delivery.scanning.MessageEditor;
import org.posthouse.mail.Headers;

/// Knows mail that must get no automatic reply (RFC 3834 section 2): what programs and lists send, and what probably
/// has a forged sender.
public final class AutomaticMail {
    /// A header field of the report on an undeliverable message.
    public static final String REPORT = "X-Posthouse-Report";

    private static final Pattern PROGRAMS = Pattern.compile("(?i)(mailer-daemon|listserv|majordomo|owner-.*"
            + "|.*-(request|owner|bounces?)|bounces?(-.*)?|(do[-_.]?not|no)[-_.]?reply.*)(\\+.*)?@.*");
    private static final Pattern SUPPRESSED = Pattern.compile("\\b(all|oof|autoreply)\\b");
    private static final Pattern FORGED = Pattern.compile("\\b(spf|dmarc)=fail\\b");

    private AutomaticMail() {}

    /// By the envelope's sender, `""` for none.
    static boolean isFrom(String sender) {
        return sender.indexOf('@') < 1 || PROGRAMS.matcher(sender).matches();
    }

    /// By the header.
    public static boolean is(Headers header) {
        return IntStream.range(0, header.size())
                .anyMatch(field -> says(
                        header.name(field).toLowerCase(Locale.ROOT),
                        header.value(field).toLowerCase(Locale.ROOT)));
    }

    private static boolean says(String name, String value) {
        return switch (name) {
            case "auto-submitted" -> !value.matches("no\\b.*");
            case "precedence" -> value.matches("(bulk|list|junk|auto_reply)\\b.*");
            case "x-auto-response-suppress" -> SUPPRESSED.matcher(value).find();
            case "content-type" -> value.startsWith("multipart/report");
            case "x-spam-flag" -> value.startsWith("yes");
            case "authentication-results" -> FORGED.matcher(value).find();
            default -> name.startsWith("list-") || name.equalsIgnoreCase(MessageEditor.FIELD);
        };
    }
}
