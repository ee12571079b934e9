package org.posthouse.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.DirectoryImage;

/// What the restores of one job share.
record Restoring(
        BackupHost host,
        Repository repository,
        PackReader reader,
        HeldSnapshots live,
        Instant now,
        ResultDraft report) {
    private static final DateTimeFormatter FOLDER_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HHmm", Locale.ROOT).withZone(ZoneId.systemDefault());

    /// The ids of restore points up to a time, newest first; at least one.
    List<String> points(long at) throws IOException {
        Collection<BackupResult.Summary> all =
                repository.catalog().points().descendingMap().values();
        List<String> ids = all.stream()
                .filter(point -> point.seconds() <= at)
                .map(BackupResult.Summary::id)
                .toList();
        if (ids.isEmpty()) {
            throw new IOException(
                    all.isEmpty()
                            ? "the backup has no restore point"
                            : "no restore point is that old; 'posthouse backup list' shows them");
        }
        return ids;
    }

    Point point(String id) throws IOException {
        return repository.point(id).orElseThrow(() -> new DamagedException("restore point " + id));
    }

    Duration age(Point point) {
        return Duration.between(Point.time(point.id()), now);
    }

    /// As [MailRestore.Route#below].
    ///
    /// @param occupied whether there is mail in its own place
    static String below(BackupRequest.Place place, boolean occupied, String point) {
        return place == BackupRequest.Place.BESIDE || (place == BackupRequest.Place.AUTOMATIC && occupied)
                ? "Restored " + FOLDER_TIME.format(Point.time(point)) + "/"
                : "";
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

    String summary(String below) {
        return "Restored " + report.progress() + " from " + report.point
                + (below.isEmpty() ? "." : " below the folder '" + below.substring(0, below.length() - 1) + "'.");
    }
}
