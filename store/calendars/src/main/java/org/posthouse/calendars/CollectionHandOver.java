package org.posthouse.calendars;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.posthouse.mailstore.StoreException;

/// Copies a removed user's calendars and address books to their heir, as collections named after that user. The
/// calendars become [archives][ArchivedItems]. A repeat writes the same items again.
public final class CollectionHandOver {
    /// Begins the name of each copy. Up to release 0.4.0 that was the hash alone.
    private static final String PREFIX = "inherited-";

    private static final Pattern HASH = Pattern.compile("[0-9a-f]{32}");
    private static final Pattern TITLE = Pattern.compile("[^\\s@]+@[^\\s@]+( - .*)?");

    private CollectionHandOver() {}

    /// Whether a calendar is a copy whose items are still as their former owner had them.
    static boolean isVerbatim(StoredCollection calendar) {
        return HASH.matcher(calendar.id().name()).matches()
                && TITLE.matcher(calendar.displayName()).matches();
    }

    /// @param address of the removed user
    /// @throws StoreException `LIMIT`, before anything is copied, if the heir would have too many
    public static void copy(UserCollections from, UserCollections to, String address) {
        Map<CollectionId, StoredCollection> copies = new LinkedHashMap<>();
        long items = 0;
        for (CollectionId.Type type : CollectionId.Type.values()) {
            long collections = 0;
            for (StoredCollection each : from.all(type)) {
                String hash = StoredItem.hash(from.storedAs() + " " + each.id().key());
                CollectionId id = to.find(new CollectionId(type, hash))
                        .map(StoredCollection::id)
                        .orElse(new CollectionId(type, PREFIX + hash));
                long count = each.rows().count();
                if (count > 0) {
                    copies.put(id, each);
                    collections += to.find(id).isEmpty() ? 1 : 0;
                    items += count
                            - to.find(id).stream()
                                    .flatMap(StoredCollection::rows)
                                    .count();
                }
            }
            to.requireRoomFor(type, collections);
        }
        if (items > 0 && to.records(CalendarRecords.BY_END).keys("").count() + items > UserCollections.ITEMS_MAX) {
            throw new StoreException(
                    StoreException.Kind.LIMIT,
                    "a user has " + UserCollections.ITEMS_MAX + " events, tasks and contacts at most");
        }
        copies.forEach((id, each) -> copy(each, to, id, address));
    }

    private static void copy(StoredCollection source, UserCollections to, CollectionId id, String address) {
        String name = source.id().isDefault() ? address : address + " - " + source.displayName();
        boolean calendar = id.type() == CollectionId.Type.CALENDAR;
        CollectionSettings settings = calendar ? ArchivedItems.of(source.settings()) : source.settings();
        String mark = "-" + StoredItem.hash(id.key()).substring(0, 8);
        to.change(change -> change.configure(id, settings.named(name)));
        source.rows()
                .gather(ItemBatches.of(row -> row.getValue().bytes()))
                .forEach(rows -> to.change(change -> rows.forEach(row -> {
                    StoredItem item = source.item(row.getKey()).orElseThrow(CollectionChange::overtaken);
                    change.put(id, row.getKey(), calendar ? ArchivedItems.of(item, mark) : item);
                })));
    }
}
