package org.posthouse.mailsim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.posthouse.mailsim.model.BrokenPromise.Promise;

/// Plays the short story of every planted mistake: the simulator must find it.
class PlantedMistakeTest {
    private static PlayedStories played;

    @BeforeAll
    static void playAll(@TempDir Path folder) throws IOException, InterruptedException {
        played = PlayedStories.play(
                folder,
                Stream.of(PlantedMistake.values())
                        .map(PlantedMistakeTest::storyOf)
                        .toList());
    }

    @ParameterizedTest
    @EnumSource
    void aPlantedMistakeBreaksItsPromise(PlantedMistake mistake) throws IOException {
        assertThat(played.verdict(storyOf(mistake)))
                .contains(": " + promiseBrokenBy(mistake) + ": ", mistake + " was found");
    }

    @Test
    void exitsWithZero() {
        played.assertExitsWithZero();
    }

    @Test
    void eachMistakeHasAStoryAndEachPromiseAMistake() throws IOException {
        List<Promise> broken = new ArrayList<>();
        for (PlantedMistake mistake : PlantedMistake.values()) {
            String text = Files.readString(storyOf(mistake));
            assertThat(PlantedMistake.namedIn(text)).contains(mistake);
            assertThat(MailStory.parse(text).steps()).isNotEmpty();
            broken.add(promiseBrokenBy(mistake));
        }
        assertThat(broken).contains(Promise.values());
    }

    private static Path storyOf(PlantedMistake mistake) {
        return PlayedStories.RESOURCES.resolve(
                "mistakes", mistake.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".txt");
    }

    /// A mistake's story names the promise in its first line, as the shrinker prints it.
    private static Promise promiseBrokenBy(PlantedMistake mistake) throws IOException {
        return Promise.valueOf(PlayedStories.matches("\\A# (\\w+)", Files.readString(storyOf(mistake)))
                .getFirst());
    }
}
