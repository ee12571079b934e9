package org.posthouse.console;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.operations.people.UserOperations;

/// Asks the owners for the space and last logins of users. A page does without them if the answer is late,
/// so it also works during a failover and without a quorum.
final class UsageLookup {
    private static final int WAIT_MILLIS = 1000;

    /// Live pages must not use up the node's turns for operations while an owner hangs.
    private static final int RUNNING_MAX = 4;

    private static final int WAIT_FOR_ALL_MILLIS = 4000;

    /// A live page asks every few seconds, and the figures of all users are too costly for that.
    private static final Duration ALL_KEPT = Duration.ofSeconds(30);

    private static final Duration GAPS_KEPT = Duration.ofSeconds(5);

    private final Semaphore running = new Semaphore(RUNNING_MAX);
    private final Map<Scope, CompletableFuture<Survey>> surveys = new ConcurrentHashMap<>();

    /// Callers who see the same users.
    private record Scope(boolean limited, List<String> domains) {}

    private record Survey(Map<String, Row> rows, long untilNanos) {
        static Survey of(Map<String, Row> rows) {
            boolean whole = !rows.isEmpty()
                    && rows.values().stream().allMatch(row -> row.usedBytes().isPresent());
            return new Survey(rows, System.nanoTime() + (whole ? ALL_KEPT : GAPS_KEPT).toNanos());
        }
    }

    /// Part of a row of `user list --json`.
    record Row(
            String address,
            Optional<Long> usedBytes,
            Optional<Long> messages,
            Optional<String> lastLogin,
            Optional<String> unusedSince) {
        static final Row UNKNOWN = new Row("", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        String used() {
            return usedBytes.map(Text::bytes).orElse("unknown");
        }

        /// Empty without a quota or the figure.
        Optional<Double> percentOf(User user) {
            return usedBytes.filter(_ -> user.quotaBytes() > 0).map(bytes -> 100.0 * bytes / user.quotaBytes());
        }

        /// The start of 1970 if none is recorded, and empty if the owner did not answer.
        Optional<Instant> loginTime() {
            return lastLogin.map(Instant::parse).or(() -> usedBytes.map(_ -> Instant.EPOCH));
        }

        /// Whether the account is known to be older than a time, and to have had no login since.
        boolean unusedAfter(Instant time) {
            return lastLogin
                    .or(() -> unusedSince)
                    .map(Instant::parse)
                    .filter(time::isAfter)
                    .isPresent();
        }

        String login(PageFrame frame) {
            return lastLogin
                    .map(time -> frame.time(Instant.parse(time).toEpochMilli()))
                    .orElse(usedBytes.isPresent() ? "none recorded" : "unknown");
        }
    }

    /// By address; empty if the cluster does not answer.
    Map<String, Row> of(Visit visit, List<User> users) {
        if (users.isEmpty() || !running.tryAcquire()) {
            return Map.of();
        }
        return ask(visit, users.stream().map(User::address).toList())
                .completeOnTimeout(Map.of(), WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    /// The same for all users that the caller sees, and up to half a minute old.
    Map<String, Row> ofAll(Visit visit) {
        surveys.values()
                .removeIf(
                        each -> each.isDone() && System.nanoTime() - each.join().untilNanos() > 0);
        CompletableFuture<Survey> survey = surveys.computeIfAbsent(
                new Scope(visit.caller().limited(), visit.caller().domains()),
                _ -> running.tryAcquire() ? ask(visit, List.of()).thenApply(Survey::of) : null);
        return survey == null
                ? Map.of()
                : survey.thenApply(Survey::rows)
                        .completeOnTimeout(Map.of(), WAIT_FOR_ALL_MILLIS, TimeUnit.MILLISECONDS)
                        .join();
    }

    /// Gives back the turn that the caller took from [#running].
    private CompletableFuture<Map<String, Row>> ask(Visit visit, List<String> addresses) {
        var request = PageRequest.of(new UserOperations.ListAll(addresses, false));
        return CompletableFuture.supplyAsync(() -> visit.json(request), Thread::startVirtualThread)
                .whenComplete((_, _) -> running.release())
                .thenApply(rows ->
                        Results.list(rows, Row.class).stream().collect(Collectors.toMap(Row::address, row -> row)))
                .exceptionally(_ -> Map.of());
    }
}
