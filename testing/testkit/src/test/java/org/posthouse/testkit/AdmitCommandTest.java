package org.posthouse.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class AdmitCommandTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String TOKEN_LINE = "  posthouse node join posthouse1.abcd\n";

    @Test
    void aRunWithoutAnAnswerIsRepeated() throws IOException {
        Queue<String> runs = queue(
                "posthouse: no node answers; last error: this node knows no coordinator at present\n",
                "posthouse: n1 is busy or suspended: connected, but no answer in time. Check the load and try again\n",
                TOKEN_LINE);

        assertThat(printing(runs).token("n2", LIMIT)).isEqualTo("posthouse1.abcd");
    }

    @Test
    void aRefusalIsNotRepeated() {
        Queue<String> runs = queue("posthouse: n2 is running\n", TOKEN_LINE);

        assertThatIOException()
                .isThrownBy(() -> printing(runs).token("n2", Duration.ofMillis(300)))
                .withMessage("no token for n2: posthouse: n2 is running\n");
    }

    @Test
    void halfATokenIsNotTaken() throws IOException {
        Queue<String> reads = queue("  posthouse node join posthouse1.ab", TOKEN_LINE);
        AdmitCommand command = () -> reads::remove;

        assertThat(command.token("n2", LIMIT)).isEqualTo("posthouse1.abcd");
    }

    private static AdmitCommand printing(Queue<String> runs) {
        return () -> {
            String printed = runs.remove();
            return () -> printed;
        };
    }

    private static Queue<String> queue(String... texts) {
        return new ArrayDeque<>(List.of(texts));
    }
}
