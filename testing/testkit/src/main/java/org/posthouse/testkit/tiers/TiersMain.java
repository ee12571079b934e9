package org.posthouse.testkit.tiers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.CRC32;
import org.posthouse.testkit.tiers.HeavyTests.Entry;

/// The command `.ci/tiers`. It runs in the root of the checkout.
public final class TiersMain {
    private static final String USAGE = """
            Usage: .ci/tiers plan COMMITS      prints the next run's selection; edited files on standard input
                   .ci/tiers pass SELECTION    notes that it has passed
                   .ci/tiers slow REPORTS      names each quick class that is over the budget; fails if their total is
                   .ci/tiers parts             prints the names of all parts""";

    private static final Path ROOT = Path.of(".");
    private static final Path PASSED = Path.of(
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
            "posthouse/passed.properties");

    private final HeavyTests heavy;
    private final List<Path> modules;
    private final Properties passed = new Properties();

    private TiersMain() throws IOException {
        heavy = HeavyTests.read(ROOT);
        modules = HeavyTests.modules(ROOT);
        if (Files.exists(PASSED)) {
            try (Reader file = Files.newBufferedReader(PASSED)) {
                passed.load(file);
            }
        }
    }

    /// @param arguments as the usage text says
    public static void main(String[] arguments) throws IOException {
        String command = arguments.length == 0 ? "" : arguments[0];
        switch (command + "/" + arguments.length) {
            case "plan/2" -> new TiersMain().plan(Integer.parseInt(arguments[1]));
            case "pass/2" -> new TiersMain().pass(arguments[1]);
            case "slow/2" -> new TiersMain().slow(arguments[1]);
            case "parts/1" -> HeavyTests.PARTS.forEach(System.out::println);
            default -> {
                System.err.println(USAGE);
                System.exit(2);
            }
        }
    }

    private void plan(int commits) throws IOException {
        String folder = "/src/test/java/" + HeavyTests.PACKAGE.replace('.', '/');
        List<String> edited = new String(System.in.readAllBytes(), UTF_8)
                .lines()
                .filter(file -> file.contains(folder) && file.endsWith(".java"))
                .map(file -> file.split(folder)[1].replace(".java", "").replace('/', '.'))
                .toList();
        Rotation rotation = rotation();
        List<String> selection = rotation.plan(commits, edited);
        for (Entry entry : rotation.due(edited, selection)) {
            System.err.println("edited, but left for a later run: " + entry.name() + " (turn " + entry.part() + ")");
        }
        System.out.println(String.join(",", selection));
    }

    private void pass(String selection) throws IOException {
        rotation().pass(heavy.selection(selection));
        Files.createDirectories(PASSED.getParent());
        try (Writer file = Files.newBufferedWriter(PASSED)) {
            passed.store(file, "What has passed on this machine. See docs/testing.md.");
        }
    }

    private void slow(String reports) throws IOException {
        double cpuSeconds = 0;
        for (Path module : modules) {
            Path file = module.resolve("target").resolve(reports).resolve(TestCosts.FILE);
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            for (QuickBudget.ClassCost cost : QuickBudget.costs(heavy, lines)) {
                cpuSeconds += cost.cpuSeconds();
                if (cost.over()) {
                    System.out.println(module.getFileName() + " " + cost.text());
                }
            }
        }
        System.err.printf(
                "the quick tests in %s took %.0f s of CPU time at host speed 30; the limit is %d s%n",
                reports, cpuSeconds, QuickBudget.TOTAL_CPU_SECONDS_MAX);
        // Nothing at all means that the meter did not run.
        System.exit(cpuSeconds > 0 && cpuSeconds <= QuickBudget.TOTAL_CPU_SECONDS_MAX ? 0 : 1);
    }

    private Rotation rotation() throws IOException {
        Map<String, String> checksums = new HashMap<>();
        for (Entry entry : heavy.entries()) {
            Optional<Path> source = HeavyTests.source(modules, entry);
            if (source.isPresent()) {
                CRC32 checksum = new CRC32();
                checksum.update(Files.readAllBytes(source.get()));
                checksums.put(entry.className(), Long.toHexString(checksum.getValue()));
            }
        }
        return new Rotation(heavy, checksums, passed);
    }
}
