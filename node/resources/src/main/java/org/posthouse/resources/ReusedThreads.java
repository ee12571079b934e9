package org.posthouse.resources;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/// Runs each task at once on a platform thread, an idle one if possible: starting a thread costs far more than a
/// health check.
final class ReusedThreads implements Services.Threads {
    private static final String IDLE = "resource-worker";

    private final Executor pool = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name(IDLE).factory());

    @Override
    public void start(String name, Runnable work) {
        pool.execute(() -> {
            Thread.currentThread().setName(name);
            work.run();
            Thread.currentThread().setName(IDLE);
        });
    }
}
