package org.posthouse.cli.encryption;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.files.AtomicFiles;
import org.posthouse.files.Fscrypt;
import org.posthouse.operations.client.ClusterControl;

/// Encrypts a folder that may have files. The kernel encrypts only an empty one, so they move to such a one beside it,
/// which takes its place in the end. A file leaves the plain folder only once its copy is on stable storage. So this
/// needs room for one file, and can be cut short and repeated at any point.
public final class Conversion {
    private static final String HELP = "; see docs/encryption.md#where-it-works";
    private static final long SPARE_BYTES = 8L << 20;
    private static final Duration UNUSED_WITHIN = Duration.ofSeconds(5);

    private final Path plain;
    private final Path encrypted;

    /// Ends the process that uses the folder. One that starts afterwards waits.
    public interface Stop {
        void run() throws IOException;
    }

    public Conversion(ServiceFolder folder) throws IOException {
        plain = folder.path().toRealPath();
        encrypted = plain.resolveSibling(plain.getFileName() + ".encrypted");
    }

    /// @param folder which need not exist yet
    /// @throws IOException with what to do, if its file system cannot encrypt
    public static void requireSupport(Path folder) throws IOException {
        if (Fscrypt.stateOf(folder) == Fscrypt.State.UNSUPPORTED) {
            throw new IOException("the file system of " + folder + " cannot encrypt. On ext4, unmount it and run"
                    + " 'tune2fs -O encrypt DEVICE'. On XFS, Btrfs and others, use an encrypted volume instead"
                    + HELP);
        }
    }

    /// Changes nothing.
    ///
    /// @throws IOException with what to do, if it cannot work here
    public void check() throws IOException {
        requireSupport(plain);
        Object disk = Files.getAttribute(plain.getParent(), "unix:dev");
        long largest = 0;
        for (Path path : contents()) {
            if (Files.isDirectory(path)
                    && (Files.isSymbolicLink(path) || !disk.equals(Files.getAttribute(path, "unix:dev")))) {
                throw new IOException(path + " is a mount point or a link to a folder, which cannot be encrypted."
                        + " Mount its disk at " + plain.getParent() + ", or use an encrypted volume" + HELP);
            }
            largest = Math.max(largest, path.toFile().length());
        }
        if (plain.toFile().getUsableSpace() < largest + SPARE_BYTES) {
            throw new IOException("encrypting " + plain + " needs " + ((largest + SPARE_BYTES) >> 20) + " MB of free"
                    + " space, for its largest file");
        }
    }

    /// @param command the key command to store, if there is a new one
    /// @param lock whether to leave the folder locked
    public void run(byte[] secret, Optional<String> command, Stop stop, boolean lock) throws IOException {
        boolean resumed = new ServiceFolder(plain).converting();
        if (resumed) {
            resume(secret, command);
        } else {
            begin(secret, command);
        }
        try (Fscrypt folder = Fscrypt.open(plain)) {
            try {
                stop.run();
                if (!ClusterControl.eventually(UNUSED_WITHIN, () -> folder.reserve(true))) {
                    throw new IOException(plain + " is in use: stop its process first");
                }
            } catch (IOException e) {
                if (!resumed) {
                    abandon();
                }
                throw e;
            }
            moveAll();
            if (lock) {
                new ServiceFolder(encrypted).lockIfUnused();
            }
            AtomicFiles.rename(encrypted, plain);
            AtomicFiles.syncFolder(plain.getParent());
        }
    }

    private void begin(byte[] secret, Optional<String> command) throws IOException {
        Files.deleteIfExists(encrypted); // It is empty as long as the plain folder has no mark.
        Files.copy(plain, encrypted, COPY_ATTRIBUTES);
        KeySource source = KeySource.fresh(command.orElse(""));
        byte[] key = source.key(secret);
        try (Fscrypt folder = Fscrypt.open(encrypted)) {
            folder.encrypt(key);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
        source.writeTo(encrypted);
        AtomicFiles.syncFolder(plain.getParent());
        Files.setAttribute(plain, "user:" + ServiceFolder.CONVERTING, new byte[] {1});
        AtomicFiles.syncFolder(plain);
    }

    private void resume(byte[] secret, Optional<String> command) throws IOException {
        if (Files.notExists(encrypted)) {
            throw new IOException(encrypted + " is missing, and has a part of the files of " + plain + ": put it back");
        }
        ServiceFolder begun = new ServiceFolder(encrypted);
        begun.unlock(secret);
        if (command.isPresent()) {
            begun.keyCommand(command.get());
        }
    }

    private void abandon() throws IOException {
        Files.delete(encrypted); // fails if another conversion has moved a file
        Files.getFileAttributeView(plain, UserDefinedFileAttributeView.class).delete(ServiceFolder.CONVERTING);
    }

    private void moveAll() throws IOException {
        List<Path> folders = new ArrayList<>();
        Map<Object, List<Path>> files = new LinkedHashMap<>();
        for (Path path : contents()) {
            BasicFileAttributes is = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
            if (is.isOther()) {
                Files.delete(path); // A socket, which its process makes anew.
            } else if (!is.isDirectory()) {
                files.computeIfAbsent(is.fileKey(), _ -> new ArrayList<>()).add(path);
            } else if (!path.equals(plain)) {
                folders.add(path);
                if (Files.notExists(target(path))) {
                    Files.deleteIfExists(draft());
                    Files.copy(path, draft(), COPY_ATTRIBUTES);
                    AtomicFiles.rename(draft(), target(path));
                }
                AtomicFiles.syncFolder(target(path).getParent());
            }
        }
        for (List<Path> names : files.values()) {
            move(names);
        }
        for (Path folder : folders.reversed()) {
            Files.delete(folder);
        }
    }

    /// Moves one file with all its hard links. A name that has arrived earlier is whole.
    private void move(List<Path> names) throws IOException {
        Optional<Path> arrived = names.stream()
                .map(this::target)
                .filter(path -> Files.exists(path, NOFOLLOW_LINKS))
                .findFirst();
        Path copy = arrived.orElse(target(names.getFirst()));
        if (arrived.isEmpty()) {
            Files.copy(names.getFirst(), draft(), COPY_ATTRIBUTES, REPLACE_EXISTING, NOFOLLOW_LINKS);
            if (!Files.isSymbolicLink(draft())) {
                try (FileChannel written = FileChannel.open(draft(), StandardOpenOption.READ)) {
                    written.force(true);
                }
            }
            AtomicFiles.rename(draft(), copy);
        }
        for (Path name : names) {
            if (!Files.exists(target(name), NOFOLLOW_LINKS)) {
                Files.createLink(target(name), copy);
            }
            AtomicFiles.syncFolder(target(name).getParent());
        }
        for (Path name : names) {
            Files.delete(name);
        }
    }

    /// Each folder comes before what is in it. What a running process deletes meanwhile is left out.
    private List<Path> contents() throws IOException {
        List<Path> found = new ArrayList<>(List.of(plain));
        for (int i = 0; i < found.size(); i++) {
            if (Files.isDirectory(found.get(i), NOFOLLOW_LINKS)) {
                try (Stream<Path> entries = Files.list(found.get(i))) {
                    entries.sorted().forEach(found::add);
                } catch (NoSuchFileException _) {
                    // Only while its process still runs.
                }
            }
        }
        return found;
    }

    private Path target(Path path) {
        return encrypted.resolve(plain.relativize(path));
    }

    private Path draft() {
        return encrypted.resolve("converting" + AtomicFiles.DRAFT);
    }
}
