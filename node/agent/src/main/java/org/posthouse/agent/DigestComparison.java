package org.posthouse.agent;

import java.util.List;
import java.util.function.Supplier;
import org.posthouse.mailstore.index.Digest;

/// Compares one replica with the other voters, round after round. Once all of them have its newest digest, they are
/// asked only now and then until something changes. For one thread.
final class DigestComparison {
    static final int SKIPS_MAX = 11;

    private List<?> agreed = List.of();
    private int skips;

    /// @param own oldest first
    /// @param peers equal for as long as the other voters are the same processes
    /// @param ask returns the digests of each other voter; none for one that does not answer
    DigestVerdict round(List<Digest> own, List<?> peers, int voters, Supplier<List<List<Digest>>> ask) {
        List<?> state = List.of(own, peers);
        if (state.equals(agreed) && skips++ < SKIPS_MAX) {
            return DigestVerdict.CONFIRMED;
        }
        List<List<Digest>> others = ask.get();
        DigestVerdict verdict = DigestVerdict.of(own, others, voters);
        boolean all = verdict == DigestVerdict.CONFIRMED
                && others.stream().allMatch(theirs -> theirs.contains(own.getLast()));
        agreed = all ? state : List.of();
        skips = 0;
        return verdict;
    }
}
