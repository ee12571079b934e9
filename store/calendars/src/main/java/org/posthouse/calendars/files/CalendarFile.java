package org.posthouse.calendars.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.budget.Budget;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.ItemSize;
import org.posthouse.calendars.SourceCollection;
import org.posthouse.calendars.StoredItem;
import org.posthouse.calendars.UserCollections;
import org.posthouse.calendars.files.FileComponents.Part;
import org.posthouse.calendars.format.EventTimes;
import org.posthouse.calendars.format.InvalidItemException;
import org.posthouse.calendars.format.ItemBudget;
import org.posthouse.calendars.format.LetterCase;
import org.posthouse.calendars.format.TimeZones;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.calendars.format.VProperty;
import org.posthouse.files.TemporaryFiles;

/// Reads an `.ics` file into items (RFC 4791, 4.1). A series, its exceptions and its zones may be anywhere in the file,
/// so the components wait in a temporary file, and only their places in memory.
public final class CalendarFile {
    private static final int COMPONENTS_MAX = 5 * UserCollections.ITEMS_MAX;
    private static final int ZONES_OF_ITEM_MAX = 20;
    private static final int ZONES_CACHED = 1_000;
    private static final int CACHED_BYTES_MAX = 256 << 10;
    /// Each item gets a copy of its zones. So much of that is ordinary.
    private static final int ZONE_BYTES = 2_000;
    private static final int PLACE_BYTES = 300;
    private static final List<String> TITLES =
            List.of("X-WR-CALNAME", "NAME", "X-WR-CALDESC", "X-APPLE-CALENDAR-COLOR", "X-WR-TIMEZONE");
    private static final Set<String> DATES = Set.of("DTSTART", "DTEND", "DUE", "RECURRENCE-ID", "EXDATE", "RDATE");

    private final FileChannel spool;
    private final String where;
    private final ItemSink sink;
    /// By kind and hash of the UID.
    private final Map<String, List<Place>> items = new LinkedHashMap<>();
    private final Map<String, Place> zones = new HashMap<>();
    private final Map<String, Optional<VComponent>> cachedZones = new HashMap<>();
    private final Map<String, String> titles = new HashMap<>();
    private final ItemBudget budget = new ItemBudget(2L * COMPONENTS_MAX);
    private long spooled;
    private long cachedBytes;

    /// @param occurrence its RECURRENCE-ID, or `""`
    private record Place(int line, String name, long at, int bytes, String occurrence, int sequence) {}

    private CalendarFile(FileChannel spool, String where, ItemSink sink) {
        this.spool = spool;
        this.where = where;
        this.sink = sink;
    }

    /// @param into where the items go; empty for the calendar that the file names
    public static void read(InputStream in, String where, Optional<SourceCollection> into, ItemSink sink)
            throws IOException {
        try (FileChannel spool = FileChannel.open(
                TemporaryFiles.create(".ics"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            CalendarFile file = new CalendarFile(spool, where, sink);
            file.scan(new FileComponents(in));
            sink.collection(into.orElseGet(file::collection));
            ItemBudget.attempt(() -> ItemBudget.limited(file::ownZone))
                    .flatMap(zone -> zone)
                    .ifPresent(sink::zone);
            for (List<Place> places : file.items.values()) {
                file.series(places);
            }
        }
    }

    private void scan(FileComponents components) throws IOException {
        int count = 0;
        for (var next = components.next(); next.isPresent(); next = components.next()) {
            Part part = next.get();
            if (++count > COMPONENTS_MAX) {
                throw new IOException("it has more than " + COMPONENTS_MAX + " components; split it");
            } else if (part.name().isEmpty()) {
                property(part);
            } else if (!part.fault().isEmpty()) {
                sink.skipped(at(part.line()), part.fault());
            } else {
                part.oddLines().forEach(line -> sink.skipped(at(line), FileComponents.ODD_LINE));
                try {
                    Budget.hold(PLACE_BYTES);
                    if (ItemBudget.attempt(() -> budget.next(part.text().length(), () -> note(part)))
                            .isEmpty()) {
                        sink.skipped(at(part.line()), FileComponents.TOO_COMPLEX);
                    }
                } catch (InvalidItemException e) {
                    sink.skipped(at(part.line()), Part.cause(e));
                }
            }
        }
    }

    private void property(Part part) throws IOException {
        String[] line = part.text().split(":", 2);
        String name = LetterCase.upper(line[0].split(";", 2)[0]);
        String value = line.length < 2 ? "" : line[1].strip();
        if (name.equals("VERSION") && value.equals("1.0")) {
            throw new IOException("vCalendar 1.0 is not supported; export iCalendar (.ics) instead");
        } else if (TITLES.contains(name)) {
            titles.putIfAbsent(name, new VProperty(name, value).text());
        } else if (name.equals("DTSTART")) {
            sink.skipped(at(part.line()), "BEGIN:VEVENT is missing");
        }
    }

    private SourceCollection collection() {
        String title = titles.getOrDefault("X-WR-CALNAME", titles.getOrDefault("NAME", ""));
        SourceCollection titled = SourceCollection.titled(CollectionId.Type.CALENDAR, title);
        return SourceCollection.isUsual(title)
                ? titled
                : titled.withDescription(titles.getOrDefault("X-WR-CALDESC", ""))
                        .withColour(titles.getOrDefault("X-APPLE-CALENDAR-COLOR", ""));
    }

    /// The one that the calendar names, or else the only one that it defines.
    private Optional<VComponent> ownZone() throws IOException {
        String only = zones.size() == 1 ? zones.keySet().iterator().next() : "";
        String id = titles.getOrDefault("X-WR-TIMEZONE", only);
        return id.isEmpty() ? Optional.empty() : zone(id);
    }

    private Place note(Part part) throws IOException {
        VComponent component = part.parse();
        byte[] text = part.text().getBytes(UTF_8);
        Place place = new Place(
                part.line(),
                part.name(),
                spooled,
                text.length,
                component.value("RECURRENCE-ID").orElse(""),
                sequence(component));
        if (part.name().equals("VTIMEZONE")) {
            component.first("TZID").ifPresent(id -> zones.putIfAbsent(id.text().strip(), place));
        } else if (CollectionId.Type.CALENDAR.components().contains(part.name())) {
            String key = part.name() + StoredItem.hash(uid(component));
            items.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(place);
        } else {
            sink.skipped(at(part.line()), "a calendar cannot hold a " + part.name());
        }
        for (ByteBuffer rest = ByteBuffer.wrap(text); rest.hasRemaining(); ) {
            spooled += spool.write(rest, spooled);
        }
        return place;
    }

    private static String uid(VComponent component) {
        return component.value("UID").orElseGet(() -> ItemTexts.uid(component.text()));
    }

    private VComponent load(Place place) throws IOException {
        Budget.spend(place.bytes / 2);
        ByteBuffer text = ByteBuffer.allocate(place.bytes);
        while (text.hasRemaining()) {
            if (spool.read(text, place.at + text.position()) < 0) {
                throw new EOFException();
            }
        }
        return VComponent.parse(new String(text.array(), UTF_8), place.name);
    }

    /// Of two versions of an occurrence, the higher SEQUENCE counts. Some programs give all their events one UID.
    private void series(List<Place> places) throws IOException {
        SortedMap<String, Place> parts = new TreeMap<>();
        List<Place> others = new ArrayList<>();
        long bytes = 0;
        for (Place place : places) {
            String occurrence = place.occurrence;
            Place earlier = parts.get(occurrence);
            bytes += earlier == null ? place.bytes : 0;
            if (bytes > ItemSize.EVENT.bytesMax()) {
                sink.skipped(at(places.getFirst().line), "with its exceptions " + ItemSize.EVENT.tooLarge());
                return;
            } else if (earlier != null && occurrence.isEmpty() && place.sequence == earlier.sequence) {
                others.add(place);
            } else if (earlier == null || place.sequence >= earlier.sequence) {
                parts.put(occurrence, place);
            }
        }
        item(places.getFirst(), parts.values());
        for (Place other : others) {
            item(other, List.of(other));
        }
    }

    private static int sequence(VComponent part) {
        return part.value("SEQUENCE")
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Integer::parseInt)
                .orElse(0);
    }

    /// Mends what strict readers refuse.
    private static VComponent repaired(VComponent part) {
        if (part.value("UID").isEmpty()) {
            ItemTexts.set(part, new VProperty("UID", uid(part)));
        }
        if (part.value("DTSTAMP").isEmpty()) {
            ItemTexts.set(
                    part, new VProperty("DTSTAMP", part.value("LAST-MODIFIED").orElse(EventTimes.utc(Instant.EPOCH))));
        }
        part.properties()
                .removeIf(
                        each -> each.value().isBlank() && (each.name().equals("RRULE") || DATES.contains(each.name())));
        part.properties()
                .replaceAll(each -> DATES.contains(each.name()) && each.value().matches("[\\d,]++\\s*")
                        ? new VProperty(
                                each.name(),
                                Map.of("VALUE", "DATE"),
                                each.value().strip())
                        : each);
        return part;
    }

    private void item(Place first, Collection<Place> places) throws IOException {
        long bytes = ZONE_BYTES + places.stream().mapToLong(Place::bytes).sum();
        sink.itemOrTooComplex(at(first.line), ItemBudget.attempt(() -> budget.next(bytes, () -> assemble(places))));
    }

    private VComponent assemble(Collection<Place> places) throws IOException {
        List<VComponent> parts = new ArrayList<>();
        for (Place place : places) {
            parts.add(repaired(load(place)));
        }
        VComponent calendar = ItemTexts.calendar();
        for (String id : parts.stream()
                .flatMap(part -> part.properties().stream())
                .flatMap(each -> each.parameter("TZID").stream())
                .distinct()
                .limit(ZONES_OF_ITEM_MAX)
                .toList()) {
            zone(id).ifPresent(calendar.components()::add);
        }
        calendar.components().addAll(parts);
        Budget.spend(calendar.chars());
        return calendar;
    }

    private Optional<VComponent> zone(String id) throws IOException {
        if (!cachedZones.containsKey(id)) {
            if (cachedZones.size() == ZONES_CACHED || cachedBytes > CACHED_BYTES_MAX) {
                cachedZones.clear();
                cachedBytes = 0;
            }
            cachedBytes += zones.containsKey(id) ? zones.get(id).bytes : id.length();
            cachedZones.put(id, zones.containsKey(id) ? Optional.of(load(zones.get(id))) : TimeZones.of(id));
        }
        return cachedZones.get(id);
    }

    private String at(int line) {
        return where + ", line " + line;
    }
}
