package org.posthouse.migration.files;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.posthouse.mail.EncodedWords;
import org.posthouse.mail.Flags;
import org.posthouse.migration.GmailLabels;

/// The header fields in which mutt, Dovecot, Thunderbird and Google Takeout keep the state of one message of an mbox.
final class StatusHeaders {
    private static final String LABELS = "x-gmail-labels";
    private static final String THREAD = "x-gm-thrid";
    private static final Set<String> NAMES = Set.of(
            "status",
            "x-status",
            "x-keywords",
            "x-uid",
            "x-imap",
            "x-imapbase",
            "content-length",
            "x-mozilla-status",
            "x-mozilla-status2",
            "x-mozilla-keys");
    private static final Set<String> STATE_LABELS = Set.of("Opened", "Unread", "Starred");
    /// In the order of the bits of [Flags].
    private static final String LETTERS = "RAFDT";

    private static final int VALUE_CHARS_MAX = 32 << 10;
    /// Thunderbird's lowest bits are ours: read, replied, marked.
    private static final int MOZILLA_SAME = Flags.SEEN | Flags.ANSWERED | Flags.FLAGGED;
    private static final int MOZILLA_EXPUNGED = 0x8;
    private static final int MOZILLA_FORWARDED = 0x1000;
    private static final int MOZILLA_IMAP_DELETED = 0x200000;

    private final Map<String, StringBuilder> values = new HashMap<>();
    private String field = "";
    private StringBuilder value = new StringBuilder();

    /// Takes the header's next line, and says whether it belongs to the mbox and not to the message.
    boolean take(String line, boolean atLineStart) {
        int from = 0;
        if (atLineStart && !line.startsWith(" ") && !line.startsWith("\t")) {
            from = line.indexOf(':') + 1;
            field = line.substring(0, Math.max(0, from - 1)).toLowerCase(Locale.ROOT);
            value = new StringBuilder();
            if (NAMES.contains(field) || field.equals(LABELS) || field.equals(THREAD)) {
                values.putIfAbsent(field, value);
            }
        }
        if (value.length() < VALUE_CHARS_MAX) {
            value.append(OctetLines.chomp(line.substring(from)));
        }
        return NAMES.contains(field);
    }

    /// For a message that stays in its folder, whatever Gmail labels it has.
    Flags flags() {
        if (!values.containsKey(LABELS) || values.containsKey("status")) {
            return flagsWithoutLabels();
        }
        List<String> labels = labels();
        return flagsWithoutLabels()
                .plus(new Flags(
                        (labels.contains("Unread") ? 0 : Flags.SEEN) | (labels.contains("Starred") ? Flags.FLAGGED : 0),
                        labels.stream()
                                .filter(label -> !STATE_LABELS.contains(label))
                                .toList()));
    }

    List<String> labels() {
        return GmailLabels.split(EncodedWords.decode(value(LABELS)));
    }

    boolean hasGmailFields() {
        return values.containsKey(LABELS) || values.containsKey(THREAD);
    }

    Flags flagsWithoutLabels() {
        int mozilla = hex("x-mozilla-status");
        int bits =
                (mozilla & MOZILLA_SAME) | ((hex("x-mozilla-status2") & MOZILLA_IMAP_DELETED) == 0 ? 0 : Flags.DELETED);
        String letters = value("status", "[RO ]+") + value("x-status", "[A-Z$ ]{1,5}");
        for (int i = 0; i < LETTERS.length(); i++) {
            bits |= letters.indexOf(LETTERS.charAt(i)) < 0 ? 0 : 1 << i;
        }
        List<String> keywords =
                new ArrayList<>(List.of(EncodedWords.decode(value("x-keywords") + " " + value("x-mozilla-keys"))
                        .split("[\\s,]+")));
        if ((mozilla & MOZILLA_FORWARDED) != 0) {
            keywords.add("$Forwarded");
        }
        keywords.removeIf(String::isEmpty);
        return new Flags(bits, keywords);
    }

    /// Deleted or moved in Thunderbird, and only there until the folder is compacted.
    boolean expunged() {
        return (hex("x-mozilla-status") & MOZILLA_EXPUNGED) != 0;
    }

    /// Whether a first message is only the "folder internal data" of Dovecot or UW-IMAP.
    boolean internal() {
        return !value("x-imap", "\\d+ +\\d+.*").isEmpty();
    }

    /// 0 if none is given.
    int contentLength() {
        return Integer.parseInt("0" + value("content-length", "\\d{1,9}"));
    }

    /// The fields for an export.
    static String of(Flags flags) {
        StringBuilder letters = new StringBuilder();
        for (int i = 1; i < LETTERS.length(); i++) {
            letters.append(flags.has(1 << i) ? LETTERS.substring(i, i + 1) : "");
        }
        return "Status: " + (flags.has(Flags.SEEN) ? "RO" : "O") + "\n"
                + (letters.isEmpty() ? "" : "X-Status: " + letters + "\n")
                + (flags.keywords().isEmpty() ? "" : "X-Keywords: " + String.join(" ", flags.keywords()) + "\n");
    }

    private int hex(String name) {
        return HexFormat.fromHexDigits(value(name, "\\p{XDigit}{1,8}"));
    }

    private String value(String name, String shape) {
        return values.containsKey(name) && value(name).matches(shape) ? value(name) : "";
    }

    private String value(String name) {
        return Objects.toString(values.get(name), "").strip();
    }
}
