package org.posthouse.services.scanning;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.posthouse.agent.validation.NodeTest;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.flow.EngineHealth;
import org.posthouse.cluster.flow.Scanning;
import org.posthouse.delivery.scanning.ScanPolicies;
import org.posthouse.scan.Engines;
import org.posthouse.scan.Purpose;
import org.posthouse.scan.WorstCase;
import org.posthouse.support.MailCheck;
import org.posthouse.support.MailCheck.Topic;
import org.posthouse.support.Rule.Outcome;

/// A node's part of `validate` for content scanning. It tries the engines of every virtual server that it may own.
///
/// @param image by the names that operators know
public record ScanChecks(String node, ClusterImage image, Path scratch) {
    private static final Duration ENGINE_MAX = NodeTest.SCANNING.most().minusSeconds(5);
    private static final List<String> CLOSED = List.of("refuse", "defer", "quarantine", "remove");

    public List<MailCheck> run() {
        if (!Scanning.isUsed(image)) {
            return List.of();
        }
        return Stream.of(coverage(), failOpen(), engines())
                .flatMap(List::stream)
                .toList();
    }

    private List<MailCheck> coverage() {
        Collection<VirtualServer> servers = image.virtualServers().values();
        List<MailCheck> checks = new ArrayList<>();
        for (Purpose purpose : Purpose.values()) {
            if (servers.stream().anyMatch(server -> has(server, purpose))) {
                servers.forEach(server -> checks.add(check(
                        Topic.SCAN_COVERAGE,
                        server.name(),
                        has(server, purpose),
                        "it has no " + ScanPolicies.word(purpose) + " engine")));
            }
        }
        return checks;
    }

    private static boolean has(VirtualServer server, Purpose purpose) {
        return Scanning.enginesOf(server).stream().anyMatch(engine -> Engines.purpose(engine.properties()) == purpose);
    }

    private List<MailCheck> failOpen() {
        List<MailCheck> checks = new ArrayList<>();
        for (WorstCase worstCase : EnumSet.complementOf(EnumSet.of(WorstCase.SOFT_REJECT))) {
            String kind = ScanPolicies.word(worstCase);
            String action = ScanPolicies.word(new ScanPolicies(image).general().action(worstCase));
            checks.add(
                    check(Topic.SCAN_FAIL_OPEN, "scan-on-" + kind, CLOSED.contains(action), "it is set to " + action));
            image.mailFlow().scanning().rules().stream()
                    .filter(rule -> rule.covers(kind))
                    .forEach(rule -> checks.add(check(
                            Topic.SCAN_FAIL_OPEN,
                            "rule " + rule.name(),
                            CLOSED.contains(rule.action()),
                            rule.summary())));
        }
        return checks;
    }

    /// Side by side; engines with the same properties are tried once.
    private List<MailCheck> engines() {
        Map<Map<String, String>, CompletableFuture<List<MailCheck>>> trials = new HashMap<>();
        Map<String, CompletableFuture<List<MailCheck>>> named = new TreeMap<>();
        for (VirtualServer server : image.virtualServers().values()) {
            if (server.allows(node) && !image.nodes().get(node).witness()) {
                for (VirtualServer.Resource engine : Scanning.enginesOf(server)) {
                    named.put(
                            server.name() + "/" + engine.name() + " on " + node,
                            trials.computeIfAbsent(engine.properties(), _ -> begin(engine)));
                }
            }
        }
        List<MailCheck> checks = new ArrayList<>();
        named.forEach((name, trial) ->
                trial.join().forEach(one -> checks.add(new MailCheck(one.topic(), name, one.outcome(), one.text()))));
        return checks;
    }

    CompletableFuture<List<MailCheck>> begin(VirtualServer.Resource engine) {
        return CompletableFuture.supplyAsync(() -> trial(engine), Thread::startVirtualThread)
                .completeOnTimeout(
                        List.of(new MailCheck(Topic.SCAN_ENGINE, "", Outcome.UNKNOWN, "it took too long")),
                        ENGINE_MAX.toSeconds(),
                        TimeUnit.SECONDS);
    }

    private List<MailCheck> trial(VirtualServer.Resource resource) {
        try (EngineRun run = new EngineRun(resource, node, scratch)) {
            EngineHealth health = run.health(node, image.settings());
            List<MailCheck> checks = new ArrayList<>(
                    List.of(check(Topic.SCAN_ENGINE, "", health.state().scans(), health.reason())));
            if (health.state().scans() && run.engine().settings().purpose() == Purpose.VIRUS) {
                checks.add(
                        run.engine().status().signatures().builtMillis() == 0
                                ? new MailCheck(
                                        Topic.SCAN_SIGNATURES, "", Outcome.UNKNOWN, "it does not report their age")
                                : check(
                                        Topic.SCAN_SIGNATURES,
                                        "",
                                        health.state() != EngineHealth.State.OUTDATED,
                                        health.reason()));
                List<String> gaps = run.engine().audit(image.settings().get(MailSettings.MESSAGE_SIZE_MAX));
                checks.add(check(Topic.SCAN_LIMITS, "", gaps.isEmpty(), String.join("; ", gaps)));
            }
            return checks;
        }
    }

    private static MailCheck check(Topic topic, String subject, boolean kept, String otherwise) {
        return new MailCheck(topic, subject, kept ? Outcome.KEPT : Outcome.BROKEN, kept ? "" : otherwise);
    }
}
