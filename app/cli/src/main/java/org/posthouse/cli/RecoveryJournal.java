package org.posthouse.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.posthouse.replication.Durable;
import org.posthouse.services.machine.NodeSetup;
import org.posthouse.wire.AtomicFiles;
import org.posthouse.wire.JsonMappers;

/// `recovery.json` in a node's folder: there from when a recovery begins to put things in place until it has come to
/// its end. With it the node does not start; the recovery is finished first.
///
/// @param from id of the old cluster
/// @param to id of the new one
/// @param groups whose replicas were prepared
/// @param lost virtual servers that have no usable replica here
/// @param lostNodes those that are out of the cluster
record RecoveryJournal(
        UUID from, UUID to, String node, List<String> groups, List<String> lost, List<String> lostNodes) {
    static final String FILE = "recovery.json";

    static Optional<RecoveryJournal> find(Path nodeFolder) throws IOException {
        Path file = nodeFolder.resolve(FILE);
        return Files.exists(file)
                ? Optional.of(JsonMappers.STRICT.readValue(file.toFile(), RecoveryJournal.class))
                : Optional.empty();
    }

    /// Refuses to start a node whose recovery was cut short.
    static void requireNone(NodeSetup setup) throws IOException {
        if (find(setup.folder()).isPresent()) {
            throw new IOException("a recovery of " + setup.name()
                    + " was interrupted: finish it with 'posthouse cluster recover --yes' before starting the node ("
                    + setup.folder().resolve(FILE) + ")");
        }
    }

    /// Durable on return.
    void write(Path nodeFolder) throws IOException {
        AtomicFiles.write(nodeFolder.resolve(FILE), JsonMappers.STRICT.writeValueAsBytes(this));
    }

    static void delete(Path nodeFolder) throws IOException {
        Files.deleteIfExists(nodeFolder.resolve(FILE));
        Durable.syncFolder(nodeFolder);
    }
}
