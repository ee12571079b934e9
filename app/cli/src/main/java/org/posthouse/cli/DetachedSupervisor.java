package org.posthouse.cli;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.posthouse.files.Fscrypt;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;
import org.posthouse.services.machine.Subprocess;

/// The [Supervisor] of a machine, as another process starts and asks it.
record DetachedSupervisor(Machine machine) implements ServiceManager {
    private static final Duration WITHIN = Duration.ofMinutes(2);
    private static final String DETACH = """
            umask 077 && cd "$1" &&
            POSTHOUSE_NO_BUILD=1 exec "$0" run --log-files --dir "$1" >>run/console.log 2>&1 </dev/null""";

    boolean running() throws IOException {
        if (!Files.exists(Supervisor.file(machine, "lock"))) {
            return false;
        }
        try (FileChannel lock = Supervisor.lockFile(machine)) {
            return lock.tryLock() == null;
        }
    }

    @Override
    public String start() throws IOException {
        if (running()) {
            return "'posthouse run' runs it.";
        }
        Optional<Machine.NodeFile> node = machine.nodeFile();
        if (node.isPresent() && portTaken(node.get())) {
            return "Something else runs the node, or has its port; nothing was started.";
        }
        Path dir = machine.dir();
        var _ = Subprocess.run(FolderOwner.as(
                dir, List.of("mkdir", "-pm700", dir.resolve(Supervisor.FOLDER).toString())));
        List<String> command = FolderOwner.as(dir, List.of("sh", "-c", DETACH, Subprocess.launcher(), dir.toString()));
        var _ = Subprocess.run(Precedence.detached(command));
        await("start", this::running);
        return "It runs in the background, without systemd. Logs: " + dir.resolve(Supervisor.FOLDER)
                + (Fscrypt.stateOf(machine.nodeFolder()).encrypted() ? ", and log/ in each encrypted folder" : "")
                + "\nRun this at boot (cron: @reboot): " + Subprocess.launcher() + " run --detach --dir " + dir;
    }

    static boolean portTaken(Machine.NodeFile node) throws IOException {
        return SetupNetwork.obstacle(node.address(), 0).isEmpty()
                && SetupNetwork.obstacle(node.address(), node.linkPort()).isPresent();
    }

    @Override
    public boolean runs(MachineService service) throws IOException {
        return running() && MachineService.of(machine).contains(service);
    }

    @Override
    public void restart(MachineService service) throws IOException {
        ask(Supervisor.RESTART + service.word());
    }

    void stop() throws IOException {
        ask(Supervisor.STOP);
    }

    private void ask(String what) throws IOException {
        Path request = Supervisor.file(machine, what);
        Files.deleteIfExists(request);
        Files.createFile(request);
        await("answer", () -> !Files.exists(request));
    }

    private void await(String what, ClusterControl.Check done) throws IOException {
        if (!ClusterControl.eventually(WITHIN, done)) {
            throw new IOException(
                    "'posthouse run' does not " + what + "; see " + Supervisor.file(machine, "console.log"));
        }
    }
}
