package org.posthouse.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.io.function.IOConsumer;
import org.posthouse.backup.storage.Target;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.SavedLog;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.jobs.JobRunner;
import org.posthouse.jobs.Tick;
import org.posthouse.link.call.Offer;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.sharing.MailTransfers;

/// Runs backups, drills and restores on this node, and takes part in those of other nodes.
public final class BackupFeature implements Feature {
    private static final Duration SCHEDULE_EVERY = Duration.ofSeconds(2);

    private final LocalNode node;
    private final JobRunner runner;
    private final BackupNode host;
    private final Jobs jobs;

    /// @param dkimKeys supplies the DKIM keys that nodes keep in files, which are saved too
    /// @param keepDkimKeys takes them back in a restore
    public BackupFeature(
            LocalNode node,
            Secrets secrets,
            Supplier<String> dkimKeys,
            IOConsumer<String> keepDkimKeys,
            SavedLog audit) {
        this.node = node;
        this.runner = node.background().jobRunner("backup-job");
        this.host =
                new BackupNode(node, Target::storage, this::mail, secrets, dkimKeys, keepDkimKeys, Optional.of(audit));
        this.jobs = new Jobs(host, runner);
    }

    /// Restricted operators are offered nothing, since a backup has all mail and all keys.
    @Override
    public List<Offer> calls() {
        return List.of(
                new BackupService(jobs, runner, node.background()).offer(),
                new SnapshotService(host).offer(),
                new SavedBodies(host).offer(),
                Partners.offer(host),
                RemoteFill.offer(host),
                BackupDisk.FOLDER.answeredBy((_, _) -> BackupDisk.folder()));
    }

    @Override
    public List<Tick> ticks() {
        return List.of(new Tick("backup-schedule", SCHEDULE_EVERY, () -> {
            jobs.tick(BackupSchedule.BACKUP);
            jobs.tick(BackupSchedule.DRILL);
            jobs.tickErasures();
        }));
    }

    @Override
    public void start() throws IOException {
        jobs.start();
        node.repairBodiesFrom(new SavedBodies(host));
    }

    private UserMail mail(String group, String storedAs) {
        String address = storedAs.replaceFirst("#\\d+$", "");
        DirectoryImage.User user = node.image().directory().users().get(address);
        // `#0` says that the name in the store is meant, not whoever has the address now.
        String name = user == null ? storedAs : user.storedAs().equals(storedAs) ? address : storedAs + "#0";
        return MailTransfers.forRestore(node, group, name, storedAs);
    }
}
