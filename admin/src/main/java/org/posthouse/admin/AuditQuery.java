package org.posthouse.admin;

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

/// Which entries of the audit log are wanted. Texts match in any case, and `""` matches all.
///
/// @param who a part of [AuditEntry#who], or the client's address
/// @param text a part of the command or of a change
/// @param since and `until`: milliseconds since 1970, 0 for no limit
public record AuditQuery(String who, String text, long since, long until, int max) {
    /// Of one answer.
    public static final int ENTRIES_MAX = 10_000;

    private static final int CHARS_MAX = 8 << 20;

    /// @param entries newest first
    /// @param more whether older ones match too
    public record Found(List<AuditEntry> entries, boolean more) {}

    private record Part(AuditEntry entry, int chars, long order) {}

    private static final Comparator<Part> OLDEST_FIRST =
            Comparator.comparing((Part part) -> part.entry().time()).thenComparingLong(Part::order);

    public AuditQuery {
        if (max < 1 || max > ENTRIES_MAX) {
            throw new IllegalArgumentException("1 to " + ENTRIES_MAX + " entries can be shown at once");
        }
        who = who.strip().toLowerCase(Locale.ROOT);
        text = text.strip().toLowerCase(Locale.ROOT);
    }

    /// Reads back day by day until it has enough.
    Found run(AuditFiles files) throws IOException {
        String first = AuditEntry.time(since);
        String last = until == 0 ? "9999-12-31" : AuditEntry.time(until);
        PriorityQueue<Part> newest = new PriorityQueue<>(OLDEST_FIRST);
        Set<String> actions = new HashSet<>();
        long chars = 0;
        long order = 0;
        boolean cut = false;
        String day = "";
        for (String name : files.lengths().tailMap(AuditFiles.day(first), true).descendingKeySet()) {
            if (!AuditFiles.day(name).equals(day) && (cut || actions.size() > max)) {
                break;
            }
            day = AuditFiles.day(name);
            for (String line : day.compareTo(last) > 0
                    ? List.<String>of()
                    : new String(files.read(name, 0), StandardCharsets.UTF_8)
                            .lines()
                            .toList()) {
                Optional<AuditEntry> entry = parse(line)
                        .filter(one ->
                                one.time().compareTo(first) >= 0 && one.time().compareTo(last) < 0 && matches(one));
                if (entry.isPresent()) {
                    newest.add(new Part(entry.get(), line.length(), order++));
                    if (actions.size() <= max) {
                        actions.add(entry.get().id());
                    }
                    chars += line.length();
                }
                while (chars > CHARS_MAX) {
                    chars -= newest.remove().chars();
                    cut = true;
                }
            }
        }
        List<AuditEntry> joined = joined(newest);
        return new Found(joined.stream().limit(max).toList(), cut || joined.size() > max);
    }

    private static List<AuditEntry> joined(Collection<Part> parts) {
        Map<List<String>, List<AuditEntry>> actions = parts.stream()
                .sorted(OLDEST_FIRST)
                .map(Part::entry)
                .collect(Collectors.groupingBy(
                        part -> List.of(part.id(), part.who(), part.what()), LinkedHashMap::new, Collectors.toList()));
        return actions.values().stream().map(AuditQuery::join).toList().reversed();
    }

    /// Nodes' clocks differ, so the start may not be the first part.
    private static AuditEntry join(List<AuditEntry> parts) {
        return parts.reversed().stream()
                .filter(part -> !part.outcome().equals(AuditEntry.STARTED))
                .findFirst()
                .orElse(parts.getLast())
                .with(
                        parts.getFirst().time(),
                        parts.stream()
                                .flatMap(part -> part.changes().stream())
                                .distinct()
                                .toList());
    }

    /// Empty for the half line that a crash left.
    private static Optional<AuditEntry> parse(String line) {
        try {
            return Optional.of(Table.JSON.readValue(line, AuditEntry.class));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private boolean matches(AuditEntry entry) {
        Stream<String> changes =
                entry.changes().stream().flatMap(change -> Stream.of(change.item(), change.before(), change.after()));
        return (entry.who().toLowerCase(Locale.ROOT).contains(who)
                        || entry.from().equals(who))
                && Stream.concat(Stream.of(entry.what()), changes)
                        .anyMatch(each -> each.toLowerCase(Locale.ROOT).contains(text));
    }
}
