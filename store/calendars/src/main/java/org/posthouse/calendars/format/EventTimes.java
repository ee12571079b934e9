package org.posthouse.calendars.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.fortuna.ical4j.model.Recur;
import net.fortuna.ical4j.model.TemporalAmountAdapter;

/// Reads the dates and times of one calendar. Zones that the JDK knows are taken from it, and others from their
/// VTIMEZONE. Malformed values cause a [RuntimeException].
public final class EventTimes {
    static final DateTimeFormatter DATE_TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss");
    public static final Function<LocalDateTime, Instant> UTC = local -> local.toInstant(ZoneOffset.UTC);

    private static final Pattern DATE_AND_TIME = Pattern.compile("\\d{8}T\\d{6}Z?");
    private static final int STEPS_PER_ZONE_RULE = 30;

    private static final Set<String> KNOWN_ZONES = ZoneId.getAvailableZoneIds();
    private static final Map<String, String> WINDOWS_ZONES = windowsZones();
    private static final int OBSERVANCES_MAX = 200;

    /// Rules with a few onsets in every year. Others could take any time to expand.
    private static final Pattern YEARLY = Pattern.compile("(?=.*FREQ=YEARLY)(?=.*BYMONTH=)(?:(?:FREQ=YEARLY|INTERVAL=1"
            + "|BYMONTH=\\d\\d?|BYDAY=-?[1-4]?[A-Z]{2}|BYMONTHDAY=[\\d,]{1,20}|WKST=[A-Z]{2}|UNTIL=\\w{8,16});?){2,7}");

    private final Map<String, VComponent> defined = new HashMap<>();
    private final Map<ZoneYear, NavigableMap<LocalDateTime, ZoneId>> offsets = new HashMap<>();
    private final WorkBudget budget;
    private final Function<LocalDateTime, Instant> readersZone;

    private record ZoneYear(String id, int year) {}

    public EventTimes(VComponent calendar, WorkBudget budget) {
        this(calendar, budget, UTC);
    }

    /// @param readersZone for dates, and for times without a zone
    public EventTimes(VComponent calendar, WorkBudget budget, Function<LocalDateTime, Instant> readersZone) {
        this.budget = budget;
        this.readersZone = readersZone;
        for (VComponent zone : calendar.children("VTIMEZONE")) {
            zone.first("TZID").ifPresent(id -> defined.putIfAbsent(id.text().strip(), zone));
        }
    }

    /// The zone of a calendar that has just one VTIMEZONE, as CalDAV names a reader's.
    ///
    /// @throws InvalidItemException if the text is anything else
    public static Function<LocalDateTime, Instant> zoneOf(String text, WorkBudget budget) {
        EventTimes times = new EventTimes(CalendarItems.parse(text), budget);
        if (times.defined.size() != 1) {
            throw InvalidItemException.malformed("expected exactly one VTIMEZONE");
        }
        return times.clock(times.defined.keySet().iterator().next());
    }

    /// Whether a VTIMEZONE of this name is never read.
    static boolean isKnownZone(String id) {
        return KNOWN_ZONES.contains(id);
    }

    public WorkBudget budget() {
        return budget;
    }

    /// @throws InvalidItemException if the value is no date or time
    public Moment moment(VProperty property) {
        String value = property.value().strip().toUpperCase(Locale.ROOT);
        try {
            if (!value.contains("T")) {
                return new Moment(
                        LocalDate.parse(value, DateTimeFormatter.BASIC_ISO_DATE).atStartOfDay(),
                        true,
                        true,
                        readersZone);
            }
            Optional<Function<LocalDateTime, Instant>> zone = value.endsWith("Z")
                    ? Optional.of(UTC)
                    : property.parameter("TZID").map(this::clock);
            return new Moment(local(value), false, zone.isEmpty(), zone.orElse(readersZone));
        } catch (DateTimeException _) {
            throw InvalidItemException.malformed(property.name() + " is not a valid date or time: " + value);
        }
    }

    /// A skipped time moves on by the gap, and a repeated one is the first (RFC 5545, 3.3.5).
    private Function<LocalDateTime, Instant> clock(String id) {
        return local ->
                zone(id, local).map(zone -> local.atZone(zone).toInstant()).orElseGet(() -> readersZone.apply(local));
    }

    /// Of a DURATION.
    public static TemporalAmount amount(String value) {
        return TemporalAmountAdapter.parse(value).getDuration();
    }

    public static String utc(Instant instant) {
        return DATE_TIME.format(instant.atOffset(ZoneOffset.UTC)) + "Z";
    }

    /// A `LocalDate`, a `ZonedDateTime`, or a `LocalDateTime` if it has no zone or an unknown one.
    public Temporal of(VProperty property) {
        String value = property.value().strip();
        if (!value.contains("T")) {
            return LocalDate.parse(value, DateTimeFormatter.BASIC_ISO_DATE);
        }
        LocalDateTime local = local(value);
        Optional<ZoneId> zone = value.endsWith("Z")
                ? Optional.of(ZoneOffset.UTC)
                : property.parameter("TZID").flatMap(id -> zone(id, local));
        return zone.isPresent() ? local.atZone(zone.get()) : local;
    }

    /// A trailing Z is ignored.
    public static LocalDateTime local(String value) {
        if (!DATE_AND_TIME.matcher(value).matches()) {
            throw new DateTimeException("not a date and time: " + value);
        }
        IntUnaryOperator two = at -> Integer.parseInt(value, at, at + 2, 10);
        int second = two.applyAsInt(13);
        return LocalDateTime.of(
                Integer.parseInt(value, 0, 4, 10),
                two.applyAsInt(4),
                two.applyAsInt(6),
                two.applyAsInt(9),
                two.applyAsInt(11),
                second == 60 ? 59 : second);
    }

    /// ical4j's table of Windows names is old, so it counts only where the sender has not defined the zone.
    private Optional<ZoneId> zone(String id, LocalDateTime at) {
        if (KNOWN_ZONES.contains(id)) {
            return Optional.of(ZoneId.of(id));
        }
        return Optional.ofNullable(defined.get(id))
                .map(zone -> offsets.computeIfAbsent(new ZoneYear(id, at.getYear()), key -> offsets(zone, key.year))
                        .floorEntry(at))
                .map(Map.Entry::getValue)
                .or(() -> ianaName(id).map(ZoneId::of));
    }

    /// Of a zone that has such a name already, or one of Windows.
    static Optional<String> ianaName(String id) {
        return Optional.ofNullable(KNOWN_ZONES.contains(id) ? id : WINDOWS_ZONES.get(id))
                .filter(KNOWN_ZONES::contains);
    }

    /// By the time from which they hold, complete for one year (RFC 5545, 3.6.5); none if the zone is malformed.
    private NavigableMap<LocalDateTime, ZoneId> offsets(VComponent zone, int year) {
        NavigableMap<LocalDateTime, ZoneId> found = new TreeMap<>();
        for (VComponent observance : zone.components()) {
            Optional<String> rule = observance.value("RRULE");
            if (zone.components().size() > OBSERVANCES_MAX
                    || !rule.map(YEARLY.asMatchPredicate()::test).orElse(true)) {
                return new TreeMap<>();
            }
            try {
                ZoneOffset to = ZoneOffset.of(observance.value("TZOFFSETTO").orElseThrow());
                ZoneOffset from =
                        observance.value("TZOFFSETFROM").map(ZoneOffset::of).orElse(to);
                int gap = Math.max(0, to.getTotalSeconds() - from.getTotalSeconds());
                List<LocalDateTime> onsets = onsets(observance, rule, LocalDateTime.of(year, 12, 31, 23, 59));
                budget.spend(onsets.size()
                        + (long) observance.properties().size()
                        + (rule.isPresent() ? STEPS_PER_ZONE_RULE : 0));
                onsets.forEach(onset -> found.put(onset.plusSeconds(gap), to));
            } catch (DateTimeException | NoSuchElementException | IllegalArgumentException _) {
                return new TreeMap<>();
            }
        }
        return found;
    }

    /// Of a rule only the last three years: Outlook's begin in 1601.
    private static List<LocalDateTime> onsets(VComponent observance, Optional<String> rule, LocalDateTime at) {
        LocalDateTime first = local(observance.value("DTSTART").orElseThrow());
        List<LocalDateTime> onsets = new ArrayList<>(List.of(first));
        observance.all("RDATE").stream()
                .flatMap(dates -> Stream.of(dates.value().strip().split(",")))
                .forEach(date -> onsets.add(local(date)));
        if (rule.isPresent()) {
            LocalDateTime last = Optional.ofNullable(ruleParts(rule.get()).get("UNTIL"))
                    .map(until -> date(until).plusDays(1).atStartOfDay())
                    .filter(at::isAfter)
                    .orElse(at);
            LocalDateTime seed = first.withYear(Math.max(first.getYear(), last.getYear() - 2));
            onsets.addAll(new Recur<LocalDateTime>(rule.get().replaceAll(";UNTIL=\\w+|UNTIL=\\w+;", ""))
                    .getDates(seed, seed, last));
        }
        return onsets;
    }

    public static Map<String, String> ruleParts(String rule) {
        Map<String, String> parts = new HashMap<>();
        Stream.of(rule.split(";"))
                .map(part -> part.split("=", 2))
                .filter(part -> part.length == 2)
                .forEach(part -> parts.put(part[0], part[1]));
        return parts;
    }

    /// Of a date, or of a date and time.
    public static LocalDate date(String value) {
        return LocalDate.parse(value.substring(0, "yyyymmdd".length()), DateTimeFormatter.BASIC_ISO_DATE);
    }

    /// Where that table's zone has other rules than Windows' today.
    private static String corrected(String name, String listed) {
        return switch (name) {
            case "UTC-11" -> "Etc/GMT+11";
            case "Samoa" -> "Pacific/Apia";
            case "Pacific" -> "America/Los_Angeles";
            case "Mountain (Mexico)" -> "America/Mazatlan";
            case "Central America" -> "America/Guatemala";
            case "Central" -> "America/Chicago";
            case "US Eastern" -> "America/Indiana/Indianapolis";
            case "Greenland" -> "America/Nuuk";
            case "Morocco" -> "Africa/Casablanca";
            case "Central Asia" -> "Asia/Bishkek";
            case "Bangladesh" -> "Asia/Dhaka";
            case "UTC+12" -> "Etc/GMT-12";
            default -> listed;
        };
    }

    /// Its lines are `id;description=zone`.
    private static Map<String, String> windowsZones() {
        try (InputStream in = Recur.class.getResourceAsStream("/net/fortuna/ical4j/transform/compliance/msTimezones")) {
            Map<String, String> zones = new HashMap<>();
            new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .map(line -> line.strip().split("[;=]"))
                    .filter(line -> line.length == 3)
                    .forEach(line -> {
                        String zone = corrected(line[0].replace(" Standard Time", ""), line[2]);
                        zones.put(line[0], zone);
                        zones.put(line[1], zone);
                    });
            return zones;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
