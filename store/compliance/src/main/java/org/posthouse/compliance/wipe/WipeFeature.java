package org.posthouse.compliance.wipe;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.cluster.Capability;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.WipeStep;
import org.posthouse.jobs.Tick;
import org.posthouse.link.call.Offer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides when this node is wiped, and tells how far it is.
public final class WipeFeature implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(WipeFeature.class);

    /// A wipe is due after this fraction of `erasure-days`. The rest is for deleting live copies, and for delays.
    private static final int WIPES_IN_DEADLINE = 3;

    private static final Duration RETRY_MIN = Duration.ofSeconds(2);
    private static final Duration RETRY_MAX = Duration.ofMinutes(10);

    private final LocalNode node;
    private final Supplier<List<Feature>> features;
    private volatile WipeNotes notes; // null until the cluster can wipe
    private volatile String waitsFor = "";
    private volatile boolean working;

    // of the tick, and of its thread while that is working
    private NodeWipe wipe;
    private long begunNanos;
    private long retryNanos;

    public WipeFeature(LocalNode node, Supplier<List<Feature>> features) {
        this.node = node;
        this.features = features;
    }

    @Override
    public List<Offer> calls() {
        Offer progress = Wipes.PROGRESS.answeredBy((_, ticket) -> progress(ticket));
        return Stream.concat(Stream.of(progress), ReplicaWipe.calls(node).stream())
                .toList();
    }

    @Override
    public List<Tick> ticks() {
        return List.of(new Tick("wipe", Duration.ofSeconds(1), this::tick));
    }

    private Wipes.Progress progress(long ticket) {
        WipeNotes last = notes;
        if (last != null && last.ticket() >= ticket && last.finished().isPresent() && coversReplicas(last)) {
            return new Wipes.Progress(last.finished(), last.wiped(), last.remains(), "");
        }
        String why = waitsFor;
        return new Wipes.Progress(Optional.empty(), List.of(), List.of(), why.isEmpty() ? "it is under way" : why);
    }

    /// Says why deleted data may outstay `erasure-days` here, once half of them have passed without a wipe.
    public Optional<String> late() {
        WipeNotes last = notes;
        String why = waitsFor;
        boolean late =
                last != null && !why.isEmpty() && hasPassed(last, deadline().dividedBy(2));
        return late ? Optional.of(why) : Optional.empty();
    }

    private void tick() throws IOException {
        ClusterImage image = node.image();
        if (working || !image.has(Capability.ERASURE)) {
            return;
        }
        if (notes == null) {
            notes = WipeNotes.load(node.folder(), node.clock().instant());
        }
        long ticket = Wipes.ticket(image);
        if (wipe == null || wipe.ticket() != ticket) {
            wipe = due(ticket).orElse(null);
            begunNanos = node.background().nanos();
            retryNanos = begunNanos;
        }
        if (wipe != null && node.background().nanos() - retryNanos >= 0) {
            working = true;
            node.background().startHeavy("wipe", this::attempt);
        }
    }

    private Optional<NodeWipe> due(long ticket) {
        WipeNotes last = notes;
        Instant now = node.clock().instant();
        Duration period = deadline().dividedBy(WIPES_IN_DEADLINE);
        // A recovery can make the ticket lower.
        if (ticket != last.ticket() || hasPassed(last, period)) {
            return Optional.of(new NodeWipe(node, steps(), ticket, now, ticket != last.ticket(), Map.of()));
        }
        // A replica that has come since may have been filled from a log that was not wiped yet.
        return ticket == 0 || coversReplicas(last)
                ? Optional.empty()
                : Optional.of(new NodeWipe(node, steps(), ticket, last.begun(), true, last.replicas()));
    }

    private boolean coversReplicas(WipeNotes last) {
        return last.replicas().entrySet().containsAll(NodeWipe.replicas(node).entrySet());
    }

    /// Also true for a note from the future, which a wrong clock has left.
    private boolean hasPassed(WipeNotes last, Duration time) {
        return Duration.between(last.begun(), node.clock().instant()).abs().compareTo(time) >= 0;
    }

    private Duration deadline() {
        return Duration.ofDays(node.image().settings().get(MailSettings.ERASURE_DAYS));
    }

    private List<WipeStep> steps() {
        return features.get().stream()
                .flatMap(feature -> feature.wipeSteps().stream())
                .toList();
    }

    private void attempt() {
        try {
            Optional<WipeNotes> done = wipe.attempt();
            if (done.isPresent()) {
                notes = done.get().save(node.folder());
                wipe = null;
                LOG.info("Wiped what was deleted before {}.", done.get().begun());
            }
            waitFor(done.isPresent() ? "" : wipe.waitsFor());
        } catch (IOException | RuntimeException e) {
            LOG.warn("The wipe failed, will retry.", e);
            waitFor(e.toString());
        } finally {
            long now = node.background().nanos();
            retryNanos = now + Math.clamp((now - begunNanos) / 4, RETRY_MIN.toNanos(), RETRY_MAX.toNanos());
            working = false;
        }
    }

    private void waitFor(String why) {
        if (!why.isEmpty() && !why.equals(waitsFor)) {
            LOG.info("The wipe waits: {}.", why);
        }
        waitsFor = why;
    }
}
