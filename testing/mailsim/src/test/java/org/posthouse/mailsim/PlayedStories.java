package org.posthouse.mailsim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// What the simulator has printed for some stories. All share one JVM, since warming it up takes as long as several
/// seeds.
record PlayedStories(int status, String output) {
    static final Path RESOURCES = Path.of("src/test/resources");

    /// Of a seed, as `./posthouse sim --mail` plays it.
    static final int STEPS = 80;

    static PlayedStories play(Path folder, List<Path> stories) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("--keep-going", "--counts", "--shrink", "0", "--story"));
        stories.forEach(file -> arguments.add(file.toString()));
        Path printed = folder.resolve("output");
        int status =
                MailSimMain.run("-XX:TieredStopAtLevel=1", arguments, ProcessBuilder.Redirect.to(printed.toFile()));
        PlayedStories played = new PlayedStories(status, Files.readString(printed));
        System.out.println(withoutCounts(played.output));
        return played;
    }

    /// Writes the story of each seed into the folder.
    static List<Path> ofSeeds(Path folder, LongStream seeds, int steps) throws IOException {
        List<Path> stories = new ArrayList<>();
        for (long seed : seeds.toArray()) {
            stories.add(Files.writeString(
                    folder.resolve("seed-" + seed + ".txt"),
                    MailStory.of(seed, steps).toString()));
        }
        return stories;
    }

    /// Plays the seeds, and asserts that all promises hold.
    static void assertSeedsHold(Path folder, LongStream seeds) throws IOException, InterruptedException {
        List<Path> stories = ofSeeds(folder, seeds, STEPS);
        PlayedStories played = play(folder, stories);
        stories.forEach(played::assertHolds);
        played.assertExitsWithZero();
    }

    void assertHolds(Path story) {
        assertThat(verdict(story)).as("%s", story).contains("0 of 1 stories failed");
    }

    void assertExitsWithZero() {
        assertThat(status).as(withoutCounts(output)).isZero();
    }

    String verdict(Path story) {
        return withoutCounts(outputOf(story));
    }

    String checksum(Path story) {
        return matches(", trace (\\w+):", outputOf(story)).getFirst();
    }

    /// The steps and commands that ran to their end.
    List<String> counted(Path story) {
        return matches("(?m)^ +\\d+  (.+)", outputOf(story));
    }

    private String outputOf(Path story) {
        return Stream.of(output.split("(?m)^story "))
                .filter(part -> part.startsWith(story + "\n"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(story + " was not played:\n" + withoutCounts(output)));
    }

    private static String withoutCounts(String text) {
        return text.replaceAll("(?m)^ +\\d+  .+\n", "");
    }

    static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
