package org.posthouse.calendars.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.mangstadt.vinnie.io.VObjectPropertyValues;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.fortuna.ical4j.model.Recur;

/// VTIMEZONEs for IANA and Windows names, from ical4j's copy of the database.
public final class TimeZones {
    /// Earlier rules are left out: they would be most of an event's text.
    private static final String SINCE = "20100101";

    private TimeZones() {}

    public static Optional<VComponent> of(String name) {
        Optional<String> iana = EventTimes.ianaName(name);
        if (iana.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = Recur.class.getResourceAsStream("/zoneinfo/" + iana.get() + ".ics")) {
            return in == null ? Optional.empty() : Optional.of(recent(name, new String(in.readAllBytes(), UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static VComponent recent(String name, String text) {
        List<VComponent> all = new ArrayList<>(
                CalendarItems.parse(text).children("VTIMEZONE").getFirst().components());
        all.sort(Comparator.comparing(TimeZones::lastOnset));
        int over = (int) all.stream()
                .filter(each -> lastOnset(each).compareTo(SINCE) < 0)
                .count();
        boolean covered = all.stream()
                .skip(over)
                .anyMatch(each -> each.value("DTSTART").orElseThrow().compareTo(SINCE) < 0);
        VComponent zone = new VComponent("VTIMEZONE");
        zone.properties().add(new VProperty("TZID", VObjectPropertyValues.escape(name)));
        zone.components().addAll(all.subList(covered ? over : Math.max(0, over - 1), all.size()));
        return zone;
    }

    private static String lastOnset(VComponent observance) {
        return observance
                .value("RRULE")
                .map(rule -> EventTimes.ruleParts(rule).getOrDefault("UNTIL", "9999"))
                .orElseGet(() -> Stream.concat(observance.all("DTSTART").stream(), observance.all("RDATE").stream())
                        .map(VProperty::value)
                        .max(Comparator.naturalOrder())
                        .orElseThrow());
    }

    /// Adds the zones that a calendar names but does not define.
    public static void complete(VComponent calendar) {
        Set<String> defined = new HashSet<>();
        calendar.children("VTIMEZONE").forEach(zone -> zone.first("TZID")
                .ifPresent(id -> defined.add(id.text().strip())));
        CalendarItems.parts(calendar).stream()
                .flatMap(part -> part.properties().stream())
                .flatMap(property -> property.parameter("TZID").stream())
                .filter(defined::add)
                .flatMap(name -> of(name).stream())
                .forEach(calendar.components()::addFirst);
    }
}
