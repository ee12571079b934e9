package org.posthouse.sieve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.posthouse.testkit.Installed;

/// Compares our actions with Dovecot's. `-Dposthouse.sieve.pairs=2000` runs more pairs, `-Dposthouse.seed` others.
class DovecotSieveTest {
    private static DovecotSieve dovecot() throws IOException {
        assumeTrue(Installed.has(DovecotSieve.PROGRAM), "sieve-test is not installed (Debian: dovecot-sieve)");
        return new DovecotSieve();
    }

    @Test
    void generatedPairsGiveTheSameActions() throws Exception {
        int pairs = Integer.getInteger("posthouse.sieve.pairs", 200);
        long first = Long.getLong("posthouse.seed", 1);
        List<Long> different = new ArrayList<>();
        Map<String, Integer> kinds = new TreeMap<>();
        try (DovecotSieve dovecot = dovecot()) {
            for (long seed = first; seed < first + pairs; seed++) {
                PairGenerator.Pair pair = PairGenerator.pair(seed);
                List<String> ours = DovecotSieve.ours(pair);
                List<String> theirs = dovecot.theirs(pair);
                // sieve-test 2.3.19 sometimes segfaults on a script that it otherwise runs.
                for (int retry = 0; retry < 3 && theirs.contains("crash"); retry++) {
                    theirs = dovecot.theirs(pair);
                }
                ours.forEach(action -> kinds.merge(action.split(" ")[0], 1, Integer::sum));
                if (!ours.equals(theirs)) {
                    different.add(seed);
                    System.out.printf(
                            "Seed %d, <%s> to <%s>%nonly ours: %s%nonly theirs: %s%n%s%n%s%n%s%n%s%n",
                            seed,
                            pair.host().sender,
                            pair.host().recipient,
                            ours.stream()
                                    .filter(Predicate.not(theirs::contains))
                                    .toList(),
                            theirs.stream()
                                    .filter(action -> !ours.contains(action))
                                    .toList(),
                            pair.scripts(),
                            pair.host().scripts,
                            pair.message(),
                            dovecot.output());
                }
            }
        }
        System.out.println(pairs + " pairs, " + different.size() + " differ; actions: " + kinds);
        assertThat(different.size()).as("seeds that differ: " + different).isZero();
        assertThat(kinds).containsOnlyKeys("store", "redirect", "reject", "vacation", "notify", "error");
        assertThat(kinds.get("error")).isLessThan(pairs / 5);
    }

    /// The cases marked `≠` are those under "Differences from Dovecot" in docs/sieve.md.
    @Test
    void theLanguageCasesDifferOnlyWhereMarked() throws Exception {
        List<String> wrong = new ArrayList<>();
        try (DovecotSieve dovecot = dovecot()) {
            for (LanguageTest.Case each : LanguageTest.cases()) {
                List<String> theirs = dovecot.theirs(each.pair());
                if (theirs.equals(DovecotSieve.ours(each.pair())) == each.differs()) {
                    wrong.add(each.line() + " Dovecot: " + theirs + "\n");
                }
            }
        }
        assertThat(wrong).isEmpty();
    }
}
