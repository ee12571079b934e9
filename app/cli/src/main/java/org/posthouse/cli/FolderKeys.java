package org.posthouse.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.posthouse.app.NodeProcess;
import org.posthouse.cli.encryption.KeySource;
import org.posthouse.cli.encryption.ServiceFolder;
import org.posthouse.files.Fscrypt;
import org.posthouse.files.LockWatch;
import org.posthouse.files.TemporaryFiles;
import org.posthouse.services.machine.LocalFiles;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;
import org.posthouse.services.machine.SystemdNotify;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps services and commands out of a folder that is locked or half converted, where files would seem to be missing.
final class FolderKeys {
    private static final Logger LOG = LoggerFactory.getLogger(FolderKeys.class);
    private static final Duration LOOK_EVERY = Duration.ofMillis(250);
    private static final int LOOKS_PER_COMMAND = 40;

    /// These wait for the key, bring it, or only start those that wait.
    private static final String WITHOUT_KEY = "(node |front-end )?run|unlock|setup";

    private FolderKeys() {}

    /// Before a command that acts on this machine.
    static void requireFor(String command, Path dir) throws IOException {
        if (!command.matches(WITHOUT_KEY)) {
            require(new Machine(dir));
        }
    }

    static void require(Machine machine) throws IOException {
        for (MachineService service : MachineService.values()) {
            Optional<String> obstacle = open(ServiceFolder.of(machine, service));
            if (obstacle.isPresent()) {
                throw new IOException(obstacle.get() + ". Nothing was changed");
            }
        }
    }

    /// Runs the key command of a locked folder once.
    ///
    /// @return why the folder still cannot be used
    static Optional<String> open(ServiceFolder folder) {
        if (folder.state() != Fscrypt.State.LOCKED) {
            return folder.obstacle();
        }
        try {
            Optional<String> line = folder.keyCommand();
            if (line.isPresent()) {
                // The services' account can change the command, so root must not run it.
                byte[] secret = KeySource.printedBy(FolderOwner.as(folder.path(), List.of("sh", "-c", line.get())));
                folder.unlock(secret);
                Arrays.fill(secret, (byte) 0);
            }
            return folder.obstacle();
        } catch (IOException e) {
            return folder.obstacle().map(locked -> locked + ", or mend its key command (" + e.getMessage() + ")");
        }
    }

    /// Waits until a service may use its folder, and reserves that against a conversion until the process ends.
    ///
    /// @param name of the process, in a sample cluster
    static void await(Path dir, MachineService service, Optional<String> name) throws IOException {
        Path path = dir.resolve(name.filter(_ -> !Machine.holdsOne(dir)).orElse(service.word()));
        ServiceFolder folder = new ServiceFolder(path);
        String told = "";
        for (long looksLocked = 0; !enter(folder); ) {
            boolean due = folder.state() != Fscrypt.State.LOCKED || looksLocked++ % LOOKS_PER_COMMAND == 0;
            Optional<String> obstacle = due ? open(folder) : Optional.empty();
            if (obstacle.isPresent() && !obstacle.get().equals(told)) {
                told = obstacle.get();
                LOG.error("Waiting: {}.", told);
                SystemdNotify.waiting(told);
            }
            if (Files.exists(path) && Files.getAttribute(path, "unix:nlink").equals(0)) {
                // A sandbox goes on showing the plain folder.
                throw new IOException(path + " is encrypted now; this process exits, to be started again");
            }
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
        }
    }

    private static void empty(Path folder) throws IOException {
        for (Path entry : LocalFiles.entries(folder)) {
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                empty(entry);
            }
            Files.delete(entry);
        }
    }

    private static boolean enter(ServiceFolder folder) {
        Optional<Fscrypt> found = Fscrypt.find(folder.path());
        if (found.isEmpty()) {
            return folder.obstacle().isEmpty(); // The start says what else is wrong.
        }
        Fscrypt held = found.get();
        if (!held.reserve(false) || folder.obstacle().isPresent() || held.state() != folder.state()) {
            held.close();
            return false;
        }
        if (held.state().encrypted()) {
            LockWatch.start(
                    held, () -> NodeProcess.halt(folder.path() + " was locked; its next start waits for the key"));
            Path temporary = folder.path().resolve("tmp");
            TemporaryFiles.keepIn(temporary);
            try {
                empty(Files.createDirectories(temporary));
            } catch (IOException e) {
                LOG.warn("Cannot prepare {}: {}", temporary, e.toString()); // A full disk must not stop the start.
            }
        }
        return true;
    }
}
