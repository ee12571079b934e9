package org.posthouse.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Deletes in two steps. A point is retired in the catalog; days later its objects go, except those that the manifest
/// of another point names.
final class Cleanup {
    private static final Duration GRACE = Duration.ofDays(2);

    private Cleanup() {}

    static void retire(Repository.Catalog catalog, Predicate<String> which, Instant now) {
        for (String id : catalog.points().keySet().stream().filter(which).toList()) {
            catalog.points().remove(id);
            catalog.retired().put(id, now.getEpochSecond());
        }
    }

    /// The second step. The caller writes the catalog.
    static void sweep(Repository repository, Repository.Catalog catalog, Instant now) throws IOException {
        List<String> due = catalog.retired().keySet().stream()
                .filter(id -> catalog.retired().get(id) <= now.minus(GRACE).getEpochSecond())
                .toList();
        if (due.isEmpty()) {
            return;
        }
        Set<String> needed = new HashSet<>();
        for (String id : catalog.points().keySet()) {
            needed.addAll(objects(repository
                    .point(id)
                    .orElseThrow(() -> new IOException("restore point " + id
                            + " cannot be read; give it up with 'posthouse backup forget " + id + "'"))));
        }
        for (String id : catalog.retired().keySet()) {
            if (!due.contains(id)) {
                repository.point(id).ifPresent(point -> needed.addAll(objects(point)));
            }
        }
        for (String id : due) {
            Set<String> garbage = new LinkedHashSet<>(
                    repository.storage().list("packs/" + id + "/").keySet());
            repository.point(id).ifPresent(point -> garbage.addAll(objects(point)));
            garbage.removeAll(needed);
            garbage.addAll(Repository.copies(Repository.pointName(id)));
            for (String name : garbage) {
                repository.storage().delete(name);
            }
            catalog.damaged().removeAll(garbage);
            catalog.retired().remove(id);
        }
    }

    private static List<String> objects(Point point) {
        return point.packs().keySet().stream()
                .flatMap(name -> Repository.copies(name).stream())
                .toList();
    }
}
