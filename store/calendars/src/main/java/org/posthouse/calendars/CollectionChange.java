package org.posthouse.calendars;

import static org.posthouse.calendars.CalendarRecords.BY_END;
import static org.posthouse.calendars.CalendarRecords.BY_UID;
import static org.posthouse.calendars.CalendarRecords.COLLECTIONS;
import static org.posthouse.calendars.CalendarRecords.ITEMS;
import static org.posthouse.calendars.CalendarRecords.PURGING;
import static org.posthouse.calendars.CalendarRecords.TOTALS;
import static org.posthouse.calendars.CalendarRecords.VERSIONS;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.posthouse.calendars.CalendarRecords.Totals;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.records.VersionedRecords;

/// Changes to a user's collections that become one log entry, together with their index rows.
public final class CollectionChange {
    final Map<String, String> writes = new HashMap<>();

    private final VersionedRecords<StoredItem> items;
    private final Totals before;
    private final long millis;
    private long addedBytes;

    CollectionChange(MailStore store, String user, Instant now) {

        this.items = ITEMS.in(store, user);
        this.before = TOTALS.in(store, user).get("").orElse(Totals.NONE);
        this.millis = now.toEpochMilli();
        if (before.state() != items.state()) {
            throw overtaken();
        }
    }

    public void put(CollectionId collection, String name, StoredItem item) {
        unindex(collection, name);
        items.put(collection.key() + name, item, millis);
        CalendarRecords.index(collection, name, item, writes);
        addedBytes += item.summary().bytes();
        touch(collection);
    }

    public void remove(CollectionId collection, String name) {
        unindex(collection, name);
        items.remove(collection.key() + name, millis);
        touch(collection);
    }

    private void unindex(CollectionId collection, String name) {
        items.find(collection.key() + name).ifPresent(old -> {
            writes.putAll(BY_END.removing(
                    CalendarRecords.endKey(collection, old.summary().end()) + name));
            writes.putAll(BY_UID.removing(CalendarRecords.uidKey(collection, old.uid())));
            addedBytes -= old.summary().bytes();
        });
    }

    private void touch(CollectionId collection) {
        writes.putAll(VERSIONS.putting(collection.key(), items.state()));
    }

    /// Creates a collection, or replaces its settings.
    public void configure(CollectionId collection, CollectionSettings settings) {
        writes.putAll(COLLECTIONS.putting(collection.key(), settings));
        touch(collection);
    }

    /// The collection is gone at once; its items are removed afterwards, in batches.
    public void delete(CollectionId collection) {
        writes.putAll(COLLECTIONS.removing(collection.key()));
        writes.putAll(PURGING.putting("", collection.key()));
    }

    /// Changes records of the user's other kinds in the same entry.
    public void write(Map<String, String> records) {
        writes.putAll(records);
    }

    /// Negative if it frees space.
    public long addedBytes() {
        return addedBytes;
    }

    void commit() {
        writes.putAll(TOTALS.putting("", new Totals(items.state(), before.builtAt(), before.bytes() + addedBytes)));
        if (!items.commit(writes)) {
            throw overtaken();
        }
    }

    /// By a restore, or by an earlier attempt that was committed late.
    static StoreException overtaken() {
        return new StoreException(StoreException.Kind.UNKNOWN, "the collection was changed concurrently; try again");
    }
}
