package org.posthouse.services.machine;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.MailSettings;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.WipeStep;
import org.posthouse.feature.WipeStep.Remainder;
import org.posthouse.files.AtomicFiles;
import org.posthouse.jobs.Tick;
import org.posthouse.replication.Durable;
import org.posthouse.wire.tls.Misconfiguration;

/// Ends what lies in a node's folder beside the mail in use: scratch files that a crash has left, and [KeptFolders].
public final class LeftFiles implements Feature {
    /// Nothing uses these after a restart. The owners of the other scratch folders empty them at their start.
    private static final List<String> SCRATCH = List.of("{repair,spool}/*", "agent/*.{outvoted,unapplied-log}-new");

    private static final List<String> OF_WORK = List.of(
            "{api,backup-work,repair}/*",
            "agent/*.{outvoted,unapplied-log}-new",
            "raft/*.former",
            "store/*/{copy,copy.tmp,former,remains}");

    /// No draft takes so long to write.
    private static final Duration DRAFT_AGE_MAX = Duration.ofHours(1);

    private final LocalNode node;
    private final KeptFolders kept;

    public LeftFiles(LocalNode node) {
        this.node = node;
        this.kept = new KeptFolders(node.folder(), node.clock());
    }

    /// Not sooner: a process that is started twice must not delete the files of the first.
    @Override
    public void start() throws IOException {
        deleteScratch(
                node.folder(),
                Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime()));
    }

    /// Deletes the scratch files that were last changed before this process began.
    static void deleteScratch(Path node, Instant began) throws IOException {
        for (String globs : SCRATCH) {
            for (Path left : KeptFolders.find(node, globs)) {
                long modified = left.toFile().lastModified(); // 0 if its task has just deleted it
                if (modified > 0 && modified < began.toEpochMilli()) {
                    Durable.deleteTree(left);
                }
            }
        }
    }

    @Override
    public List<Tick> ticks() {
        return List.of(new Tick("set-aside", Duration.ofMinutes(10), this::review));
    }

    @Override
    public List<WipeStep> wipeSteps() {
        return List.of(new WipeStep("set-aside and scratch files", () -> {
            List<Remainder> left = new ArrayList<>(review());
            left.addAll(tidy(node.folder(), node.clock().earliest()));
            return left;
        }));
    }

    /// A node that is cut off, or replays old settings, must not delete by those.
    private List<Remainder> review() throws IOException {
        var image = kept.list().isEmpty() ? node.image() : node.newestImage(Duration.ofSeconds(10));
        return kept.review(Duration.ofDays(image.settings().get(MailSettings.ERASURE_DAYS)));
    }

    /// Deletes abandoned drafts, and returns the files of work that is under way.
    static List<Remainder> tidy(Path node, Instant now) throws IOException {
        for (String folders : List.of("", "*/", "*/*/")) {
            for (Path draft : KeptFolders.find(node, folders + "*" + AtomicFiles.DRAFT)) {
                long modified = draft.toFile().lastModified();
                if (Files.isRegularFile(draft) && now.toEpochMilli() - modified > DRAFT_AGE_MAX.toMillis()) {
                    Files.deleteIfExists(draft);
                }
            }
        }
        List<Remainder> left = new ArrayList<>();
        for (String globs : OF_WORK) {
            for (Path each : KeptFolders.find(node.toAbsolutePath(), globs)) {
                left.add(new Remainder(
                        each.toString(), Optional.empty(), "a copy, repair, backup or request needs it until it ends"));
            }
        }
        return left;
    }

    /// The warning of what is about to be deleted.
    public Optional<Misconfiguration> notice() {
        return kept.notice();
    }
}
