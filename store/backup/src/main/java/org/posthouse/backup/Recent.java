package org.posthouse.backup;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A map that forgets what was used longest ago. Thread-safe.
final class Recent<K, V> {
    private final LinkedHashMap<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final int sizeMax;

    Recent(int sizeMax) {
        this.sizeMax = sizeMax;
    }

    synchronized Optional<V> get(K key) {
        return Optional.ofNullable(entries.get(key));
    }

    synchronized void put(K key, V value) {
        entries.put(key, value);
        if (entries.size() > sizeMax) {
            entries.pollFirstEntry();
        }
    }

    synchronized void moveTo(Recent<K, V> other, UnaryOperator<V> changed) {
        entries.forEach((key, value) -> other.put(key, changed.apply(value)));
        clear();
    }

    synchronized void clear() {
        entries.clear();
    }
}
