package org.posthouse.directory;

import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.posthouse.cluster.directory.Photos;

/// The photos of several LDAP directories as one.
final class MergedPhotos implements Photos {
    private final Supplier<List<Photos>> sources;
    private Set<Map<String, Photo>> parts = Set.of(); // by identity
    private Map<String, Photo> merged = Map.of();

    MergedPhotos(Supplier<List<Photos>> sources) {
        this.sources = sources;
    }

    @Override
    public synchronized Map<String, Photo> byUser() {
        Set<Map<String, Photo>> now = Collections.newSetFromMap(new IdentityHashMap<>());
        sources.get().forEach(source -> now.add(source.byUser()));
        if (!now.equals(parts)) {
            Map<String, Photo> all = new HashMap<>();
            now.forEach(all::putAll);
            merged = Collections.unmodifiableMap(all);
            parts = now;
        }
        return merged;
    }

    @Override
    public Optional<byte[]> read(Photo photo) {
        return sources.get().stream()
                .flatMap(source -> source.read(photo).stream())
                .findFirst();
    }
}
