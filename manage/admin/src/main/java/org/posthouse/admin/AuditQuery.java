package org.posthouse.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.formats.JsonMappers;
import org.posthouse.mail.WholeAddress;

/// Which entries of the audit log are wanted. Texts match in any case, a [WholeAddress] only whole,
/// and `""` matches all.
///
/// @param who a part of [AuditEntry#who], or the client's address
/// @param text a part of the command or of a change
/// @param since and `until`: milliseconds since 1970, 0 for no limit
/// @param about and `heldSince`: if not empty, only entries that [AuditEntry#concerning] these leaves
public record AuditQuery(
        String who,
        String text,
        long since,
        long until,
        int max,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> about,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> heldSince) {
    /// Of one answer.
    public static final int ENTRIES_MAX = 10_000;

    private static final int CHARS_MAX = 8 << 20;

    /// @param entries newest first
    /// @param more whether older ones match too
    public record Found(List<AuditEntry> entries, boolean more) {}

    /// A line of the log, parsed only if it is shown or searched. Its fields can be found as text, because a quote
    /// within a value is escaped.
    ///
    /// @param action the same in all parts of one
    private record Part(String line, String time, List<String> action, long order) {
        static Part of(String line, long order) {
            List<String> action = List.of(
                    between(line, "{\"id\":\"", "\",\"time\":"),
                    between(line, ",\"who\":\"", "\",\"from\":"),
                    between(line, ",\"what\":\"", "\",\"outcome\":"));
            return new Part(line, between(line, ",\"time\":\"", "\",\"who\":"), action, order);
        }

        private static String between(String line, String opening, String closing) {
            int start = line.indexOf(opening);
            int end = start < 0 ? -1 : line.indexOf(closing, start + opening.length());
            return end < 0 ? "" : line.substring(start + opening.length(), end);
        }
    }

    private static final Comparator<Part> OLDEST_FIRST =
            Comparator.comparing(Part::time).thenComparingLong(Part::order);

    public AuditQuery {
        if (max < 1 || max > ENTRIES_MAX) {
            throw new IllegalArgumentException("1 to " + ENTRIES_MAX + " entries can be shown at once");
        }
        about = about == null ? List.of() : about;
        heldSince = heldSince == null ? Map.of() : heldSince;
        who = who.strip().toLowerCase(Locale.ROOT);
        text = text.strip().toLowerCase(Locale.ROOT);
    }

    public AuditQuery(String who, String text, long since, long until, int max) {
        this(who, text, since, until, max, List.of(), Map.of());
    }

    /// Reads back day by day until it has enough.
    ///
    /// @param changesMax of each entry, at least 1; all are searched
    Found run(AuditFiles files, int changesMax) throws IOException {
        String first = AuditEntry.time(since);
        String last = until == 0 ? "9999-12-31" : AuditEntry.time(until);
        PriorityQueue<Part> newest = new PriorityQueue<>(OLDEST_FIRST);
        Set<List<String>> actions = new HashSet<>();
        long chars = 0;
        long order = 0;
        boolean cut = false;
        String day = "";
        for (String name : files.lengths().tailMap(AuditFiles.day(first), true).descendingKeySet()) {
            if (AuditFiles.shelf(name).equals(AuditFiles.LOGINS)) {
                continue;
            }
            if (!AuditFiles.day(name).equals(day) && (cut || actions.size() > max)) {
                break;
            }
            day = AuditFiles.day(name);
            byte[] segment = day.compareTo(last) > 0 ? new byte[0] : files.read(name, 0);
            List<String> lines = List.of(new String(segment, StandardCharsets.UTF_8).split("\n", -1));
            for (String line : lines.subList(0, lines.size() - 1)) { // without the half line that a crash left
                Part part = Part.of(shortened(line, changesMax), order++);
                if (part.time().compareTo(first) >= 0
                        && part.time().compareTo(last) < 0
                        && AuditLines.intact(line)
                        && matches(text.isEmpty() && about.isEmpty() ? part.line() : line)) {
                    newest.add(part);
                    if (actions.size() <= max) {
                        actions.add(part.action());
                    }
                    chars += part.line().length();
                }
                while (chars > CHARS_MAX) {
                    chars -= newest.remove().line().length();
                    cut = true;
                }
            }
        }
        List<AuditEntry> joined = joined(newest, changesMax);
        return new Found(joined.stream().limit(max).toList(), cut || joined.size() > max);
    }

    /// An import writes megabytes of changes, which are the last field.
    private static String shortened(String line, int changesMax) {
        int end = 0;
        for (int i = 0; i < changesMax && end >= 0; i++) {
            end = line.indexOf(",{\"item\":", end + 1);
        }
        return end < 0 ? line : line.substring(0, end) + "]}";
    }

    /// The newest, and one more than is wanted.
    private List<AuditEntry> joined(Collection<Part> parts, int changesMax) {
        Map<List<String>, List<Part>> actions = parts.stream()
                .sorted(OLDEST_FIRST)
                .collect(Collectors.groupingBy(Part::action, LinkedHashMap::new, Collectors.toList()));
        return List.copyOf(actions.values()).reversed().stream()
                .map(action -> action.stream()
                        .flatMap(part -> parse(part.line()).stream())
                        .toList())
                .filter(action -> !action.isEmpty())
                .limit(max + 1L)
                .map(action -> join(action, changesMax))
                .toList();
    }

    /// Nodes' clocks differ, so the start may not be the first part.
    private static AuditEntry join(List<AuditEntry> parts, int changesMax) {
        return parts.reversed().stream()
                .filter(part -> !part.outcome().equals(AuditEntry.STARTED))
                .findFirst()
                .orElse(parts.getLast())
                .with(
                        parts.getFirst().time(),
                        parts.stream()
                                .flatMap(part -> part.changes().stream())
                                .distinct()
                                .limit(changesMax)
                                .toList());
    }

    /// Empty if it is damaged.
    private static Optional<AuditEntry> parse(String line) {
        try {
            return Optional.of(JsonMappers.DATA.readValue(line, AuditEntry.class));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private boolean matches(String line) {
        return (who.isEmpty() && text.isEmpty() && about.isEmpty())
                || parse(line)
                        .flatMap(entry -> about.isEmpty() ? Optional.of(entry) : entry.concerning(about, heldSince))
                        .filter(this::matches)
                        .isPresent();
    }

    private boolean matches(AuditEntry entry) {
        Stream<String> changes =
                entry.changes().stream().flatMap(change -> Stream.of(change.item(), change.before(), change.after()));
        return (WholeAddress.search(who).test(entry.who()) || entry.from().equals(who))
                && Stream.concat(Stream.of(entry.what()), changes).anyMatch(WholeAddress.search(text));
    }
}
