package org.posthouse.backup;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.posthouse.mailstore.StoreSnapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes one restore point. What the point before has is not written again, unless its pack is missing, damaged, or
/// mostly garbage: so backups heal, and deleted mail frees its space.
final class BackupRun implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRun.class);
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(10);

    final PackWriter mail;
    final PackWriter index;
    final PackReader reader;
    final ResultDraft report;

    private final Repository repository;
    private final Repository.Catalog catalog;
    private final String id;
    private final Optional<Point> parent;
    private final Map<String, Point.Pack> reusable = new HashMap<>();
    private final Map<String, Long> used = new HashMap<>();

    /// Notes in the catalog that the run has begun, so that its objects are cleaned up if it never ends.
    BackupRun(Repository repository, Repository.Catalog catalog, Instant now, ResultDraft report) throws IOException {
        this.repository = repository;
        this.catalog = catalog;
        this.report = report;
        id = Stream.iterate(notBeforeNewest(catalog, now), time -> time.plusSeconds(1))
                .map(Point.TIME::format)
                .filter(free -> !catalog.points().containsKey(free)
                        && !catalog.retired().containsKey(free))
                .findFirst()
                .orElseThrow();
        mail = new PackWriter(repository, id, "mail");
        index = new PackWriter(repository, id, "index");
        reader = new PackReader(repository);
        parent = catalog.points().isEmpty()
                ? Optional.empty()
                : repository.point(catalog.points().lastKey());
        Map<String, Long> stored = repository.storage().list("packs/");
        parent.map(Point::packs).orElse(Map.of()).forEach((name, pack) -> {
            if (pack.used() * 2 >= pack.content()
                    && !catalog.damaged().contains(name)
                    && Repository.copies(name).stream()
                            .allMatch(copy -> stored.getOrDefault(copy, -1L) == pack.size())) {
                reusable.put(name, pack);
            }
        });
        catalog.retired().put(id, now.getEpochSecond());
        repository.write(catalog);
    }

    /// Points are ordered by time. One out of order would not count as the newest, or would expire at once.
    private static Instant notBeforeNewest(Repository.Catalog catalog, Instant now) throws IOException {
        if (catalog.points().isEmpty()) {
            return now;
        }
        String newest = catalog.points().lastKey();
        Instant time = Point.time(newest);
        if (time.isAfter(now.plus(CLOCK_SKEW_MAX))) {
            throw new IOException("restore point " + newest + " lies in the future, since this node's clock says "
                    + Point.TIME.format(now) + "; set the clock, or give the point up with 'posthouse backup forget "
                    + newest + "'");
        }
        return time.isAfter(now) ? time : now;
    }

    /// Stores all objects of the point. It counts only after [#commit].
    Point write(Point.Configuration cluster, Map<String, StoreSnapshot> stores) throws IOException {
        Map<String, Point.Server> servers = new TreeMap<>();
        for (var store : stores.entrySet()) {
            String lineage = Point.lineage(cluster.image(), store.getValue().header());
            Optional<Point.Server> before = parent.map(point -> point.servers().get(store.getKey()));
            servers.put(
                    store.getKey(), new ServerBackup(this, store.getKey(), store.getValue()).write(lineage, before));
        }
        Map<String, Point.Pack> packs = new TreeMap<>(mail.finish());
        index.finish(); // The configuration changes each time, and would make garbage of a pack that it shared.
        Point.Ref configuration = use(index.add("cluster.json", cluster));
        packs.putAll(index.finish());
        long added = packs.entrySet().stream()
                .mapToLong(pack -> pack.getValue().size()
                        * Repository.copies(pack.getKey()).size())
                .sum();
        used.forEach((name, bytes) ->
                packs.put(name, packs.getOrDefault(name, reusable.get(name)).using(bytes)));
        Point point = new Point(
                new BackupResult.Summary(id, Point.time(id).getEpochSecond(), report.messages(), report.bytes(), added),
                configuration,
                servers,
                packs);
        repository.write(Repository.pointName(id), point);
        return point;
    }

    /// Lists the point, and retires those that expire by it.
    void commit(Point point, Optional<BackupRetention> retention) throws IOException {
        catalog.retired().remove(id);
        catalog.points().put(id, point.summary());
        catalog.damaged().addAll(reader.damaged());
        retention
                .map(rule -> rule.kept(catalog.points().navigableKeySet()))
                .ifPresent(kept -> Cleanup.retire(catalog, old -> !kept.contains(old), Point.time(id)));
        repository.write(catalog);
    }

    /// Frees the space of a run that has failed. No point names its objects, so they need not wait for [Cleanup].
    void abandon() {
        close();
        try {
            for (String name : Repository.copies(Repository.pointName(id))) {
                repository.storage().delete(name);
            }
            for (String name : repository.storage().list("packs/" + id + "/").keySet()) {
                repository.storage().delete(name);
            }
        } catch (IOException e) {
            LOG.info("What run {} has written is deleted later: {}", id, ResultDraft.reason(e));
        }
    }

    boolean reusable(String pack) {
        return reusable.containsKey(pack) && !reader.damaged().contains(pack);
    }

    /// Notes that the point needs a file.
    Point.Ref use(Point.Ref ref) {
        use(ref.pack(), ref.size());
        return ref;
    }

    void use(String pack, long bytes) {
        used.merge(pack, bytes, Long::sum);
    }

    @Override
    public void close() {
        mail.close();
        index.close();
        reader.close();
    }
}
