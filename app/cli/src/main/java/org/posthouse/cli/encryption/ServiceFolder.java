package org.posthouse.cli.encryption;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.Arrays;
import java.util.Optional;
import org.posthouse.files.Fscrypt;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;

/// The folder of a node or front end, which may be plain, half converted, locked or unlocked.
public record ServiceFolder(Path path) {
    /// Marks a plain folder whose files are on their way into an encrypted one.
    static final String CONVERTING = "posthouse.converting";

    public static ServiceFolder of(Machine machine, MachineService service) {
        return new ServiceFolder(machine.dir().resolve(service.word()));
    }

    /// False also where there are no extended attributes, or no such folder.
    static boolean has(Path folder, String attribute) {
        try {
            return Files.getFileAttributeView(folder, UserDefinedFileAttributeView.class)
                    .list()
                    .contains(attribute);
        } catch (IOException _) {
            return false;
        }
    }

    public Fscrypt.State state() {
        return Fscrypt.stateOf(path);
    }

    /// Whether it is there and not encrypted.
    public boolean plain() {
        return Files.isDirectory(path) && !state().encrypted();
    }

    public boolean converting() {
        return has(path, CONVERTING);
    }

    /// Why nothing may look into it now, and what to do.
    public Optional<String> obstacle() {
        if (converting()) {
            return Optional.of(path + " is being encrypted. If that was cut short, run 'posthouse setup --encrypt'"
                    + " again, with the same key");
        }
        return state() == Fscrypt.State.LOCKED
                ? Optional.of(path + " is encrypted and locked; nothing is lost. Give its key with 'posthouse unlock'")
                : Optional.empty();
    }

    /// The line that prints its secret, unless that is typed.
    public Optional<String> keyCommand() throws IOException {
        return KeySource.of(path).map(KeySource::command).filter(line -> !line.isEmpty());
    }

    public void keyCommand(String line) throws IOException {
        new KeySource(source().salt(), line).writeTo(path);
    }

    /// @throws IOException if the secret is wrong, also for a folder that is unlocked already
    public void unlock(byte[] secret) throws IOException {
        byte[] key = source().key(secret);
        try (Fscrypt folder = Fscrypt.open(path)) {
            if (!folder.unlock(key)) {
                throw new IOException("that is not the key of " + path);
            }
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /// Locks it, unless a process is using it.
    public void lockIfUnused() throws IOException {
        try (Fscrypt folder = Fscrypt.open(path)) {
            if (folder.reserve(true)) {
                folder.lock();
            }
        }
    }

    private KeySource source() throws IOException {
        return KeySource.of(path)
                .orElseThrow(() -> new IOException(
                        path + " was not encrypted by 'posthouse setup': give its key with the tool that did it"));
    }
}
