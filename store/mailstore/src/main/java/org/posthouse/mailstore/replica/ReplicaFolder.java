package org.posthouse.mailstore.replica;

import java.nio.file.Files;
import java.nio.file.Path;

/// What snapshots and repairs keep in a replica's folder, where links to its files are possible.
public final class ReplicaFolder {
    /// Has the files of each [LinkedSnapshot].
    public static final String HELD = "held";

    /// The base of a [StoreRepair].
    public static final String REMAINS = "remains";

    /// A file in [#REMAINS].
    public static final String UNDER_WAY = "under-way";

    private ReplicaFolder() {}

    /// Whether a replica must keep its log, because a repaired state is about to take the place of its snapshot.
    public static boolean isBeingRepaired(Path replica) {
        return Files.exists(replica.resolve(REMAINS).resolve(UNDER_WAY));
    }

    /// Whether a [LinkedSnapshot] of it is open.
    public static boolean isHeld(Path replica) {
        String[] held = replica.resolve(HELD).toFile().list();
        return held != null && held.length > 0;
    }
}
