package org.posthouse.services.machine;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.posthouse.clock.TrustedClock;
import org.posthouse.feature.WipeStep.Remainder;
import org.posthouse.files.AtomicFiles;
import org.posthouse.formats.JsonMappers;
import org.posthouse.replication.Durable;
import org.posthouse.wire.tls.Misconfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes what a node has kept for the operator, once its term is over. It may be the only copy of some mail, so the
/// term begins when this class first sees it, and does not end before it has been announced for a while.
final class KeptFolders {
    static final String FILE = "kept.json";

    private static final List<String> KEPT = List.of(
            "set-aside/*.{outvoted,unapplied-log}-*",
            "removed/*",
            "{raft,store}/*.{quarantined-*,before-recovery*}",
            "raft/*/before-recovery");
    private static final Duration NOTICE_MAX = Duration.ofDays(7);
    /// More than the pause between two reviews, so that waiting for one does not make the term longer.
    private static final Duration NOTICE_EARLY = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(KeptFolders.class);

    private final Path node;
    private final InstantSource clock;
    private volatile List<Remainder> announced = List.of();

    /// All are milliseconds since 1970.
    ///
    /// @param modified tells the folder from an earlier one of its name
    /// @param announced 0 until it is
    record Term(long modified, long began, long announced) {}

    /// @param terms by the path in the node's folder
    record Terms(Map<String, Term> terms) {}

    KeptFolders(Path node, InstantSource clock) {
        this.node = node.toAbsolutePath();
        this.clock = clock;
    }

    /// What matches a glob in each of its names.
    static List<Path> find(Path folder, String globs) throws IOException {
        String[] names = globs.split("/", 2);
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, names[0])) {
            for (Path entry : entries) {
                if (names.length == 1) {
                    found.add(entry);
                } else if (Files.isDirectory(entry)) { // Opening a socket fails, and opening a pipe blocks.
                    found.addAll(find(entry, names[1]));
                }
            }
        } catch (NoSuchFileException | NotDirectoryException _) {
            return List.of();
        }
        return found.stream().sorted().toList();
    }

    List<Path> list() throws IOException {
        List<Path> kept = new ArrayList<>();
        for (String globs : KEPT) {
            kept.addAll(find(node, globs));
        }
        for (Path differences : find(node, "set-aside/*/*")) {
            if (!kept.contains(differences.getParent())) {
                kept.add(differences);
            }
        }
        return kept;
    }

    /// Deletes what is due, and returns the rest.
    synchronized List<Remainder> review(Duration term) throws IOException {
        Map<String, Term> before = load();
        Map<String, Term> terms = new TreeMap<>();
        List<Remainder> left = new ArrayList<>();
        List<Remainder> soon = new ArrayList<>();
        long notice = Math.min(NOTICE_MAX.toMillis(), term.toMillis() / 2);
        long now = TrustedClock.latest(clock).toEpochMilli();
        for (Path folder : list()) {
            Optional<String> need = need(folder);
            if (need.isPresent()) {
                left.add(new Remainder(folder.toString(), Optional.empty(), need.get()));
                continue;
            }
            String name = node.relativize(folder).toString();
            long modified = Files.getLastModifiedTime(folder).toMillis();
            Term old = before.get(name);
            if (old == null
                    || old.modified != modified
                    || TrustedClock.inFuture(old.began, Instant.ofEpochMilli(now))) {
                old = new Term(modified, now, 0);
            }
            long end = old.began + term.toMillis();
            boolean near = now >= end - notice - NOTICE_EARLY.toMillis();
            long told = !near ? 0 : old.announced == 0 ? now : old.announced;
            Instant due = Instant.ofEpochMilli(Math.max(end, told + notice));
            if (TrustedClock.earliest(clock).isBefore(due)) {
                terms.put(name, new Term(modified, old.began, told));
                left.add(new Remainder(
                        folder.toString(),
                        Optional.of(due),
                        "kept for the operator: it may be the only copy of some mail"));
                if (near) {
                    soon.add(left.getLast());
                }
            } else {
                delete(folder);
            }
        }
        if (!terms.equals(before)) {
            AtomicFiles.write(node.resolve(FILE), JsonMappers.INDENTED.writeValueAsBytes(new Terms(terms)));
        }
        announced = List.copyOf(soon);
        return left;
    }

    /// Says which unfinished work needs a folder.
    private Optional<String> need(Path folder) {
        Path parent = folder.getParent();
        if (Files.exists(node.resolve("recovery.json"))) {
            return Optional.of("a recovery is not finished");
        }
        if (folder.getFileName().toString().contains(".outvoted-") && Files.exists(folder.resolve("store"))) {
            return Optional.of("its mail is not salvaged yet");
        }
        return Optional.of("its replica is still being refilled")
                .filter(_ -> parent.getParent().endsWith("set-aside")
                        && Files.exists(node.resolve("agent", parent.getFileName() + ".diverged")));
    }

    private void delete(Path folder) throws IOException {
        LOG.warn("Deleting {}, which was kept for the operator until erasure-days had passed", folder);
        Durable.deleteTree(folder);
        Path parent = folder.getParent();
        if (parent.getParent().equals(node.resolve("set-aside"))
                && Durable.list(parent).isEmpty()) {
            Files.delete(parent); // Status warns while it is there.
        }
    }

    private Map<String, Term> load() {
        Path file = node.resolve(FILE);
        try {
            return Files.exists(file)
                    ? Map.copyOf(JsonMappers.STRICT
                            .readValue(file.toFile(), Terms.class)
                            .terms())
                    : Map.of();
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot read {}, so the terms of what is set aside begin anew: {}", file, e.getMessage());
            return Map.of();
        }
    }

    /// The warning of what the last review has found to be due soon. Never waits for the disk.
    Optional<Misconfiguration> notice() {
        List<Remainder> soon = announced;
        return soon.stream()
                .flatMap(each -> each.until().stream())
                .min(Comparator.naturalOrder())
                .map(first -> new Misconfiguration(
                        "set-aside-expires",
                        FILE,
                        "mail that was set aside will be deleted from " + first.truncatedTo(ChronoUnit.MINUTES) + " on",
                        "Mail flows. The setting erasure-days ends what is kept for the operator, although it may be"
                                + " the only copy of some mail.",
                        "Move what you still need out of the node's folder, or delete it: "
                                + soon.stream().map(Remainder::what).collect(Collectors.joining(", ")) + "."));
    }
}
