package org.posthouse.quarantine;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.delivery.Heading;
import org.posthouse.mail.Charsets;
import org.posthouse.mail.HtmlText;
import org.posthouse.mail.MimePart;
import org.posthouse.mail.MimeScanner;
import org.posthouse.mail.TransferDecoder;

/// Reads what a user's reply to a digest asks for: a line of numbers, perhaps after the word `release`. It is the
/// subject or one of the first two lines that the user wrote, so the quoted digest, with its strangers' subjects,
/// releases nothing.
public final class DigestReply {
    private static final int BYTES_MAX = 256 << 10;
    private static final int NUMBERS_MAX = 200;
    private static final Pattern REQUEST = Pattern.compile("(?i)(?:release)?[\\h#:]*+\\d[\\d\\h,;.#]*+");
    private static final Pattern NUMBER = Pattern.compile("\\b\\d{1,10}\\b");

    private DigestReply() {}

    /// The numbers, perhaps none; empty for an automatic reply, which gets no answer (RFC 3834 section 2).
    public static Optional<List<Long>> numbers(InputStream message) throws IOException {
        byte[] bytes = message.readNBytes(BYTES_MAX);
        MimePart root = MimeScanner.scan(bytes);
        String automatic = root.headers().first("Auto-Submitted");
        if (automatic != null && !automatic.equalsIgnoreCase("no")) {
            return Optional.empty();
        }
        Stream<String> written = root.all().stream()
                .filter(part -> part.within() == null
                        && (part.type().is("text/plain") || part.type().is("text/html")))
                .limit(1)
                .flatMap(part -> text(bytes, part).lines())
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith(">"))
                .takeWhile(line -> !line.equals("--"))
                .limit(2);
        return Optional.of(Stream.concat(Stream.of(Heading.of(root.headers()).subject()), written)
                .filter(REQUEST.asMatchPredicate())
                .flatMap(line -> NUMBER.matcher(line).results())
                .map(number -> Long.valueOf(number.group()))
                .distinct()
                .limit(NUMBERS_MAX)
                .toList());
    }

    private static String text(byte[] message, MimePart part) {
        byte[] decoded = TransferDecoder.decode(message, part);
        String text = new String(decoded, Charsets.of(part.type().parameter("charset")));
        if (!part.type().is("text/html")) {
            return text;
        }
        StringBuilder plain = new StringBuilder();
        HtmlText html = new HtmlText(true);
        html.read(text, plain);
        html.end(plain);
        return plain.toString();
    }
}
