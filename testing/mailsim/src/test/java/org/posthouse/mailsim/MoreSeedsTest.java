package org.posthouse.mailsim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Seeds that only some runs play.
class MoreSeedsTest {
    @TempDir
    Path folder;

    @Test
    void theFirstSeedsHoldWithTheSameTraceInAColdJvmAndInAWarmOne() throws IOException, InterruptedException {
        List<Path> seeds = PlayedStories.ofSeeds(folder, LongStream.of(0, 1), PlayedStories.STEPS);
        Path again = Files.copy(seeds.getFirst(), folder.resolve("again.txt"));
        PlayedStories played = PlayedStories.play(folder, List.of(seeds.getFirst(), seeds.getLast(), again));
        seeds.forEach(played::assertHolds);
        played.assertExitsWithZero();
        assertThat(played.checksum(again))
                .isEqualTo(played.checksum(seeds.getFirst()))
                .isNotEqualTo(played.checksum(seeds.getLast()));
    }

    @Test
    void seedsOfAllFeaturesHold() throws IOException, InterruptedException {
        PlayedStories.assertSeedsHold(folder, LongStream.concat(LongStream.range(1000, 1008), LongStream.of(2005)));
    }

    /// A failure names its seed, for `./posthouse sim --mail --seed`.
    @Test
    void freshSeedsHold() throws IOException, InterruptedException {
        long first = Instant.now().getEpochSecond() * 1_000;
        PlayedStories.assertSeedsHold(folder, LongStream.range(first, first + 10));
    }
}
