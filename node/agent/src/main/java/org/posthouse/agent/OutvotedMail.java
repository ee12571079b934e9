package org.posthouse.agent;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.posthouse.agent.codec.Json;
import org.posthouse.cluster.recovery.MailCopy;
import org.posthouse.files.AtomicFiles;
import org.posthouse.jobs.Routine;
import org.posthouse.mailstore.MoveScope;
import org.posthouse.mailstore.apply.Ancestry;
import org.posthouse.mailstore.index.Meta;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.mailstore.replica.Gate;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.replica.StoreSource;
import org.posthouse.mailstore.salvage.Salvage;
import org.posthouse.replication.Durable;
import org.posthouse.replication.GroupName;
import org.posthouse.replication.damage.Recovery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a replica that is about to be replaced and may be the only one with some acknowledged mail, and has that mail
/// delivered again ([Salvage]).
///
/// ```
/// set-aside/NAME.outvoted-INDEX/store/         hard links of the replica, until its mail is delivered
/// set-aside/NAME.outvoted-INDEX/result.json    what came of it, until an operator or `erasure-days` ends it
/// set-aside/NAME.outvoted-INDEX/undelivered/   messages for which there is no mailbox
/// set-aside/NAME.unapplied-log-INDEX/          a log that could not be applied, for as long
/// ```
final class OutvotedMail implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OutvotedMail.class);
    private static final String INFIX = ".outvoted-";
    private static final String LOG_INFIX = ".unapplied-log-";
    private static final String STORE = "store";
    private static final String RESULT = "result.json";
    private static final long ROUND_MILLIS = 2_000;

    private final NodeSettings settings;
    private final StoreMemory memory;
    private final SalvageHomes homes;
    private final Path setAside;
    private final Routine loop = new Routine("outvoted-mail", Duration.ofMillis(ROUND_MILLIS), this::round);
    private final Set<Path> settling = new HashSet<>(); // replicas for which a settlement was requested
    private volatile List<RollbackReport.Outvoted> report = List.of();
    private volatile List<String> unappliedLogs = List.of();
    private volatile String failure = "";

    OutvotedMail(NodeSettings settings, StoreMemory memory, SalvageHomes homes) {
        this.settings = settings;
        this.memory = memory;
        this.homes = homes;
        this.setAside = settings.folder().resolve("set-aside").toAbsolutePath();
    }

    void start() {
        loop.start();
    }

    /// Keeps a closed replica whose log is about to be deleted. The whole log is applied first, since its last entries
    /// may have been acknowledged without being marked as committed.
    ///
    /// @param always whether to keep it even if its release is too old to tell what only it has
    void keepClosed(String name, boolean always) throws IOException {
        try (StorageGroup replica = replicaIn(settings.folder().resolve(STORE).resolve(name))) {
            replica.open();
            try {
                applyLog(name, replica);
            } catch (IOException | RuntimeException e) {
                Path kept = keepLog(name, replica.applied().index());
                LOG.error(
                        "{}: cannot apply the rest of the discarded replica's log, kept in {}: {}",
                        name,
                        kept,
                        e.toString());
            }
            if (always || replica.level() >= Meta.LEVEL_OF_ANCESTRY) {
                keep(name, replica);
            }
        }
    }

    private void applyLog(String name, StorageGroup replica) throws IOException {
        Recovery log = new Recovery(settings.folder().resolve("raft"), settings.clusterId());
        GroupName group = new GroupName(name);
        Optional<Recovery.Snapshot> snapshot = log.look(group, (_, _) -> {}).snapshot();
        if (snapshot.isPresent()
                && snapshot.get().position().index() > replica.applied().index()) {
            replica.restore(snapshot.get().folder(), snapshot.get().position());
        }
        log.look(group, (position, entry) -> {
            if (position.index() > replica.applied().index()) {
                replica.apply(position, entry);
            }
        });
    }

    /// Sets a log aside by hard links, since its last entries may be the only copy of acknowledged mail.
    private Path keepLog(String name, long applied) throws IOException {
        Path folder = setAside.resolve(name + LOG_INFIX + applied);
        if (Files.notExists(folder)) {
            Path log = settings.folder().resolve("raft").resolve(name);
            Path making = settings.folder().resolve("agent").resolve(name + LOG_INFIX + "new");
            Durable.deleteTree(making);
            try (Stream<Path> files = Files.walk(log)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path link = making.resolve(log.relativize(file));
                    Files.createDirectories(link.getParent());
                    Durable.linkOrCopy(file, link);
                    Durable.syncFolder(link.getParent());
                }
            }
            setAside(making, folder);
        }
        return folder;
    }

    /// Keeps an open replica as it is now. Durable on return; may be repeated.
    void keep(String name, StorageGroup replica) throws IOException {
        Path folder = setAside.resolve(name + INFIX + replica.applied().index());
        if (replica.applied().index() < 0 || Files.exists(folder)) {
            return;
        }
        Path making = settings.folder().resolve("agent").resolve(name + INFIX + "new");
        Durable.deleteTree(making);
        replica.linkInto(Files.createDirectories(making.resolve(STORE)));
        setAside(making, folder);
    }

    private void setAside(Path making, Path folder) throws IOException {
        Durable.syncFolder(making);
        Files.createDirectories(setAside);
        AtomicFiles.rename(making, folder);
        Durable.syncFolder(setAside);
        loop.nudge();
    }

    private StorageGroup replicaIn(Path folder) {
        return new StorageGroup(folder, memory, settings.store().withRepairer((_, _) -> {}), new Gate("outvoted"));
    }

    /// Never waits for the disk.
    List<RollbackReport.Outvoted> report() {
        return report;
    }

    /// Returns the folders of logs that could not be applied. Never waits for the disk.
    List<String> unappliedLogs() {
        return unappliedLogs;
    }

    private void round() {
        try {
            for (Path folder : refresh()) {
                salvage(folder);
            }
            refresh();
        } catch (IOException e) {
            LOG.warn("Cannot read {}: {}", setAside, e.toString());
        }
    }

    /// Updates the report, and returns the folders that still have their store.
    private List<Path> refresh() throws IOException {
        List<RollbackReport.Outvoted> found = new ArrayList<>();
        List<Path> pending = new ArrayList<>();
        List<String> logs = new ArrayList<>();
        if (Files.isDirectory(setAside)) {
            try (DirectoryStream<Path> folders = Files.newDirectoryStream(setAside, "*" + LOG_INFIX + "*")) {
                folders.forEach(folder -> logs.add(folder.toString()));
            }
            try (DirectoryStream<Path> folders = Files.newDirectoryStream(setAside, "*" + INFIX + "*")) {
                for (Path folder : folders) {
                    Optional<Salvage.Result> result = Files.exists(folder.resolve(RESULT))
                            ? Optional.of(Json.read(Files.readAllBytes(folder.resolve(RESULT)), Salvage.Result.class))
                            : Optional.empty();
                    if (Files.exists(folder.resolve(STORE))) {
                        pending.add(folder);
                    }
                    found.add(new RollbackReport.Outvoted(
                            name(folder), folder.toString(), result, result.isPresent() ? "" : failure));
                }
            }
        }
        report = List.copyOf(found);
        unappliedLogs = List.copyOf(logs);
        return pending;
    }

    private static String name(Path folder) {
        String file = folder.getFileName().toString();
        return file.substring(0, file.lastIndexOf(INFIX));
    }

    private void salvage(Path folder) {
        try {
            if (Files.exists(folder.resolve(RESULT)) || deliver(folder)) {
                Durable.deleteTree(folder.resolve(STORE));
            } else {
                Durable.deleteTree(folder);
            }
            failure = "";
        } catch (IOException | RuntimeException e) {
            if (!failure.equals(String.valueOf(e.getMessage()))) {
                failure = String.valueOf(e.getMessage());
                LOG.warn("{}: cannot check the mail in {} yet, will retry: {}", name(folder), folder, failure);
            }
        }
    }

    /// @return false if the replica has nothing that the others lack
    private boolean deliver(Path folder) throws IOException {
        String name = name(folder);
        Ancestry present = homes.ancestry(name);
        try (StorageGroup replica = replicaIn(folder.resolve(STORE))) {
            replica.open();
            Ancestry own = replica.ancestry();
            if (!own.recordsEpochs()) {
                throw new IOException("it is too old to have a record of its epochs, and cannot be compared");
            }
            Optional<Ancestry.Start> fork = own.forkFrom(present);
            if (fork.isEmpty()) {
                return false;
            }
            Map<MailCopy.Scope, MailCopy> lost = homes.lostMoves(name, StoreSource.of(replica));
            if (!lost.isEmpty() && !settling.contains(folder)) {
                homes.settlement().request();
                settling.add(folder);
            }
            Salvage.Homes now = homes.of(name, homes.settledFolders(StoreSource.of(replica), lost));
            List<MoveScope> whole = lost.keySet().stream()
                    .filter(scope -> lost.get(scope).holdsMail())
                    .map(MailCopies::stored)
                    .toList();
            Salvage.Result result = new Salvage(replica, fork.get(), now, folder).run(whole);
            AtomicFiles.write(folder.resolve(RESULT), Json.bytes(result));
            LOG.warn(
                    "{}: {} messages that only the outvoted replica had were delivered again; {} are kept in {}",
                    name,
                    result.delivered(),
                    result.kept(),
                    folder);
            return true;
        }
    }

    /// Delivers what only these copies in an open store have ([Salvage#merge]). Messages that are refused are kept and
    /// reported like those of an outvoted replica.
    ///
    /// @param into the storage group whose copy stays
    void merge(String name, StorageGroup store, Map<MoveScope, String> into, long attempt) throws IOException {
        Path folder = setAside.resolve(name + INFIX + "move-" + attempt);
        Salvage.Result result = Salvage.merge(store, List.copyOf(into.keySet()), homes.of(name, into), folder);
        if (result.kept() > 0) {
            AtomicFiles.write(folder.resolve(RESULT), Json.bytes(result));
            Durable.syncFolder(setAside);
        }
        LOG.warn(
                "{}: a rollback left second copies of {} moved users or folders; {} of their messages were passed on",
                name,
                into.size(),
                result.delivered());
    }

    @Override
    public void close() {
        loop.close();
    }
}
