package org.posthouse.backup;

import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Registry;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.ScimTables;
import org.posthouse.wire.JsonMappers;

/// The users whom SCIM has disabled or deleted since a backup. A restore in place leaves them so, because a provider
/// sends each change only once.
///
/// @param records their SCIM entries before the restore, by stored name; `""` for none
record Deprovisioned(Map<String, String> records) {
    static Deprovisioned since(ClusterImage saved, ClusterImage present) throws IOException {
        Map<String, String> records = new TreeMap<>();
        Map<String, DirectoryImage.User> users = Restoring.users(present);
        for (DirectoryImage.User user : saved.directory().users().values()) {
            String name = user.storedAs();
            String now = present.registry()
                    .get(ScimTables.USERS, name)
                    .map(Registry.Entry::value)
                    .orElse("");
            boolean ended = now.isEmpty()
                    ? saved.registry().get(ScimTables.USERS, name).isPresent()
                    : !JsonMappers.DATA.readTree(now).at("/attributes/active").asBoolean();
            if (ended && user.enabled() && !users.getOrDefault(name, user).enabled()) {
                records.put(name, now);
            }
        }
        return new Deprovisioned(records);
    }

    /// Writes their entries over the restored ones.
    void putBack(BackupNode host) throws IOException {
        for (var each : records.entrySet()) {
            host.require(
                    UpdateRegistry.of("", UpdateRegistry.Write.put(ScimTables.USERS, each.getKey(), each.getValue())));
        }
    }

    DirectoryImage disabledIn(DirectoryImage rows) {
        SortedMap<String, DirectoryImage.User> users = new TreeMap<>(rows.users());
        users.replaceAll((_, user) -> records.containsKey(user.storedAs()) ? user.enabled(false) : user);
        return rows.users(users);
    }
}
