package org.posthouse.testkit.tiers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuickBudgetTest {
    private static final HeavyTests HEAVY = new HeavyTests(List.of("1 5 a.ATest#heavy", "quick 5 a.ATest#exempt"));

    @ParameterizedTest
    @CsvSource({
        "a.ATest#computes, 21, 21, 30, true",
        "a.ATest#computes, 11, 11, 60, true",
        "a.ATest#waits, 1, 61, 60, true",
        "a.ATest#computes, 38, 110, 15, false",
        "a.ATest#waits, 1, 59, 60, false",
        "a.ATest#heavy, 100, 100, 30, false",
        "a.ATest#exempt, 100, 100, 30, false"
    })
    void aClassIsJudgedAtHostSpeed30(String test, double cpuSeconds, double seconds, double speed, boolean over) {
        TestCosts costs = new TestCosts();
        costs.begin("a.ATest");
        costs.begin(test);
        costs.charge(cpuSeconds, seconds);
        assertThat(QuickBudget.costs(HEAVY, costs.lines(speed).lines().toList()))
                .singleElement()
                .extracting(QuickBudget.ClassCost::over)
                .isEqualTo(over);
    }

    @Test
    void classesThatRunTogetherShareTheCpuTime() {
        TestCosts costs = new TestCosts();
        costs.begin("a.ATest");
        costs.charge(1, 1);
        costs.begin("a.ATest#one");
        costs.begin("a.BTest");
        costs.charge(8, 5);
        costs.end("a.ATest#one");
        costs.end("a.ATest");
        costs.charge(2, 2);
        assertThat(QuickBudget.costs(HEAVY, costs.lines(30).lines().toList()))
                .containsExactly(
                        new QuickBudget.ClassCost("a.ATest", 5, 6), new QuickBudget.ClassCost("a.BTest", 6, 7));
    }
}
