package org.posthouse.operations.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.cluster.OpenEpoch;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Event;
import org.posthouse.formats.JsonMappers;

/// How `move` waits, here for vs1 to go from n2 to n1.
class MoveOutcomeTest {
    private static final Event STARTED = new Event.MoveStarted("vs1", "n1", "an operator asked for it");

    private ClusterImage image = ClusterImage.EMPTY;
    private MoveOutcome watch = new MoveOutcome("vs1", "n1", () -> image);

    @BeforeEach
    void startMove() {
        var nodes = Stream.of("n1", "n2", "n3")
                .map(name -> new FirstPlan.PlannedNode(name, name + ".example.org", 7000, 7001, ""))
                .toList();
        var storage = new FirstPlan.PlannedResource("storage", "storage-group", new TreeMap<>(), List.of());
        var servers = List.of(new FirstPlan.PlannedServer("vs1", List.of(storage)));
        var plan = new FirstPlan("00c0ffee", "sample", nodes, servers, List.of("example.org"));
        happen(new Event.ClusterCreated(plan.image(0)), opened("n2", 1), STARTED);
    }

    private static Event opened(String node, long index) {
        return new Event.OpenRecorded("vs1", node, new OpenEpoch(1, index), 1);
    }

    private void happen(Event... events) {
        for (Event event : events) {
            image = new Change(image.version(), 0, List.of(event))
                    .applyTo(image)
                    .image();
        }
    }

    private boolean holds(String owner, String state, String move) throws IOException {
        var status = JsonMappers.INDENTED.createObjectNode();
        var server = status.putArray("virtualServers").addObject().put("name", "vs1");
        server.put("owner", owner).put("state", state).put("move", move);
        return watch.holds(status);
    }

    @Test
    void waitsUntilTheTargetServes() throws IOException {
        assertThat(holds("n2", "online", "n1")).isFalse();
        assertThat(holds("n1", "pending", "")).isFalse();
        assertThat(holds("n1", "online", "")).isTrue();
    }

    @Test
    void aStatusFromBeforeTheMoveIsNoFailure() throws IOException {
        assertThat(holds("n2", "online", "")).isFalse();
        happen(opened("n1", 2), new Event.MoveEnded("vs1", true, "it is open on n1"));
        assertThat(holds("n2", "online", "")).isFalse();
    }

    @Test
    void waitsWhileThereIsNoCoordinator() throws IOException {
        watch = new MoveOutcome("vs1", "n1", () -> {
            throw new IOException("no coordinator");
        });
        assertThat(holds("n2", "online", "")).isFalse();
    }

    @Test
    void tellsWhyTheLatestMoveWasGivenUp() {
        happen(new Event.MoveEnded("vs1", false, "n1 is still catching up"), STARTED);
        happen(new Event.NodeDown("n1", "not heard"), new Event.MoveEnded("vs1", false, "node n1 went down meanwhile"));
        assertThatIOException().isThrownBy(() -> holds("n2", "online", "")).withMessage("""
                vs1 is not on n1, and is no longer being moved there:
                  vs1 was not moved: node n1 went down meanwhile""");
    }

    @Test
    void tellsOfAFailoverBetweenTwoLooks() {
        happen(opened("n1", 2), new Event.MoveEnded("vs1", true, "it is open on n1"));
        happen(new Event.Permitted("vs1", "n1", Optional.of("n2"), "the heir's place was empty"), opened("n2", 3));
        assertThatIOException().isThrownBy(() -> holds("n2", "online", "")).withMessage("""
                vs1 is not on n1, and is no longer being moved there:
                  vs1 opened on n1 in epoch 1-2
                  vs1 has moved: it is open on n1
                  vs1: owner n1, heir n2: the heir's place was empty
                  vs1 opened on n2 in epoch 1-3""");
    }
}
