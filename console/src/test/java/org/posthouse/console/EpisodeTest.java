package org.posthouse.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.posthouse.cluster.HistoryEntry;

class EpisodeTest {
    @Test
    void whatFollowsSoonAboutTheSameThingsIsAnEffect() {
        List<HistoryEntry> history = List.of(
                new HistoryEntry(1, 0, "node n1 is down"),
                new HistoryEntry(1, 0, "vs1 is pending"),
                new HistoryEntry(2, 600, "vs1 opened on n2"),
                new HistoryEntry(3, 700, "node n10 is paused"),
                new HistoryEntry(4, 60_000, "node n10 is active"));
        List<Episode> episodes = Episode.of(history, word -> word.matches("(n|vs)\\d+"));
        assertThat(episodes)
                .containsExactly(
                        new Episode(history.get(4), List.of()),
                        new Episode(history.get(3), List.of()),
                        new Episode(history.get(0), history.subList(1, 3)));
    }
}
