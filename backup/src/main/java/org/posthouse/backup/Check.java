package org.posthouse.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Reads the bytes of packs and compares them with their checksums in the manifests.
final class Check {
    private Check() {}

    /// Notes damaged packs in the catalog, which the caller writes.
    ///
    /// @return how many bytes were read
    static long run(Repository repository, Repository.Catalog catalog, Predicate<String> which, ResultDraft report)
            throws IOException {
        Map<String, Point.Pack> packs = new TreeMap<>();
        Map<String, String> lastUse = new HashMap<>();
        for (String id : catalog.points().keySet()) {
            repository
                    .point(id)
                    .ifPresentOrElse(
                            point -> {
                                packs.putAll(point.packs());
                                point.packs().keySet().forEach(name -> lastUse.put(name, id));
                            },
                            () -> report.problem("restore point " + id + " is missing or damaged"));
        }
        packs.keySet().removeIf(which.negate());
        long bytes = 0;
        Path file = repository.temporary();
        for (var pack : packs.entrySet()) {
            catalog.damaged().remove(pack.getKey());
            for (String copy : Repository.copies(pack.getKey())) {
                bytes += pack.getValue().size();
                if (!repository.storage().get(copy, file)
                        || !Sha256.of(file).equals(pack.getValue().sha256())) {
                    catalog.damaged().add(pack.getKey());
                    report.problem(copy + " is missing or damaged; restore points up to " + lastUse.get(pack.getKey())
                            + " use it");
                }
            }
        }
        return bytes;
    }
}
