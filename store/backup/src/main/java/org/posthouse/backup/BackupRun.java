package org.posthouse.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.apache.commons.io.function.IORunnable;
import org.posthouse.backup.storage.FileFailures;
import org.posthouse.backup.storage.Sha256;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.feature.SavedLog;
import org.posthouse.mailstore.erased.Tombstones;
import org.posthouse.mailstore.housekeeping.BodyUse;
import org.posthouse.mailstore.service.StoreSnapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes one restore point. What its [BackupBase] has is not written again, unless its pack is missing, damaged, or
/// mostly garbage: so backups heal, and deleted mail frees its space.
///
/// Several nodes write at once, each a [RunPart]. The methods of [RunLedger] are thread-safe.
final class BackupRun implements RunLedger, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRun.class);
    private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(10);
    private static final int NAMED_MESSAGES_MAX = 200;

    private final BackupBase base;
    private final ResultDraft report;
    private final int format;
    private final Repository repository;
    private final Repository.Catalog catalog;
    private final String id;
    private final IORunnable checkLock;
    private final PackTable packs;
    private final PackSet used = new PackSet();
    private final PackSet added = new PackSet();

    /// New packs that no checkpoint has.
    private final PackSet unkept = new PackSet();

    /// The last number of each series.
    private final Map<String, Integer> numbers = new HashMap<>();

    private final Map<String, Point.Server> servers = new ConcurrentSkipListMap<>();
    private final PackSet damaged = new PackSet();
    private final JobWorkers parts;
    private int checkpoints;
    private long storedBytes;
    private DirectoryImage directory; // set before any part starts
    private long leftOut;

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
        this.format = format;
        parts = new JobWorkers(
                Integer.MAX_VALUE, repository.runtime().background().heavyThreads("backup-part"));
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

    /// Lets the point build on no pack that has erased data. It comes before [#write].
    void avoid(Tombstones ledger) throws IOException {
        ErasedPacks.avoid(repository, catalog, ledger, base);
    }

    /// Stores all objects of the point. It counts only after [#commit].
    ///
    /// @param writers as [Partners#writers]; each writes the snapshots that it holds, one at a time
    Point write(Point.Configuration cluster, HeldSnapshots snapshots, Map<String, BackupAccess> writers)
            throws IOException {
        return write(cluster, snapshots, writers, Optional.empty());
    }

    /// The same with the audit log.
    Point write(
            Point.Configuration cluster,
            HeldSnapshots snapshots,
            Map<String, BackupAccess> writers,
            Optional<SavedLog> log)
            throws IOException {
        ClusterImage image = cluster.image();
        directory = image.directory();
        Map<String, List<String>> partners = snapshots.heldBy(writers.keySet());
        Set<String> here = new TreeSet<>(image.virtualServers().keySet());
        partners.values().forEach(groups -> groups.forEach(here::remove));
        Map<String, byte[]> reusable =
                partners.isEmpty() ? Map.of() : base.allReusable().bits();
        Point.Ref configuration;
        Optional<Point.Ref> audit;
        try (RunPart own = new RunPart(repository, id, format, this);
                parts) {
            for (String node : partners.keySet()) {
                parts.start(() -> writeThere(partners.get(node), writers.get(node), image, snapshots, reusable));
            }
            parts.start(() -> writeHere(here, image, snapshots, own));
            parts.await();
            audit = log.isPresent() ? AuditBackup.write(log.get(), base.audit(), own, id, report) : Optional.empty();
            // The configuration changes each time, and would make garbage of a pack that it shared.
            configuration = own.use(own.index.add("cluster.json", cluster));
            own.flush();
        }
        if (!partners.isEmpty()) {
            requireAdded();
        }
        if (leftOut > NAMED_MESSAGES_MAX) {
            report.notes.add("Warning: " + leftOut + " damaged messages are left out in all; see the node's log.");
        }
        Point point = new Point(
                new BackupResult.Summary(
                        id, Point.time(id).getEpochSecond(), report.messages(), report.bytes(), storedBytes),
                configuration,
                servers,
                audit);
        repository.write(point, used, packs);
        return point;
    }

    private void writeHere(Set<String> groups, ClusterImage image, HeldSnapshots snapshots, RunPart part)
            throws IOException {
        for (String group : groups) {
            StoreSnapshot store = snapshots.of(group);
            String lineage = Point.lineage(image, store.header());
            servers.put(group, new ServerBackup(part, group, lineage, store, new Residents(image, group)).write());
            snapshots.release(group);
        }
        part.finish();
    }

    private void writeThere(
            List<String> groups,
            BackupAccess access,
            ClusterImage image,
            HeldSnapshots snapshots,
            Map<String, byte[]> reusable)
            throws IOException {
        for (String group : groups) {
            RemoteSnapshot store = (RemoteSnapshot) snapshots.of(group);
            String lineage = Point.lineage(image, store.header());
            var order = new RemoteLedger.Order(access, id, format, group, lineage, reusable);
            servers.put(group, store.backUp(order, image, this));
            snapshots.release(group);
        }
    }

    /// A partner that has lost its mount since the probe has written to the disk below it.
    private void requireAdded() throws IOException {
        PackSet unseen = PackSet.ofBits(added.bits());
        repository.storage().list("packs/" + id + "/", (name, size) -> {
            if (!name.endsWith(".copy")
                    && unseen.contains(name)
                    && packs.get(name).size() == size) {
                unseen.remove(name);
            }
        });
        Path file = repository.temporary();
        for (String name : unseen) { // A list may be incomplete.
            if (!repository.storage().get(name, file)
                    || !Sha256.of(file).equals(packs.get(name).sha256())) {
                throw new IOException(name + " was written but is not in the backup; check each node's access to it");
            }
        }
    }

    @Override
    public void check() throws IOException {
        parts.check();
        checkLock.run();
    }

    @Override
    public synchronized String nextPack(String series) throws IOException {
        parts.check();
        String name = new PackName(series, numbers.merge(series, 1, Integer::sum)).toString();
        unkept.add(name);
        return name;
    }

    @Override
    public boolean reusable(String pack) {
        return base.reusable(pack);
    }

    @Override
    public List<BackupCheckpoint.Account> versions(String group, String user) throws IOException {
        parts.check();
        return base.versions(group, user);
    }

    @Override
    public List<Point.Ref> everywhere(String user) {
        return base.everywhere(user);
    }

    @Override
    public List<Point.Memos> memos(String group) {
        return base.server(group).map(Point.Server::memos).orElse(List.of());
    }

    @Override
    public synchronized void use(String pack, long bytes) throws IOException {
        Point.Pack entry = packs.get(pack);
        packs.put(pack, entry.using(entry.used() + bytes));
        used.add(pack);
    }

    @Override
    public void count(long messages, long bytes) {
        report.count(messages, bytes);
    }

    @Override
    public synchronized void stored(Map<String, Point.Pack> stored) throws IOException {
        for (var pack : stored.entrySet()) {
            String name = pack.getKey();
            packs.put(name, pack.getValue().using(packs.get(name).used()));
            used.add(name);
            added.add(name);
            storedBytes += pack.getValue().size() * Repository.copies(name).size();
        }
    }

    @Override
    public void checkpoint(BackupCheckpoint checkpoint, Collection<String> partial) throws IOException {
        String name;
        synchronized (this) { // First, since a write that reports failure may still have happened.
            checkpoint.packs().keySet().forEach(unkept::remove);
            partial.forEach(unkept::remove);
            name = BackupCheckpoint.name(id, ++checkpoints);
        }
        repository.write(name, checkpoint);
    }

    @Override
    public synchronized void leftOut(List<BodyUse> messages) {
        for (BodyUse message : messages) {
            String note = "Warning: a damaged message is not in this restore point: " + message.text(directory) + ".";
            LOG.warn("{}", note);
            if (++leftOut <= NAMED_MESSAGES_MAX) {
                report.notes.add(note);
            }
        }
    }

    @Override
    public synchronized void damaged(Collection<String> found) {
        damaged.addAll(found);
    }

    /// Lists the point, and retires those that expire by it.
    void commit(Point point, Optional<BackupRetention> retention, Instant now) throws IOException {
        catalog.retired().remove(id);
        catalog.points().put(id, point.summary());
        damaged.stream().filter(pack -> !pack.contains(BackupCheckpoint.FOLDER)).forEach(catalog.damaged()::add);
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
            LOG.info("Deleting the checkpoints of backup {} failed, left for cleanup: {}", id, FileFailures.reason(e));
        }
    }

    /// Deletes what a failed run has stored since its last checkpoints. [Cleanup] gets what partners still
    /// had under way.
    void abandon() {
        close();
        try {
            repository.delete(Repository.pointName(id));
            for (String pack : unkept) {
                repository.delete(pack);
            }
        } catch (IOException e) {
            LOG.info("Deleting the files of backup {} failed, left for cleanup: {}", id, FileFailures.reason(e));
        }
    }

    @Override
    public void close() {
        packs.close();
    }
}
