package org.posthouse.agent.damage;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.posthouse.mailstore.Gate;
import org.posthouse.mailstore.LogEntries;
import org.posthouse.mailstore.StorageGroup;
import org.posthouse.mailstore.StoreSettings;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.mailstore.salvage.StrandedEntries;
import org.posthouse.replication.GroupName;
import org.posthouse.replication.Recovery;

/// What a storage group's log has lost above the store's position, and how a recovery goes on without it.
public final class LogGap {
    private final StrandedEntries stranded = new StrandedEntries();
    private final Recovery.Found found;
    private final long unreadable;
    private OptionalLong beforeMillis = OptionalLong.empty();

    private LogGap(Recovery log, GroupName group) throws IOException {
        found = log.lookUpToDamage(group, (_, entry) -> beforeMillis = OptionalLong.of(LogEntries.timeMillis(entry)));
        unreadable = log.readBehind(found, (_, entry) -> stranded.add(entry));
    }

    /// Empty if the log is whole. Otherwise it first takes a snapshot of the store, which must be closed.
    ///
    /// @throws DamagedReplicaException if the store is unusable too
    public static Optional<LogGap> find(Recovery log, Path store, StoreMemory memory, StoreSettings settings)
            throws IOException {
        GroupName group = new GroupName(store.getFileName().toString());
        if (log.damage(group).isEmpty()) {
            return Optional.empty();
        }
        log.secure(group, new StorageGroup(store, memory, settings, new Gate("damaged")));
        return Optional.of(new LogGap(log, group));
    }

    /// The entries with which a recovery begins: a new generation, then the mail that came after the gap.
    public static List<byte[]> recoveryEntries(Optional<LogGap> gap, long nowMillis, RandomGenerator random) {
        List<byte[]> entries = new ArrayList<>(List.of(LogEntries.recovered(nowMillis, random)));
        gap.ifPresent(one -> entries.addAll(one.stranded.repeated(one.found.firstAdded() + 1, nowMillis)));
        return entries;
    }

    /// Says what is lost, in sentences.
    public String loss() {
        String entries =
                unreadable == 1 ? "is 1 log entry" : "are " + (unreadable == 0 ? "any" : unreadable) + " log entries";
        return "LOST " + entries + " after entry " + found.last().index() + time(", from ", beforeMillis)
                + time(", until ", stranded.firstMillis())
                + ". 'posthouse trace' lists the mail of that time."
                + (stranded.dropped() == 0
                        ? ""
                        : " Later mail is kept, but not " + stranded.dropped()
                                + " other later changes, such as flags, moves and calendar edits."
                                + " Mail that was sent then may be sent again.");
    }

    private static String time(String prefix, OptionalLong millis) {
        return millis.isEmpty() ? "" : prefix + Instant.ofEpochMilli(millis.getAsLong());
    }
}
