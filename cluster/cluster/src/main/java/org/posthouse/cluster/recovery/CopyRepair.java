package org.posthouse.cluster.recovery;

import java.util.List;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry;

/// What the owner of a virtual server has yet to do with a [MailCopy] after a recovery or a fork: a registry entry.
///
/// @param group the storage group's name
/// @param attempt the image version that ordered it; a later move makes it void
/// @param into the storage group whose copy stays; `""` except for [Kind#MERGE]
public record CopyRepair(String group, MailCopy.Scope scope, Kind kind, long attempt, String into) {
    public static final String TABLE = "recovered-mail";

    /// Has the repairs of [Kind#MERGE], which release 0.3.0 cannot read.
    public static final String MERGES = "forked-mail";

    /// The names are stored.
    public enum Kind {
        SERVE,
        /// The store was not recovered itself, so it has yet to skip the ids that the lost copy has given.
        SKIP_AND_SERVE,
        DELETE,
        /// Both copies may have accepted mail, so what only this one has is delivered before it is deleted.
        MERGE
    }

    public static List<CopyRepair> all(ClusterImage image) {
        return Stream.concat(in(image, TABLE), in(image, MERGES)).toList();
    }

    private static Stream<CopyRepair> in(ClusterImage image, String table) {
        boolean merges = table.equals(MERGES);
        return image.registry().table(table).entrySet().stream().map(row -> {
            String[] key = row.getKey().split("\t", -1);
            return new CopyRepair(
                    key[0],
                    new MailCopy.Scope(key[1], key[2]),
                    merges ? Kind.MERGE : Kind.valueOf(row.getValue().value()),
                    row.getValue().version(),
                    merges ? row.getValue().value() : "");
        });
    }

    private static String key(String group, MailCopy.Scope scope) {
        return String.join("\t", group, scope.owner(), scope.folder());
    }

    static UpdateRegistry.Write order(String group, MailCopy.Scope scope, Kind kind) {
        return UpdateRegistry.Write.put(TABLE, key(group, scope), kind.name());
    }

    static UpdateRegistry.Write merge(String group, MailCopy.Scope scope, String into) {
        return UpdateRegistry.Write.put(MERGES, key(group, scope), into);
    }

    static boolean awaitsMerge(ClusterImage image, String group, MailCopy.Scope scope) {
        return image.registry().get(MERGES, key(group, scope)).isPresent();
    }

    /// Whether a store has any repair of this mail to do.
    public static boolean pending(ClusterImage image, String group, MailCopy.Scope scope) {
        return awaitsMerge(image, group, scope)
                || image.registry().get(TABLE, key(group, scope)).isPresent();
    }

    /// @param read the image that has this entry
    public UpdateRegistry.Write done(ClusterImage read) {
        return UpdateRegistry.Write.remove(kind == Kind.MERGE ? MERGES : TABLE, key(group, scope))
                .ifUnchanged(read.registry());
    }
}
