package org.posthouse.calendars;

import static org.posthouse.calendars.DeletionRecords.ENTRIES;
import static org.posthouse.calendars.DeletionRecords.OF_COLLECTION;
import static org.posthouse.calendars.DeletionRecords.SETTINGS;
import static org.posthouse.calendars.DeletionRecords.SUM;
import static org.posthouse.calendars.DeletionRecords.TEXTS;
import static org.posthouse.calendars.DeletionRecords.USERS;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.posthouse.calendars.DeletionRecords.Entry;
import org.posthouse.calendars.DeletionRecords.Sum;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.housekeeping.Retention;
import org.posthouse.mailstore.records.Records;
import org.posthouse.mailstore.remote.DeletedMail;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.service.MailStore;

/// The events, tasks, contacts and collections that a user has deleted lately. They are listed like [DeletedMail], in
/// folders such as `Calendars/Holidays`, and do not count towards the quota.
public record DeletedItems(UserCollections owner) {
    private static final String ID = "item-";
    private static final int ROWS_AT_ONCE = 2_000;

    /// @param next where to continue; `""` at the end
    public record Page(List<DeletedMail.Message> items, String next) {}

    /// Whether an id is that of an item, and not of a message.
    public static boolean isId(String id) {
        return id.startsWith(ID);
    }

    /// The stored names of the users who may have some.
    public static List<String> users(MailStore store) {
        return USERS.in(store).keys("").toList();
    }

    /// What matches among the next entries, the newest first. A collection's id also names the items that went with it.
    ///
    /// @param from `""` at first
    public Page list(DeletedMail.Filter filter, String from) {
        var apartFromIds = new DeletedMail.Filter(filter.folder(), filter.sinceSeconds(), filter.words(), Set.of());
        var rows = owner.exclusively(() -> owner.records(ENTRIES)
                .entries(from)
                .limit(ROWS_AT_ONCE)
                .takeWhile(row -> row.getValue().seconds() >= filter.sinceSeconds())
                .toList());
        List<DeletedMail.Message> found = rows.stream()
                .filter(row -> filter.ids().isEmpty()
                        || filter.ids().contains(ID + row.getKey())
                        || filter.ids().contains(ID + row.getValue().with()))
                .map(row -> listed(row.getKey(), row.getValue()))
                .filter(apartFromIds::matches)
                .toList();
        return new Page(found, rows.size() < ROWS_AT_ONCE ? "" : rows.getLast().getKey() + "\0");
    }

    private static DeletedMail.Message listed(String key, Entry entry) {
        long date = entry.wholeCollection() ? entry.seconds() : entry.summary().modifiedSeconds();
        return new DeletedMail.Message(
                ID + key, entry.folder(), entry.seconds(), date, entry.bytes(), entry.from(), entry.title());
    }

    /// Puts items back, and makes their collections again if need be. An item whose UID is in use there stays deleted.
    /// Nobody is invited, since this is no client's change.
    ///
    /// @param request the same for each repeat
    /// @param ids one of the [ItemBatches]
    /// @param quotaBytes 0 for none
    /// @return how many
    public int restore(String request, List<String> ids, long quotaBytes) {
        return owner.change(request, change -> {
            Set<String> taken = new HashSet<>();
            Map<String, Entry> restored = new HashMap<>();
            for (String id : ids) {
                String key = id.substring(ID.length());
                owner.records(ENTRIES)
                        .get(key)
                        .filter(entry -> restore(key, entry, change, taken))
                        .ifPresent(entry -> restored.put(key, entry));
            }
            if (quotaBytes > 0 && change.addedBytes() > 0 && owner.usedBytes() + change.addedBytes() > quotaBytes) {
                throw new StoreException(StoreException.Kind.LIMIT, "the user would be over quota");
            }
            change.write(forgetting(restored.entrySet()));
            return restored.size();
        });
    }

    /// @param taken the keys of the collections, names and UIDs that this change has stored so far
    private boolean restore(String key, Entry entry, CollectionChange change, Set<String> taken) {
        CollectionId id = entry.collection();
        StoredCollection collection = owner.find(id).orElseGet(() -> {
            CollectionSettings settings = (entry.wholeCollection()
                            ? Optional.of(key)
                            : owner.records(OF_COLLECTION).get(id.key()))
                    .flatMap(owner.records(TEXTS)::get)
                    .map(SETTINGS.decoder())
                    .orElseGet(() -> CollectionSettings.defaults(id.type()));
            if (taken.add(id.key())) {
                change.configure(id, settings);
            }
            return new StoredCollection(owner, id, settings);
        });
        if (entry.wholeCollection()) {
            return true;
        }
        if (!collection.settings().components().contains(entry.summary().component())
                || collection.nameOfUid(entry.uid()).isPresent()
                || !taken.add("uid " + id.key() + entry.uid())) {
            return false;
        }
        boolean free = collection.item(entry.name()).isEmpty() && taken.add(id.key() + entry.name());
        change.put(
                id,
                free ? entry.name() : key + id.type().ending(),
                lost(key, entry).item());
        return true;
    }

    private LostItem lost(String key, Entry entry) {
        return lost(entry, owner.records(TEXTS).get(key).orElseThrow(CollectionChange::overtaken));
    }

    private static LostItem lost(Entry entry, String text) {
        StoredItem item = new StoredItem(entry.uid(), entry.summary(), text);
        return new LostItem(entry.collection(), entry.folder(), entry.name(), entry.seconds(), item);
    }

    Stream<LostItem> all() {
        return owner.records(ENTRIES)
                .entries("")
                .filter(row -> !row.getValue().wholeCollection())
                .map(row -> lost(row.getKey(), row.getValue()));
    }

    /// Reads them from any process.
    public static void forEach(UserMail mail, Consumer<LostItem> each) throws IOException {
        Map<String, Entry> entries = new HashMap<>();
        ENTRIES.forEach(mail, "", entries::put);
        if (!entries.isEmpty()) {
            TEXTS.forEach(mail, "", (key, text) -> {
                Entry entry = entries.get(key);
                if (entry != null && !entry.wholeCollection()) {
                    each.accept(lost(entry, text));
                }
            });
        }
    }

    /// Returns an event's summary or a contact's name.
    public static String title(CollectionId collection, StoredItem item) {
        boolean card = collection.type() == CollectionId.Type.ADDRESS_BOOK;
        return DeletionWriter.field(DeletionWriter.mainPart(item.text(), card), card ? "FN" : "SUMMARY");
    }

    /// Also of a collection that was deleted.
    public String folder(CollectionId id) {
        return owner.find(id)
                .map(StoredCollection::folder)
                .or(() -> owner.records(OF_COLLECTION)
                        .get(id.key())
                        .flatMap(owner.records(ENTRIES)::get)
                        .map(Entry::folder))
                .orElseGet(() -> new StoredCollection(owner, id, CollectionSettings.defaults(id.type())).folder());
    }

    /// Forgets what is older than the retention's time, or beyond its size. Only the latter reads entries that stay.
    ///
    /// @return whether more may be due
    public boolean expire(Retention retention) {
        return owner.exclusively(() -> {
            Records<Entry> entries = owner.records(ENTRIES);
            long before = owner.earliest().minus(retention.time()).getEpochSecond();
            String from = retention.time().isZero() ? "" : DeletionRecords.key(DeletionRecords.number(before));
            var due = entries.read("", from, Records.PAGE);
            if (due.isEmpty() && sum().weight() > retention.userBytes()) {
                due = firstBeyond(retention.userBytes())
                        .map(key -> entries.read("", key, Records.PAGE))
                        .orElse(due);
            }
            entries.write(forgetting(due.entrySet()));
            if (entries.read("", "", 1).isEmpty()) {
                entries.write(SUM.removing(""));
                USERS.in(owner.store()).write(USERS.removing(owner.storedAs()));
            }
            return !due.isEmpty();
        });
    }

    private Optional<String> firstBeyond(long weightMax) {
        long weight = 0;
        for (var rows = owner.records(ENTRIES).entries("").iterator(); rows.hasNext(); ) {
            var row = rows.next();
            if (weight >= weightMax) {
                return Optional.of(row.getKey());
            }
            weight += row.getValue().weight();
        }
        return Optional.empty();
    }

    private Sum sum() {
        return owner.records(SUM).get("").orElse(Sum.NONE);
    }

    private Map<String, String> forgetting(Set<Map.Entry<String, Entry>> rows) {
        Map<String, String> writes = new HashMap<>();
        Sum sum = sum();
        for (var row : rows) {
            String collection = row.getValue().collection().key();
            if (row.getValue().wholeCollection()
                    && owner.records(OF_COLLECTION).get(collection).equals(Optional.of(row.getKey()))) {
                writes.putAll(OF_COLLECTION.removing(collection));
            }
            writes.putAll(ENTRIES.removing(row.getKey()));
            writes.putAll(TEXTS.removing(row.getKey()));
            sum = new Sum(Math.max(0, sum.weight() - row.getValue().weight()), sum.last());
        }
        if (!rows.isEmpty()) {
            writes.putAll(SUM.putting("", sum));
        }
        return writes;
    }
}
