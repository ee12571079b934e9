package org.posthouse.mail;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Corrects the header faults for which large receivers reject a submitted message (RFC 6409 section 8). Valid fields
/// keep their bytes and their order. All texts are octet strings.
///
/// @param received replaces an unreadable date
/// @param id with `hostName`, replaces an unusable Message-ID
public record HeaderRepair(OffsetDateTime received, String id, String hostName) {
    private static final List<String> ADDRESS_LISTS = List.of("from", "sender", "reply-to", "to", "cc");

    /// The other fields that may occur only once (RFC 5322 section 3.6).
    private static final List<String> SINGLE =
            List.of("date", "message-id", "subject", "in-reply-to", "references", "mime-version");

    /// The syntax of a longer value is not checked.
    private static final int CHECKED_BYTES_MAX = 8 << 10;

    private static final String WORD = "[^\\x00-\\x20()<>\\[\\]:;@\\\\,\"]++";
    private static final String ADDRESS = WORD + "@(?:" + WORD + "|\\[[\\w:.]++])";
    private static final Pattern MAILBOX = Pattern.compile(ADDRESS + "|(?:" + WORD + "\\s*+)*+<" + ADDRESS + ">");
    private static final Pattern QUOTED_OR_COMMENT =
            Pattern.compile("(?s)(\"(?:[^\"\\\\]|\\\\.)*+\")|\\((?:[^()\\\\]|\\\\.|\\([^()]*+\\))*+\\)");
    private static final String ID_PART = "[^\\x00-\\x20<>@]{1,400}";
    private static final Pattern ID = Pattern.compile("<" + ID_PART + "@" + ID_PART + ">");
    private static final Pattern DATE = Pattern.compile("(?i)((mon|tue|wed|thu|fri|sat|sun),\\s*)?\\d\\d?\\s+"
            + "(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\\s+\\d{4}\\s+\\d\\d:\\d\\d(:\\d\\d)?\\s+"
            + "([+-]\\d{4}|ut|gmt|[ecmp][sd]t)");

    /// @param block a whole header, with its empty line
    public byte[] apply(byte[] block) {
        Headers header = Headers.of(block);
        Map<String, List<String>> values = new HashMap<>();
        for (int field = 0; field < header.size(); field++) {
            String name = header.name(field).toLowerCase(Locale.ROOT);
            if (ADDRESS_LISTS.contains(name) || SINGLE.contains(name)) {
                String whole = Octets.of(block, header.start(field), header.end(field));
                values.computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(whole.substring(
                                whole.indexOf(':') + 1, whole.length() - (whole.endsWith("\r\n") ? 2 : 1)));
            }
        }
        StringBuilder text = new StringBuilder();
        Set<String> written = new HashSet<>();
        int end = 0;
        for (int field = 0; field < header.size(); field++) {
            String name = header.name(field);
            String lower = name.toLowerCase(Locale.ROOT);
            end = header.end(field);
            if (!values.containsKey(lower)) {
                text.append(Octets.of(block, header.start(field), end));
            } else if (written.add(lower)) {
                value(lower, values.get(lower)).ifPresent(value -> text.append(name + ":" + value + "\r\n"));
            }
        }
        return Octets.bytes(text + Octets.of(block, end, block.length));
    }

    /// One value for all fields of a name; empty to drop them.
    private Optional<String> value(String name, List<String> all) {
        List<String> filled = all.stream().filter(value -> !value.isBlank()).toList();
        if (ADDRESS_LISTS.contains(name)) {
            String merged = filled.size() == 1
                    ? filled.getFirst()
                    : " " + filled.stream().map(String::strip).distinct().collect(Collectors.joining(",\r\n "));
            return filled.isEmpty() ? Optional.empty() : Optional.of(addresses(name, merged));
        }
        String first = (filled.isEmpty() ? all : filled).getFirst();
        return Optional.of(
                switch (name) {
                    case "date" -> date(first);
                    case "message-id" -> messageId(first);
                    default -> first;
                });
    }

    /// Without comments, and with a letter for each quoted string.
    private static String outline(String value) {
        return value.length() > CHECKED_BYTES_MAX
                ? ""
                : QUOTED_OR_COMMENT
                        .matcher(value)
                        .replaceAll(found -> found.group(1) == null ? " " : "q")
                        .strip();
    }

    private static String unfolded(String value) {
        return value.replace("\r\n", "").replace('\r', ' ').strip();
    }

    private String date(String value) {
        Optional<MailDate> read = MailDate.ofHeader(unfolded(value));
        if (read.isPresent() && DATE.matcher(outline(value)).matches()) {
            return value;
        }
        OffsetDateTime time = read.filter(date -> Math.abs(date.zoneMinutes()) * 60 <= ZoneOffset.MAX.getTotalSeconds())
                .map(date -> Instant.ofEpochSecond(date.seconds())
                        .atOffset(ZoneOffset.ofTotalSeconds(date.zoneMinutes() * 60)))
                .orElse(received);
        return NewField.date("Date", time).value();
    }

    /// Keeps what it can of the client's ID, by which its replies are recognised.
    private String messageId(String value) {
        if (ID.matcher(outline(value)).matches()) {
            return value;
        }
        String bare = value.replaceAll("[<>]", "").strip();
        String bracketed = "<" + bare + (bare.contains("@") ? "" : "@" + hostName) + ">";
        return " " + (ID.matcher(bracketed).matches() ? bracketed : "<" + id + "@" + hostName + ">");
    }

    /// A list with a group or an incomplete address stays as it is.
    private static String addresses(String name, String value) {
        if (value.length() > CHECKED_BYTES_MAX
                || Stream.of(outline(value).split(",", -1)).map(String::strip).allMatch(MAILBOX.asMatchPredicate())) {
            return value;
        }
        List<NewField.Person> people = new ArrayList<>();
        for (Address each : Address.list(unfolded(value))) {
            String address = each.mailbox() + "@" + each.host();
            if (each.groupMark()
                    || each.host().equals(AddressReader.NO_HOST)
                    || each.mailbox().equals(AddressReader.NO_MAILBOX)
                    || !Octets.ascii(address)) {
                return value;
            }
            people.add(new NewField.Person(each.name() == null ? "" : EncodedWords.decode(each.name()), address));
        }
        try {
            return people.isEmpty()
                    ? value
                    : NewField.addresses(name, List.of(new NewField.Group("", people)))
                            .value();
        } catch (IllegalArgumentException _) {
            return value; // an address that is too long or has control characters
        }
    }
}
