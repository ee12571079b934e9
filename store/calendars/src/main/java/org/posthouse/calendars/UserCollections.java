package org.posthouse.calendars;

import static org.posthouse.calendars.CalendarRecords.BY_END;
import static org.posthouse.calendars.CalendarRecords.COLLECTIONS;
import static org.posthouse.calendars.CalendarRecords.INDEX;
import static org.posthouse.calendars.CalendarRecords.ITEMS;
import static org.posthouse.calendars.CalendarRecords.PURGING;
import static org.posthouse.calendars.CalendarRecords.TOTALS;
import static org.posthouse.calendars.CalendarRecords.VERSIONS;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.posthouse.calendars.CalendarRecords.Totals;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.Records;
import org.posthouse.mailstore.records.VersionedRecords;

/// A user's calendars and address books, on the owner of their mail. What is read counts only after [#confirm].
public final class UserCollections {
    /// In all collections of a user. Sync remembers as many changes.
    public static final int ITEMS_MAX = 200_000;
    /// Calendars of a user, and as many address books.
    public static final int COLLECTIONS_MAX = 200;
    public static final int SETTINGS_CHARS_MAX = 100_000;

    private static final int BATCH = 200;
    private static final List<ReadWriteLock> LOCKS = Stream.<ReadWriteLock>generate(ReentrantReadWriteLock::new)
            .limit(1024)
            .toList();

    private final MailStore store;
    private final String user;
    private final InstantSource clock;
    private final Epoch epoch;
    private final ReadWriteLock lock;

    private UserCollections(MailStore store, String user, InstantSource clock) {
        this.store = store;
        this.user = user;
        this.clock = clock;
        this.epoch = store.enter();
        this.lock = LOCKS.get(Math.floorMod(user.hashCode(), LOCKS.size()));
    }

    /// For one request. After a restore, it first builds the index.
    public static UserCollections open(MailStore store, String user, InstantSource clock) {
        UserCollections opened = new UserCollections(store, user, clock);
        if (!opened.indexed()) {
            opened.lock.writeLock().lock();
            try {
                opened.tidy();
            } finally {
                opened.lock.writeLock().unlock();
            }
        }
        return opened;
    }

    /// @throws StoreException `NOT_OPEN` if another node, or another virtual server, has the user's mail by now
    public void confirm() {
        if (store.numbers().hasLeft(user)) {
            throw StoreException.moving();
        }
        store.confirm(epoch);
    }

    public MailStore store() {
        return store;
    }

    public String user() {
        return user;
    }

    public <T> Records<T> records(RecordKind<T> kind) {
        return kind.in(store, user);
    }

    Totals totals() {
        return records(TOTALS).get("").orElse(Totals.NONE);
    }

    /// Of mail and items together.
    public long usedBytes() {
        return store.users().usage(user).bytes() + totals().bytes();
    }

    public Optional<StoredCollection> find(CollectionId id) {
        return records(COLLECTIONS)
                .get(id.key())
                .or(() -> Optional.of(CollectionSettings.defaults(id.type())).filter(_ -> id.isDefault()))
                .map(settings -> new StoredCollection(this, id, settings));
    }

    /// The default one first: macOS uses no other address book.
    public List<StoredCollection> all(CollectionId.Type type) {
        Stream<StoredCollection> others = records(COLLECTIONS)
                .entries(type.prefix, type.prefix)
                .map(row -> new StoredCollection(this, CollectionId.ofKey(row.getKey()), row.getValue()))
                .filter(each -> !each.id().isDefault());
        return Stream.concat(find(type.first()).stream(), others).toList();
    }

    /// Carries out a request once, however often it comes.
    ///
    /// @param request the same for each repeat
    /// @param decide reads, makes its changes, and returns an outcome; nothing is stored if it throws
    /// @return the outcome of the first time
    public int change(String request, ToIntFunction<CollectionChange> decide) {
        lock.writeLock().lock();
        try {
            tidy();
            CollectionChange change = new CollectionChange(store, user, clock.instant());
            Receipts receipts = new Receipts(store, user);
            Optional<Integer> earlier = receipts.find(request);
            if (earlier.isPresent()) {
                return earlier.get();
            }
            int outcome = decide.applyAsInt(change);
            receipts.add(request, outcome, clock.instant(), change.writes);
            change.commit();
            purge();
            return outcome;
        } finally {
            lock.writeLock().unlock();
        }
    }

    /// Runs a read of several pages while nothing changes.
    <T> T consistently(Supplier<T> read) {
        lock.readLock().lock();
        try {
            long state = totals().state();
            T result = read.get();
            if (state != ITEMS.in(store, user).state()) {
                throw CollectionChange.overtaken();
            }
            return result;
        } finally {
            lock.readLock().unlock();
        }
    }

    private boolean indexed() {
        return totals().state() == ITEMS.in(store, user).state();
    }

    private void tidy() {
        if (!indexed()) {
            buildIndex();
        }
        purge();
    }

    /// The totals come last, so an interrupted build begins again.
    private void buildIndex() {
        VersionedRecords<StoredItem> items = ITEMS.in(store, user);
        records(INDEX).remove(records(INDEX).keys(""));
        Map<String, String> writes = new HashMap<>();
        LongAdder bytes = new LongAdder();
        items.forEach((key, item) -> {
            CollectionId collection = CollectionId.ofKey(key);
            CalendarRecords.index(collection, key.substring(collection.key().length()), item, writes);
            bytes.add(item.summary().bytes());
            if (writes.size() >= 2 * BATCH) {
                records(INDEX).write(writes);
                writes.clear();
            }
        });
        writes.putAll(TOTALS.putting("", new Totals(items.state(), items.state(), bytes.sum())));
        if (!items.commit(writes)) {
            throw CollectionChange.overtaken();
        }
    }

    /// Removes the items of a deleted collection, unless a restore has brought it back.
    private void purge() {
        records(PURGING).get("").map(CollectionId::ofKey).ifPresent(id -> {
            Map<String, String> done = new HashMap<>(PURGING.removing(""));
            if (find(id).isEmpty()) {
                int nameAt = CalendarRecords.endKey(id, 0).length();
                records(BY_END)
                        .entries(id.key(), id.key())
                        .gather(Gatherers.windowFixed(BATCH))
                        .forEach(rows -> {
                            CollectionChange change = new CollectionChange(store, user, clock.instant());
                            rows.forEach(row -> change.remove(id, row.getKey().substring(nameAt)));
                            change.commit();
                        });
                done.putAll(VERSIONS.removing(id.key()));
            }
            records(PURGING).write(done);
        });
    }
}
