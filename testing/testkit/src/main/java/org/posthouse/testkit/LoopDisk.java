package org.posthouse.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// A disk of a machine's own that can be made to hang: an ext4 image on a loop device, and `fsfreeze`. While it hangs,
/// reads of what is cached go on, and whatever writes waits in the kernel, out of reach of any signal. Needs root.
final class LoopDisk implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String BALLAST = "ballast";
    private static final String CRUMBS = "crumbs";

    /// Room for what others write meanwhile: `fallocate` fails if it cannot have all that it asks for.
    private static final int CRUMBS_MEGABYTES = 16;

    private final Path image;
    private final Path folder;
    private final DiskEncryption encryption;
    private boolean hangs;

    private LoopDisk(Path image, Path folder, DiskEncryption encryption) {
        this.encryption = encryption;
        this.image = image;
        this.folder = folder;
    }

    /// Why none can be made here; empty if one can.
    ///
    /// @param in folder for what is tried
    static Optional<String> missing(Path in) throws IOException {
        if (Installed.program("fsfreeze").isEmpty()) {
            return Optional.of("no disk that can be made to hang: fsfreeze is not on the PATH (Debian: util-linux)");
        }
        Path image = in.resolve("probe-" + ProcessHandle.current().pid() + ".image");
        Path folder = Files.createTempDirectory(in, "probe");
        try (LoopDisk disk = mounted(image, folder, MachineSize.SMALL.diskBytes())) {
            disk.hang();
            disk.goOn();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("no disk that can be made to hang (that takes root, loop devices, ext4 and fsfreeze): "
                    + e.getMessage());
        } finally {
            Files.deleteIfExists(image);
            Files.deleteIfExists(folder);
        }
    }

    /// Makes one and mounts it on this empty folder.
    static LoopDisk mounted(Path image, Path folder, long bytes) throws IOException {
        return mounted(image, folder, bytes, DiskEncryption.NONE);
    }

    static LoopDisk mounted(Path image, Path folder, long bytes, DiskEncryption encryption) throws IOException {
        run("truncate", "-s", Long.toString(bytes), image.toString());
        run(
                "mkfs.ext4",
                "-q",
                "-m",
                "0",
                "-O",
                encryption == DiskEncryption.NONE ? "^encrypt" : "encrypt",
                image.toString());
        mount(image, folder, encryption);
        if (bytes > MachineSize.SMALL.diskBytes()) {
            // Otherwise each block is cached twice. Not every file system under the image supports it.
            run("sh", "-c", "losetup --direct-io=on \"$(findmnt -no SOURCE \"$1\")\" || true", "sh", folder.toString());
        }
        Files.delete(folder.resolve("lost+found"));
        return new LoopDisk(image, folder, encryption);
    }

    private static void mount(Path image, Path folder, DiskEncryption encryption) throws IOException {
        String more = encryption == DiskEncryption.EVERYTHING ? ",test_dummy_encryption=v2" : "";
        // Reading must write nothing: commands read there while the disk hangs.
        run("mount", "-o", "loop,noatime,errors=remount-ro" + more, image.toString(), folder.toString());
    }

    /// The file system meets an error: its journal is aborted, and it takes no more writes, to open files neither.
    void abort() throws IOException {
        run("mount", "-o", "remount,abort", folder.toString());
    }

    /// Mounts it anew, as after a reboot: what had not reached the disk is lost.
    void remount() throws IOException {
        run("umount", folder.toString());
        // Each `ip netns exec` has a copy of the mount, which goes with its mount point only.
        Files.delete(folder);
        mount(image, Files.createDirectory(folder), encryption);
    }

    /// From now on every write hangs.
    void hang() throws IOException {
        run("fsfreeze", "-f", folder.toString());
        hangs = true;
    }

    /// Writes go on, if it hung.
    void goOn() throws IOException {
        if (hangs) {
            run("fsfreeze", "-u", folder.toString());
            hangs = false;
        }
    }

    /// Takes what is free, but for so many megabytes; again and again, for others write too.
    void fill(int left) throws IOException {
        Path ballast = folder.resolve(BALLAST);
        long free = (folder.toFile().getUsableSpace() >> 20) - Math.max(left, CRUMBS_MEGABYTES);
        long there = Files.exists(ballast) ? Files.size(ballast) >> 20 : 0;
        if (free > 0) {
            run("fallocate", "-l", (there + free) + "M", ballast.toString());
        }
        if (left == 0) {
            // The last bytes, one block after the other.
            run(
                    "sh",
                    "-c",
                    "cat /dev/zero >> \"$1\" 2>/dev/null || true",
                    "sh",
                    folder.resolve(CRUMBS).toString());
        }
    }

    /// Gives back what [#fill] took.
    void free() throws IOException {
        Files.deleteIfExists(folder.resolve(BALLAST));
        Files.deleteIfExists(folder.resolve(CRUMBS));
    }

    /// Unmounts and deletes it; it must not hang.
    @Override
    public void close() throws IOException {
        run("umount", folder.toString());
        Files.delete(image);
    }

    static void run(String... line) throws IOException {
        Exit.run(LIMIT, line);
    }
}
