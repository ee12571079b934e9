package org.posthouse.cluster.node;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// The latest runs of a node's process, as its disk records them. The history only grows, so a node whose history
/// lacks something that a peer remembers has had its disk rolled back.
///
/// @param folder random if the history began in an empty folder, so that a new disk is not taken for a rollback; else 0
/// @param rollbacks how many rollbacks the node has dealt with
/// @param forked the groups in which the node had already voted when it learned of the last rollback
/// @param runs oldest first
public record RunHistory(long folder, int rollbacks, SortedSet<String> forked, List<Run> runs) {
    public static final RunHistory EMPTY = new RunHistory(0, 0, new TreeSet<>(), List.of());

    private static final int RUNS_MAX = 16;

    /// One start of the process.
    ///
    /// @param process random, so that a run after a rollback differs from the lost run of the same number
    /// @param ticks rises while the node's replicas make progress
    /// @param voted the groups in whose elections it took part
    public record Run(long number, long process, long ticks, SortedSet<String> voted) {}

    RunHistory started(long process, boolean emptyFolder) {
        List<Run> next = new ArrayList<>(runs.subList(Math.max(0, runs.size() + 1 - RUNS_MAX), runs.size()));
        next.add(new Run(runs.isEmpty() ? 1 : runs.getLast().number() + 1, process, 0, new TreeSet<>()));
        return new RunHistory(runs.isEmpty() && emptyFolder ? process : folder, rollbacks, forked, List.copyOf(next));
    }

    RunHistory ticked() {
        return withLast(run -> new Run(run.number(), run.process(), run.ticks() + 1, run.voted()));
    }

    RunHistory voted(String group) {
        SortedSet<String> voted = new TreeSet<>(runs.getLast().voted());
        return voted.add(group) ? withLast(run -> new Run(run.number(), run.process(), run.ticks(), voted)) : this;
    }

    private RunHistory withLast(UnaryOperator<Run> change) {
        List<Run> next = new ArrayList<>(runs);
        next.add(change.apply(next.removeLast()));
        return new RunHistory(folder, rollbacks, forked, List.copyOf(next));
    }

    /// Whether this history has all that a peer remembers. A memory that is older than every run here proves nothing.
    boolean continues(RunHistory remembered) {
        if (remembered.runs.isEmpty() || folder != remembered.folder) {
            return true;
        }
        Run last = remembered.runs.getLast();
        return (!runs.isEmpty() && last.number() < runs.getFirst().number())
                || runs.stream().anyMatch(run -> run.process() == last.process() && run.ticks() >= last.ticks());
    }

    /// Whether the node was rolled back since a peer remembered it, and has not dealt with that yet.
    public boolean isBehind(RunHistory remembered) {
        return rollbacks <= remembered.rollbacks && !continues(remembered);
    }

    /// The groups in which the node has voted in runs that came after a rollback from `remembered`.
    SortedSet<String> votedAfter(RunHistory remembered) {
        SortedSet<String> groups = new TreeSet<>();
        for (Run run : runs) {
            boolean known = remembered.runs.stream()
                    .anyMatch(other -> other.process() == run.process()
                            || run.number() < remembered.runs.getFirst().number());
            if (!known) {
                groups.addAll(run.voted());
            }
        }
        return groups;
    }
}
