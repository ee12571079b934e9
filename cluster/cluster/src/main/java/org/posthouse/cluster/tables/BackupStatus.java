package org.posthouse.cluster.tables;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Registry;
import org.posthouse.cluster.change.RegistryUpdated;
import org.posthouse.cluster.change.UpdateRegistry;

/// How backups stand, as the [Registry] has it. Times are milliseconds since 1970, 0 for never.
///
/// @param target a folder or bucket; `""` if backups are not set up
/// @param since when they were set up
/// @param everyMillis between two scheduled backups; 0 if there is no schedule
/// @param keyConfirmed whether the operator has shown a copy of the key
/// @param backupFailure why the latest backup failed; `""` if it did not
/// @param lockFailure why the latest backup could not extend its S3 object locks; `""` if it could
/// @param erasuresWaiting since when erasures have not reached the target
/// @param restoring see [#restoreUnfinished]
/// @param restoreProgress of that restore, once users are served; else null
public record BackupStatus(
        String target,
        long since,
        long everyMillis,
        boolean keyConfirmed,
        long lastBackup,
        String backupFailure,
        long lastDrill,
        String drillFailure,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String lockFailure,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean restoring,
        @JsonInclude(JsonInclude.Include.NON_NULL) RestoreProgress restoreProgress,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long erasuresWaiting) {
    /// In the registry.
    public static final String TABLE = "backup";

    /// Why a node fails each lookup while [#restorePending].
    public static final String RESTORING = "the cluster is being restored";

    /// Between two drills.
    public static final long DRILL_EVERY_MILLIS = 7 * 86_400_000L;

    /// How long a backup or drill may take before it is overdue.
    private static final long GRACE_MILLIS = 86_400_000L;

    private static final long ERASURES_GRACE_MILLIS = 60_000;

    public BackupStatus {
        lockFailure = lockFailure == null ? "" : lockFailure;
    }

    /// The entries of [#TABLE].
    public enum Field {
        TARGET,
        STORAGE,
        /// Set if the target is a bucket from `backup init`, which the API offers.
        UNTRUSTED,
        SINCE,
        EVERY,
        START,
        KEEP,
        KEEP_ALL_UNTIL,
        FINGERPRINT,
        CONFIRMED,
        LAST_BACKUP,
        BACKUP_FAILURE,
        BACKUP_TRIED,
        LOCK_FAILURE,
        LAST_DRILL,
        DRILL_FAILURE,
        DRILL_TRIED,
        DRILL_ROTATION,
        WRITER,
        /// The value of [#WRITER] while that backup takes its snapshots.
        SNAPSHOTS,
        VERIFIER,
        RESTORER,
        RESTORING_CLUSTER,
        RESTORE_PENDING,
        /// A [RestoreProgress].
        RESTORE_PROGRESS,
        RESTORED_FROM,
        /// Since when the target lacks entries of the ledger of erasures.
        ERASURES_WAITING,
        /// Set from the restore of another cluster's backup until `backup setup --take-over`.
        COPY;

        /// Its entry, if it is set.
        public Optional<Registry.Entry> entry(ClusterImage image) {
            return image.registry().get(TABLE, key());
        }

        /// `""` if it is not set.
        public String text(ClusterImage image) {
            return entry(image).map(Registry.Entry::value).orElse("");
        }

        /// 0 if it is not set.
        public long number(ClusterImage image) {
            return entry(image).map(entry -> Long.parseLong(entry.value())).orElse(0L);
        }

        /// @param value `""` removes it
        public UpdateRegistry.Write set(Object value) {
            return UpdateRegistry.Write.put(TABLE, key(), value.toString());
        }

        private String key() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /// Something that an operator has to see to.
    public record Problem(String id, String what, String means, String remedy, long since) {}

    /// In an image.
    public static BackupStatus of(ClusterImage image) {
        return new BackupStatus(
                Field.TARGET.text(image),
                Field.SINCE.number(image),
                Field.EVERY.number(image),
                Field.CONFIRMED.entry(image).isPresent()
                        && Field.CONFIRMED.text(image).equals(Field.FINGERPRINT.text(image)),
                Field.LAST_BACKUP.number(image),
                Field.BACKUP_FAILURE.text(image),
                Field.LAST_DRILL.number(image),
                Field.DRILL_FAILURE.text(image),
                Field.LOCK_FAILURE.text(image),
                restoreUnfinished(image),
                RestoreProgress.of(image).filter(_ -> !restorePending(image)).orElse(null),
                Field.ERASURES_WAITING.number(image));
    }

    /// Whether a new cluster lacks some of what it is restored from. It may serve its users already.
    public static boolean restoreUnfinished(ClusterImage image) {
        return restorePending(image) || Field.RESTORE_PROGRESS.entry(image).isPresent();
    }

    /// Whether a new cluster defers all mail and logins, because too little of it is restored.
    public static boolean restorePending(ClusterImage image) {
        return Field.RESTORE_PENDING.entry(image).isPresent();
    }

    /// Whether what a restore has brought back must not be sent yet: the original cluster may still run and send it
    /// too, or its users cannot log in to stop it.
    public static boolean holdsRestoredMail(ClusterImage image) {
        return Field.COPY.entry(image).isPresent() || restorePending(image);
    }

    /// Whether no mail may switch to another virtual server now: a backup is taking its snapshots, or a restore
    /// runs or has to be resumed.
    public static boolean holdsMoves(ClusterImage image) {
        return Field.RESTORER.entry(image).isPresent()
                || Field.RESTORE_PROGRESS.entry(image).isPresent()
                || (Field.SNAPSHOTS.entry(image).isPresent()
                        && Field.SNAPSHOTS.text(image).equals(Field.WRITER.text(image)));
    }

    /// A first image for which [#restorePending] holds.
    public static ClusterImage withRestorePending(ClusterImage first) {
        return new RegistryUpdated(List.of(Field.RESTORE_PENDING.set(true)), "").applyTo(first, 1, 0);
    }

    /// None unless backups are set up or a restore is pending.
    public List<Problem> problems(long now) {
        List<Problem> found = new ArrayList<>();
        if (restoreProgress != null) {
            RestoreProgress progress = restoreProgress;
            found.add(new Problem(
                    progress.running() ? "restore" : "restore-interrupted",
                    (progress.running() ? "Mail is being restored: " : "The restore was interrupted after ")
                            + progress.text(),
                    "users can send and receive, but some older mail is missing, and no backups are made",
                    progress.running()
                            ? "wait for it to finish"
                            : "repeat 'posthouse setup --restore' or 'posthouse restore cluster'",
                    0));
        } else if (restoring) {
            found.add(new Problem(
                    "restore",
                    "The restore of this cluster has not finished",
                    "all mail is deferred, and nobody can log in",
                    "if it was interrupted, repeat 'posthouse setup --restore' or 'posthouse restore cluster'",
                    0));
        }
        if (!target.isEmpty()) {
            addTargetProblems(found, now);
        }
        return found;
    }

    private void addTargetProblems(List<Problem> found, long now) {
        if (!keyConfirmed) {
            found.add(new Problem(
                    "backup-key",
                    "No copy of the backup key has been confirmed",
                    "if the cluster is lost, nobody may be able to read its backups",
                    "keep the key elsewhere, then run 'posthouse backup confirm-key'",
                    since));
        }
        long backupDue = Math.max(since, lastBackup) + everyMillis;
        if (!backupFailure.isEmpty() || overdue(backupDue, now)) {
            found.add(new Problem(
                    "backup",
                    backupFailure.isEmpty() ? "The backup is overdue" : "The latest backup failed: " + backupFailure,
                    "newer mail is in no backup",
                    "check " + target + ", then run 'posthouse backup run'",
                    backupFailure.isEmpty() ? backupDue : 0));
        }
        if (!lockFailure.isEmpty()) {
            found.add(new Problem(
                    "backup-lock",
                    "Extending the backup's object locks failed: " + lockFailure,
                    "older parts of the newest restore point can be deleted",
                    "check the bucket's permissions, then run 'posthouse backup run'",
                    0));
        }
        if (erasuresWaiting != 0 && now > erasuresWaiting + ERASURES_GRACE_MILLIS) {
            found.add(new Problem(
                    "backup-erasures",
                    "The backup has not been told of the latest erasures",
                    "if the cluster is lost now, its restore brings the erased mail back",
                    "check " + target + "; the nodes keep trying",
                    erasuresWaiting));
        }
        long drillDue = Math.max(since, lastDrill) + DRILL_EVERY_MILLIS;
        if (!drillFailure.isEmpty() || overdue(drillDue, now)) {
            found.add(new Problem(
                    "backup-drill",
                    drillFailure.isEmpty()
                            ? "The restore drill is overdue"
                            : "The restore drill failed: " + drillFailure,
                    "the backup may not restore everything",
                    "run 'posthouse backup run', then 'posthouse backup drill'",
                    drillFailure.isEmpty() ? drillDue : 0));
        }
    }

    private boolean overdue(long due, long now) {
        return everyMillis > 0 && now > due + GRACE_MILLIS;
    }
}
