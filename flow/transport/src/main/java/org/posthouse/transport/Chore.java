package org.posthouse.transport;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.posthouse.jobs.Background;
import org.posthouse.mailstore.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Something that a queue's owner does now and then, on a thread of its own.
final class Chore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Chore.class);

    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /// @param owner whether this node owns the queue at present
    Chore(Background background, String name, Duration every, BooleanSupplier owner, Runnable task) {
        background.start(name, () -> {
            for (background.await(closed, every); !closed.isDone(); background.await(closed, every)) {
                if (owner.getAsBoolean()) {
                    run(name, task);
                }
            }
        });
    }

    private static void run(String name, Runnable task) {
        try {
            task.run();
        } catch (StoreException e) {
            LOG.debug("{} waits: {}", name, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("{} failed, will retry.", name, e);
        }
    }

    @Override
    public void close() {
        closed.complete(null);
    }
}
