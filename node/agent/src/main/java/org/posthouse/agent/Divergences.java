package org.posthouse.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.posthouse.agent.ReplicaCondition.Divergence;
import org.posthouse.agent.ReplicaCondition.Stage;
import org.posthouse.files.AtomicFiles;

/// Remembers, across restarts, that this node's replica of a virtual server differed from the others.
///
/// ```
/// agent/NAME.diverged            the outvoted incarnation, until its successor is filled
/// set-aside/NAME/INCARNATION/    what differed, until an operator or `erasure-days` ends it
/// ```
final class Divergences {
    private final Path marker;
    private final Path setAside;
    private volatile Optional<Divergence> condition = Optional.empty();

    /// @param node the node's folder
    Divergences(Path node, String virtualServer) {
        marker = node.resolve("agent").resolve(virtualServer + ".diverged");
        setAside = node.resolve("set-aside").resolve(virtualServer).toAbsolutePath();
    }

    void outvoted(int incarnation) throws IOException {
        AtomicFiles.write(marker, Integer.toString(incarnation).getBytes(StandardCharsets.US_ASCII));
        Files.createDirectories(pending().orElseThrow());
        refresh(false);
    }

    /// Whether that incarnation must not be opened again.
    boolean isOutvoted(int incarnation) throws IOException {
        return pending()
                .filter(folder -> folder.endsWith(Integer.toString(incarnation)))
                .isPresent();
    }

    /// Where the outvoted replica's differences are to be saved; empty once that is done.
    Optional<Path> pending() throws IOException {
        return Files.exists(marker) ? Optional.of(setAside.resolve(Files.readString(marker))) : Optional.empty();
    }

    /// The differences are saved.
    void resolved() throws IOException {
        Files.deleteIfExists(marker);
    }

    /// The replica is leaving this node, so it cannot be compared: an outvoted one is set aside whole.
    void leaving(Path store) throws IOException {
        Optional<Path> folder = pending();
        if (folder.isPresent() && Files.exists(store)) {
            Files.move(store, Files.createDirectories(folder.get()).resolve("store"));
        }
        resolved();
    }

    /// Reads the files for [#condition], which must not wait for the disk.
    ///
    /// @param undecided whether the replica differs from another, and no majority agrees with either
    void refresh(boolean undecided) {
        if (Files.exists(marker)) {
            condition = Optional.of(new Divergence(Stage.REFILLING, setAside.toString()));
        } else if (undecided) {
            condition = Optional.of(new Divergence(Stage.UNDECIDED, ""));
        } else {
            condition = Optional.of(new Divergence(Stage.REFILLED, setAside.toString()))
                    .filter(_ -> Files.exists(setAside));
        }
    }

    Optional<Divergence> condition() {
        return condition;
    }
}
