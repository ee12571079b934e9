package org.posthouse.cli;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.posthouse.cli.container.HealthFile;
import org.posthouse.cli.encryption.ServiceFolder;
import org.posthouse.files.OwnFolder;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.services.machine.Build;
import org.posthouse.services.machine.DetachedProcesses;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a machine's node and front end where systemd does not, and starts them again when they end. It holds
/// `run/lock`. Other processes ask it by making a file, `run/stop` or `run/restart-node`, which it deletes when done.
final class Supervisor implements AutoCloseable {
    static final String FOLDER = "run";
    static final String STOP = "stop";
    static final String RESTART = "restart-";

    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    private static final Duration BETWEEN_STARTS = Duration.ofSeconds(10);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(30);
    private static final Duration LOCK_WITHIN = Duration.ofMillis(750);

    private final Machine machine;
    private final String launcher;
    private final boolean logFiles;
    private final Map<MachineService, Process> children = new EnumMap<>(MachineService.class);
    private final Map<MachineService, Long> started = new EnumMap<>(MachineService.class);
    private final Map<MachineService, Optional<String>> obstacles = new EnumMap<>(MachineService.class);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean closed;
    private Consumer<MachineService> beforeStart = _ -> {};
    private Predicate<MachineService> mayStart = _ -> true;
    private Consumer<Runnable> aroundStop = _ -> {};

    /// @param logFiles whether each logs into its folder, instead of to standard error
    Supervisor(Machine machine, String launcher, boolean logFiles) {
        this.machine = machine;
        this.launcher = launcher;
        this.logFiles = logFiles;
    }

    /// Has something done before each start of a service. Call it before [#start].
    void beforeStart(Consumer<MachineService> action) {
        beforeStart = action;
    }

    /// Holds a service back until a condition holds. Call it before [#start].
    void mayStart(Predicate<MachineService> condition) {
        mayStart = condition;
    }

    /// Has something done when it is told to stop. That is handed a way to stop the services; otherwise they stop
    /// afterwards. Call it before [#start].
    void aroundStop(Consumer<Runnable> action) {
        aroundStop = action;
    }

    static Path file(Machine machine, String name) {
        return machine.dir().resolve(FOLDER).resolve(name);
    }

    static FileChannel lockFile(Machine machine) throws IOException {
        return FileChannel.open(
                file(machine, "lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    }

    /// Begins, and goes on until it is closed or this process ends. What is set up later is started then.
    ///
    /// @throws IOException if another one runs for this folder
    void start() throws IOException {
        OwnFolder.make(machine.dir());
        Files.createDirectories(machine.dir().resolve(FOLDER));
        FileChannel lock = lockFile(machine);
        // Whoever looks whether one runs holds the lock for a moment.
        if (!ClusterControl.eventually(LOCK_WITHIN, () -> lock.tryLock() != null)) {
            lock.close();
            throw new IOException("'posthouse run' is already running for " + machine.dir());
        }
        FolderOwner.handOver(machine.dir());
        Files.deleteIfExists(file(machine, STOP));
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "end-supervisor"));
        Thread.ofPlatform().name("supervisor").start(() -> supervise(lock));
    }

    private void supervise(FileChannel lock) {
        try {
            try (lock) {
                while (!closed && !Files.exists(file(machine, STOP))) {
                    MachineService.of(machine).forEach(this::tend);
                    ClusterControl.pause();
                }
                try {
                    aroundStop.accept(this::stopAll);
                } finally {
                    stopAll();
                }
            }
            Files.deleteIfExists(file(machine, STOP));
        } catch (IOException e) {
            LOG.error("The supervisor is stopping.", e);
        } finally {
            ended.complete(null);
        }
    }

    private void stopAll() {
        stop(MachineService.FRONT_END);
        stop(MachineService.NODE);
    }

    private void tend(MachineService service) {
        Path request = file(machine, RESTART + service.word());
        Process child = children.get(service);
        try {
            if (Files.exists(request)) {
                stop(service);
                started.remove(service);
                Files.delete(request);
            } else if (child != null && !child.isAlive()) {
                LOG.warn("The {} exited with status {}; restarting.", service.word(), child.exitValue());
                children.remove(service);
            }
            boolean due = !started.containsKey(service)
                    || System.nanoTime() - started.get(service) > BETWEEN_STARTS.toNanos();
            if (due && !children.containsKey(service) && mayStart.test(service)) {
                started.put(service, System.nanoTime());
                if (!logFiles || canLog(service)) {
                    beforeStart.accept(service);
                    children.put(service, launch(service));
                }
            }
        } catch (IOException e) {
            LOG.error("The {} cannot be started.", service.word(), e);
        }
    }

    /// A service opens its log before it could wait for the key of the folder that the log is in.
    private boolean canLog(MachineService service) {
        Optional<String> obstacle = FolderKeys.open(ServiceFolder.of(machine, service));
        if (obstacle.isPresent() && !obstacle.equals(obstacles.get(service))) {
            LOG.error("Waiting: {}.", obstacle.get());
        }
        obstacles.put(service, obstacle);
        return obstacle.isEmpty();
    }

    private Process launch(MachineService service) throws IOException {
        List<String> command =
                List.of(launcher, service.word(), "run", "--dir", machine.dir().toString());
        ProcessBuilder builder = new ProcessBuilder(FolderOwner.as(machine.dir(), command))
                .directory(machine.dir().toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        Map<String, String> environment = builder.environment();
        environment.put(Build.INSTALLED, launcher);
        environment.put("POSTHOUSE_NO_BUILD", "1");
        environment.put(HealthFile.VARIABLE, HealthFile.of(machine, service).toString());
        // RocksDB unpacks its library there; in /tmp each process that is killed would leave a copy.
        environment.putIfAbsent(
                "ROCKSDB_SHAREDLIB_DIR", machine.dir().resolve(FOLDER).toString());
        if (logFiles) {
            String folder = ServiceFolder.of(machine, service).state().encrypted() ? service.word() + "/log" : FOLDER;
            String options = " -Dposthouse.log.to=FILE -Dposthouse.log=" + folder + "/" + service.word() + ".log";
            environment.merge("POSTHOUSE_JAVA_OPTS", options, String::concat);
        }
        return builder.start();
    }

    private void stop(MachineService service) {
        Process child = children.remove(service);
        if (child != null) {
            child.destroy();
            if (!DetachedProcesses.ended(child.toHandle(), STOP_WITHIN)) {
                DetachedProcesses.ended(child.destroyForcibly().toHandle(), STOP_WITHIN);
            }
        }
    }

    /// Waits until it was stopped.
    void await() {
        ended.join();
    }

    @Override
    public void close() {
        closed = true;
        await();
    }
}
