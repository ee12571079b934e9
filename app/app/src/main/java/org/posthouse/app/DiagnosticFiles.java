package org.posthouse.app;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.posthouse.agent.codec.InputLog;
import org.posthouse.cluster.MailSettings;
import org.posthouse.delivery.trace.TraceService;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.WipeStep;
import org.posthouse.feature.WipeStep.Remainder;
import org.posthouse.jobs.Tick;

/// Ends a node's traces, logs and coordinator's inputs by their age, also while nothing is added to them.
final class DiagnosticFiles implements Feature {
    static final Duration LOOK_EVERY = Duration.ofHours(1);

    private final LocalNode node;
    private final TraceService trace;

    DiagnosticFiles(LocalNode node, TraceService trace) {
        this.node = node;
        this.trace = trace;
    }

    void startExpiry() {
        LogExpiry.start();
        new Tick("trace-expiry", LOOK_EVERY, this::expire).start(node.background(), node::stopped);
    }

    /// Cuts one pause early, so that nothing outlasts its term between two looks.
    private void expire() throws IOException {
        Instant next = node.clock().earliest().plus(LOOK_EVERY);
        InputLog.expire(node.folder().resolve("agent", "inputs"), next.toEpochMilli());
        LogExpiry.expireOfPrograms(node.folder().resolve("log"), next);
        trace.expire(next.minus(traceTerm()));
    }

    private Duration traceTerm() {
        return Duration.ofDays(node.image().settings().get(MailSettings.ERASURE_DAYS));
    }

    @Override
    public List<WipeStep> wipeSteps() {
        return List.of(new WipeStep("expired traces and logs", () -> {
            expire();
            Instant now = node.clock().latest();
            return List.of(
                    new Remainder(
                            "traces",
                            Optional.of(now.plus(traceTerm())),
                            "they name senders, recipients and message ids, but no subject or text"),
                    new Remainder(
                            "the coordinator's inputs",
                            Optional.of(now.plus(InputLog.AGE_MAX)),
                            "they hold earlier states of the directory, with users' addresses and names"),
                    LogExpiry.remainder(now),
                    new Remainder("ended alerts", Optional.empty(), "the last 200 are kept, and some name an address"));
        }));
    }
}
