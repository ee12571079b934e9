package org.posthouse.testkit.tiers;

import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/// Finds the classes whose quick tests cost too much, in the lines that [TestCosts] has written.
final class QuickBudget {
    /// Costs are converted to this host speed.
    private static final double HOST_SPEED = 30;

    /// A class should be listed as heavy from a third of these on. The margin is for noise, and for a cold JVM.
    static final int CPU_SECONDS_MAX = 20;

    static final int ELAPSED_SECONDS_MAX = 60;

    /// Of all classes together. Two cores could not do that and the build in twelve minutes.
    static final int TOTAL_CPU_SECONDS_MAX = 900;

    /// What the quick tests of a class have cost.
    record ClassCost(String name, double cpuSeconds, double seconds) {
        boolean over() {
            return cpuSeconds > CPU_SECONDS_MAX || seconds > ELAPSED_SECONDS_MAX;
        }

        String text() {
            return String.format(
                    Locale.ROOT,
                    "%s takes %.0f s of CPU time and %.0f s in all at host speed %.0f; the limits are %d and %d s",
                    name,
                    cpuSeconds,
                    seconds,
                    HOST_SPEED,
                    CPU_SECONDS_MAX,
                    ELAPSED_SECONDS_MAX);
        }
    }

    private QuickBudget() {}

    /// The classes that have quick tests, by name. A test that the list itself calls quick is exempt.
    static List<ClassCost> costs(HeavyTests heavy, List<String> lines) {
        List<String> listed =
                heavy.entries().stream().map(HeavyTests.Entry::name).toList();
        SortedMap<String, ClassCost> classes = new TreeMap<>();
        for (String line : lines) {
            String[] words = line.split(" ");
            HeavyTests.Entry entry = heavy.of(words[0]);
            if (!listed.contains(entry.name())) {
                double scale = Double.parseDouble(words[3]) / HOST_SPEED;
                // Waiting takes no less time on a fast host.
                var cost = new ClassCost(
                        entry.className(),
                        Double.parseDouble(words[1]) * scale,
                        Double.parseDouble(words[2]) * Math.min(1, scale));
                classes.merge(
                        cost.name(),
                        cost,
                        (a, b) -> new ClassCost(a.name(), a.cpuSeconds() + b.cpuSeconds(), a.seconds() + b.seconds()));
            }
        }
        return List.copyOf(classes.values());
    }
}
