package org.posthouse.mailsim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.mailsim.steps.StepCatalog;
import org.posthouse.mailsim.steps.StepKind;
import org.posthouse.mailsim.steps.StoryStep;

class MailStoryTest {
    private static final String HEADING = "seed 7, 2 virtual servers\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "# a comment",
                "seed 7",
                "seed 7, 0 virtual servers",
                "seed 99999999999999999999, 2 virtual servers",
                "1 +0ms ann is read by IMAP"
            })
    void refusesABadHeading(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MailStory.parse(text))
                .withMessageStartingWith("a story must begin");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ann is read by IMAP",
                "1 +0ms eve is read by IMAP",
                "1 +0ms ann is read by IMAP twice",
                "1 +99999999999ms ann is read by IMAP",
                "1000 +0ms ann is read by IMAP",
                "1 +0ms n1 is killed for 99 s"
            })
    void refusesABadStep(String line) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MailStory.parse(HEADING + line))
                .withMessage("unknown step: " + line);
    }

    @Test
    void refusesAnUnknownMistake() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PlantedMistake.namedIn("# mistake: TYPO\n" + HEADING))
                .withMessage("unknown mistake: TYPO");
    }

    @Test
    void readsWhatAnEditorHasSaved() {
        MailStory story = MailStory.parse("\uFEFF# why\r\n" + HEADING + "\r\n\t17 +250ms ann is moved to vs2 \r\n");
        assertThat(story).hasToString(HEADING + " 17   +250ms  ann is moved to vs2");
        assertThat(story.steps().getFirst().choices()).containsExactly("ann", "vs2");
    }

    @Test
    void readsItsOwnText() {
        for (long seed = 0; seed < 10; seed++) {
            assertThat(MailStory.parse(MailStory.of(seed, 20).toString())).isEqualTo(MailStory.of(seed, 20));
        }
    }

    @Test
    void newStepsLeaveTheStoriesOfEarlierSeedsAlone() {
        StringBuilder stories = new StringBuilder();
        LongStream.range(0, 2000)
                .filter(seed -> seed % 1000 < 50 || seed % 1000 == 999)
                .forEach(seed -> stories.append(MailStory.of(seed, PlayedStories.STEPS)));
        assertThat(stories.toString().hashCode()).isEqualTo(245_714_593);
    }

    @Test
    void noKindOfStepReadsLikeAnother() {
        SplittableRandom random = new SplittableRandom(1);
        for (StepKind kind : StepCatalog.ALL) {
            assertThat(StoryStep.parse("1 +0ms " + kind.choose(random)).kind()).isEqualTo(kind);
        }
    }
}
