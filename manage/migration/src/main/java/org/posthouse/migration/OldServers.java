package org.posthouse.migration;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.posthouse.jobs.Background;

/// Asks the old server of a migration whether it has an address, so that mail for nobody is refused within the
/// dialogue, and not bounced later to a sender who may be forged. Without a timely answer the mail is accepted.
public final class OldServers {
    static final Duration REMEMBERED = Duration.ofMinutes(1);
    static final int AT_ONCE_MAX = 8;

    /// This is longer than the 5 s by which Exchange delays a refusal, and shorter than a front end's patience.
    public static final Duration PATIENCE = Duration.ofSeconds(7);

    private static final int REMEMBERED_MAX = 10_000;

    private final Predicate<String> ask;
    private final Duration patience;
    private final InstantSource clock;
    private final Background background;
    private final Semaphore connections = new Semaphore(AT_ONCE_MAX);
    private final LinkedHashMap<String, Asked> asked = new LinkedHashMap<>();

    private record Asked(Instant at, CompletableFuture<Boolean> unknown) {}

    /// @param ask whether the server says that it has no such address
    public OldServers(Predicate<String> ask, Duration patience, InstantSource clock, Background background) {
        this.background = background;
        this.ask = ask;
        this.patience = patience;
        this.clock = clock;
    }

    /// Whether the old server is known to have no such address.
    public boolean lack(String address) {
        CompletableFuture<Boolean> unknown = question(address);
        background.await(unknown, patience);
        unknown.complete(false);
        return unknown.join();
    }

    private synchronized CompletableFuture<Boolean> question(String address) {
        Asked before = asked.get(address);
        if (before != null && Duration.between(before.at, clock.instant()).abs().compareTo(REMEMBERED) < 0) {
            return before.unknown;
        }
        if (!connections.tryAcquire()) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> unknown = CompletableFuture.supplyAsync(
                        () -> ask.test(address), background.threads("old-server"))
                .whenComplete((_, _) -> connections.release())
                .exceptionally(_ -> false);
        asked.putLast(address, new Asked(clock.instant(), unknown));
        if (asked.size() > REMEMBERED_MAX) {
            asked.pollFirstEntry();
        }
        return unknown;
    }
}
