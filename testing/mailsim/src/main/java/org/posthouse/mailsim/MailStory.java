package org.posthouse.mailsim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.posthouse.mailsim.steps.GroupRecoverySteps;
import org.posthouse.mailsim.steps.RecoverySteps;
import org.posthouse.mailsim.steps.StepCatalog;
import org.posthouse.mailsim.steps.StepKind;
import org.posthouse.mailsim.steps.StepKind.Turn;
import org.posthouse.mailsim.steps.StoryStep;

/// A cluster, and what happens to it. Its text can be saved and played again.
///
/// @param seed decides the order of threads, and how long packets and commits take
record MailStory(long seed, int servers, boolean farCopy, List<StoryStep> steps) {
    private static final Pattern HEADING = Pattern.compile("seed (\\d{1,18}), ([1-3]) virtual servers(, a far copy)?");
    private static final int[] PAUSES_MILLIS = {0, 0, 2, 10, 30, 100, 300, 800};
    private static final int STEPS_AT_RISK = 14;

    /// Makes up a story from about half of the features and faults.
    static MailStory of(long seed, int length) {
        RandomGenerator random = new SplittableRandom(seed);
        List<StepKind> catalog = StepCatalog.of(seed);
        List<String> features = catalog.stream()
                .map(StepKind::feature)
                .distinct()
                .filter(feature -> random.nextDouble() < chance(feature))
                .toList();
        List<StepKind> kinds = catalog.stream()
                .filter(kind -> features.contains(kind.feature()))
                .flatMap(kind -> Collections.nCopies(kind.weight(), kind).stream())
                .toList();
        List<StepKind> chosen = draw(random, length, kinds, EnumSet.complementOf(EnumSet.of(Turn.FIRST)));
        boolean ofCluster = features.contains(StepCatalog.RECOVERY);
        boolean recovery = ofCluster || features.contains(GroupRecoverySteps.FROM_REPLICA.feature());
        if (recovery) {
            List<StepKind> lost = draw(random, STEPS_AT_RISK, kinds, EnumSet.of(Turn.TRAFFIC, Turn.ANY_TIME));
            lost.add(random.nextInt(STEPS_AT_RISK), RecoverySteps.STALL);
            lost.addFirst(
                    features.contains("moves") && random.nextBoolean()
                            ? RecoverySteps.STALL_AND_MOVE
                            : RecoverySteps.STALL);
            lost.add(ofCluster ? RecoverySteps.RECOVER : GroupRecoverySteps.FROM_REPLICA);
            chosen.addAll(length * 3 / 4, lost);
        }
        chosen.addAll(
                0, kinds.stream().filter(kind -> kind.turn() == Turn.FIRST).toList());
        List<StoryStep> steps = new ArrayList<>();
        for (StepKind kind : chosen) {
            int pause = kind.turn() == Turn.FIRST ? 0 : PAUSES_MILLIS[random.nextInt(PAUSES_MILLIS.length)];
            steps.add(StoryStep.of(steps.size() + 1, pause, kind.choose(random), kind));
        }
        return new MailStory(
                seed, random.nextInt(12) == 0 ? 1 : random.nextInt(2, 4), recovery && random.nextInt(3) > 0, steps);
    }

    private static double chance(String feature) {
        return switch (feature) {
            case StepCatalog.MAIL -> 1;
            case "moves", "rules", "imap" -> 0.75;
            case StepCatalog.RECOVERY, "new cluster" -> 0.3;
            default -> 0.45;
        };
    }

    private static List<StepKind> draw(RandomGenerator random, int count, List<StepKind> kinds, Set<Turn> turns) {
        List<StepKind> possible =
                kinds.stream().filter(kind -> turns.contains(kind.turn())).toList();
        return new ArrayList<>(
                random.ints(count, 0, possible.size()).mapToObj(possible::get).toList());
    }

    /// Reads a story's text. Blank lines, and those that begin with `#`, are ignored.
    static MailStory parse(String text) {
        List<String> lines = text.replace("\uFEFF", "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        Matcher heading = HEADING.matcher(lines.isEmpty() ? "" : lines.getFirst());
        if (!heading.matches()) {
            throw new IllegalArgumentException("a story must begin like 'seed 7, 2 virtual servers'");
        }
        return new MailStory(
                Long.parseLong(heading.group(1)),
                Integer.parseInt(heading.group(2)),
                heading.group(3) != null,
                lines.stream().skip(1).map(StoryStep::parse).toList());
    }

    MailStory with(long otherSeed, List<StoryStep> otherSteps) {
        return new MailStory(otherSeed, servers, farCopy, otherSteps);
    }

    @Override
    public String toString() {
        return "seed " + seed + ", " + servers + " virtual servers" + (farCopy ? ", a far copy" : "")
                + steps.stream().map(step -> "\n" + step).collect(Collectors.joining());
    }
}
