package org.posthouse.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.posthouse.cli.encryption.ServiceFolder;
import org.posthouse.replication.health.DeniedFile;
import org.posthouse.services.machine.LocalFiles;
import org.posthouse.services.machine.Machine;

/// Finds the files of the wrong owner or mode in a machine's folder, before they are taken for missing or damaged.
final class FolderAccess {
    private static final String USUAL_ACCOUNT = "posthouse";

    private FolderAccess() {}

    /// Before a service looks into the folder at all.
    static void requireEntry(Path dir) throws IOException {
        require(dir, DeniedFile.unreadable(dir, 0));
    }

    /// Before a node starts.
    static void requireForNode(Path dir, Path node) throws IOException {
        require(dir, ofService(node).or(() -> DeniedFile.inStateOf(node, DeniedFile.ANY_DEPTH)));
    }

    /// Before a front end starts.
    static void requireForFrontEnd(Machine machine) throws IOException {
        require(machine.dir(), ofService(machine.frontEndFolder()));
    }

    private static void require(Path dir, Optional<DeniedFile> denied) throws IOException {
        if (denied.isPresent()) {
            throw new IOException(denied.get().explain(dir) + ". Nothing was changed");
        }
    }

    /// A service writes in its folder and in those below it. Root may look after `tls/`.
    private static Optional<DeniedFile> ofService(Path folder) throws IOException {
        Optional<DeniedFile> own = DeniedFile.unwritable(folder, 0);
        if (own.isPresent()) {
            return own;
        }
        return LocalFiles.entries(folder).stream()
                .filter(entry -> Files.isDirectory(entry) && !entry.endsWith("lost+found"))
                .map(entry -> entry.endsWith("tls") ? DeniedFile.unreadable(entry, 0) : DeniedFile.unwritable(entry, 0))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /// What keeps this machine's node from starting, for `status`. Other machines only see that it is down.
    static Optional<String> ofNode(Path dir) {
        try {
            Path node = new Machine(dir).nodeFolder();
            Optional<String> locked =
                    Files.exists(node.resolve("tls")) ? Optional.empty() : new ServiceFolder(node).obstacle();
            if (locked.isPresent()) {
                return locked;
            }
            if (System.getProperty("user.name").equals("root")) {
                return foreign(new Machine(dir));
            }
            return Files.isWritable(dir)
                    ? ofService(node).or(() -> DeniedFile.inStateOf(node, 2)).map(denied -> denied.explain(dir))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Nothing is denied to root, so it compares the owners of the node's main folders with the services' account.
    private static Optional<String> foreign(Machine machine) throws IOException {
        String owner = Files.getOwner(machine.dir()).getName();
        String account = !owner.equals(USUAL_ACCOUNT) && SystemdUnits.serve(machine) ? SystemdUnits.account() : owner;
        if (account.equals("root")) {
            return Optional.empty();
        }
        for (String name : List.of("", "node", "node/agent", "node/raft", "node/store")) {
            Path folder = machine.dir().resolve(name);
            if (Files.exists(folder) && !Files.getOwner(folder).getName().equals(account)) {
                return Optional.of(new DeniedFile(folder).explain(machine.dir(), account));
            }
        }
        return Optional.empty();
    }

    /// The true cause of a command's failure, if the failure names a file in the folder that may not be read or
    /// written.
    static Optional<String> cause(Throwable failure, Path dir) {
        if (String.valueOf(failure.getMessage()).contains(DeniedFile.PREFIX) || !Files.isExecutable(dir)) {
            return Optional.empty();
        }
        for (Throwable each = failure; each != null; each = each.getCause()) {
            Optional<DeniedFile> denied = named(each, dir)
                    .flatMap(file -> DeniedFile.unreadable(file, 1).or(() -> unwritten(failure, file)));
            if (denied.isPresent()) {
                return Optional.of(denied.get().explain(dir));
            }
        }
        return Optional.empty();
    }

    private static Optional<DeniedFile> unwritten(Throwable failure, Path file) {
        return failure instanceof AccessDeniedException
                ? DeniedFile.unwritable(file, 0).or(() -> DeniedFile.unwritable(file.getParent(), 0))
                : Optional.empty();
    }

    /// The first path below the folder in a failure's message.
    private static Optional<Path> named(Throwable failure, Path dir) {
        String message = String.valueOf(failure.getMessage());
        int at = message.indexOf(dir + "/");
        if (at < 0) {
            return Optional.empty();
        }
        String rest = message.substring(at + dir.toString().length() + 1);
        return Optional.of(dir.resolve(rest.split("[^\\w./+-]", 2)[0].replaceAll("^/+|\\.$", "")));
    }
}
