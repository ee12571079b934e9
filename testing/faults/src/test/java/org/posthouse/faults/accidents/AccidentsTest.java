package org.posthouse.faults.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.posthouse.faults.Ledger;
import org.posthouse.faults.ManualPage;

class AccidentsTest {
    @Test
    void eachAccidentHasANameOfItsOwnAndPagesThatExist() throws IOException {
        assertThat(Accidents.all()).extracting(Accident::name).doesNotHaveDuplicates();
        for (Accident accident : Accidents.all()) {
            for (String page : accident.pages()) {
                assertThat(ManualPage.named(page).commands()).as(page).isNotEmpty();
            }
        }
    }

    @Test
    void aTypedCommandMustStandInTheManualWithItsOptions() throws IOException {
        ManualCheck manual = new ManualCheck(List.of("operate"));
        assertThat(manual.shows(ManualPage.words("node drain n7"))).isTrue();
        assertThat(manual.shows(ManualPage.words("status --wait=5"))).isTrue();
        assertThat(manual.shows(ManualPage.words("node drain n7 --force"))).isFalse();
        assertThat(manual.shows(ManualPage.words("node run"))).isFalse();
    }

    @Test
    void onlyTheStatedUsersAndTimesAreExcused() {
        Ledger ledger = new Ledger();
        long from = System.nanoTime();
        ledger.note("a", "ann", Ledger.Outcome.ACKNOWLEDGED);
        ledger.note("b", "bob", Ledger.Outcome.ACKNOWLEDGED);
        long to = System.nanoTime();
        assertThat(ledger.excuse(to + 1, to + 2, _ -> true)).isZero();
        assertThat(ledger.excuse(from - 2, from - 1, _ -> true)).isZero();
        assertThat(ledger.excuse(from, to, "ann"::equals)).isOne();
        assertThat(ledger.check(List.of()).lost().examples()).containsExactly("b in bob");
    }
}
