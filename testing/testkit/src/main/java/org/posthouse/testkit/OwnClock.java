package org.posthouse.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A time of day of one process' own, by libfaketime. This machine's clock is never set, and the monotonic clock stays
/// true, as when a time server corrects a machine. A time namespace would not do: it shifts all clocks but that one.
///
/// @param file has the offset; the process reads it every second
record OwnClock(Path file) {
    private static Optional<Path> library() {
        return Stream.of("lib/x86_64-linux-gnu", "lib/aarch64-linux-gnu", "lib64", "lib", "local/lib")
                .map(folder -> Path.of("/usr", folder, "faketime", "libfaketimeMT.so.1"))
                .filter(Installed::has)
                .findFirst();
    }

    /// Why there can be none here; empty if there can.
    static Optional<String> missing() {
        return library().isPresent()
                ? Optional.empty()
                : Optional.of("no clock that can jump (that takes the package libfaketime)");
    }

    /// What a command begins with to run by this clock.
    List<String> enter() throws IOException {
        if (Files.notExists(file)) {
            set(Duration.ZERO);
        }
        return List.of(
                "env",
                "LD_PRELOAD=" + library().orElseThrow(),
                "FAKETIME_TIMESTAMP_FILE=" + file,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                // With that workaround the JVM's timed waits return at once, and spin.
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "NO_FAKE_STAT=1");
    }

    /// Sets it so many whole seconds ahead of this machine's clock.
    void set(Duration offset) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, String.format(Locale.ROOT, "%+d%n", offset.toSeconds()));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Deletes the shared memory that the library leaves when its process is killed.
    static void cleanUpAfter(ProcessHandle process) {
        var _ = Path.of("/dev/shm/faketime_shm_" + process.pid()).toFile().delete();
        var _ = Path.of("/dev/shm/sem.faketime_sem_" + process.pid()).toFile().delete();
    }
}
