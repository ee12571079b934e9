package org.posthouse.faults.accidents;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.posthouse.bench.Table;
import org.posthouse.faults.Campaign;
import org.posthouse.faults.Ledger;
import org.posthouse.faults.accidents.Scene.Stage;
import org.posthouse.testkit.MachineCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Lets the [Accidents] happen, one after the other.
@Command(
        name = "accidents",
        description = "Ordinary accidents happen to machines in network namespaces while mail flows, and are mended"
                + " by typing the manual's commands. After each, 'status' must name no trouble, and no acknowledged"
                + " mail may be lost or doubled (root, libfaketime).")
public final class AccidentsCampaign extends Campaign {
    private static final Duration LIMIT_EACH = Duration.ofMinutes(15);

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "ACCIDENT",
            completionCandidates = Names.class,
            description = "Of ${COMPLETION-CANDIDATES}. Default: all.")
    private List<String> only = List.of();

    @Option(names = "--some", paramLabel = "COUNT", description = "Only so many, which the seed picks.")
    private int some = Integer.MAX_VALUE;

    @Option(names = "--rate", defaultValue = "10", description = "Messages a second. Default: ${DEFAULT-VALUE}.")
    private double perSecond;

    private final Table results = new Table("accident", "verdict", "seconds", "longest gap in mail, ms");

    /// The accidents' names, for the help.
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return names().iterator();
        }
    }

    private static List<String> names() {
        return Accidents.all().stream().map(Accident::name).toList();
    }

    private List<Accident> wanted() {
        return Accidents.all().stream()
                .filter(accident -> only.isEmpty() || only.contains(accident.name()))
                .toList();
    }

    @Override
    public String title() {
        return "ordinary accidents";
    }

    @Override
    public Duration limit() {
        return LIMIT_EACH.multipliedBy(Math.min(some, wanted().size()));
    }

    @Override
    public Optional<String> missing() {
        if (some < 1) {
            return Optional.of("--some must be at least 1");
        }
        boolean clocks = wanted().stream().anyMatch(accident -> accident.needs().clocks());
        return only.stream()
                .filter(name -> !names().contains(name))
                .findFirst()
                .map(name -> "there is no accident " + name + "; there are " + String.join(", ", names()))
                .or(MachineCluster::missing)
                .or(() -> clocks ? MachineCluster.Own.CLOCK.missing(parent()) : Optional.empty());
    }

    @Override
    public void run() throws IOException {
        List<Accident> chosen = new ArrayList<>(wanted());
        Collections.shuffle(chosen, random());
        Map<Needs, List<Accident>> byNeeds = new LinkedHashMap<>();
        chosen.stream()
                .limit(some)
                .forEach(accident -> byNeeds.computeIfAbsent(accident.needs(), _ -> new ArrayList<>())
                        .add(accident));
        for (Map.Entry<Needs, List<Accident>> each : byNeeds.entrySet()) {
            runAll(each.getKey(), each.getValue());
        }
        report().table("Accidents", results);
    }

    /// The accident after a failed one gets a new cluster.
    private void runAll(Needs needs, List<Accident> accidents) throws IOException {
        Optional<Stage> stage = Optional.empty();
        for (Accident accident : accidents) {
            report().print("\n== " + accident.name() + "\n");
            stage = stage.or(() -> start(needs, accident));
            if (stage.isPresent()) {
                boolean held = holds(accident, stage.get());
                if (!held || !needs.shared() || accident.equals(accidents.getLast())) {
                    end(stage.get().cluster(), !held);
                    stage = Optional.empty();
                }
            }
        }
    }

    private Optional<Stage> start(Needs needs, Accident accident) {
        try {
            MachineCluster cluster = machines(needs::start);
            report().say("machines in %s", cluster.folder());
            return Optional.of(new Stage(cluster, cluster.room(), new Ledger()));
        } catch (IOException e) {
            report().failed(accident.name() + ": its cluster did not start: " + e.getMessage());
            results.row(accident.name(), "FAILED", "", "");
            return Optional.empty();
        }
    }

    private boolean holds(Accident accident, Stage stage) throws IOException {
        int failures = report().failures().size();
        int misses = report().misses().size();
        long begun = System.nanoTime();
        try (Scene scene = new Scene(this, stage, accident, perSecond)) {
            try {
                scene.awaitWell();
                scene.awaitMail();
                begun = System.nanoTime();
                accident.story().happen(scene);
                scene.check();
            } catch (IOException | RuntimeException | AssertionError e) {
                report().failed(accident.name() + " could not go on: " + e);
            }
            boolean held = report().failures().size() == failures;
            String verdict = report().misses().size() == misses ? "held" : "GOAL MISSED";
            results.row(
                    accident.name(),
                    held ? verdict : "FAILED",
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun),
                    held ? scene.longestGapMillis() : "");
            return held;
        }
    }
}
