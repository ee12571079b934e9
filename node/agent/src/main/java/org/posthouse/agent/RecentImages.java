package org.posthouse.agent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.ImageDigest;
import org.posthouse.mailstore.index.Digest;

/// The images at the cluster group's last few entries, so that nodes can be compared at an equal index. Thread-safe.
final class RecentImages {
    private static final int KEPT = 8;

    private final Deque<Applied> recent = new ArrayDeque<>(); // under this
    private volatile IdentityHashMap<ClusterImage, Long> known = new IdentityHashMap<>();

    private record Applied(long index, ClusterImage image) {}

    synchronized void add(long index, ClusterImage image) {
        recent.removeIf(old -> old.index() >= index); // The replica was opened again.
        recent.add(new Applied(index, image));
        if (recent.size() > KEPT) {
            recent.removeFirst();
        }
    }

    private synchronized List<Applied> copy() {
        return List.copyOf(recent);
    }

    /// Oldest first. They are computed here, so that applying an entry never waits for one.
    List<Digest> digests() {
        IdentityHashMap<ClusterImage, Long> before = known;
        IdentityHashMap<ClusterImage, Long> now = new IdentityHashMap<>();
        List<Digest> digests = new ArrayList<>();
        for (Applied one : copy()) {
            digests.add(new Digest(
                    one.index(),
                    now.computeIfAbsent(
                            one.image(),
                            image -> before.containsKey(image) ? before.get(image) : ImageDigest.of(image))));
        }
        known = now;
        return digests;
    }
}
