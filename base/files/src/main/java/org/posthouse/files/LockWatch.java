package org.posthouse.files;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Ends a process whose encrypted folder is locked while it runs. Its files would seem to be missing.
public final class LockWatch {
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);

    private static volatile Runnable look = () -> {};

    private LockWatch() {}

    /// Watches for as long as the process runs.
    ///
    /// @param halt does not return
    public static void start(Fscrypt folder, Runnable halt) {
        look = () -> {
            if (folder.state() == Fscrypt.State.LOCKED) {
                halt.run();
            }
        };
        Thread.ofPlatform().daemon().name("lock-watch").start(() -> {
            while (true) {
                check();
                LockSupport.parkNanos(LOOK_EVERY.toNanos());
            }
        });
    }

    /// Looks now. For whoever is about to conclude that something is damaged.
    public static void check() {
        look.run();
    }
}
