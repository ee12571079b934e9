package org.posthouse.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.agent.DamagedCluster.Case;
import org.posthouse.agent.DamagedCluster.Third;
import org.posthouse.agent.DamagedPiece.Kind;

/// Promise P10: with a piece damaged on each of two or three replicas, nothing is lost of which a copy exists, and the
/// rest is named.
class DamagePairsTest {
    /// Each replica's log has a buffer of 4 MB.
    private static final int CASES_AT_ONCE = 14;

    @TempDir
    Path folder;

    private static Case pair(Kind first, int which, Kind second, int other) {
        return new Case(List.of(new DamagedPiece(first, which), new DamagedPiece(second, other)));
    }

    /// Each kind on n1 with each on n2, in different pieces and in the same.
    private static List<Case> allPairs() {
        return Stream.of(Kind.values())
                .flatMap(first -> Stream.concat(
                        Stream.of(Kind.values()).map(second -> pair(first, 0, second, 1)),
                        Stream.of(pair(first, 0, first, 0))))
                .distinct()
                .toList();
    }

    private void play(Third third, List<Case> cases) throws IOException {
        for (int first = 0; first < cases.size(); first += CASES_AT_ONCE) {
            List<Case> some = cases.subList(first, Math.min(cases.size(), first + CASES_AT_ONCE));
            try (DamagedCluster cluster = new DamagedCluster(folder.resolve("from-" + first), third, some)) {
                cluster.play();
            }
        }
    }

    @Test
    void twoNodesAndAWitnessRepairEachOther() throws IOException {
        play(
                Third.WITNESS,
                List.of(
                        pair(Kind.ROWS, 0, Kind.BODY, 1),
                        pair(Kind.ROWS, 0, Kind.ROWS, 1),
                        pair(Kind.PLACES, 0, Kind.PLACES, 0),
                        pair(Kind.MAILBOX, 0, Kind.ROWS, 1),
                        pair(Kind.ENTRY, 0, Kind.ENTRY, 0),
                        pair(Kind.LOG_END, 0, Kind.MAILBOX, 0),
                        pair(Kind.BODY, 0, Kind.BODY, 1),
                        pair(Kind.BODY, 0, Kind.BODY, 0),
                        pair(Kind.BODY, 0, Kind.PLACES, 1),
                        pair(Kind.ENTRY, 0, Kind.BODY, 1),
                        pair(Kind.APPLIED_ENTRY, 0, Kind.APPLIED_ENTRY, 1),
                        pair(Kind.LOG_END, 0, Kind.LOG_END, 0),
                        pair(Kind.PLACES, 0, Kind.ENTRY, 1),
                        pair(Kind.MAILBOX, 0, Kind.MAILBOX, 1)));
    }

    @Test
    void aStaleThirdReplicaCostsNothing() throws IOException {
        play(
                Third.STALE,
                List.of(
                        pair(Kind.ENTRY, 0, Kind.ENTRY, 1),
                        pair(Kind.LOG_END, 0, Kind.ENTRY, 1),
                        pair(Kind.APPLIED_ENTRY, 0, Kind.ENTRY, 1),
                        pair(Kind.ROWS, 0, Kind.ROWS, 0),
                        pair(Kind.MAILBOX, 0, Kind.MAILBOX, 0),
                        pair(Kind.ENTRY, 0, Kind.ROWS, 1),
                        pair(Kind.ENTRY, 0, Kind.ENTRY, 0),
                        pair(Kind.BODY, 0, Kind.BODY, 1),
                        pair(Kind.BODY, 0, Kind.ENTRY, 1),
                        pair(Kind.ROWS, 0, Kind.BODY, 1),
                        pair(Kind.PLACES, 0, Kind.ROWS, 1),
                        pair(Kind.LOG_END, 0, Kind.LOG_END, 1),
                        pair(Kind.MAILBOX, 0, Kind.APPLIED_ENTRY, 1),
                        pair(Kind.APPLIED_ENTRY, 0, Kind.PLACES, 1)));
    }

    @Test
    void everyPairBesideAWholeReplica() throws IOException {
        play(Third.WHOLE, allPairs());
    }

    @Test
    void everyPairBesideAStaleReplica() throws IOException {
        play(Third.STALE, allPairs());
    }

    @Test
    void everyPairWhileTheThirdIsAway() throws IOException {
        play(Third.AWAY, allPairs());
    }

    @Test
    void everyPairBesideAWitness() throws IOException {
        play(Third.WITNESS, allPairs());
    }

    /// `-Dposthouse.seed=N` plays others.
    @Test
    void triples() throws IOException {
        Random random = new Random(Long.getLong("posthouse.seed", 1));
        List<Kind> kinds = List.of(Kind.values());
        Supplier<DamagedPiece> any =
                () -> new DamagedPiece(kinds.get(random.nextInt(kinds.size())), random.nextInt(DamagedPiece.VARIANTS));
        play(
                Third.WHOLE,
                Stream.generate(() -> new Case(List.of(any.get(), any.get(), any.get())))
                        .limit(2L * CASES_AT_ONCE)
                        .toList());
    }
}
