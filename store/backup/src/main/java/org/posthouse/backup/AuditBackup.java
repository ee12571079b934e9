package org.posthouse.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.feature.SavedLog;

/// The audit log in a restore point. It has packs of its own, and a file is stored again only if it has grown.
final class AuditBackup {
    private AuditBackup() {}

    /// What [Point#audit] refers to.
    record Index(SortedMap<String, Point.Ref> files) {}

    /// @param earlier the index of the newest point
    /// @return the new index; empty if the log is
    static Optional<Point.Ref> write(
            SavedLog log, Optional<Point.Ref> earlier, RunPart part, String id, ResultDraft report) throws IOException {
        Optional<Index> index =
                earlier.isPresent() ? part.reader.tryRead(earlier.get(), Index.class) : Optional.empty();
        Map<String, Point.Ref> before = index.isPresent() ? index.get().files() : Map.of();
        SortedMap<String, Point.Ref> saved = new TreeMap<>();
        try (PackWriter packs = new PackWriter(part.repository, id, "audit", part.ledger::nextPack)) {
            for (var file : log.files().entrySet()) {
                part.ledger.check();
                String name = file.getKey();
                Point.Ref known = before.get(name);
                if (known != null && known.size() >= file.getValue() && part.reusable(known.pack())) {
                    saved.put(name, part.use(known));
                    continue;
                }
                byte[] content;
                try {
                    content = log.read(name);
                } catch (IOException e) { // The mail is saved all the same.
                    report.notes.add("Warning: " + name + " of the audit log is left out: " + e.getMessage() + ".");
                    continue;
                }
                if (content.length > 0) {
                    saved.put(
                            name,
                            part.use(packs.add("audit/" + name, content.length, new ByteArrayInputStream(content))));
                }
            }
            part.ledger.stored(packs.finish());
        }
        return saved.isEmpty()
                ? Optional.empty()
                : Optional.of(part.use(part.index.add("audit.json", new Index(saved))));
    }

    /// Adds a point's entries to the log. It also adds those of the newest point, since they tell what led to the
    /// restore of an earlier one.
    static void restore(SavedLog log, Restoring job, Point point) throws IOException {
        String newest = job.repository().points(Long.MAX_VALUE).getFirst();
        if (!newest.equals(point.id())) {
            try {
                add(log, job, job.point(newest));
            } catch (DamagedException e) {
                job.note("Warning: the audit log after " + point.id() + " is not restored: " + e.getMessage() + ".");
            }
        }
        add(log, job, point);
    }

    private static void add(SavedLog log, Restoring job, Point point) throws IOException {
        if (point.audit().isEmpty()) {
            return;
        }
        Optional<Index> index = job.reader().tryRead(point.audit().get(), Index.class);
        boolean damaged = index.isEmpty();
        Map<String, Long> present = log.files();
        for (var file : index.map(Index::files).orElseGet(TreeMap::new).entrySet()) {
            if (file.getValue().size() > present.getOrDefault(file.getKey(), 0L)) {
                try (InputStream content = job.reader().open(file.getValue())) {
                    log.restore(file.getKey(), content.readAllBytes());
                } catch (DamagedException _) {
                    damaged = true;
                }
            }
        }
        if (damaged) {
            job.note("Warning: the audit log in " + point.id() + " is damaged, so entries may be missing.");
        }
    }
}
