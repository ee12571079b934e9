package org.posthouse.replication.idle;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/// The executor on which a follower finishes a request. A batch's heartbeats wait for no disk, so they are finished on
/// the batch's own thread, which would otherwise wake another for each group.
public final class ReplyExecutor extends AbstractExecutorService {
    private static final ScopedValue<Boolean> IN_BATCH = ScopedValue.newInstance();

    private final ExecutorService pool;

    /// @param pool runs all other tasks
    public ReplyExecutor(ExecutorService pool) {
        this.pool = pool;
    }

    static void inBatch(Runnable heartbeats) {
        ScopedValue.where(IN_BATCH, true).run(heartbeats);
    }

    @Override
    public void execute(Runnable task) {
        if (IN_BATCH.isBound() && !pool.isShutdown()) {
            task.run();
        } else {
            pool.execute(task);
        }
    }

    @Override
    public void shutdown() {
        pool.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return pool.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return pool.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return pool.isTerminated();
    }

    @Override
    public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
        return pool.awaitTermination(time, unit);
    }
}
