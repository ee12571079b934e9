package org.posthouse.migration.files;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.posthouse.mail.Charsets;
import org.posthouse.mail.MailboxNames;

/// Between the names of folders and of files. What would mean something else there is escaped as by Dovecot's
/// listescape: `\2e` for a dot.
final class FileNames {
    private static final String ENDINGS = "(?i:mbox|mbx|sbd|mozmsgs|gz|bz2|xz|zst|zip|pst|ost)";
    private static final Pattern ENDING = Pattern.compile("(?<=.)(\\." + ENDINGS + "){1,2}$");
    private static final Pattern ESCAPED = Pattern.compile("\\\\(2e|2f|5c|26|7e)");
    private static final Pattern IN_MAILDIR = Pattern.compile("[.\\\\]|^~");
    private static final Pattern IN_MBOX = Pattern.compile("^[.~]|\\\\|&(?=[\\w+,]*-)|\\.(?=" + ENDINGS + "$)");
    /// Leaves room for `.sbd` within the 255 of file systems.
    private static final int BYTES_MAX = 250;

    private FileNames() {}

    /// A file's name whatever the locale is: only its URI has the octets.
    static String of(Path file) {
        String name = Objects.toString(file.getFileName(), "");
        if (PackedFile.zipped(file) || name.chars().allMatch(c -> c < 0x80 && c != '?')) {
            return name;
        }
        String raw = file.toUri().getRawPath().replaceFirst("/$", "");
        return URLDecoder.decode(raw.substring(raw.lastIndexOf('/') + 1).replace("+", "%2B"), Charsets.UNSAID);
    }

    /// The other way, in UTF-8.
    static Path resolve(Path folder, String relative) {
        String octets = HexFormat.of().withPrefix("%").formatHex(relative.getBytes(StandardCharsets.UTF_8));
        return Path.of(URI.create(folder.toUri().toString().replaceFirst("/?$", "/") + octets.replace("%2f", "/")));
    }

    static String withoutEnding(String name) {
        return ENDING.matcher(name).replaceFirst("");
    }

    /// The levels of a folder below another, from parts of file names in modified UTF-7 or as they are.
    static List<String> below(List<String> parent, String... names) {
        return Stream.concat(
                        parent.stream(),
                        Stream.of(names).filter(name -> !name.isEmpty()).map(FileNames::level))
                .toList();
    }

    private static String level(String name) {
        String decoded;
        try {
            decoded = MailboxNames.decode(name);
        } catch (IllegalArgumentException _) {
            decoded = name;
        }
        return ESCAPED.matcher(decoded)
                .replaceAll(
                        found -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(found.group(1), 16))));
    }

    /// `A/B` is `A.B`.
    static String inMaildir(String folder) {
        return MailboxNames.encode(escaped(IN_MAILDIR, folder)).replace('/', '.');
    }

    /// `A/B` is `A.sbd/B`, as Thunderbird has it.
    static String inMbox(String folder) {
        return Stream.of(folder.split("/"))
                .map(level -> escaped(IN_MBOX, level))
                .collect(Collectors.joining(".sbd/"));
    }

    /// A path whose names are all short enough, and still differ.
    static String shortened(String path) {
        return Stream.of(path.split("\\.sbd/"))
                .map(name -> name.getBytes(StandardCharsets.UTF_8).length <= BYTES_MAX
                        ? name
                        : name.substring(0, name.offsetByCodePoints(0, 50)).replace('&', '_') + "-"
                                + DigestUtils.sha256Hex(name).substring(0, 16))
                .collect(Collectors.joining(".sbd/"));
    }

    private static String escaped(Pattern special, String name) {
        return special.matcher(name)
                .replaceAll(found -> "\\\\" + Integer.toHexString(found.group().charAt(0)));
    }
}
