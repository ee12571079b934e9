package org.posthouse.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.operations.people.UserOperations;

/// Asks the owners for the space and last logins of the users on one page. The page does without them if the answer is
/// late, so it also works during a failover and without a quorum.
final class UsageLookup {
    private static final int WAIT_MILLIS = 1000;

    /// Live pages must not use up the node's turns for operations while an owner hangs.
    private static final int RUNNING_MAX = 4;

    private final Semaphore running = new Semaphore(RUNNING_MAX);

    /// Part of a row of `user list --json`.
    record Row(String address, Optional<Long> usedBytes, Optional<Long> messages, Optional<String> lastLogin) {
        static final Row UNKNOWN = new Row("", Optional.empty(), Optional.empty(), Optional.empty());

        String used() {
            return usedBytes.map(Text::bytes).orElse("unknown");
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
        var request = PageRequest.of(
                new UserOperations.ListAll(users.stream().map(User::address).toList(), false));
        JsonNode rows = CompletableFuture.supplyAsync(() -> visit.json(request), Thread::startVirtualThread)
                .whenComplete((_, _) -> running.release())
                .exceptionally(_ -> MissingNode.getInstance())
                .completeOnTimeout(MissingNode.getInstance(), WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        return Results.list(rows, Row.class).stream().collect(Collectors.toMap(Row::address, row -> row));
    }
}
