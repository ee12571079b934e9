package org.posthouse.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.posthouse.jobs.JobRunner;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.wire.LogText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Jobs over links, both sides. A call asks whether the node reaches a location. A stream carries a [BackupRequest],
/// then progress, then the [BackupResult]; the job goes on if the stream breaks.
public final class BackupService implements LinkService {
    private static final Logger LOG = LoggerFactory.getLogger(BackupService.class);
    private static final Opening OPENING = new Opening("backup", Collections.emptySortedMap());
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(5);
    private static final Duration SILENCE_MAX = Duration.ofMinutes(2);

    private final BackupHost host;
    private final JobRunner runner = new JobRunner("backup-job");
    private final Jobs jobs;

    private record Update(String progress, Optional<BackupResult> result, Optional<String> failure) {}

    /// @param work a folder of its own on the node
    public BackupService(BackupHost host, Path work, InstantSource clock) throws IOException {
        this.host = host;
        this.jobs = new Jobs(host, work, clock, runner);
    }

    /// Offers jobs and snapshots. Restricted operators get neither: a backup has all mail and all keys.
    public void register(LinkServices services) {
        services.register(OPENING.kind(), LinkServices::nodesAndFullOperators, this);
        services.registerVital(SnapshotService.KIND, LinkServices::nodes, new SnapshotService(host));
    }

    /// Starts the scheduled backup and drill if they are due; for one thread, every few seconds.
    public void tick() throws IOException {
        jobs.tick(BackupSchedule.BACKUP);
        jobs.tick(BackupSchedule.DRILL);
    }

    /// Whether a node has the folder with a backup in it, or can work with the bucket.
    public static boolean reaches(Link node, String location) throws IOException {
        return node.call(OPENING, location.getBytes(UTF_8), Duration.ofSeconds(20))[0] == 1;
    }

    /// Has a node do a job.
    public static BackupResult run(Link node, BackupRequest request, Consumer<String> progress) throws IOException {
        Update update;
        try (LinkStream stream = node.open(OPENING)) {
            stream.readTimeout(SILENCE_MAX);
            BackupJson.send(new DataOutputStream(stream.output()), request);
            DataInputStream in = new DataInputStream(stream.input());
            for (update = BackupJson.receive(in, Update.class);
                    !update.progress.isEmpty();
                    update = BackupJson.receive(in, Update.class)) {
                progress.accept(update.progress);
            }
        } catch (IOException e) {
            throw new IOException(
                    node.peer() + " did not report a result (" + ResultDraft.reason(e)
                            + "); see 'posthouse status' and 'posthouse events'",
                    e);
        }
        if (update.failure.isPresent()) {
            throw new IOException(LogText.escaped(update.failure.get()));
        }
        return update.result.orElseThrow();
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        return new byte[] {(byte) (jobs.reaches(new String(request, UTF_8)) ? 1 : 0)};
    }

    @Override
    public void stream(Link from, LinkStream stream) throws IOException {
        try (stream) {
            stream.readTimeout(SILENCE_MAX);
            BackupRequest request = BackupJson.receive(new DataInputStream(stream.input()), BackupRequest.class);
            ResultDraft report = new ResultDraft();
            CompletableFuture<Update> end = runner.reserve().orElseThrow().run(() -> outcome(request, report));
            DataOutputStream out = new DataOutputStream(stream.output());
            while (end.copy()
                            .completeOnTimeout(null, PROGRESS_EVERY.toMillis(), TimeUnit.MILLISECONDS)
                            .join()
                    == null) {
                BackupJson.send(out, new Update(report.shown(), Optional.empty(), Optional.empty()));
            }
            BackupJson.send(out, end.join());
        }
    }

    private Update outcome(BackupRequest request, ResultDraft report) {
        try {
            return new Update("", Optional.of(jobs.run(request, report)), Optional.empty());
        } catch (IOException | RuntimeException e) {
            LOG.warn("{} failed", LogText.escaped(request.toString()), e);
            return new Update("", Optional.empty(), Optional.of(ResultDraft.reason(e)));
        }
    }
}
