package org.posthouse.agent;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The processes that report under one front end's name. After a restart one follows the other; a clone's reports
/// overlap with the original's. Nodes could not agree on which is the original, so neither is refused. Not thread-safe.
final class FrontEndProcesses {
    private static final long GONE_AFTER_MILLIS = 2_000;

    /// The last reports of an ended process may arrive this much after the first of the next.
    private static final long OVERLAP_MILLIS = 1_000;

    private static final int PROCESSES_MAX = 8;

    private final Map<String, Span> spans = new LinkedHashMap<>();

    private record Span(long first, long last) {}

    void heard(Optional<InetAddress> from, String pid, long now) {
        spans.values().removeIf(span -> now - span.last > GONE_AFTER_MILLIS);
        String process =
                "process " + pid + from.map(at -> " at " + at.getHostAddress()).orElse("");
        if (spans.size() < PROCESSES_MAX || spans.containsKey(process)) {
            spans.merge(process, new Span(now, now), (before, _) -> new Span(before.first, now));
        }
    }

    /// Those that run side by side, oldest first; empty if only one runs.
    List<String> clones(long now) {
        List<Map.Entry<String, Span>> running = spans.entrySet().stream()
                .filter(each -> now - each.getValue().last <= GONE_AFTER_MILLIS)
                .toList();
        return running.stream()
                .filter(one -> running.stream()
                        .anyMatch(other ->
                                !other.getKey().equals(one.getKey()) && overlap(one.getValue(), other.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean overlap(Span one, Span other) {
        return Math.min(one.last, other.last) - Math.max(one.first, other.first) > OVERLAP_MILLIS;
    }
}
