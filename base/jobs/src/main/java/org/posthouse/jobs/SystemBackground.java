package org.posthouse.jobs;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The JVM's own threads and monotonic clock.
final class SystemBackground implements Background {
    static final Background INSTANCE = new SystemBackground();

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void await(CompletableFuture<?> event, Duration most) {
        if (!event.isDone()) {
            var _ = event.handle((_, _) -> true)
                    .completeOnTimeout(false, most.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        }
    }

    @Override
    public void start(String name, Runnable work) {
        Thread.ofVirtual().name(name).start(work);
    }

    @Override
    public void startHeavy(String name, Runnable work) {
        Thread.ofPlatform().daemon().name(name).start(work);
    }
}
