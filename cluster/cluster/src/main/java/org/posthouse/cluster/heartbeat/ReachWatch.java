package org.posthouse.cluster.heartbeat;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Turns readings of a node's connections into its [Reach], ignoring short interruptions and its own pauses. One for
/// each process; not thread-safe.
public final class ReachWatch {
    /// A path counts as broken after it has failed for this long.
    public static final long PATIENCE_MILLIS = 3_000;

    /// A follower's answer that is older than this shows nothing about the present.
    private static final long ANSWER_MILLIS_MAX = 1_000;

    private SortedMap<String, Path> paths = new TreeMap<>();
    private long watchedMillis;
    private long lookedAt;

    /// What a leader knows of another member.
    ///
    /// @param matchIndex the last entry that it has acknowledged; -1 for none
    /// @param silentMillis since its last answer
    public record Follower(String node, int incarnation, long matchIndex, long silentMillis) {}

    /// A group that this node leads.
    public record Led(long committed, List<Follower> followers) {}

    private static final class Path {
        private boolean everShown;
        private long since; // when it was last shown, or first tried
        private long matchIndex = -1;

        Path(long since) {
            this.since = since;
        }
    }

    /// Takes a reading.
    ///
    /// @param link by node, whether the link stands now
    /// @param replication by node, whether its replication port answers now
    /// @param now milliseconds of a monotonic clock
    public Reach look(
            SortedMap<String, Boolean> link,
            SortedMap<String, Boolean> replication,
            SortedMap<String, Led> led,
            long now) {
        watchedMillis += Math.clamp(now - lookedAt, 0, HeartbeatTable.LATE_MILLIS);
        lookedAt = now;
        SortedMap<String, Path> before = paths;
        paths = new TreeMap<>();
        SortedMap<String, SortedMap<String, Boolean>> entries = new TreeMap<>();
        led.forEach((group, reading) -> entries.put(group, entries(group, reading, before)));
        return new Reach(ports("link", link, before), ports("replication", replication, before), entries);
    }

    private SortedMap<String, Boolean> ports(
            String kind, SortedMap<String, Boolean> working, SortedMap<String, Path> before) {
        SortedMap<String, Boolean> judged = new TreeMap<>();
        working.forEach((node, works) ->
                judge(path(kind + " " + node, before), works).ifPresent(shown -> judged.put(node, shown)));
        return judged;
    }

    /// An answer alone is not enough: where large packets are dropped, heartbeats arrive and entries do not.
    private SortedMap<String, Boolean> entries(String group, Led reading, SortedMap<String, Path> before) {
        SortedMap<String, Follower> newest = new TreeMap<>();
        reading.followers().stream()
                .sorted(Comparator.comparingInt(Follower::incarnation))
                .forEach(follower -> newest.put(follower.node(), follower));
        SortedMap<String, Boolean> judged = new TreeMap<>();
        newest.forEach((node, follower) -> {
            Path path = path("entries " + group + " " + node + " " + follower.incarnation(), before);
            boolean takes = follower.matchIndex() >= reading.committed() || follower.matchIndex() > path.matchIndex;
            path.matchIndex = follower.matchIndex();
            judge(path, takes && follower.silentMillis() <= ANSWER_MILLIS_MAX)
                    .ifPresent(shown -> judged.put(node, shown));
        });
        return judged;
    }

    private Path path(String key, SortedMap<String, Path> before) {
        Path path = before.containsKey(key) ? before.get(key) : new Path(watchedMillis);
        paths.put(key, path);
        return path;
    }

    private Optional<Boolean> judge(Path path, boolean works) {
        if (works) {
            path.everShown = true;
            path.since = watchedMillis;
        }
        if (watchedMillis - path.since > PATIENCE_MILLIS) {
            return Optional.of(false);
        }
        return path.everShown ? Optional.of(true) : Optional.empty();
    }
}
