package org.posthouse.backup;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.tables.BackupStatus;
import org.posthouse.mail.Flags;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.records.StoreKinds;
import org.posthouse.mailstore.remote.FolderWriter;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.service.StoreSnapshot;

/// What the restores of one job share.
record Restoring(
        BackupNode host,
        BackupAccess access,
        Repository repository,
        PackReader reader,
        ErasedRecords erased,
        HeldSnapshots live,
        Instant now,
        ResultDraft report) {
    private static final DateTimeFormatter FOLDER_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HHmm", Locale.ROOT).withZone(ZoneId.systemDefault());

    private static final Pattern COPY = Pattern.compile("Restored \\d{4}-\\d\\d-\\d\\d \\d{4}/");
    private static final double QUOTA_WARNING_SHARE = 0.9;

    Point point(String id) throws IOException {
        return repository.point(id).orElseThrow(() -> new DamagedException("restore point " + id));
    }

    void note(String text) {
        report.notes.add(text);
    }

    Duration age(Point point) {
        return Duration.between(Point.time(point.id()), now);
    }

    MailRestore mailRestore(String group, Point point) throws IOException {
        return new MailRestore(reader, user -> host.mail(group, user), live.of(group), age(point), report);
    }

    ServerRestore serverRestore(Point.Server saved, String group, Point point) throws IOException {
        return new ServerRestore(saved, reader, user -> host.mail(group, user), live.of(group), age(point), report)
                .without(erased)
                .inUse(BackupStatus.Field.RESTORING_CLUSTER.text(host.image()).isEmpty());
    }

    /// As [MailRestore.Route#below].
    ///
    /// @param occupied whether there is mail in its own place
    static String below(BackupRequest.Place place, boolean occupied, String point) {
        return place == BackupRequest.Place.BESIDE || (place == BackupRequest.Place.AUTOMATIC && occupied)
                ? "Restored " + FOLDER_TIME.format(Point.time(point)) + "/"
                : "";
    }

    /// Whether a folder is one that a restore put [#below] another.
    static boolean isCopy(String folder) {
        return COPY.matcher(folder).lookingAt();
    }

    /// Names the users whom a restore has left near or over their quota.
    ///
    /// @param accounts by name in the store
    void warnOfQuotas(String group, Set<String> accounts, String below) throws IOException {
        int before = report.notes.size();
        for (DirectoryImage.User user : host.image().directory().users().values()) {
            long quota = user.quotaBytes();
            if (quota > 0 && user.virtualServer().equals(group) && accounts.contains(user.storedAs())) {
                long used = usedBytes(host.mail(group, user.storedAs()));
                if (used >= quota * QUOTA_WARNING_SHARE) {
                    report.notes.add(
                            "Warning: " + user.address() + " now uses " + BackupResult.size(used) + " of a quota of "
                                    + BackupResult.size(quota) + (used >= quota ? ", so new mail is deferred." : "."));
                }
            }
        }
        if (report.notes.size() > before) {
            report.notes.add("Raise the quota with 'posthouse user quota'"
                    + (below.isEmpty() ? "." : ", or delete the restored copy and restore with --missing."));
        }
    }

    private static long usedBytes(UserMail mail) throws IOException {
        long[] used = {mail.folders().stream().mapToLong(UserMail.Folder::bytes).sum()};
        StoreKinds.RECORD_BYTES.forEach(mail, "", (_, bytes) -> used[0] += bytes);
        return used[0];
    }

    /// Adds a saved message under a new UID.
    void append(FolderWriter writer, Point.Item item) throws IOException {
        StoreSnapshot.Message message = item.message();
        try (InputStream body = reader.open(item.eml())) {
            writer.add(
                    0,
                    "",
                    Flags.ofNames(message.flags()).minus(Flags.of(Flags.DELETED)),
                    new Action.Stamp(message.date(), message.zoneMinutes()),
                    body);
        }
        report.count(1, message.body().length());
    }

    /// Those who have mail, removed ones too, by name in the store.
    static Map<String, DirectoryImage.User> users(ClusterImage image) {
        Map<String, DirectoryImage.User> all = new HashMap<>();
        image.directory().removed().values().stream()
                .filter(removed -> !removed.due())
                .forEach(removed -> all.put(removed.user().storedAs(), removed.user()));
        image.directory().users().values().forEach(user -> all.put(user.storedAs(), user));
        return all;
    }

    /// Ends a restore.
    String summary(String below) throws IOException {
        reader.erased().addNotes(report);
        reader.erased().preserveForHolds(this);
        return "Restored " + report.progress() + " from " + report.point
                + (below.isEmpty() ? "." : " below the folder '" + below.substring(0, below.length() - 1) + "'.");
    }
}
