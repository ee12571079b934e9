package org.posthouse.scan;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.posthouse.jobs.Background;
import org.posthouse.scan.EngineSelection.Candidate;

/// Asks engines about one message, side by side, until [EngineSelection] wants no more answers or time is up.
final class Round {
    private final Map<String, WatchedEngine> engines = new HashMap<>();
    private final Map<Purpose, List<Candidate>> candidates = new EnumMap<>(Purpose.class);
    private final Map<String, Opinion> opinions = new TreeMap<>();
    private final Set<String> asked = new HashSet<>();
    private final BlockingQueue<Opinion> arriving = new LinkedBlockingQueue<>(); // at most one for each engine
    private final Background background;
    private final Policy policy;
    private final Deadline deadline;
    private final Function<WatchedEngine, Opinion> scan;

    Round(
            Background background,
            List<WatchedEngine> all,
            Policy policy,
            Deadline deadline,
            Function<WatchedEngine, Opinion> scan) {
        this.background = background;
        this.policy = policy;
        this.deadline = deadline;
        this.scan = scan;
        for (WatchedEngine engine : all) {
            engines.put(engine.name(), engine);
            candidates
                    .computeIfAbsent(engine.settings().purpose(), _ -> new ArrayList<>())
                    .add(engine.candidate());
        }
        candidates.replaceAll((_, unordered) -> EngineSelection.order(unordered, policy.bias()));
    }

    /// Takes an earlier opinion instead of asking, if its engine stands by it.
    void reuse(Opinion earlier) {
        WatchedEngine engine = engines.get(earlier.engine());
        if (engine != null && engine.standsBy(earlier)) {
            opinions.put(earlier.engine(), earlier);
        }
    }

    List<Opinion> run() throws InterruptedException {
        while (askMore()) {
            Opinion next = arriving.poll(deadline.leftNanos(), TimeUnit.NANOSECONDS);
            if (next == null) {
                ScanReport late = ScanReport.unscanned(WorstCase.TIMEOUT, "no answer within the time limit");
                asked.forEach(
                        name -> opinions.putIfAbsent(name, engines.get(name).opinion(late)));
            } else {
                opinions.put(next.engine(), next);
            }
        }
        return List.copyOf(opinions.values());
    }

    /// @return whether an answer is still wanted
    private boolean askMore() {
        boolean wanted = false;
        for (Purpose purpose : candidates.keySet()) {
            List<ScanReport> reports = opinions.values().stream()
                    .filter(opinion -> opinion.purpose() == purpose)
                    .map(Opinion::report)
                    .toList();
            int missing = EngineSelection.missing(purpose, candidates.get(purpose), reports, policy);
            if (missing > 0) {
                wanted = true;
                candidates.get(purpose).stream()
                        .map(Candidate::name)
                        .filter(name -> !opinions.containsKey(name))
                        .limit(policy.bias() == Bias.FASTEST ? engines.size() : missing)
                        .forEach(this::ask);
            }
        }
        return wanted;
    }

    private void ask(String name) {
        if (asked.add(name) && !deadline.passed()) {
            background.start("scan-" + name, () -> arriving.add(scan.apply(engines.get(name))));
        }
    }
}
