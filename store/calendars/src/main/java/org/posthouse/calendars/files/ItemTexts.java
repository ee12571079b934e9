package org.posthouse.calendars.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.mangstadt.vinnie.io.VObjectPropertyValues;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.posthouse.calendars.StoredItem;
import org.posthouse.calendars.format.CalendarItems;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.calendars.format.VProperty;

/// Small parts of the items that an import makes.
public final class ItemTexts {
    /// Exporters write these anew each time.
    private static final Pattern VOLATILE = Pattern.compile("(?m)^(?:DTSTAMP|REV|PRODID)[:;].*\\R");

    private ItemTexts() {}

    /// The same for each export of an unchanged item.
    public static String fingerprint(String text) {
        return StoredItem.hash(VOLATILE.matcher(text).replaceAll(""));
    }

    /// The same for the same text.
    public static String uid(String text) {
        return UUID.nameUUIDFromBytes(fingerprint(text).getBytes(UTF_8)).toString();
    }

    public static VProperty text(String name, String text) {
        return new VProperty(name, escape(text.strip()));
    }

    public static String escape(String text) {
        return VObjectPropertyValues.escape(text).replaceAll("\r\n?|\n", "\\\\n");
    }

    /// Replaces all properties of its name.
    public static void set(VComponent component, VProperty property) {
        component.properties().removeIf(each -> each.name().equals(property.name()));
        component.properties().add(property);
    }

    /// Without components.
    public static VComponent calendar() {
        VComponent calendar = new VComponent("VCALENDAR");
        calendar.properties().add(new VProperty("VERSION", "2.0"));
        calendar.properties().add(new VProperty("PRODID", "-//Posthouse//Posthouse//EN"));
        return calendar;
    }

    /// `""` for none.
    public static String uidOf(VComponent item) {
        return parts(item).stream()
                .findFirst()
                .flatMap(part -> part.value("UID"))
                .orElse("");
    }

    /// The components that carry an item's UID.
    static List<VComponent> parts(VComponent item) {
        return item.name().equals("VCARD") ? List.of(item) : CalendarItems.parts(item);
    }
}
