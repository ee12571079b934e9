package org.posthouse.testkit.tiers;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Charges CPU time and elapsed time to the tests that are running. A test is named `Class#method`; `Class` alone
/// stands for the class's set-up and tear-down. Tests that run at the same time share the CPU time equally.
final class TestCosts {
    static final String FILE = "costs.txt";

    private record Cost(double cpuSeconds, double seconds) {
        Cost plus(Cost other) {
            return new Cost(cpuSeconds + other.cpuSeconds, seconds + other.seconds);
        }
    }

    private final Map<String, Integer> running = new LinkedHashMap<>();
    private final SortedMap<String, Cost> costs = new TreeMap<>();

    /// Notes that a test begins. It may be running already, as the container of its cases.
    void begin(String test) {
        running.merge(test, 1, Integer::sum);
        costs.putIfAbsent(test, new Cost(0, 0));
    }

    void end(String test) {
        running.computeIfPresent(test, (_, count) -> count == 1 ? null : count - 1);
    }

    /// Charges what was used since the last call.
    void charge(double cpuSeconds, double seconds) {
        var active = running.keySet().stream()
                .filter(test -> running.keySet().stream().noneMatch(other -> other.startsWith(test + "#")))
                .toList();
        active.forEach(test -> costs.merge(test, new Cost(cpuSeconds / active.size(), seconds), Cost::plus));
    }

    /// A line for each test: its name, CPU seconds, elapsed seconds and the host's speed.
    String lines(double hostSpeed) {
        return costs.entrySet().stream()
                .map(test -> String.format(
                        Locale.ROOT,
                        "%s %.2f %.2f %.1f%n",
                        test.getKey(),
                        test.getValue().cpuSeconds(),
                        test.getValue().seconds(),
                        hostSpeed))
                .collect(Collectors.joining());
    }
}
