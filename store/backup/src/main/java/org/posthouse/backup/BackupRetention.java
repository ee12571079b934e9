package org.posthouse.backup;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Which restore points are kept: all within a day of the newest, and the last of each of so many days, weeks, months
/// and years (UTC). Only periods that have a point count, so nothing expires while backups fail.
public record BackupRetention(int days, int weeks, int months, int years) {
    /// Unless an operator says otherwise.
    public static final String USUAL = "7d 4w 12m";

    private static final Pattern TERM =
            Pattern.compile("(\\d{1,4}) ?(d(?:ays?)?|w(?:eeks?)?|m(?:onths?)?|y(?:ears?)?)[\\s,]*");

    /// @throws IllegalArgumentException if it is not like [#USUAL]
    public static BackupRetention parse(String text) {
        Matcher terms = TERM.matcher(text.strip().toLowerCase(Locale.ROOT));
        int[] counts = new int[4];
        terms.results()
                .forEach(term -> counts["dwmy".indexOf(term.group(2).charAt(0))] += Integer.parseInt(term.group(1)));
        if (!terms.replaceAll("").isEmpty() || Arrays.stream(counts).sum() == 0) {
            throw new IllegalArgumentException("'" + text + "' is not a valid retention; example: '" + USUAL + " 5y'");
        }
        return new BackupRetention(counts[0], counts[1], counts[2], counts[3]);
    }

    /// Whether this keeps every restore point that the other keeps.
    public boolean covers(BackupRetention other) {
        return days >= other.days && weeks >= other.weeks && months >= other.months && years >= other.years;
    }

    /// How long a point can stay, while others follow at an interval.
    Duration longest(Duration every) {
        int[] counts = {1, days, weeks, months, years};
        int[] periodDays = {1, 1, 7, 31, 366};
        long millis = 0;
        for (int i = 0; i < counts.length; i++) {
            millis = Math.max(
                    millis, counts[i] * Math.max(Duration.ofDays(periodDays[i]).toMillis(), every.toMillis()));
        }
        return Duration.ofMillis(millis);
    }

    Set<String> kept(NavigableSet<String> ids) {
        Set<String> kept = new TreeSet<>(
                ids.tailSet(Point.TIME.format(Point.time(ids.last()).minus(Duration.ofDays(1))), false));
        kept.addAll(lastOfEach(ids, days, day -> day));
        kept.addAll(lastOfEach(ids, weeks, day -> day.with(DayOfWeek.MONDAY)));
        kept.addAll(lastOfEach(ids, months, day -> day.withDayOfMonth(1)));
        kept.addAll(lastOfEach(ids, years, day -> day.withDayOfYear(1)));
        return kept;
    }

    private static List<String> lastOfEach(NavigableSet<String> ids, int count, UnaryOperator<LocalDate> period) {
        TreeMap<LocalDate, String> last = new TreeMap<>();
        ids.forEach(id -> last.put(period.apply(LocalDate.ofInstant(Point.time(id), ZoneOffset.UTC)), id));
        return last.descendingMap().values().stream().limit(count).toList();
    }
}
