package org.posthouse.cluster.node;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.ResourceTypes;
import org.posthouse.cluster.heartbeat.Facts;

/// When a coordinator answers heartbeats about the node lease; [LeaseBook] says what. It first makes sure that it
/// still led *after* they came in: only then is an answer worth anything. One for each term; not thread-safe.
public final class LeaseMachine {
    /// The time from the end of one round to the next [Round].
    public static final long ROUND_MILLIS = 150;

    private final LeaseBook book;
    private final SortedMap<String, Long> answered = new TreeMap<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private boolean needed; // by that image
    private List<Facts.Heartbeat> waiting = List.of();

    /// What happened.
    public sealed interface Input {}

    /// It is time to answer.
    ///
    /// @param peers see [HeartbeatExchange#peers]
    public record Round(ClusterImage image, SortedMap<String, Facts.Heartbeat> peers) implements Input {}

    /// The result of [ConfirmLeadership].
    public record Confirmed(boolean leads) implements Input {}

    /// What the node is to do.
    public sealed interface Effect {}

    /// Find out whether this node leads the cluster group, in this term, at some instant from now on.
    public record ConfirmLeadership() implements Effect {}

    /// Send an answer to a node, which may be this one.
    public record Send(String node, LeaseAnswer answer) implements Effect {}

    /// @param now as for [#step]
    public LeaseMachine(long now) {
        book = new LeaseBook(now);
    }

    /// What to do.
    ///
    /// @param now milliseconds of a clock that runs on while the machine is suspended
    public List<Effect> step(Input input, long now) {
        return switch (input) {
            case Round round -> begin(round);
            case Confirmed(boolean leads) -> leads ? answer(now) : List.of();
        };
    }

    private List<Effect> begin(Round round) {
        if (!image.equals(round.image())) {
            needed = needed(round.image());
        }
        image = round.image();
        waiting = round.peers().values().stream()
                .filter(word -> needed
                        && answered.getOrDefault(word.node(), -1L)
                                != word.lease().saidAt())
                .toList();
        return waiting.isEmpty() ? List.of() : List.of(new ConfirmLeadership());
    }

    private static boolean needed(ClusterImage image) {
        return image.virtualServers().values().stream()
                .anyMatch(server -> server.shared().isPresent()
                        || !ResourceTypes.leased(image, server).isEmpty());
    }

    private List<Effect> answer(long now) {
        List<Effect> effects = new ArrayList<>();
        for (Facts.Heartbeat word : waiting) {
            LeaseAnswer answer = book.answer(image, word, now);
            answered.put(word.node(), word.lease().saidAt());
            if (shared() || !answer.granted().isEmpty()) {
                effects.add(new Send(word.node(), answer));
            }
        }
        return effects;
    }

    /// A shared folder is kept only by a node that is answered, with a grant or without.
    private boolean shared() {
        return image.virtualServers().values().stream()
                .anyMatch(server -> server.shared().isPresent());
    }
}
