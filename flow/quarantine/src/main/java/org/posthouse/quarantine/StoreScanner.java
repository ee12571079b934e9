package org.posthouse.quarantine;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.delivery.Incident;
import org.posthouse.delivery.scanning.ServerScanner;
import org.posthouse.scan.Bias;
import org.posthouse.scan.Body;
import org.posthouse.scan.Origin;
import org.posthouse.scan.Policy;
import org.posthouse.scan.Purpose;
import org.posthouse.scan.ScanAction;
import org.posthouse.scan.Verdict;
import org.posthouse.scan.WatchedEngine;
import org.posthouse.scan.WorstCase;

/// A virtual server's virus engines, for scans of its store. Spam filters and local rules judge a message as it
/// arrives, by its envelope too, and take no part.
///
/// @param server empty while it has no engines
record StoreScanner(Supplier<Optional<ServerScanner>> server) implements VirusScanner {
    private List<WatchedEngine> engines() {
        return server.get().stream()
                .flatMap(now -> now.engines().stream())
                .filter(engine -> engine.settings().purpose() == Purpose.VIRUS
                        && engine.status().state() == WatchedEngine.State.UP)
                .toList();
    }

    @Override
    public SortedMap<String, String> signatures() {
        SortedMap<String, String> versions = new TreeMap<>();
        engines()
                .forEach(engine ->
                        versions.put(engine.name(), engine.status().signatures().version()));
        return versions;
    }

    @Override
    public boolean idle() {
        return engines().stream().allMatch(WatchedEngine::idle);
    }

    @Override
    public Verdict scan(Body body) throws IOException {
        ServerScanner now = server.get().orElseThrow(() -> new IOException("there is no engine"));
        return now.scan(body, Origin.UNKNOWN, engines(), forStore(now.policies().general()));
    }

    @Override
    public boolean withholds(Verdict verdict, String user) {
        return server.get()
                .map(now -> user.contains("@")
                        ? now.policies().of(Incident.Source.INCOMING, user)
                        : now.policies().general())
                .filter(policy -> verdict.under(forStore(policy)).action().compareTo(ScanAction.REMOVE) >= 0)
                .isPresent();
    }

    /// Any engine may be the one with new signatures, and what cannot be scanned stays where it is.
    private static Policy forStore(Policy policy) {
        return new Policy(
                Bias.ALL,
                policy.agreeToRefuse(),
                policy.agreeToQuarantine(),
                policy.actions(),
                Stream.of(WorstCase.values()).collect(Collectors.toMap(each -> each, _ -> ScanAction.ACCEPT)),
                policy.timeLimit(),
                policy.timeoutsMax());
    }
}
