package org.posthouse.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.posthouse.jobs.Background;
import org.posthouse.testkit.Wait;

class OldServersTest {
    private final AtomicInteger questions = new AtomicInteger();
    private Instant now = Instant.EPOCH;

    @Test
    void anAnswerHoldsForAWhile() {
        OldServers old = new OldServers(
                _ -> questions.incrementAndGet() == 1, Duration.ofMinutes(1), () -> now, Background.system());
        assertThat(List.of(old.lack("a@example.org"), old.lack("a@example.org")))
                .containsOnly(true);
        now = now.plus(OldServers.REMEMBERED);
        assertThat(old.lack("a@example.org")).isFalse();
    }

    @Test
    void aSilentServerRefusesNobodyAndGetsFewConnections() throws Exception {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        OldServers old = new OldServers(
                _ -> questions.incrementAndGet() > 0 && answer.join(),
                Duration.ofMillis(1),
                () -> now,
                Background.system());
        assertThat(IntStream.range(0, 50).mapToObj(n -> old.lack(n + "@example.org")))
                .containsOnly(false);
        Wait.until("the questions", () -> questions.get() == OldServers.AT_ONCE_MAX);
        answer.complete(true);
        Wait.until("another question", () -> {
            old.lack("late@example.org");
            return questions.get() > OldServers.AT_ONCE_MAX;
        });
    }
}
