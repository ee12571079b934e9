package org.posthouse.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.posthouse.http.ProblemType;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.operations.client.Failures;
import org.posthouse.operations.client.StatusQuery;

/// That a node has left the cluster. Tells what it still has, and gives up when none of that is on its way.
public final class Eviction implements ClusterControl.Condition {
    /// A node that is to take over a vote may have to be up for a minute first.
    static final Duration STANDSTILL_MAX = Duration.ofSeconds(90);

    private final String node;
    private final Consumer<String> progress;
    private final LongSupplier nanos;
    private String told = "";
    private long movedNanos;

    /// @param nanos a monotonic clock
    public Eviction(String node, Consumer<String> progress, LongSupplier nanos) {
        this.node = node;
        this.progress = progress;
        this.nanos = nanos;
    }

    @Override
    public boolean holds(JsonNode status) throws IOException {
        if (ClusterControl.nodeState(status, node).isEmpty()) {
            return true;
        }
        List<String> kept = new ArrayList<>();
        boolean moving = false;
        for (JsonNode server : status.path("virtualServers")) {
            String name = server.path("name").asText();
            if (server.path("owner").asText().equals(node)) {
                kept.add(name);
            } else if (server.path("replicas").findValuesAsText("node").contains(node)) {
                kept.add("a replica of " + name);
            }
            moving |= StatusQuery.changing(server);
        }
        String has = node + " still has " + (kept.isEmpty() ? "its seat in the cluster" : String.join(", ", kept));
        if (!has.equals(told)) {
            told = has;
            moving = true;
            progress.accept(has + " ...");
        }
        if (moving) {
            movedNanos = nanos.getAsLong();
        } else if (nanos.getAsLong() - movedNanos > STANDSTILL_MAX.toNanos()) {
            throw Failures.of(
                    ProblemType.TIMED_OUT,
                    has + ", and for " + STANDSTILL_MAX.toSeconds() + " s no node could take that over:"
                            + " 'posthouse status' says what is wrong with them. The eviction goes on when one can;"
                            + " 'posthouse node resume " + node + "' calls it off");
        }
        return false;
    }
}
