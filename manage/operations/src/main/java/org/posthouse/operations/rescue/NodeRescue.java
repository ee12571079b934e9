package org.posthouse.operations.rescue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.posthouse.agent.ImageRescue;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.mailstore.erased.Tombstones;
import org.posthouse.mailstore.rescue.RescuedStore;
import org.posthouse.migration.files.RescueExport;
import org.posthouse.replication.DamagedFiles;
import org.posthouse.replication.folder.GroupRemains;
import org.posthouse.services.machine.DetachedProcesses;

/// Finds the groups in a stopped node's folder, and has each written out. It reads only `raft/`, `store/` and
/// the keys of the secrets.
public final class NodeRescue {
    private static final String QUARANTINED = "\\.quarantined-\\d+";
    private static final String GROUP = "[a-z0-9][-a-z0-9]*(" + QUARANTINED + ")?";

    private final Path node;
    private final Path to;
    private final RescueReport report;
    private final Consumer<String> progress;
    private final Tombstones erasures = new Tombstones();
    private RescueExport.Counts counts = new RescueExport.Counts(0, 0, 0);

    private NodeRescue(Path node, Path to, RescueReport report, Consumer<String> progress) {
        this.node = node;
        this.to = to;
        this.report = report;
        this.progress = progress;
    }

    public static boolean holdsData(Path node) {
        return Files.isDirectory(node.resolve("raft")) || Files.isDirectory(node.resolve("store"));
    }

    /// @param target a new folder outside the node's
    /// @throws IOException if the node runs, or the target cannot be written; damage is in the result
    public static RescueReport.Summary run(Path node, Path target, Consumer<String> progress) throws IOException {
        requireStopped(node);
        Path to = target.toAbsolutePath().normalize();
        Path existing = Stream.iterate(to, Path::getParent)
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
        if (existing.equals(to)) {
            throw new IOException(target + " exists already; name a new folder");
        } else if (existing.toRealPath().startsWith(node.toRealPath())) {
            throw new IOException(target + " is inside the node's folder; name one on another disk");
        }
        Files.createDirectories(to.getParent());
        Files.createDirectory(to, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try (RescueReport report = new RescueReport(to)) {
            return new NodeRescue(node, to, report, progress).run();
        } catch (IOException | UncheckedIOException e) {
            throw new IOException("the rescue failed, and " + target + " is incomplete: " + e.getMessage(), e);
        }
    }

    private RescueReport.Summary run() throws IOException {
        ImageRescue.Rescued image =
                ImageRescue.read(logs(ClusterImage.CLUSTER_GROUP).getFirst(), report);
        erasures.addUsers(image.image());
        RescuedUsers users = new RescuedUsers(image, node, to, report);
        List<String> groups = Stream.of("raft", "store")
                .flatMap(part -> DamagedFiles.list(node.resolve(part), GROUP, report).stream())
                .map(folder -> folder.getFileName().toString().replaceFirst(QUARANTINED, ""))
                .filter(name -> !name.equals(ClusterImage.CLUSTER_GROUP))
                .distinct()
                .toList();
        for (String group : groups) {
            List<GroupRemains> logs = logs(group);
            for (String account : export(group, logs.getFirst(), replicaOf(group, logs, 0))) {
                users.exported(group, account, RescueExport.folderOf(other(group), account));
            }
            // These may have another history, so they are not mixed with the present one.
            for (int i = 1; i < logs.size(); i++) {
                String name = logs.get(i).folder().getFileName().toString();
                if (!export(name, logs.get(i), replicaOf(group, logs, i)).isEmpty()) {
                    report.note(other(name), "has the mail of an earlier replica");
                }
            }
        }
        image.image().directory().users().values().stream()
                .map(DirectoryImage.User::virtualServer)
                .distinct()
                .filter(group -> !groups.contains(group))
                .forEach(group -> report.lost(group, "this node has none of this virtual server's mail"));
        int written = users.write();
        requireStopped(node);
        return report.finish(written, counts);
    }

    /// Returns a group's logs, newest first; an empty one only if there is no other.
    private List<GroupRemains> logs(String group) {
        Path raft = node.resolve("raft");
        GroupRemains live = new GroupRemains(raft.resolve(group), report);
        List<GroupRemains> logs = new ArrayList<>();
        DamagedFiles.list(raft, group + QUARANTINED, report).stream()
                .sorted(Comparator.comparingInt(folder -> folder.toString().length())) // 10 comes after 9
                .forEach(folder -> logs.addFirst(new GroupRemains(folder, report)));
        if (!live.isEmpty() || logs.isEmpty()) {
            logs.addFirst(live);
        }
        return logs;
    }

    /// A replica that waits to be refilled has the files of its previous log in `former`.
    private Optional<Path> replicaOf(String group, List<GroupRemains> logs, int which) {
        Path live = node.resolve("store").resolve(group);
        Optional<Path> former = Optional.of(live.resolve("former")).filter(Files::exists);
        if (logs.getFirst().folder().endsWith(group) && !logs.getFirst().isEmpty()) {
            return which == 0 ? Optional.of(live) : former.filter(_ -> which == 1);
        }
        return which == 0 ? Optional.of(former.orElse(live)) : Optional.empty();
    }

    /// @return the accounts that were written
    private List<String> export(String name, GroupRemains log, Optional<Path> replica) throws IOException {
        progress.accept("Reading " + name + " ...");
        try (RescuedStore store = new RescuedStore(to.resolve("scratch"))) {
            store.load(replica, log, report);
            var export = new RescueExport(
                    store, other(name), to.resolve("lost+found").resolve(name), report, erasures);
            counts = counts.plus(export.run());
            if (export.erased() > 0) {
                report.note(other(name), "lacks " + export.erased() + " messages that were erased or quarantined");
            }
            nameRights(store);
            return store.accounts().stream()
                    .filter(account -> !erasures.hasUser(account))
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (RuntimeException e) {
            report.lost(name, "cannot be read: " + e);
            return List.of();
        }
    }

    private void nameRights(RescuedStore store) {
        Set<Long> granting = store.granting();
        List<String> shared = new ArrayList<>();
        for (String account : granting.isEmpty() ? Set.<String>of() : store.accounts()) {
            store.folders(account, folder -> {
                if (granting.contains(folder.id())) {
                    shared.add(account + " " + folder.name());
                }
            });
        }
        if (!shared.isEmpty()) {
            report.leftOut("rights in folders", shared);
        }
    }

    private Path other(String name) {
        return to.resolve("other").resolve(name);
    }

    private static void requireStopped(Path node) throws IOException {
        // Ratis and RocksDB lock these files.
        boolean locked = Stream.of("raft", "store")
                .flatMap(part -> children(node.resolve(part).toFile()))
                .flatMap(NodeRescue::children)
                .flatMap(folder -> Stream.of("in_use.lock", "LOCK").map(folder.toPath()::resolve))
                .anyMatch(NodeRescue::isLocked);
        if (locked || hasProcess(node)) {
            throw new IOException("the node in " + node + " is running: stop it first");
        }
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private static boolean isLocked(Path file) {
        try (FileChannel channel = FileChannel.open(file);
                FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
            return lock == null;
        } catch (OverlappingFileLockException _) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean hasProcess(Path node) {
        try {
            return DetachedProcesses.find(node).isPresent();
        } catch (IOException | RuntimeException _) {
            return false; // The file with its id is damaged.
        }
    }
}
