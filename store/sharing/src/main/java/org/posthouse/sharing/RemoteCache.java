package org.posthouse.sharing;

import java.util.LinkedHashMap;
import java.util.Optional;

/// The views and read marks of other servers' mailboxes that were last in use on this node. The owner is asked for what
/// has changed before each use.
final class RemoteCache {
    /// In messages; about 40 MB.
    private static final long WEIGHT_MAX = 2_000_000;

    private static final int ENTRY_WEIGHT = 50;

    private final LinkedHashMap<Key, Cached> cached = new LinkedHashMap<>(16, 0.75f, true);
    private long weight;

    /// @param mailboxId a transient one
    /// @param reader whose marks; `""` for the view
    record Key(long mailboxId, String reader) {}

    private record Cached(Object value, long weight) {}

    synchronized <T> Optional<T> get(Key key, Class<T> type) {
        return Optional.ofNullable(cached.get(key)).map(found -> type.cast(found.value));
    }

    synchronized void put(Key key, Object value, long messages) {
        Cached before = cached.put(key, new Cached(value, messages + ENTRY_WEIGHT));
        weight += messages + ENTRY_WEIGHT - (before == null ? 0 : before.weight);
        while (weight > WEIGHT_MAX && cached.size() > 1) {
            weight -= cached.pollFirstEntry().getValue().weight;
        }
    }
}
