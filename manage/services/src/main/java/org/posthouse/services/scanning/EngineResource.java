package org.posthouse.services.scanning;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.posthouse.cluster.ResourceType;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.change.ScanCommand;
import org.posthouse.cluster.flow.EngineHealth;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.ServiceContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A resource of type `content-scanner`. While online it follows its properties and reports its engine's health.
/// It comes online at once and never fails for its engine's sake: a failover waits for no trial, and an engine that is
/// down or held back is tried again for as long as it takes.
final class EngineResource implements ResourceType.Resource {
    private static final Logger LOG = LoggerFactory.getLogger(EngineResource.class);
    private static final Duration LOOK_EVERY = Duration.ofMillis(250);
    /// While its state stays the same: an engine may give another reason or version each time it is asked.
    private static final Duration DETAILS_EVERY = Duration.ofSeconds(30);

    private final ServiceContext context;
    private final LocalNode node;
    private final Path scratch;
    private final Consumer<EngineResource> closed;
    private volatile Thread reporter; // null while offline
    private EngineRun run;

    EngineResource(ServiceContext context, LocalNode node, Path scratch, Consumer<EngineResource> closed) {
        this.context = context;
        this.node = node;
        this.scratch = scratch;
        this.closed = closed;
    }

    /// With the newest properties; empty while offline.
    synchronized Optional<EngineRun> run() {
        Optional<VirtualServer.Resource> wanted =
                ContentScanners.engines(node.image(), context.virtualServer()).stream()
                        .filter(engine -> engine.made() == context.made())
                        .findFirst();
        if (reporter != null && wanted.isPresent() && (run == null || !run.isOf(wanted.get()))) {
            stop();
            run = new EngineRun(wanted.get(), context.node(), scratch);
        }
        return Optional.ofNullable(run);
    }

    private void stop() {
        if (run != null) {
            run.close();
            run = null;
        }
    }

    @Override
    public synchronized void online() {
        reporter =
                Thread.ofVirtual().name("report-engine-" + context.resource()).unstarted(this::keepReporting);
        reporter.start();
    }

    private void keepReporting() {
        long detailsDue = System.nanoTime();
        while (Thread.currentThread().equals(reporter)) {
            Optional<EngineRun> asked = run();
            Optional<EngineHealth> health =
                    asked.map(it -> it.health(context.node(), node.image().settings()));
            if (health.isPresent() && asked.equals(run()) && isNews(health.get(), System.nanoTime() - detailsDue > 0)) {
                detailsDue = System.nanoTime() + DETAILS_EVERY.toNanos();
                try {
                    var _ = node.imageAfter(
                            new ScanCommand.ReportEngine(context.made(), health.get()), Duration.ofSeconds(5));
                } catch (IOException e) {
                    LOG.info(
                            "Could not report to the cluster that {} is {} ({})",
                            context.resource(),
                            health.get().summary(),
                            e.getMessage());
                }
            }
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
        }
    }

    private boolean isNews(EngineHealth health, boolean inDetail) {
        EngineHealth known = node.image().mailFlow().scanning().engines().get(context.made());
        return known == null
                || known.state() != health.state()
                || !known.node().equals(health.node())
                || (inDetail && !known.from(0).equals(health));
    }

    @Override
    public synchronized void offline() {
        reporter = null;
        stop();
    }

    @Override
    public void terminate() {
        offline();
    }

    @Override
    public synchronized boolean looksAlive() {
        return reporter != null && reporter.isAlive();
    }

    @Override
    public boolean isAlive() {
        return looksAlive();
    }

    @Override
    public void close() {
        offline();
        closed.accept(this);
    }
}
