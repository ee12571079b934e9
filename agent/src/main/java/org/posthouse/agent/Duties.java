package org.posthouse.agent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.posthouse.cluster.DutyEffect;
import org.posthouse.cluster.DutyMachine;
import org.posthouse.cluster.DutyMachine.Result;
import org.posthouse.cluster.NodeView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Drives the node's [DutyMachine] on a thread of its own, and has each effect carried out on another.
final class Duties implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Duties.class);

    private final Runnable followImage;
    private final Supplier<NodeView> view;
    private final DutyWorker worker;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0,
            256,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("duty-", 1).factory());
    private final Set<DutyEffect> running = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Result> ended = new LinkedBlockingQueue<>(); // two for each group at most
    private final NudgedLoop loop = new NudgedLoop("duties", DutyMachine.STEP_MILLIS, this::step);
    private final DutyMachine machine = new DutyMachine(); // of the loop's thread
    private final List<Result> results = new ArrayList<>(); // likewise; kept if a step fails

    /// @param followImage makes ready what the image names; called before each step
    Duties(Runnable followImage, Supplier<NodeView> view, DutyWorker worker) {
        this.followImage = followImage;
        this.view = view;
        this.worker = worker;
    }

    void start() {
        loop.start();
    }

    /// Steps at once; returns at once.
    void nudge() {
        loop.nudge();
    }

    private void step() {
        followImage.run();
        ended.drainTo(results);
        DutyMachine.Input input = new DutyMachine.Input(List.copyOf(results), view.get());
        List<DutyEffect> effects = machine.step(input, Heartbeats.millis());
        results.clear();
        for (DutyEffect effect : effects) {
            try {
                threads.execute(() -> carryOut(effect));
            } catch (RejectedExecutionException _) {
                ended.add(Result.failed(effect, "no thread is free", Heartbeats.millis()));
            }
        }
    }

    private void carryOut(DutyEffect effect) {
        running.add(effect);
        Optional<String> failure = Optional.of("it ended with an error");
        boolean damaged = false;
        try {
            failure = worker.carryOut(effect);
        } catch (IOException | RuntimeException e) {
            String what = effect.getClass().getSimpleName();
            LOG.warn("{}: {} did not succeed, it is tried again: {}", effect.group(), what, e.getMessage());
            LOG.debug("the reason", e);
            failure = Optional.of(String.valueOf(e.getMessage()));
            damaged = e instanceof UnopenableException;
        } finally {
            running.remove(effect);
            ended.add(new Result(effect, failure, damaged, Heartbeats.millis()));
            nudge();
        }
    }

    @Override
    public void close() {
        loop.close();
        threads.shutdown();
        try {
            if (!threads.awaitTermination(10, TimeUnit.SECONDS)) {
                LOG.warn("Duties are still under way: {}", running);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
