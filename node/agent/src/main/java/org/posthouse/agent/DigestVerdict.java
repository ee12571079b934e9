package org.posthouse.agent;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.posthouse.mailstore.index.Digest;

/// What the other voters' digests say about one replica.
enum DigestVerdict {
    /// Too few of them have a digest at an index in common.
    UNKNOWN,
    /// A majority agrees with it.
    CONFIRMED,
    /// Another differs from it, and neither has a majority.
    UNDECIDED,
    /// A majority agrees on a different digest.
    OUTVOTED;

    /// @param own oldest first
    /// @param others those of each other voter that answered
    /// @param voters how many there are, witnesses included
    static DigestVerdict of(List<Digest> own, List<List<Digest>> others, int voters) {
        boolean differs = false;
        for (Digest ours : own.reversed()) {
            Map<Digest, Integer> votes = new HashMap<>(Map.of(ours, 1));
            others.stream()
                    .flatMap(List::stream)
                    .filter(theirs -> theirs.index() == ours.index())
                    .forEach(theirs -> votes.merge(theirs, 1, Integer::sum));
            if (votes.get(ours) * 2 > voters) {
                return differs ? UNDECIDED : CONFIRMED;
            }
            if (Collections.max(votes.values()) * 2 > voters) {
                return OUTVOTED;
            }
            differs |= votes.size() > 1;
        }
        return differs ? UNDECIDED : UNKNOWN;
    }
}
