package org.posthouse.mailsim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.posthouse.mailsim.steps.StepCatalog;
import org.posthouse.mailsim.steps.StepKind;
import org.posthouse.operations.Op;
import org.posthouse.operations.catalog.OperationCatalog;

/// Plays the story that has every step, and those of mended bugs.
class SavedStoriesTest {
    private static final Path EVERY_STEP = PlayedStories.RESOURCES.resolve("every-step.txt");

    private static PlayedStories played;

    @BeforeAll
    static void playAll(@TempDir Path folder) throws IOException, InterruptedException {
        played = PlayedStories.play(folder, stories());
    }

    static List<Path> stories() throws IOException {
        return Stream.concat(Stream.of(EVERY_STEP), mendedBugs().stream()).toList();
    }

    @ParameterizedTest
    @MethodSource("stories")
    void allPromisesHold(Path story) {
        played.assertHolds(story);
    }

    @Test
    void exitsWithZero() {
        played.assertExitsWithZero();
    }

    @Test
    void everyKindOfStepRunsToItsEnd() {
        List<String> done = played.counted(EVERY_STEP);
        assertThat(StepCatalog.ALL.stream().map(StepKind::sentence).filter(sentence -> !done.contains(sentence)))
                .as("steps that %s lacks, skips or fails in", EVERY_STEP)
                .isEmpty();
    }

    @Test
    void everyOperationThatChangesSomethingIsSimulatedOrListed() throws IOException {
        List<String> done = played.counted(EVERY_STEP);
        List<String> notRun = OperationCatalog.all()
                .filter(operation -> operation.is(Op.Trait.CHANGE))
                .map(operation -> operation.op().name())
                .filter(name -> !done.contains("posthouse " + name))
                .toList();
        List<String> listed = Files.readAllLines(PlayedStories.RESOURCES.resolve("not-simulated.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        assertThat(notRun.stream().filter(name -> !listed.contains(name)))
                .as("operations that need a step in every-step.txt, or a reason in not-simulated.txt")
                .isEmpty();
        assertThat(listed.stream().filter(name -> !notRun.contains(name)))
                .as("lines to remove from not-simulated.txt")
                .isEmpty();
    }

    private static List<Path> mendedBugs() throws IOException {
        try (Stream<Path> files = Files.walk(PlayedStories.RESOURCES)) {
            return files.filter(file -> file.getParent().endsWith("stories")
                            && file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }
}
