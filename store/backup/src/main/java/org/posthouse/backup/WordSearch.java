package org.posthouse.backup;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.posthouse.mail.Charsets;
import org.posthouse.mail.FieldText;
import org.posthouse.mail.Headers;
import org.posthouse.mail.HtmlText;
import org.posthouse.mail.MimePart;
import org.posthouse.mail.MimeScanner;
import org.posthouse.mail.TransferDecoder;
import org.posthouse.mail.UnicodeCasemap;

/// Looks for words in the decoded header fields and text parts of a message's first megabyte, in any case.
record WordSearch(List<String> words) {
    private static final int BYTES_MAX = 1 << 20;
    private static final int SHOWN_CHARS_MAX = 200;

    WordSearch {
        words = words.stream()
                .flatMap(Pattern.compile("\\s+")::splitAsStream)
                .map(UnicodeCasemap::key)
                .toList();
    }

    /// The message's header, if it has all the words.
    Optional<Headers> match(InputStream message) throws IOException {
        byte[] bytes = message.readNBytes(BYTES_MAX);
        MimePart root = MimeScanner.scan(bytes);
        StringBuilder text = new StringBuilder();
        for (MimePart part : root.all()) {
            Headers header = part.headers();
            for (int field = 0; field < header.size(); field++) {
                text.append(FieldText.readable(header.name(field), header.value(field)))
                        .append('\n');
            }
            text.append(FieldText.fileName(part)).append('\n');
            if (part.within() == null && part.type().type().equalsIgnoreCase("text")) {
                text.append(text(bytes, part)).append('\n');
            }
        }
        return words.stream().allMatch(UnicodeCasemap.key(text.toString())::contains)
                ? Optional.of(root.headers())
                : Optional.empty();
    }

    private static String text(byte[] message, MimePart part) {
        byte[] decoded = TransferDecoder.decode(message, part);
        String text = new String(decoded, Charsets.of(part.type().parameter("charset")));
        return part.type().is("text/html") ? HtmlText.of(text) : text;
    }

    static String field(Headers header, String name) {
        return FieldText.readable(header.first(name))
                .codePoints()
                .limit(SHOWN_CHARS_MAX)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
