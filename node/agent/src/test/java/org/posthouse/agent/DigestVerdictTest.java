package org.posthouse.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.mailstore.index.Digest;

class DigestVerdictTest {
    /// One letter for each index; `-` where the replica has no digest.
    private static List<Digest> digests(String letters) {
        return IntStream.range(0, letters.length())
                .filter(index -> letters.charAt(index) != '-')
                .mapToObj(index -> new Digest(index, letters.charAt(index)))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "ax,  ab ab,    3, OUTVOTED",
        "axy, ab abc,   3, OUTVOTED",
        "ab,  ax ab,    3, CONFIRMED",
        "ax,  ab -,     3, UNDECIDED",
        "ax,  ab ay,    3, UNDECIDED",
        "ax,  ab,       2, UNDECIDED",
        "ax,  ab ab ax, 4, UNDECIDED",
        "--c, ab ab,    3, UNKNOWN",
        "ab,  -,        1, CONFIRMED"
    })
    void onlyAMajorityAtTheSameIndexDecides(String own, String others, int voters, DigestVerdict expected) {
        var theirs =
                Stream.of(others.split(" ")).map(DigestVerdictTest::digests).toList();
        assertThat(DigestVerdict.of(digests(own), theirs, voters)).isEqualTo(expected);
    }
}
