package org.posthouse.replication.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FirstElectionsTest {
    private final FirstElections elections = new FirstElections(2, () -> Duration.ofNanos(60), Duration.ofNanos(100));
    private final List<Replica> replicas =
            Stream.generate(Replica::new).limit(5).toList();

    private static final class Replica implements FirstElections.Starter {
        private boolean led;
        private boolean held;

        @Override
        public boolean leaderless() {
            return !led;
        }

        @Override
        public void holdBack() {
            held = true;
        }

        @Override
        public void release() {
            held = false;
        }
    }

    private List<Integer> heldAt(long now) {

        elections.step(now);
        return IntStream.range(0, replicas.size())
                .filter(i -> replicas.get(i).held)
                .boxed()
                .toList();
    }

    @Test
    void aFewAreNeverHeldBack() {
        replicas.subList(0, 2).forEach(elections::add);
        assertThat(heldAt(0)).isEmpty();
        assertThat(heldAt(100)).isEmpty();
    }

    @Test
    void turnsAreSpacedAndEndWithALeaderOrAfterTheirTime() {
        replicas.forEach(elections::add);
        assertThat(heldAt(0)).containsExactly(1, 2, 3, 4);
        assertThat(heldAt(59)).containsExactly(1, 2, 3, 4);
        assertThat(heldAt(60)).containsExactly(2, 3, 4);
        assertThat(heldAt(100)).containsExactly(0, 2, 3, 4);
        replicas.get(1).led = true;
        assertThat(heldAt(101)).containsExactly(0, 3, 4);
        replicas.forEach(replica -> replica.led = true);
        assertThat(elections.step(201)).isFalse();
    }

    @Test
    void oneThatLosesItsLeaderWaitsForNoTurn() {
        replicas.forEach(elections::add);
        assertThat(heldAt(0)).contains(4);
        replicas.get(4).led = true;
        assertThat(heldAt(0)).containsExactly(1, 2, 3);
        replicas.get(4).led = false;
        assertThat(heldAt(1)).containsExactly(1, 2, 3);
    }
}
