package org.posthouse.calendars.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.posthouse.calendars.ItemSource;

/// Collects when somebody is busy in a range (RFC 4791, 7.10).
public final class FreeBusy {
    private static final int STEPS_PER_PERIOD = 10; // each stays in memory

    private final TimeRange range;
    private final Predicate<String> isOwnAddress;
    private final SortedMap<String, List<TimeRange>> periods = new TreeMap<>();

    public FreeBusy(TimeRange range, Predicate<String> isOwnAddress) {
        this.range = range;
        this.isOwnAddress = isOwnAddress;
    }

    /// The events of a calendar that have a wanted name.
    ///
    /// @param zone for floating times
    public void addAll(
            ItemSource calendar, Predicate<String> wanted, WorkBudget budget, Function<LocalDateTime, Instant> zone) {
        calendar.list(range).forEach((name, summary) -> {
            if (summary.component().equals("VEVENT") && wanted.test(name)) {
                calendar.item(name)
                        .map(item -> CalendarItems.parseForTimes(item.text()))
                        .ifPresent(event -> add(event, new EventTimes(event, budget.forItem(), zone)));
            }
        });
    }

    /// All periods, tentative ones too, by their start.
    public NavigableMap<Instant, TimeRange> merged() {
        List<TimeRange> all = new ArrayList<>();
        periods.values().forEach(all::addAll);
        NavigableMap<Instant, TimeRange> byStart = new TreeMap<>();
        merged(all).forEach(each -> byStart.put(each.start(), each));
        return byStart;
    }

    public void add(VComponent calendar, EventTimes times) {
        boolean _ = new Occurrences(calendar, times).forEach(range, this::blocks, each -> {
            times.budget()
                    .spend(STEPS_PER_PERIOD + each.component().properties().size() / 100);
            TimeRange busy = new TimeRange(
                    range.clamp(each.start().instant()), range.clamp(each.end().instant()));
            if (busy.end().isAfter(busy.start())) {
                String type = each.component().has("STATUS", "TENTATIVE") ? "BUSY-TENTATIVE" : "BUSY";
                periods.computeIfAbsent(type, _ -> new ArrayList<>()).add(busy);
            }
            return true;
        });
    }

    public boolean blocks(VComponent event) {
        return event.name().equals("VEVENT")
                && !event.has("TRANSP", "TRANSPARENT")
                && !event.has("STATUS", "CANCELLED")
                && event.all("ATTENDEE").stream()
                        .filter(each -> each.parameter("PARTSTAT")
                                .filter("DECLINED"::equalsIgnoreCase)
                                .isPresent())
                        .noneMatch(
                                each -> isOwnAddress.test(each.value().strip().replaceFirst("(?i)^mailto:", "")));
    }

    /// A calendar with one VFREEBUSY, which tells only times.
    public String text(Instant now) {
        List<VProperty> lines = new ArrayList<>(List.of(
                new VProperty(
                        "UID",
                        UUID.nameUUIDFromBytes((now + " " + range + " " + periods).getBytes(UTF_8))
                                .toString()),
                new VProperty("DTSTAMP", EventTimes.utc(now)),
                new VProperty("DTSTART", EventTimes.utc(range.start())),
                new VProperty("DTEND", EventTimes.utc(range.end()))));
        periods.forEach((type, all) -> merged(all)
                .forEach(each -> lines.add(new VProperty(
                        "FREEBUSY",
                        Map.of("FBTYPE", type),
                        EventTimes.utc(each.start()) + "/" + EventTimes.utc(each.end())))));
        List<VProperty> head =
                List.of(new VProperty("VERSION", "2.0"), new VProperty("PRODID", "-//Posthouse//Calendar//EN"));
        return new VComponent("VCALENDAR", head, List.of(new VComponent("VFREEBUSY", lines, List.of()))).text();
    }

    private static List<TimeRange> merged(List<TimeRange> all) {
        all.sort(Comparator.comparing(TimeRange::start));
        List<TimeRange> merged = new ArrayList<>();
        for (TimeRange each : all) {
            boolean touches =
                    !merged.isEmpty() && !each.start().isAfter(merged.getLast().end());
            merged.add(touches ? merged.removeLast().union(each) : each);
        }
        return merged;
    }
}
