package org.posthouse.jobs;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Makes changes side by side, so that their round trips overlap. Unlike
/// `Gatherers.mapConcurrent` it interrupts no thread, which would close the store's files.
public final class Parallel {
    private static final int THREADS = 32;

    private Parallel() {}

    /// After a failure nothing new is begun, and the failure is thrown once all has ended.
    public static <T> void forEach(Background background, Stream<T> all, Consumer<T> change) {
        forEach(background, all, THREADS, change);
    }

    public static <T> void forEach(Background background, Stream<T> all, int threadsMax, Consumer<T> change) {
        Executor threads = background.threads("parallel");
        Semaphore free = new Semaphore(threadsMax);
        AtomicReference<RuntimeException> failure = new AtomicReference<>();
        try {
            all.takeWhile(_ -> failure.get() == null).forEach(each -> {
                free.acquireUninterruptibly();
                threads.execute(() -> {
                    try {
                        change.accept(each);
                    } catch (RuntimeException e) {
                        failure.compareAndSet(null, e);
                    } finally {
                        free.release();
                    }
                });
            });
        } finally {
            free.acquireUninterruptibly(threadsMax);
        }
        if (failure.get() != null) {
            throw failure.get();
        }
    }
}
