package org.posthouse.calendars;

import java.util.LinkedHashMap;
import java.util.Map;
import org.posthouse.mailstore.StoreException;

/// Copies a removed user's calendars and address books to their heir, as collections named after that user. A repeat
/// writes the same items again.
public final class CollectionHandOver {
    private CollectionHandOver() {}

    /// @param address of the removed user
    /// @throws StoreException `LIMIT`, before anything is copied, if the heir would have too many
    public static void copy(UserCollections from, UserCollections to, String address) {
        Map<CollectionId, StoredCollection> copies = new LinkedHashMap<>();
        long items = 0;
        for (CollectionId.Type type : CollectionId.Type.values()) {
            long collections = 0;
            for (StoredCollection each : from.all(type)) {
                CollectionId id = new CollectionId(
                        type, StoredItem.hash(from.storedAs() + " " + each.id().key()));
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
        to.change(change -> change.configure(id, source.settings().named(name)));
        source.rows()
                .gather(ItemBatches.of(row -> row.getValue().bytes()))
                .forEach(rows -> to.change(change -> rows.forEach(row -> change.put(
                        id, row.getKey(), source.item(row.getKey()).orElseThrow(CollectionChange::overtaken)))));
    }
}
