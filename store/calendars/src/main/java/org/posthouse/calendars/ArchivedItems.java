package org.posthouse.calendars;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.calendars.format.CalendarItems;
import org.posthouse.calendars.format.InvalidItemException;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.calendars.format.VProperty;

/// Turns somebody else's calendar into an archive. The items themselves say so, since clients ring and match meetings
/// on their own, and since an export must stay an archive too.
final class ArchivedItems {
    private static final String CALDAV = "urn:ietf:params:xml:ns:caldav";
    private static final List<String> DEFAULT_ALARMS =
            List.of("default-alarm-vevent-datetime", "default-alarm-vevent-date");
    private static final List<String> BUSY = List.of("TRANSP", "X-MICROSOFT-CDO-BUSYSTATUS");

    private ArchivedItems() {}

    /// Returns the settings with no default reminders, which Apple's clients would add to each event.
    static CollectionSettings of(CollectionSettings settings) {
        SortedMap<String, String> properties = new TreeMap<>(settings.properties());
        DEFAULT_ALARMS.forEach(
                name -> properties.put("{" + CALDAV + "}" + name, "<" + name + " xmlns=\"" + CALDAV + "\"/>"));
        return new CollectionSettings(settings.components(), properties);
    }

    /// Returns a copy that has no reminder and takes no time. That of a meeting has a UID of its own, and tells nobody
    /// of a change (RFC 6638, 7.1).
    ///
    /// @param mark what a meeting's UID ends with
    static StoredItem of(StoredItem item, String mark) {
        VComponent calendar;
        try {
            calendar = CalendarItems.parse(item.text());
        } catch (InvalidItemException _) {
            return item; // What cannot be read has no effect either.
        }
        List<VComponent> parts = CalendarItems.parts(calendar);
        boolean meeting =
                parts.stream().anyMatch(part -> part.first("ORGANIZER").isPresent());
        String uid = meeting ? item.uid() + mark : item.uid();
        for (VComponent part : parts) {
            part.components().removeIf(inner -> inner.name().equals("VALARM"));
            part.properties().replaceAll(property -> switch (property.name()) {
                case "UID" -> property.withValue(uid);
                case "ORGANIZER", "ATTENDEE" -> unscheduled(property);
                default -> property;
            });
            if (part.name().equals("VEVENT")) {
                part.properties().removeIf(property -> BUSY.contains(property.name()));
                part.properties().add(new VProperty("TRANSP", "TRANSPARENT"));
            }
        }
        String text = calendar.text();
        ItemSummary was = item.summary();
        int bytes = text.getBytes(UTF_8).length;
        return new StoredItem(
                uid,
                new ItemSummary(
                        was.component(), StoredItem.hash(text), bytes, was.modifiedSeconds(), was.start(), was.end()),
                text);
    }

    /// The server's notes go too: by one of them, a guest would still hear of a cancellation.
    private static VProperty unscheduled(VProperty person) {
        Map<String, String> parameters = new LinkedHashMap<>(person.parameters());
        parameters.keySet().removeIf(name -> name.startsWith("X-POSTHOUSE-"));
        parameters.put("SCHEDULE-AGENT", "NONE");
        return new VProperty(person.group(), person.name(), parameters, person.value());
    }
}
