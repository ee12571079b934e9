package org.posthouse.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.posthouse.backup.storage.FileFailures;
import org.posthouse.backup.storage.Target;
import org.posthouse.clock.TrustedClock;
import org.posthouse.cluster.Capability;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.quorum.Witness;
import org.posthouse.cluster.tables.BackupStatus.Field;
import org.posthouse.jobs.JobRunner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs jobs on this node, asked for or on schedule, and records how they end.
final class Jobs {
    private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);

    /// If no node has begun a job by then, none has the folder: the coordinator tries, so that the failure is
    /// known.
    private static final long UNCLAIMED_MILLIS = Duration.ofMinutes(5).toMillis();

    private static final long ERASURES_TURN_MILLIS = 2000;
    private static final Duration ERASURES_RETRY = Duration.ofSeconds(30);

    private final BackupNode host;
    private final Path work;
    private final InstantSource clock;
    private final JobRunner runner;
    private final JobLock writer;
    private final JobLock restorer;
    private final JobLock verifier;
    private final Map<BackupSchedule, Long> idleSince = new ConcurrentHashMap<>();
    private volatile boolean started;

    Jobs(BackupNode host, JobRunner runner) {
        this.runner = runner;
        this.host = host;
        this.work = WorkFolder.parent(host);
        this.clock = host.local().clock();
        writer = new JobLock(host, Field.WRITER);
        restorer = new JobLock(host, Field.RESTORER);
        verifier = new JobLock(host, Field.VERIFIER);
    }

    /// Deletes the temporary files of an earlier process. No job runs before that.
    void start() throws IOException {
        Stream.of(BackupSchedule.values()).forEach(each -> idleSince.put(each, clock.millis()));
        if (Files.isDirectory(work)) {
            PathUtils.cleanDirectory(work);
        }
        started = true;
    }

    /// Starts a job if it is due.
    void tick(BackupSchedule next) throws IOException {
        long now = clock.millis();
        restorer.clearLapsed(now, (_, _) -> List.of());
        for (JobLock lock : List.of(writer, verifier)) {
            lock.clearLapsed(
                    now,
                    (job, why) -> Stream.of(BackupSchedule.values())
                            .filter(each -> each.word().equals(job))
                            .flatMap(each -> each.failed(why).stream())
                            .toList());
        }
        ClusterImage image = host.image();
        if ((next == BackupSchedule.BACKUP ? Field.WRITER : Field.VERIFIER)
                .entry(image)
                .isPresent()) {
            idleSince.put(next, now);
            return;
        }
        long due = next.due(image, TrustedClock.latest(clock));
        if (due <= now
                && (reaches(Field.TARGET.text(image))
                        || (host.local().coordinates()
                                && Math.max(idleSince.get(next), due) <= now - UNCLAIMED_MILLIS))) {
            runner.offer(next.word(), () -> {
                try {
                    run(next.request(), image, new ResultDraft());
                } catch (IOException e) {
                    LOG.debug(
                            "The scheduled {} did not complete on this node: {}", next.word(), FileFailures.reason(e));
                }
                return Duration.ZERO; // The schedule in the registry decides, for all nodes.
            });
        }
    }

    /// Tells the backup of new erasures. Owners say that there are some, and the nodes that reach it take turns.
    void tickErasures() throws IOException {
        ClusterImage image = host.image();
        if (!image.has(Capability.ERASURE) || Field.TARGET.entry(image).isEmpty()) {
            return;
        }
        long since = Field.ERASURES_WAITING.number(image);
        long turn = image.nodes().headMap(host.node()).size() * ERASURES_TURN_MILLIS;
        if (since == 0) {
            if (ErasureLedger.waits(host)) {
                host.require(UpdateRegistry.of("", Field.ERASURES_WAITING.set(clock.millis())));
            }
        } else if (started && Math.abs(clock.millis() - since) >= turn && reaches(Field.TARGET.text(image))) {
            runner.offer("erasures", () -> {
                try (Job job = new Job(host, new BackupRequest(new BackupRequest.Run()), image, new ResultDraft())) {
                    job.sendErasures();
                    return Duration.ZERO;
                } catch (IOException e) {
                    LOG.warn("Telling the backup of erasures failed, will retry: {}", FileFailures.reason(e));
                    return ERASURES_RETRY;
                }
            });
        }
    }

    /// Whether this node is one to work with a backup: it has the folder, or it is a bucket.
    boolean reaches(String location) throws IOException {
        return Target.at(location).bucket()
                ? !Witness.is(host.image(), host.node())
                : Stream.of(Repository.LABEL, "points").anyMatch(name -> Files.exists(Path.of(location, name)));
    }

    BackupResult run(BackupRequest request, ResultDraft report) throws IOException {
        if (!started) {
            throw new IOException(host.node() + " is still starting");
        }
        return run(request, host.newest(), report);
    }

    private BackupResult run(BackupRequest request, ClusterImage image, ResultDraft report) throws IOException {
        if (request.job() instanceof BackupRequest.Setup) {
            verifier.requireFree(image); // A drill's outcome must not be recorded for another target.
        }
        Instant now = clock.instant();
        try (Job job = new Job(host, request, image, report)) {
            Locked writing = new Locked(writer, image, now.toEpochMilli(), report);
            Locked restoring = new Locked(restorer, image, now.toEpochMilli(), report);
            Locked verifying = new Locked(verifier, image, now.toEpochMilli(), report);
            return report.done(
                    switch (request.job()) {
                        case BackupRequest.Setup setup -> writing.run("set-up", () -> job.setUp(setup));
                        case BackupRequest.Init init -> writing.run("set-up", () -> job.init(init.setup()));
                        case BackupRequest.ConfirmKey _ -> job.confirmKey();
                        case BackupRequest.Run _ ->
                            writing.run(
                                    job.regular() ? "backup" : "one-off-backup",
                                    Optional.of(BackupSchedule.BACKUP).filter(_ -> job.regular()),
                                    () -> job.backUp(writer));
                        case BackupRequest.RunDrill drill ->
                            verifying.run(
                                    job.regular() ? "drill" : "one-off-drill",
                                    Optional.of(BackupSchedule.DRILL).filter(_ -> job.regular()),
                                    () -> job.drill(drill.full(), writer));
                        case BackupRequest.CheckAll _ -> verifying.run("check", () -> job.check(writer));
                        case BackupRequest.Forget forget -> writing.run("clean-up", () -> job.forget(forget.point()));
                        case BackupRequest.ListPoints _ -> job.listPoints();
                        case BackupRequest.ListFolders list ->
                            new UserRestore(job.restoring(), list.user(), Long.MAX_VALUE).listFolders();
                        case BackupRequest.RestoreCluster r ->
                            restoring.run(
                                    "restore",
                                    () -> new ClusterRestore(
                                                    job.restoringAfterCutOvers(),
                                                    ClusterRestore.resumedAt(image, r.at()))
                                            .cluster(r.inPlace(), r.offline()));
                        case BackupRequest.AbandonRestore _ ->
                            restoring.run("restore", () -> LiveRestore.abandon(host));
                        case BackupRequest.RestoreServer r ->
                            restoring.run("restore", () -> r.server() + ": " + job.restoreServer(r));
                        case BackupRequest.RestoreFolders r ->
                            restoring.run(
                                    "restore",
                                    () -> r.user() + ": "
                                            + new UserRestore(job.restoringAfterCutOvers(), r.user(), r.at())
                                                    .folders(r));
                        case BackupRequest.RestoreMessages r ->
                            restoring.run(
                                    "restore",
                                    () -> r.user() + ": "
                                            + new UserRestore(job.restoringAfterCutOvers(), r.user(), r.at())
                                                    .messages(r));
                    });
        }
    }

    private interface Work {
        /// @return its summary
        String run() throws IOException;
    }

    private record Locked(JobLock lock, ClusterImage image, long now, ResultDraft report) {
        String run(String name, Work work) throws IOException {
            return run(name, Optional.empty(), work);
        }

        /// @param recorded as which its outcome shows in the status
        String run(String name, Optional<BackupSchedule> recorded, Work work) throws IOException {
            lock.acquire(
                    image, name, recorded.map(each -> each.begun(image, now)).orElse(List.of()));
            String summary = "";
            String failure = "an internal error; see the node's log";
            try {
                summary = work.run();
                failure = report.problems().isEmpty() ? "" : report.problems().getFirst();
                return summary;
            } catch (IOException | RuntimeException e) {
                failure = FileFailures.reason(e);
                throw e;
            } finally {
                end(
                        BackupSchedule.shortened(failure.isEmpty() ? summary : "the " + name + " failed: " + failure),
                        recorded,
                        failure);
            }
        }

        private void end(String line, Optional<BackupSchedule> recorded, String failure) {
            LOG.info("{}", line);
            try {
                lock.release(
                        recorded.isPresent() && failure.isEmpty() ? "" : line,
                        recorded.map(each -> failure.isEmpty() ? each.succeeded(now) : each.failed(failure))
                                .orElse(List.of()));
            } catch (IOException e) {
                report.notes.add("Failed to record the result in the cluster: " + e.getMessage());
            }
        }
    }
}
