package org.posthouse.testkit.tiers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// JUnit itself discovers the tests of two classes through the filter.
class TierFilterTest {
    @TempDir
    Path root;

    /// Only discovered, never run.
    static class Light {
        @Test
        void light() {}

        @ParameterizedTest
        @ValueSource(ints = 1)
        void cases(int number) {}
    }

    /// The same.
    static class Heavy {
        @Test
        void heavy() {}

        @Test
        void exempt() {}
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        other           | x                                        | light exempt
        posthouse.tests | 2                                        | heavy
        posthouse.tests | quick,1                                  | light exempt cases
        posthouse.tests | testkit.tiers.TierFilterTest$Light#cases | cases
        posthouse.tests | all                                      | light exempt cases heavy
        test            | Heavy                                    | light exempt cases heavy
        """)
    void onlyTheChosenTestsAreLeft(String property, String value, String expected) throws IOException {
        assertThat(discovered(property, value)).containsExactlyInAnyOrder(expected.split(" "));
    }

    @Test
    void aMistypedSelectionIsRefused() {
        assertThatThrownBy(() -> discovered("posthouse.tests", "quik")).hasMessageContaining("[quik] is neither");
    }

    private List<String> discovered(String property, String value) throws IOException {
        Files.createDirectories(root.resolve("testing"));
        Files.writeString(root.resolve(HeavyTests.FILE), """
                # A comment.
                1     5 testkit.tiers.TierFilterTest$Light#cases
                2     5 testkit.tiers.TierFilterTest$Heavy
                quick 5 testkit.tiers.TierFilterTest$Heavy#exempt
                """);
        Properties properties = new Properties();
        properties.setProperty("posthouse.root", root.toString());
        properties.setProperty(property, value);
        TestPlan plan = LauncherFactory.create(LauncherConfig.builder()
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .addPostDiscoveryFilters(new TierFilter(properties))
                        .build())
                .discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(Light.class), selectClass(Heavy.class))
                        .build());
        return plan.getRoots().stream()
                .flatMap(engine -> plan.getDescendants(engine).stream())
                .flatMap(test -> test.getSource().stream())
                .filter(MethodSource.class::isInstance)
                .map(source -> ((MethodSource) source).getMethodName())
                .toList();
    }
}
