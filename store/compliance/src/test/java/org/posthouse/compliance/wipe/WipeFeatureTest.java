package org.posthouse.compliance.wipe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.clock.TrustedClock;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.feature.DirectNode;
import org.posthouse.feature.DirectNodes;
import org.posthouse.feature.Feature;
import org.posthouse.feature.WipeStep;
import org.posthouse.jobs.Background;

/// When a node wipes, by a clock that the test sets. The node has one step and no replica.
class WipeFeatureTest implements Background, Feature {
    private final DirectNodes cluster = DirectNodes.planned(1, 1, "example.org");
    private long millis = 1_800_000_000_000L;
    private final TrustedClock clock = new TrustedClock(() -> millis, () -> millis);
    private WipeFeature feature;
    private boolean failing;
    private int wipes;

    @TempDir
    private Path folder;

    @BeforeEach
    void restart() throws IOException {
        DirectNode node = new DirectNode(cluster, "n9") {
            @Override
            public Path folder() {
                return folder;
            }

            @Override
            public TrustedClock clock() {
                return clock;
            }

            @Override
            public Background background() {
                return WipeFeatureTest.this;
            }
        };
        feature = new WipeFeature(node, () -> List.of(this));
        passDays(0);
    }

    private void passDays(int days) throws IOException {
        millis += Duration.ofDays(days).toMillis();
        feature.ticks().getFirst().work().run();
    }

    @Test
    void aWipeIsDueAfterAThirdOfTheDeadlineAlsoAcrossRestarts() throws IOException {
        passDays(9);
        restart();
        assertThat(wipes).isZero();
        passDays(1);
        assertThat(wipes).isOne();
        restart();
        passDays(9);
        assertThat(wipes).isOne();
        passDays(1);
        assertThat(wipes).isEqualTo(2);
    }

    @Test
    void aRequestIsServedOnceAndAgainIfItsNoteIsDamaged() throws IOException {
        var _ = cluster.run(UpdateRegistry.of("", Wipes.request(Instant.ofEpochMilli(millis))));
        restart();
        restart();
        assertThat(wipes).isOne();
        Files.writeString(folder.resolve("wipe.json"), "{}");
        restart();
        assertThat(wipes).isEqualTo(2);
    }

    @Test
    void aWipeThatWaitsIsLateAfterHalfOfTheDeadline() throws IOException {
        failing = true;
        passDays(10);
        passDays(4);
        assertThat(feature.late()).isEmpty();
        passDays(1);
        assertThat(feature.late()).contains("notes: the disk is full");
        failing = false;
        passDays(1);
        assertThat(wipes).isPositive();
        assertThat(feature.late()).isEmpty();
    }

    @Override
    public List<WipeStep> wipeSteps() {
        return List.of(new WipeStep("notes", () -> {
            if (failing) {
                throw new IOException("the disk is full");
            }
            wipes++;
            return List.of();
        }));
    }

    @Override
    public long nanos() {
        return millis * 1_000_000;
    }

    @Override
    public void sleep(Duration time) {
        millis += time.toMillis();
    }

    @Override
    public void start(String name, Runnable work) {
        work.run();
    }

    @Override
    public void startHeavy(String name, Runnable work) {
        work.run();
    }
}
