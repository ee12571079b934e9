package org.posthouse.delivery.scanning;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.posthouse.scan.Bias;
import org.posthouse.scan.Finding;
import org.posthouse.scan.Opinion;
import org.posthouse.scan.Policy;
import org.posthouse.scan.Purpose;
import org.posthouse.scan.ScanAction;
import org.posthouse.scan.ScanReport;
import org.posthouse.scan.Verdict;
import org.posthouse.scan.WorstCase;

/// Which withheld mail is in doubt. Two engines must agree, and a blocked word only gets the header.
class TreatmentTest {
    private static final Policy POLICY =
            new Policy(Bias.ALL, 2, 1, Map.of(Finding.Kind.WORD, ScanAction.HEADER), Map.of(), Duration.ZERO, 3);
    private static final ScanReport VIRUS = ScanReport.found(Finding.Kind.VIRUS, "worm");
    private static final ScanReport SLOW = ScanReport.unscanned(WorstCase.TIMEOUT, "");

    private static Treatment withheld(ScanReport... reports) {
        List<Opinion> opinions = Stream.of(reports)
                .map(report -> new Opinion("clam", Purpose.VIRUS, "", report))
                .toList();
        Verdict verdict = new Verdict(ScanAction.ACCEPT, "", List.of(), opinions, List.of(), 3).under(POLICY);
        assertThat(verdict.action()).isIn(ScanAction.QUARANTINE, ScanAction.REFUSE);
        return Treatment.of(verdict, POLICY).instead(ScanAction.QUARANTINE, "it was accepted already");
    }

    @Test
    void onlyAFindThatWouldBeWithheldByItselfIsClear() {
        assertThat(withheld(SLOW).find().doubtful()).isTrue();
        assertThat(withheld(ScanReport.unscanned(WorstCase.TOO_LARGE, ""))
                        .find()
                        .doubtful())
                .isTrue();
        assertThat(withheld(SLOW, ScanReport.found(Finding.Kind.WORD, "a"))
                        .find()
                        .doubtful())
                .isTrue();
        assertThat(withheld(VIRUS, ScanReport.CLEAN).find().doubtful()).isTrue();
        assertThat(withheld(VIRUS, VIRUS, SLOW).find().doubtful()).isFalse();
    }

    @Test
    void aRecordedDecisionKeepsThat() {
        var decided = new ScanDecisions.Decided(List.of(withheld(SLOW), withheld(VIRUS), withheld(SLOW)), List.of());
        assertThat(ScanDecisions.decode(ScanDecisions.encode(decided))).isEqualTo(decided);
    }
}
