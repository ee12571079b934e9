package org.posthouse.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.posthouse.backup.storage.FileFailures;
import org.posthouse.backup.storage.Target;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailMove;
import org.posthouse.cluster.Registry;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.moves.MailMoves;
import org.posthouse.cluster.recovery.UnsettledMail;
import org.posthouse.cluster.tables.BackupStatus;
import org.posthouse.cluster.tables.BackupStatus.Field;
import org.posthouse.cluster.tables.RestoreProgress;
import org.posthouse.formats.JsonMappers;
import org.posthouse.mailstore.erased.Tombstones;
import org.posthouse.mailstore.service.StoreSnapshot;

/// One request while it is carried out, with its temporary files and snapshots. Each method returns a summary.
final class Job implements Closeable {
    private static final Duration CATALOG_WAIT_MAX = Duration.ofDays(1);
    private static final Duration CUT_OVER_WAIT_MAX = Duration.ofMinutes(2);
    private static final Duration CATALOG_POLL = Duration.ofMillis(200);

    /// Time to undo a change of the retention that drops restore points.
    private static final Duration EXPIRY_DELAY = Duration.ofDays(1);

    private final BackupNode host;
    private final BackupRequest request;
    private final ClusterImage image;
    private final WorkFolder work;
    private final InstantSource clock;
    private final Instant now;
    private final ResultDraft report;
    private final HeldSnapshots snapshots;
    private Optional<PackReader> reader = Optional.empty();

    Job(BackupNode host, BackupRequest request, ClusterImage image, ResultDraft report) {
        this.host = host;
        this.request = request;
        this.image = image;
        this.work = new WorkFolder(host);
        this.clock = host.local().clock();
        this.now = clock.instant();
        this.report = report;
        this.snapshots = new HeldSnapshots(host);
    }

    /// Whether it is about the backup that is set up.
    boolean regular() {
        return request.target()
                .map(given -> given.location().equals(Field.TARGET.text(image)))
                .orElse(true);
    }

    private Target target() throws IOException {
        if (request.target()
                .filter(given -> !regular() || !given.endpoint().isEmpty())
                .isPresent()) {
            return request.target().get();
        }
        Registry.Entry entry = Field.STORAGE.entry(image).orElseThrow(() -> new IOException("backups are not set up"));
        return JsonMappers.COMPONENTS
                .readValue(entry.value(), Target.class)
                .withSecret(entry.secret().isEmpty() ? "" : host.open(entry.secret()));
    }

    private Repository repository() throws IOException {
        return work.open(access());
    }

    private BackupAccess access() throws IOException {
        String key = !request.key().isEmpty()
                ? request.key()
                : host.open(Field.FINGERPRINT
                        .entry(image)
                        .orElseThrow(() -> new IOException("this cluster has no backup key; give it with --key-file"))
                        .secret());
        return new BackupAccess(target(), key);
    }

    private Repository existing() throws IOException {
        Repository repository = repository();
        if (!repository.exists()) {
            throw new IOException(host.node() + " finds no backup in " + target()
                    + (target().bucket() ? "" : "; is the disk mounted, and its node up?"));
        }
        return repository;
    }

    private Repository adopted(boolean takeOver) throws IOException {
        if (!target().bucket()) {
            if (System.getenv("POSTHOUSE_INSTALLED") != null
                    && target().location().matches("(/var)?/tmp(/.*)?")) {
                throw new IOException(
                        "systemd gives the node a temporary folder of its own, and empties it; choose another");
            }
            Files.createDirectories(Path.of(target().location()));
        }
        Repository repository = repository();
        if (repository.exists() && !takeOver) {
            own(repository);
        }
        repository.adopt(image.id());
        return repository;
    }

    /// The catalog, for changing it. Two clusters would expire each other's restore points.
    private Repository.Catalog own(Repository repository) throws IOException {
        Repository.Catalog catalog = repository.catalog();
        if (!catalog.cluster().isEmpty() && !catalog.cluster().equals(image.id())) {
            throw new IOException(target()
                    + " belongs to another cluster. If this one was restored or"
                    + " recovered from it, run 'posthouse backup setup' with --take-over");
        }
        return catalog.ownedBy(image.id());
    }

    String init(BackupRequest.Setup setup) throws IOException {
        if (Field.TARGET.entry(host.newest()).isPresent()) {
            throw new IOException("backups are set up already; 'posthouse backup setup' changes where they go");
        }
        return setUp(setup);
    }

    /// Whoever has a bucket and its key can forge a backup, and saved resources can run programs. So a bucket that
    /// the API may have chosen is trusted only if the request names it, which the API cannot.
    String restoreServer(BackupRequest.RestoreServer wanted) throws IOException {
        boolean trusted =
                request.target().isPresent() || Field.UNTRUSTED.entry(image).isEmpty();
        return new ClusterRestore(restoringAfterCutOvers(), wanted.at())
                .server(wanted.server(), wanted.place(), trusted);
    }

    String setUp(BackupRequest.Setup setup) throws IOException {
        setup.keep().ifPresent(BackupRetention::parse);
        BackupPolicy previous = BackupPolicy.of(image).orElse(BackupPolicy.DEFAULT);
        List<UpdateRegistry.Write> writes = new ArrayList<>();
        if (setup.format().orElse(Repository.FORMAT) != Repository.FORMAT) {
            throw new IOException("backups are written in format 2 only; those of format 1 are still restored");
        }
        Target target = target();
        if (request.target().isPresent()
                || setup.format().isPresent()
                || !request.key().isEmpty()
                || setup.takeOver()) {
            BackupKey key = repository().key();
            writes.add(Field.FINGERPRINT.set(key.fingerprint()).withSecret(host.seal(key.secret())));
            writes.add(Field.TARGET.set(target.location()));
            if (request.job() instanceof BackupRequest.Init && target.bucket()) {
                writes.add(Field.UNTRUSTED.set(true));
            } else if (!regular() && Field.UNTRUSTED.entry(image).isPresent()) {
                writes.add(Field.UNTRUSTED.set(""));
            }
            writes.add(Field.STORAGE
                    .set(JsonMappers.COMPONENTS.writeValueAsString(target.withSecret("")))
                    .withSecret(target.bucket() ? host.seal(target.secretKey()) : ""));
            Repository repository = adopted(setup.takeOver());
            Repository.Catalog catalog = repository.catalog();
            if (setup.takeOver() && !regular()) { // A recovered cluster still has its own.
                Optional<BackupPolicy> saved = BackupPolicy.saved(repository, catalog);
                previous = saved.orElse(previous);
                if (saved.isEmpty()) {
                    report.notes.add("No schedule or retention to take over was found in " + target + ".");
                }
            }
            if (catalog.points().isEmpty() || !regular()) {
                writes.add(Field.LOCK_FAILURE.set(""));
                writes.add(Field.SINCE.set(now.toEpochMilli()));
                Stream.of(BackupSchedule.values()).forEach(each -> writes.addAll(each.forgotten()));
            }
        }
        if (setup.takeOver() && Field.COPY.entry(image).isPresent()) {
            writes.add(Field.COPY.set(""));
        }
        BackupPolicy policy = previous.with(setup);
        writes.addAll(policy.writes());
        if (savePolicy(policy, previous, !regular() || !policy.keep().equals(previous.keep()))) {
            writes.add(Field.KEEP_ALL_UNTIL.set(now.plus(EXPIRY_DELAY).toEpochMilli()));
            report.notes.add("Nothing expires for " + EXPIRY_DELAY.toHours()
                    + " hours. To keep them, run 'posthouse backup setup' with a longer --keep.");
        }
        host.require(new UpdateRegistry(writes, ""));
        return "Backups go to " + target + (target.bucket() || request.target().isEmpty() ? "" : " on " + host.node())
                + ", " + policy.text() + ".";
    }

    /// Copies the policy to the catalog, if that can be reached, and names the restore points that it drops.
    ///
    /// @param newRetention whether the retention is new to these restore points
    /// @return whether it may drop any
    private boolean savePolicy(BackupPolicy policy, BackupPolicy previous, boolean newRetention) {
        try {
            Repository repository = existing();
            Repository.Catalog catalog = own(repository);
            if (!catalog.policy().equals(Optional.of(policy))) {
                repository.write(catalog.with(policy));
            }
            BackupPolicy applied = catalog.policy().orElse(previous); // perhaps by another cluster
            Set<String> dropped = newRetention || !applied.keep().equals(policy.keep())
                    ? policy.dropped(catalog.points().navigableKeySet(), applied, now)
                    : Set.of();
            dropped.forEach(id -> report.points.add(catalog.points().get(id)));
            if (!dropped.isEmpty()) {
                report.notes.add("Warning: '" + policy.keep() + "' drops the restore points listed, " + dropped.size()
                        + " of " + catalog.points().size() + ".");
            }
            return !dropped.isEmpty();
        } catch (IOException e) {
            report.notes.add("The backup could not be updated: " + FileFailures.reason(e));
            if (newRetention) {
                report.notes.add("Warning: '" + policy.keep() + "' may drop restore points.");
            }
            return newRetention;
        }
    }

    String confirmKey() throws IOException {
        String fingerprint = BackupKey.parse(request.key()).fingerprint();
        if (!fingerprint.equals(Field.FINGERPRINT.text(image))) {
            throw new IOException("that is key " + fingerprint + "; the backups have " + Field.FINGERPRINT.text(image));
        }
        if (existing().catalog().cluster().isEmpty()) {
            throw new DamagedException(Repository.CATALOG);
        }
        host.require(UpdateRegistry.of("a copy of the backup key was confirmed", Field.CONFIRMED.set(fingerprint)));
        return "This copy of the key opens the backup. Keep it off the cluster's machines.";
    }

    String backUp(JobLock lock) throws IOException {
        requireRestored(image);
        Repository repository = regular() ? existing() : adopted(false);
        Repository.Catalog catalog =
                regular() ? own(repository).with(BackupPolicy.of(image).orElseThrow()) : own(repository);
        try {
            Cleanup.sweep(repository, catalog, oldestReader()); // first, so that a full disk gets room
        } catch (IOException e) {
            report.notes.add("Expired backups are not deleted: " + FileFailures.reason(e));
            warn(report.notes.getLast());
        }
        BucketUpkeep bucket = new BucketUpkeep(repository, catalog, report);
        try {
            bucket.purgeVersions(now);
        } catch (IOException e) {
            report.notes.add("Deleting old versions failed (s3:ListBucketVersions, s3:DeleteObjectVersion): "
                    + FileFailures.reason(e));
            warn(report.notes.getLast());
        }
        try (Partners partners = new Partners(host, access(), repository)) {
            return writePoint(lock, repository, catalog, bucket, partners.writers(now));
        }
    }

    private String writePoint(
            JobLock lock,
            Repository repository,
            Repository.Catalog catalog,
            BucketUpkeep bucket,
            Map<String, BackupAccess> partners)
            throws IOException {
        snapshots.spreadOver(partners.keySet());
        Point.Configuration configuration = new Point.Configuration(takeSnapshots(lock), host.keys());
        List<String> unsettled = new UnsettledMail(configuration.image()).names();
        Set<String> nodes = new TreeSet<>(snapshots.heldBy(partners.keySet()).keySet());
        nodes.add(host.node());
        repository.raiseFormat();
        Tombstones erased = new ErasureLedger(host, repository, report).complete();
        try (BackupRun run = new BackupRun(repository, catalog, Repository.FORMAT, now, lock::check, report)) {
            Point point;
            try {
                run.avoid(erased);
                point = run.write(configuration, snapshots, partners, host.audit());
                lock.confirm();
            } catch (IOException | RuntimeException e) {
                run.abandon();
                throw e;
            }
            run.commit(
                    point,
                    regular() && unsettled.isEmpty() && now.toEpochMilli() >= Field.KEEP_ALL_UNTIL.number(image)
                            ? Optional.of(BackupRetention.parse(Field.KEEP.text(image)))
                            : Optional.empty(),
                    clock.instant());
            report.point = point.id();
            unsettled.forEach(mail -> report.problem(point.mayLack(mail) + "; bring that virtual server online"));
            String lockFailure = BackupSchedule.shortened(bucket.extendLocks(lock, clock.instant()));
            if (regular() && !lockFailure.equals(Field.LOCK_FAILURE.text(image))) {
                host.require(UpdateRegistry.of("", Field.LOCK_FAILURE.set(lockFailure)));
            }
            return "Restore point " + point.id() + " has " + report.progress() + "; "
                    + BackupResult.size(point.summary().addedBytes()) + " were added to " + target() + " by "
                    + String.join(", ", nodes) + ".";
        }
    }

    private static void requireRestored(ClusterImage image) throws IOException {
        if (BackupStatus.restoreUnfinished(image)) {
            throw new IOException("the restore of this cluster has not finished, so a backup would be incomplete");
        }
    }

    /// No move cuts over meanwhile, so each account is on the server that the returned image names.
    private ClusterImage takeSnapshots(JobLock lock) throws IOException {
        host.require(UpdateRegistry.of("", Field.SNAPSHOTS.set(lock.entry()))); // It lapses with the lock.
        Optional<MailMove> stuck = awaitCutOvers();
        if (stuck.isPresent()) {
            throw new IOException(
                    "the move of " + stuck.get().name() + " is stuck in its cut-over; see 'posthouse user moves'");
        }
        List<String> unsettled = new UnsettledMail(host.newest()).names();
        Map<String, StoreSnapshot> stores = snapshots.all();
        ClusterImage after = lock.confirm(); // knows every user of the snapshots
        requireRestored(after);
        if (!after.virtualServers().keySet().equals(stores.keySet())) {
            throw new IOException("a virtual server was created or deleted just now; try again");
        }
        if (!new UnsettledMail(after)
                .names()
                .containsAll(unsettled)) { // The saved image must name all that may be missing.
            throw new IOException("a recovery has settled moved mail just now; try again");
        }
        host.require(UpdateRegistry.of("", Field.SNAPSHOTS.set("")));
        return after;
    }

    /// Waits for the moves whose mail may be hidden in both stores, also after a recovery.
    ///
    /// @return one that has not got past that in time
    private Optional<MailMove> awaitCutOvers() throws IOException {
        Instant deadline = clock.instant().plus(CUT_OVER_WAIT_MAX);
        while (true) {
            ClusterImage newest = host.newest();
            Optional<MailMove> move =
                    MailMoves.open(newest).filter(MailMove::cuttingOver).findFirst();
            if ((move.isEmpty() && new UnsettledMail(newest).names().isEmpty())
                    || clock.instant().isAfter(deadline)) {
                return move;
            }
            host.background().sleep(CATALOG_POLL);
        }
    }

    /// For a job that has the restorer's lock, which holds moves back. It goes on after a stuck one, which it may
    /// repair.
    Restoring restoringAfterCutOvers() throws IOException {
        if (RestoreProgress.of(image).isPresent() && !(request.job() instanceof BackupRequest.RestoreCluster)) {
            throw new IOException(
                    "the restore of this cluster has not finished; repeat 'posthouse restore cluster' first");
        }
        awaitCutOvers()
                .ifPresent(move -> report.notes.add(
                        "The move of " + move.name() + " is stuck in its cut-over; see 'posthouse user moves'."));
        return restoring();
    }

    /// A restore, drill or check can run for days. Cleanup spares the points that existed when it began.
    private Instant oldestReader() {
        return Stream.of(Field.RESTORER, Field.VERIFIER)
                .flatMap(field -> JobLock.heldSince(field, image).stream())
                .filter(now::isAfter)
                .min(Comparator.naturalOrder())
                .orElse(now);
    }

    String drill(boolean full, JobLock writer) throws IOException {
        Restoring job = restoring();
        Point point = job.point(job.repository().points(Long.MAX_VALUE).getFirst());
        report.point = point.id();
        long total = point.summary().bytes();
        long budget = DrillRotation.restoreBytes(total);
        boolean sample = !full && regular() && total > budget;
        DrillRotation from = Field.DRILL_ROTATION.entry(image).isEmpty()
                ? DrillRotation.START
                : JsonMappers.COMPONENTS.readValue(Field.DRILL_ROTATION.text(image), DrillRotation.class);
        DrillRotation next = new Drill(job.repository(), job.reader(), sample ? budget : Long.MAX_VALUE, report)
                .run(point, sample ? from : from.rewound(), image, snapshots);
        job.reader().erased().addNotes(report);
        Repository.Catalog catalog = job.repository().catalog();
        catalog.damaged().addAll(job.reader().damaged());
        ResultDraft older = new ResultDraft();
        Check check = new Check(job.repository(), older);
        check.run(
                catalog, pack -> from.checks(pack, total) && !catalog.damaged().contains(pack));
        if (!older.problems().isEmpty()) { // The newest point decides whether the drill has succeeded.
            report.notes.addAll(older.problems());
            warn(older.problems().getFirst() + "; 'posthouse backup check' names all damage");
        }
        noteDamage(job.repository(), writer, known -> {
            boolean changed = check.update(known);
            return known.addAll(job.reader().damaged()) || changed;
        });
        if (regular()) { // A sample that failed is repeated.
            DrillRotation saved = (report.problems().isEmpty() ? next : from).afterCheck(total);
            host.require(
                    UpdateRegistry.of("", Field.DRILL_ROTATION.set(JsonMappers.COMPONENTS.writeValueAsString(saved))));
        }
        if (sample) {
            report.notes.add("This was a sample of " + BackupResult.size(total) + "; --full restores everything.");
        }
        return "The drill has restored and compared " + report.progress() + " from " + point.id() + ".";
    }

    /// Puts a line into the cluster's history.
    private void warn(String line) throws IOException {
        host.require(UpdateRegistry.of(BackupSchedule.shortened(line)));
    }

    String check(JobLock writer) throws IOException {
        Repository repository = existing();
        Check check = new Check(repository, report);
        long bytes = check.run(repository.catalog(), _ -> true);
        noteDamage(repository, writer, check::update);
        return "Checked " + BackupResult.size(bytes) + " in " + target() + ".";
    }

    /// Takes the writer's lock only if there is something new to record, and then waits for a running backup.
    ///
    /// @param update changes the damaged packs, and returns whether it did
    private void noteDamage(Repository repository, JobLock writer, Predicate<PackSet> update) throws IOException {
        Repository.Catalog catalog = repository.catalog();
        if (!catalog.cluster().equals(image.id()) || !update.test(catalog.damaged())) {
            return;
        }
        if (!writer.free(host.newest())) {
            warn("damaged packs will be recorded when the running backup ends; see the log of " + host.node());
            Instant deadline = clock.instant().plus(CATALOG_WAIT_MAX);
            while (!writer.free(host.image()) && clock.instant().isBefore(deadline)) {
                host.background().sleep(CATALOG_POLL);
            }
        }
        writer.acquire(host.newest(), "check", List.of());
        try {
            catalog = own(repository);
            if (update.test(catalog.damaged())) {
                writer.confirm();
                repository.write(catalog);
            }
        } finally {
            writer.release("", List.of());
        }
    }

    String forget(String id) throws IOException {
        Repository repository = existing();
        Repository.Catalog catalog = own(repository);
        if (!catalog.points().containsKey(id)) {
            throw new IOException("there is no restore point '" + id + "'; 'posthouse backup list' shows them");
        }
        if (regular() && catalog.points().size() == 1) {
            throw new IOException(id + " is the only restore point; make another first");
        }
        Cleanup.retire(catalog, id::equals, now);
        repository.write(catalog);
        return "Restore point " + id + " was removed. A backup frees its space after two days.";
    }

    String listPoints() throws IOException {
        report.points.addAll(existing().catalog().points().values());
        return report.points.isEmpty() ? "There is no restore point yet." : "";
    }

    Restoring restoring() throws IOException {
        Repository repository = existing();
        return reading(repository, new ErasureLedger(host, repository, report).read());
    }

    /// For bodies that messages still have. It needs no other node.
    Restoring repairing() throws IOException {
        return reading(existing(), new Tombstones());
    }

    private Restoring reading(Repository repository, Tombstones ledger) throws IOException {
        PackReader packs = new PackReader(repository, ledger);
        reader = Optional.of(packs);
        return new Restoring(
                host, access(), repository, packs, new ErasedRecords(packs, ledger), snapshots, now, report);
    }

    void sendErasures() throws IOException {
        Repository repository = existing();
        own(repository);
        new ErasureLedger(host, repository, report).send();
    }

    @Override
    public void close() throws IOException {
        snapshots.close();
        reader.ifPresent(PackReader::close);
        work.close();
    }
}
