package org.posthouse.faults.damage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.bench.Table;
import org.posthouse.faults.CampaignReport;
import org.posthouse.testkit.ClusterStatus;
import org.posthouse.testkit.FileKinds;
import org.posthouse.testkit.FileKinds.Kind;

/// Counts the cases of each kind and role, and chooses the files of the next round: the rarest first.
final class KindCoverage {
    /// Parts of the names of the kinds that hold mail, the directory or keys.
    private static final List<String> VITAL = List.of(
            "/log_*", "image.json", "/segments/", ".sst", "snapshots/*/index", "secret-keys", "peer.key", "ca.key");

    private final FileKinds page;
    private final List<Kind> kinds;
    private final List<VictimRole> roles;
    private final List<TargetFile> hit = new ArrayList<>();
    private final Set<Kind> seen = new HashSet<>();
    private final Map<Path, Optional<Kind>> kindByName = new HashMap<>();

    /// @param parts of the patterns of the wanted kinds; empty for all
    KindCoverage(FileKinds page, List<String> parts, List<VictimRole> roles) {
        this.page = page;
        this.roles = roles;
        kinds = page.all().stream()
                .filter(kind -> parts.isEmpty() || hasAny(kind, parts))
                .toList();
    }

    private static boolean hasAny(Kind kind, List<String> parts) {
        return parts.stream().anyMatch(String.join(" ", kind.globs())::contains);
    }

    /// The files of the wanted kinds and roles that a process has now.
    List<TargetFile> files(Path sample, String process, ClusterStatus status) {
        List<TargetFile> all = new ArrayList<>();
        for (Path file : FileKinds.below(sample.toFile())
                .map(sample::relativize)
                .sorted()
                .toList()) {
            Path name = FileKinds.seenByProcess(file);
            boolean beside = name.startsWith("..") && !file.startsWith("copy") && !file.startsWith("backup");
            if (file.startsWith(process) || (beside && !process.equals(DamageSample.FRONT_END))) {
                String group = TargetFile.group(name.toString());
                VictimRole role = VictimRole.of(process, group.startsWith("vs") ? group : "vs1", status);
                kindByName
                        .computeIfAbsent(name, page::of)
                        .filter(kind -> kinds.contains(kind) && roles.contains(role))
                        .map(kind -> new TargetFile(sample.resolve(process), name.toString(), kind, role))
                        .filter(TargetFile::settled)
                        .ifPresent(all::add);
            }
        }
        all.forEach(file -> seen.add(file.kind()));
        return all;
    }

    /// Chooses files that are independent of each other. A kind comes twice in a role only if a replica is left over.
    List<TargetFile> choose(List<TargetFile> files, DamageMoment moment, Random random) {
        List<TargetFile> order = new ArrayList<>(files);
        order.removeIf(file -> moment == DamageMoment.RUNNING && file.checkedOnlyAtStart());
        Collections.shuffle(order, random);
        Set<TargetFile> empty = order.stream()
                .filter(file -> file.path().toFile().length() == 0)
                .collect(Collectors.toSet());
        order.sort(Comparator.<TargetFile>comparingLong(file -> holdsOnlyCopy(file, moment) ? -1 : cases(file))
                .thenComparing(file -> !file.kind().name().startsWith("raft/cluster"))
                .thenComparing(empty::contains));
        List<TargetFile> chosen = new ArrayList<>();
        for (TargetFile file : order) {
            if (chosen.stream()
                    .noneMatch(other -> other.unit().equals(file.unit())
                            || (other.kind().equals(file.kind()) && other.role() == file.role()))) {
                chosen.add(file);
            }
        }
        for (TargetFile file : order) {
            if (file.ofReplica()
                    && chosen.stream().noneMatch(other -> other.unit().equals(file.unit()))) {
                chosen.add(file);
            }
        }
        return chosen;
    }

    /// After a kill, a single node has its newest mail only in the open log.
    private static boolean holdsOnlyCopy(TargetFile file, DamageMoment moment) {
        return moment == DamageMoment.KILLED
                && file.role() == VictimRole.ALONE
                && file.isLog()
                && file.name().matches("raft/vs.*inprogress.*");
    }

    /// How many of these files are of a kind that was not yet hit in their role.
    long untried(List<TargetFile> files) {
        return files.stream().filter(file -> cases(file) == 0).count();
    }

    void count(TargetFile file) {
        hit.add(file);
    }

    private long cases(TargetFile file) {
        return cases(file.kind(), file.role());
    }

    private long cases(Kind kind, VictimRole role) {
        return hit.stream()
                .filter(file -> file.role() == role && file.kind().equals(kind))
                .count();
    }

    void conclude(CampaignReport report) {
        Table table = new Table(Stream.concat(Stream.of("kind"), roles.stream().map(VictimRole::name))
                .toArray(String[]::new));
        kinds.stream()
                .filter(seen::contains)
                .forEach(kind -> table.row(Stream.<Object>concat(
                                Stream.of(kind.name()), roles.stream().map(role -> cases(kind, role)))
                        .toArray()));
        report.table("Cases", table);
        report.say(
                "kinds that had no file: %s",
                kinds.stream()
                        .filter(kind -> !seen.contains(kind))
                        .map(Kind::name)
                        .toList());
        boolean nodes = roles.stream().anyMatch(role -> role != VictimRole.FRONT_END);
        List<String> missed = kinds.stream()
                .filter(kind -> hasAny(kind, VITAL) && (nodes || seen.contains(kind)))
                .filter(kind -> hit.stream().noneMatch(file -> file.kind().equals(kind)))
                .map(Kind::name)
                .toList();
        report.expect(
                missed.isEmpty(), "each chosen kind with mail, the directory or keys was hit; missed: %s", missed);
    }
}
