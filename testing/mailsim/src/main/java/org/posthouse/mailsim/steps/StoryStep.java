package org.posthouse.mailsim.steps;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.posthouse.mailsim.model.Letter;

/// One line of a story: `17 +250ms ann is moved to vs2`.
///
/// @param number stays the same when other steps are left out
/// @param pauseMillis since the step before began
public record StoryStep(int number, int pauseMillis, String text, StepKind kind, List<String> choices) {
    private static final Pattern LINE = Pattern.compile("(\\d{1,3}) +\\+(\\d{1,7})ms +(.+)");

    public static StoryStep of(int number, int pauseMillis, String text, StepKind kind) {
        return new StoryStep(
                number, pauseMillis, text, kind, kind.choicesIn(text).orElseThrow());
    }

    /// @throws IllegalArgumentException if no step reads like that
    public static StoryStep parse(String line) {
        Matcher parts = LINE.matcher(line);
        return StepCatalog.ALL.stream()
                .filter(kind ->
                        parts.matches() && kind.choicesIn(parts.group(3)).isPresent())
                .findFirst()
                .map(kind ->
                        of(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)), parts.group(3), kind))
                .orElseThrow(() -> new IllegalArgumentException("unknown step: " + line));
    }

    String word(int choice) {
        return choices.get(choice);
    }

    boolean says(int choice, String word) {
        return word(choice).equals(word);
    }

    int count(int choice) {
        return Integer.parseInt(word(choice));
    }

    Duration seconds(int choice) {
        return Duration.ofSeconds(count(choice));
    }

    <E extends Enum<E>> E constant(int choice, Class<E> type) {
        return Enum.valueOf(type, word(choice).toUpperCase(Locale.ROOT).replace(' ', '_'));
    }

    /// Returns the name of the message that this step writes.
    String message() {
        return "m%03d".formatted(number);
    }

    /// Returns that message, from a sender of this step's own.
    Letter fromStranger(Letter.Kind kind) {
        return new Letter(message(), "stranger" + number + "@far.example", kind);
    }

    /// Picks one of some things, and skips the step if there is none.
    <T> T pick(List<T> things) {
        SimScene.assume(!things.isEmpty());
        return things.get(number % things.size());
    }

    @Override
    public String toString() {
        return "%3d %8s  %s".formatted(number, "+" + pauseMillis + "ms", text);
    }
}
