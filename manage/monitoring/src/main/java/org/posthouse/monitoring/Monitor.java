package org.posthouse.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.posthouse.feature.LocalNode;
import org.posthouse.link.call.Offer;

/// Monitoring on one node. In each round, the node in charge records history, decides alerts and sends notices. That
/// is the coordinator, or without one the first node that answers.
public final class Monitor implements Monitoring {
    /// Between rounds.
    public static final Duration PAUSE = Duration.ofSeconds(10);

    /// The id of the only trouble that a minority reports: all else may be well on the other side.
    public static final String NO_QUORUM = "no-quorum";

    private static final int ROUNDS_PER_HISTORY_SAVE = 6;

    private final LocalNode node;
    private final Sources sources;
    private final History history;
    private final AlertLog log;
    private final Alerts alerts;
    private final Notifier notifier;
    private final Sampler sampler = new Sampler();
    private long saves;

    /// What a monitor watches, and where it reports.
    public interface Sources {
        /// Returns the status as `status --json` prints it.
        JsonNode status();

        /// Returns at least the status's `cluster` and `nodes`, at less cost.
        JsonNode membership();

        /// Returns the channels to all receivers.
        List<Channel> channels();
    }

    /// @param senders runs each attempt to send a notice
    public Monitor(LocalNode node, Sources sources, Executor senders, InstantSource clock) {
        Path folder = node.folder().resolve("monitoring");
        this.sources = sources;
        this.node = node;
        this.history = new History(folder.resolve("history"), clock);
        this.log = new AlertLog(folder.resolve("alerts"));
        this.alerts = new Alerts(log, clock);
        this.notifier = new Notifier(log, node, sources::channels, senders, clock);
    }

    /// Returns the calls by which nodes exchange history and alerts.
    public List<Offer> calls() {
        return List.of(history.files.offer(), log.files.offer());
    }

    /// To be called after each [#PAUSE], by one thread.
    public void round() {
        if (!inCharge(sources.membership()).equals(node.name())) {
            sampler.pause();
            alerts.pause();
            log.files.syncIfDamaged(node.peers());
            history.files.syncIfDamaged(node.peers());
            return;
        }
        JsonNode status = sources.status();
        Activity activity = Activity.in(status);
        log.files.sync(node.peers());
        if (quorum(status)) {
            alerts.round(Trouble.in(status), trouble -> hidden(trouble, status, activity));
        } else {
            alerts.round(
                    Trouble.in(status).stream()
                            .filter(trouble -> trouble.id().equals(NO_QUORUM))
                            .toList(),
                    _ -> true);
        }
        notifier.round(status.at("/cluster/name").asText());
        history.record(sampler.sample(status, activity));
        history.files.sync(node.peers());
    }

    /// The same, by another thread, since a disk may hang.
    public void save() throws IOException {
        log.files.save();
        if (++saves % ROUNDS_PER_HISTORY_SAVE == 0) {
            history.files.save();
        }
    }

    private static boolean quorum(JsonNode status) {
        return status.at("/cluster/quorum/held").asBoolean();
    }

    private static String inCharge(JsonNode status) {
        String coordinator = status.at("/cluster/coordinator").asText();
        return quorum(status) && !coordinator.isEmpty()
                ? coordinator
                : status.path("nodes")
                        .valueStream()
                        .filter(one -> one.path("pid").asLong() > 0)
                        .map(one -> one.path("name").asText())
                        .findFirst()
                        .orElse("");
    }

    /// A trouble is not over because a worse one has taken its place, or because nobody can report it.
    private static boolean hidden(Trouble trouble, JsonNode status, Activity activity) {
        List<String> parts = List.of(trouble.id().split("[:/]"));
        Stream<String> silentServers = status.path("virtualServers")
                .valueStream()
                .map(server -> server.path("name").asText())
                .filter(name -> !activity.servers().containsKey(name));
        List<String> down = Stream.concat(
                        status.path("nodes").valueStream(),
                        status.path("frontEnds").valueStream())
                .filter(one -> !one.path("state").asText().equals("up")
                        || (one.path("busy").asBoolean() && trouble.kind().startsWith("replica-")))
                .map(one -> one.path("name").asText())
                .toList();
        boolean lacksSpace =
                Trouble.in(status).stream().anyMatch(one -> one.kind().equals("replica-space"));
        return Stream.concat(silentServers, down.stream()).anyMatch(parts.subList(1, parts.size())::contains)
                || (trouble.kind().equals("no-failover") && (lacksSpace || !down.isEmpty()));
    }

    @Override
    public List<Trouble> troubles() {
        return Trouble.in(sources.status());
    }

    @Override
    public List<Alert> alerts() {
        return log.alerts();
    }

    @Override
    public List<Series.Point> history(Series series, Duration span, int pointsMax) {
        return history.points(series, span, pointsMax);
    }

    @Override
    public Scrape metrics(String accept, boolean named) {
        return StatusMetrics.of(sources.status(), accept, named);
    }
}
