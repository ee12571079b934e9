package org.posthouse.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.posthouse.mailstore.index.Digest;

class DigestComparisonTest {
    private static final Digest OLD = new Digest(100, 1);
    private static final List<Digest> SAME = List.of(OLD, new Digest(105, 2));
    private static final List<Digest> OTHER = List.of(OLD, new Digest(105, 3));

    private final DigestComparison comparison = new DigestComparison();
    private int asked;

    private DigestVerdict round(List<Digest> own, String link, List<Digest> theirs) {
        return comparison.round(own, List.of(link), 3, () -> {
            asked++;
            return List.of(theirs, theirs);
        });
    }

    @Test
    void anUnchangedReplicaAsksOnlyNowAndThen() {
        for (int i = 0; i <= DigestComparison.SKIPS_MAX; i++) {
            assertThat(round(SAME, "a", SAME)).isEqualTo(DigestVerdict.CONFIRMED);
        }
        assertThat(asked).isOne();
        assertThat(round(SAME, "a", OTHER)).isEqualTo(DigestVerdict.OUTVOTED);
    }

    @Test
    void aChangeOfDigestOrPeerIsComparedAtOnce() {
        round(SAME, "a", SAME);
        assertThat(round(OTHER, "a", SAME)).isEqualTo(DigestVerdict.OUTVOTED);
        round(SAME, "a", SAME);
        assertThat(round(SAME, "b", OTHER)).isEqualTo(DigestVerdict.OUTVOTED);
    }

    @Test
    void agreementOnAnOlderDigestSparesNothing() {
        assertThat(round(SAME, "a", List.of(OLD))).isEqualTo(DigestVerdict.CONFIRMED);
        assertThat(round(SAME, "a", OTHER)).isEqualTo(DigestVerdict.OUTVOTED);
    }
}
