package org.posthouse.testkit;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// A [LoopDisk] that can lose power: its file system is shut down without a flush. It is unmounted when it is closed
/// or this JVM ends. Needs root.
public final class PowerDisk implements AutoCloseable {
    /// The image is sparse.
    private static final long BYTES = 40L << 30;

    // From linux/ext4.h. With that flag neither data nor journal is flushed.
    private static final long EXT4_IOC_SHUTDOWN = 0x8004587dL;
    private static final int GOING_FLAGS_NOLOGFLUSH = 2;
    private static final int O_RDONLY = 0;

    private static final String UNFLUSHED = "unflushed";
    private static final int UNMOUNT_TRIES = 150;

    private final Path around;
    private final Thread hook = new Thread(() -> RunningCluster.quietly(this::unmount), "unmount");
    private LoopDisk disk; // under this; null once it is unmounted for good
    private boolean keep;

    private PowerDisk(Path around) {
        this.around = around;
    }

    /// Why none can be made in this folder; empty if one can.
    public static Optional<String> missing(Path in) {
        return missing(in, DiskEncryption.NONE);
    }

    public static Optional<String> missing(Path in, DiskEncryption encryption) {
        String what = "no disk that can lose power (that takes root, loop devices and mkfs.ext4)";
        if (Installed.program("mkfs.ext4").isEmpty() || !Installed.has("/dev/loop-control")) {
            return Optional.of(what);
        }
        try {
            mounted(in, MachineSize.SMALL.diskBytes(), encryption).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(what + ": " + e.getMessage());
        }
    }

    /// Makes and mounts one, in a new folder below this one.
    public static PowerDisk mounted(Path in, DiskEncryption encryption) throws IOException {
        return mounted(in, BYTES, encryption);
    }

    public static PowerDisk mounted(Path in, long bytes, DiskEncryption encryption) throws IOException {
        PowerDisk made =
                new PowerDisk(Files.createTempDirectory(in, "posthouse-power").toRealPath());
        synchronized (made) {
            Runtime.getRuntime().addShutdownHook(made.hook);
            try {
                made.disk = LoopDisk.mounted(made.image(), Files.createDirectory(made.folder()), bytes, encryption);
                return made;
            } catch (IOException e) {
                made.close();
                throw e;
            }
        }
    }

    /// Where it is mounted.
    public Path folder() {
        return around.resolve("disk");
    }

    public Path image() {
        return around.resolve("disk.image");
    }

    /// Leaves the image in place at the end.
    public synchronized void keep() {
        keep = true;
    }

    /// Forces all that was written so far.
    public void flush() throws IOException {
        LoopDisk.run("sync", "-f", folder().toString());
    }

    /// Whether a path is on the image, and not on the file system that holds the image.
    private boolean isOnImage(Path path) throws IOException {
        return Files.exists(path)
                && !Files.getAttribute(path, "unix:dev").equals(Files.getAttribute(around, "unix:dev"));
    }

    /// Loses all that was not flushed, and fails every access until [#restore].
    public synchronized void cut() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = call(
                    "open",
                    FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
                    arena.allocateFrom(folder().toString()),
                    O_RDONLY);
            if (descriptor < 0) {
                throw new IOException("cannot open " + folder());
            }
            try {
                // The descriptor itself is checked: on a bare mount point this would stop the machine's file system.
                if (!isOnImage(Path.of("/proc/self/fd/" + descriptor))) {
                    throw new IOException(image() + " is not mounted");
                }
                var type = FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS);
                Files.write(folder().resolve(UNFLUSHED), new byte[5000]);
                if (call(
                                "ioctl",
                                type,
                                descriptor,
                                EXT4_IOC_SHUTDOWN,
                                arena.allocateFrom(JAVA_INT, GOING_FLAGS_NOLOGFLUSH))
                        < 0) {
                    throw new IOException("cannot shut down the file system of " + image());
                }
            } finally {
                int _ = call("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT), descriptor);
            }
        }
    }

    /// Mounts it again. The processes that used it must have been killed.
    ///
    /// @return whether the data that [#cut] wrote at the last moment is lost
    public synchronized boolean restore() throws IOException {
        for (int tries = 1; disk != null; tries++) {
            try {
                disk.remount();
                Path unflushed = folder().resolve(UNFLUSHED);
                boolean lost = Files.notExists(unflushed) || Files.size(unflushed) == 0;
                Files.deleteIfExists(unflushed);
                return lost;
            } catch (IOException e) {
                if (tries == UNMOUNT_TRIES || !isOnImage(folder())) {
                    throw e;
                }
                Polling.pause(Duration.ofMillis(200)); // A killed process closes its files with its last thread.
            }
        }
        throw new IOException(image() + " is closed");
    }

    private synchronized void unmount() throws IOException {
        disk = null;
        if (isOnImage(folder())) {
            LoopDisk.run("umount", "--lazy", folder().toString()); // Its processes may still be ending.
        }
        if (!keep) {
            RunningCluster.delete(around);
        }
    }

    @Override
    public void close() throws IOException {
        unmount();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The JVM is ending, and the hook finds nothing to do.
        }
    }

    @SuppressWarnings("restricted")
    // The launcher enables native access.
    private static int call(String name, FunctionDescriptor type, Object... arguments) {
        Linker linker = Linker.nativeLinker();
        // open and ioctl have two fixed arguments.
        Linker.Option[] options =
                arguments.length < 2 ? new Linker.Option[0] : new Linker.Option[] {Linker.Option.firstVariadicArg(2)};
        try {
            return (int) linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options)
                    .invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException(name + " failed", e);
        }
    }
}
