package org.posthouse.compliance.wipe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.WipeStep;
import org.posthouse.feature.WipeStep.Remainder;
import org.posthouse.mailstore.StoreException;

/// One wipe of a node, over as many attempts as it takes. A part that has to wait holds up no other.
final class NodeWipe {
    /// How long a wipe that nobody has asked for waits for a replica that is away.
    private static final Duration PATIENCE = Duration.ofHours(6);

    private interface Part {
        void run() throws IOException;
    }

    private final LocalNode node;
    private final List<WipeStep> steps;
    private final long ticket;
    private final Instant begun;
    private final boolean asked;
    private final Map<String, Integer> wiped;
    private final Map<String, List<Remainder>> remains = new TreeMap<>();
    private final SortedMap<String, String> waiting = new TreeMap<>();
    private boolean stepsFailed;

    /// @param wiped the replicas that need no wipe
    NodeWipe(
            LocalNode node,
            List<WipeStep> steps,
            long ticket,
            Instant begun,
            boolean asked,
            Map<String, Integer> wiped) {
        this.node = node;
        this.steps = steps;
        this.ticket = ticket;
        this.begun = begun;
        this.asked = asked;
        this.wiped = new HashMap<>(wiped);
    }

    /// Returns the incarnation of each group that has files on this node.
    static SortedMap<String, Integer> replicas(LocalNode node) {
        ClusterImage image = node.image();
        SortedMap<String, Integer> replicas = new TreeMap<>();
        Stream.concat(Stream.of(ClusterImage.CLUSTER_GROUP), image.virtualServers().keySet().stream())
                .forEach(group -> node.member(group)
                        .map(member -> member.self().incarnation())
                        .or(() -> image.replicas(group).orElseThrow().replicas().stream()
                                .filter(replica -> replica.node().equals(node.name()))
                                .map(replica -> replica.incarnation())
                                .findFirst())
                        .ifPresent(incarnation -> replicas.put(group, incarnation)));
        return replicas;
    }

    long ticket() {
        return ticket;
    }

    /// Does what can be done now, and returns the notes once nothing is left.
    Optional<WipeNotes> attempt() {
        waiting.clear();
        SortedMap<String, Integer> replicas = replicas(node);
        boolean patient = !asked && node.clock().instant().isBefore(begun.plus(PATIENCE));
        SortedMap<String, ReplicaWipe> ready = new TreeMap<>();
        replicas.forEach((group, incarnation) -> {
            ReplicaWipe replica = new ReplicaWipe(node, group);
            if (!incarnation.equals(wiped.get(group)) && tried(nameOf(group), () -> replica.mark(patient))) {
                ready.put(group, replica);
            }
        });
        ready.entrySet().removeIf(each -> !tried(nameOf(each.getKey()), each.getValue()::catchUp));
        if ((!ready.isEmpty() || waiting.isEmpty()) && runStepsAfterFailure()) {
            wiped.clear(); // The steps may have deleted rows of the replicas that were wiped without them.
            return attempt();
        }
        ready.forEach((group, replica) -> {
            String name = nameOf(group);
            if (tried(name, () -> remains.put(name, replica.run(name, asked)))) {
                wiped.put(group, replicas.get(group));
            }
        });
        return waiting.isEmpty() ? Optional.of(notes(replicas)) : Optional.empty();
    }

    /// Runs the steps, and says whether they have now succeeded after a failure.
    private boolean runStepsAfterFailure() {
        boolean failedBefore = stepsFailed;
        stepsFailed = false;
        for (WipeStep step : steps) {
            stepsFailed |= !tried(
                    step.what(), () -> remains.put(step.what(), step.work().run()));
        }
        return failedBefore && !stepsFailed;
    }

    private boolean tried(String what, Part part) {
        try {
            part.run();
            return true;
        } catch (IOException | UncheckedIOException | StoreException | IllegalStateException e) {
            waiting.put(what, String.valueOf(e.getMessage()));
            return false;
        }
    }

    /// Says what the last attempt has left, and why.
    String waitsFor() {
        return waiting.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .collect(Collectors.joining("; "));
    }

    private WipeNotes notes(SortedMap<String, Integer> replicas) {
        List<String> names =
                new ArrayList<>(replicas.keySet().stream().map(this::nameOf).toList());
        steps.stream().map(WipeStep::what).distinct().forEach(names::add);
        List<Remainder> left = remains.values().stream().flatMap(List::stream).toList();
        return new WipeNotes(ticket, begun, Optional.of(node.clock().instant()), replicas, names, left);
    }

    private String nameOf(String group) {
        return group.equals(ClusterImage.CLUSTER_GROUP)
                ? "the configuration"
                : node.image().names().getOrDefault(group, group);
    }
}
