package org.posthouse.backup;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.io.function.IORunnable;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.mailstore.StoreSnapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes one restore point. What its [BackupBase] has is not written again, unless its pack is missing, damaged, or
/// mostly garbage: so backups heal, and deleted mail frees its space.
final class BackupRun implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRun.class);
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(10);

    /// Between checkpoints, a run adds an eighth of what it has added so far, within these limits.
    private static final long CHECKPOINT_BYTES_MIN = 8 << 20;

    private static final long CHECKPOINT_BYTES_MAX = 256 << 20;

    final PackWriter mail;
    final PackWriter index;

    /// For records that only checkpoints need.
    final PackWriter partial;

    final BackupBase base;
    final PackReader reader;
    final ResultDraft report;

    private final Repository repository;
    private final Repository.Catalog catalog;
    private final String id;
    private final IORunnable checkLock;
    private final PackTable packs;
    private final PackSet used = new PackSet();
    private final List<BackupCheckpoint.Account> accounts = new ArrayList<>();
    private boolean resumable;
    private int checkpoints;
    private long checkpointAt = CHECKPOINT_BYTES_MIN;
    private long storedBytes;

    /// Notes in the catalog that the run has begun, so that it is resumed or cleaned up if it never ends.
    ///
    /// @param checkLock throws if the run has lost its lock
    BackupRun(
            Repository repository,
            Repository.Catalog catalog,
            int format,
            Instant now,
            IORunnable checkLock,
            ResultDraft report)
            throws IOException {
        this.checkLock = checkLock;
        this.repository = repository;
        this.catalog = catalog;
        this.report = report;
        id = Stream.iterate(notBeforeNewest(catalog, now), time -> time.plusSeconds(1))
                .map(Point.TIME::format)
                .filter(free -> !catalog.points().containsKey(free)
                        && !catalog.retired().containsKey(free))
                .findFirst()
                .orElseThrow();
        mail = new PackWriter(repository, id, format == 1 ? PackName.GZIP_MAIL : PackName.ZSTD_MAIL);
        index = new PackWriter(repository, id, "index");
        reader = new PackReader(repository);
        partial = new PackWriter(repository, id, BackupCheckpoint.FOLDER + "partial");
        packs = new PackTable(repository.temporary());
        try {
            base = new BackupBase(repository, catalog, packs);
            catalog.retired().put(id, now.getEpochSecond());
            repository.write(catalog);
        } catch (IOException | RuntimeException e) {
            packs.close();
            throw e;
        }
        if (base.resumedBytes() > 0) {
            report.notes.add(
                    "Resumed an interrupted backup that had stored " + BackupResult.size(base.resumedBytes()) + ".");
        }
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
                    + Point.TIME.format(now) + "; set the clock, or delete the point with 'posthouse backup forget "
                    + newest + "'");
        }
        return time.isAfter(now) ? time : now;
    }

    /// Stores all objects of the point. It counts only after [#commit].
    Point write(Point.Configuration cluster, HeldSnapshots snapshots) throws IOException {
        resumable = cluster.image().featureLevel() >= ClusterImage.LARGE_STORE_LEVEL;
        Map<String, Point.Server> servers = new TreeMap<>();
        for (String group : cluster.image().virtualServers().keySet()) {
            StoreSnapshot store = snapshots.of(group);
            servers.put(
                    group,
                    new ServerBackup(
                                    this,
                                    group,
                                    Point.lineage(cluster.image(), store.header()),
                                    store,
                                    new Residents(cluster.image(), group))
                            .write());
            snapshots.release(group);
        }
        flush(); // The configuration changes each time, and would make garbage of a pack that it shared.
        Point.Ref configuration = use(index.add("cluster.json", cluster));
        flush();
        Point point = new Point(
                new BackupResult.Summary(
                        id, Point.time(id).getEpochSecond(), report.messages(), report.bytes(), storedBytes),
                configuration,
                servers);
        repository.write(point, used, packs);
        return point;
    }

    /// Stores the open packs, and returns all that are new since the last call.
    private Map<String, Point.Pack> flush() throws IOException {
        Map<String, Point.Pack> stored = mail.finish();
        stored.putAll(index.finish());
        for (var pack : stored.entrySet()) {
            String name = pack.getKey();
            packs.put(name, pack.getValue().using(packs.get(name).used()));
            used.add(name);
            storedBytes += pack.getValue().size() * Repository.copies(name).size();
        }
        return stored;
    }

    /// Adds an account to the next checkpoint.
    void saved(BackupCheckpoint.Account account) {
        accounts.add(account);
    }

    boolean checkpointDue() {
        return mail.added() + index.added() >= checkpointAt;
    }

    /// Lets a later run resume from here, if the cluster's format allows it.
    ///
    /// @param current saves the account that is in progress
    void checkpoint(IORunnable current) throws IOException {
        checkLock.run();
        Map<String, Point.Pack> stored = flush();
        if (resumable) {
            current.run();
            partial.finish();
            // First, since a write that reports failure may still have happened.
            List.of(mail, index, partial).forEach(PackWriter::keep);
            repository.write(BackupCheckpoint.name(id, ++checkpoints), new BackupCheckpoint(stored, accounts));
        }
        accounts.clear();
        long added = mail.added() + index.added();
        checkpointAt = added + Math.clamp(added / 8, CHECKPOINT_BYTES_MIN, CHECKPOINT_BYTES_MAX);
    }

    /// Lists the point, and retires those that expire by it.
    void commit(Point point, Optional<BackupRetention> retention, Instant now) throws IOException {
        catalog.retired().remove(id);
        catalog.points().put(id, point.summary());
        reader.damaged().stream()
                .filter(pack -> !pack.contains(BackupCheckpoint.FOLDER))
                .forEach(catalog.damaged()::add);
        retention
                .map(rule -> rule.kept(catalog.points().navigableKeySet()))
                .ifPresent(kept -> Cleanup.retire(catalog, old -> !kept.contains(old), now));
        repository.write(catalog);
        try {
            for (String run :
                    Stream.concat(base.failedRuns().stream(), Stream.of(id)).toList()) {
                for (String name : repository.names(BackupCheckpoint.folder(run))) {
                    repository.storage().delete(name);
                }
            }
        } catch (IOException e) {
            LOG.info("Deleting the checkpoints of backup {} failed, left for cleanup: {}", id, ResultDraft.reason(e));
        }
    }

    /// Deletes what a failed run has stored since its last checkpoint.
    void abandon() {
        close();
        try {
            repository.delete(Repository.pointName(id));
            for (PackWriter writer : List.of(mail, index, partial)) {
                writer.discard();
            }
        } catch (IOException e) {
            LOG.info("Deleting the files of backup {} failed, left for cleanup: {}", id, ResultDraft.reason(e));
        }
    }

    boolean reusable(String pack) {
        return base.reusable(pack) && !reader.damaged().contains(pack);
    }

    /// Notes that the point needs a file.
    Point.Ref use(Point.Ref ref) throws IOException {
        use(ref.pack(), ref.size());
        return ref;
    }

    void use(String pack, long bytes) throws IOException {
        Point.Pack entry = packs.get(pack);
        packs.put(pack, entry.using(entry.used() + bytes));
        used.add(pack);
    }

    @Override
    public void close() {
        mail.close();
        index.close();
        partial.close();
        packs.close();
        reader.close();
    }
}
