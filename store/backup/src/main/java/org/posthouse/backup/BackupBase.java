package org.posthouse.backup;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What a run can build on: the newest restore point, overlaid with the checkpoints of the runs that failed since.
final class BackupBase {
    private final Optional<Point> parent;
    private final Map<String, Integer> failedRuns;
    private final Map<List<String>, BackupCheckpoint.Account> resumed = new HashMap<>();
    private final PackSet firstCopies = new PackSet();
    private final PackSet secondCopies = new PackSet();
    private long resumedBytes;

    /// @param packs is filled with the candidates for reuse
    BackupBase(Repository repository, Repository.Catalog catalog, PackTable packs) throws IOException {
        PackSet candidates = new PackSet();
        parent = catalog.points().isEmpty()
                ? Optional.empty()
                : repository.point(catalog.points().lastKey(), (name, pack) -> {
                    if (pack.used() * 2 >= pack.content()) {
                        candidates.add(name);
                        packs.put(name, pack.using(0));
                    }
                });
        failedRuns = BackupCheckpoint.resumable(repository, catalog);
        for (var run : failedRuns.entrySet()) {
            for (int number = 1; number <= run.getValue(); number++) {
                BackupCheckpoint checkpoint = repository
                        .read(BackupCheckpoint.name(run.getKey(), number), BackupCheckpoint.class)
                        .orElseGet(() -> new BackupCheckpoint(Map.of(), List.of()));
                checkpoint.accounts().forEach(each -> resumed.put(List.of(each.server(), each.user()), each));
                for (var pack : checkpoint.packs().entrySet()) {
                    candidates.add(pack.getKey());
                    packs.put(pack.getKey(), pack.getValue());
                    resumedBytes += pack.getValue().size();
                }
            }
        }
        catalog.damaged().forEach(candidates::remove);
        repository.storage().list("packs/", (name, size) -> {
            if (candidates.contains(name) && packs.get(name).size() == size) {
                (name.endsWith(".copy") ? secondCopies : firstCopies).add(name);
            }
        });
    }

    boolean reusable(String pack) {
        return firstCopies.contains(pack) && (Repository.copies(pack).size() == 1 || secondCopies.contains(pack));
    }

    void avoid(Predicate<String> packs) {
        PackSet.ofBits(firstCopies.bits()).stream().filter(packs).forEach(firstCopies::remove);
    }

    Collection<BackupCheckpoint.Account> resumedAccounts() {
        return resumed.values();
    }

    PackSet allReusable() {
        PackSet all = new PackSet();
        for (String pack : firstCopies) {
            if (reusable(pack)) {
                all.add(pack);
            }
        }
        return all;
    }

    Optional<Point.Server> server(String group) {
        return parent.map(point -> point.servers().get(group));
    }

    /// The stored versions of an account, newest first.
    List<BackupCheckpoint.Account> versions(String group, String user) {
        return Stream.concat(
                        Stream.ofNullable(resumed.get(List.of(group, user))),
                        server(group)
                                .filter(server -> server.accounts().containsKey(user))
                                .map(server -> new BackupCheckpoint.Account(
                                        group,
                                        server.lineage(),
                                        user,
                                        server.accounts().get(user)))
                                .stream())
                .toList();
    }

    /// An account on each server of the newest point, for what has moved since.
    List<Point.Ref> everywhere(String user) {
        return parent.stream()
                .flatMap(point -> point.servers().values().stream())
                .flatMap(server -> Stream.ofNullable(server.accounts().get(user)))
                .toList();
    }

    Optional<Point.Ref> audit() {
        return parent.flatMap(Point::audit);
    }

    Set<String> failedRuns() {
        return failedRuns.keySet();
    }

    long resumedBytes() {
        return resumedBytes;
    }
}
