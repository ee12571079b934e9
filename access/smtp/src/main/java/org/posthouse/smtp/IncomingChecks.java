package org.posthouse.smtp;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.posthouse.cluster.MailSettings;
import org.posthouse.delivery.SpoolSpace;
import org.posthouse.dns.DnsClient;
import org.posthouse.dns.MailDns;
import org.posthouse.link.Link;
import org.posthouse.mailauth.BlockLists;
import org.posthouse.mailauth.Verdicts;

/// What the checks of mail from other servers share in one process. Each message has a [Screening].
public final class IncomingChecks {
    private static final Duration DNS_PATIENCE = Duration.ofSeconds(3);
    private static final int CLIENTS_MAX = 50_000;
    private static final int LARGE_HEADERS_BYTES_MAX = 32 << 20;

    final PolicySource policies;
    final Consumer<DmarcRow> tally;
    final SpoolSpace spools;
    final InstantSource clock;
    final BlockLists blockLists = new BlockLists();
    /// Memory for unusually large headers while they wait for DNS.
    final Semaphore largeHeaders = new Semaphore(LARGE_HEADERS_BYTES_MAX);

    private volatile String nameServers = "none";
    final MailDns dns = new DnsClient(() -> DnsClient.servers(nameServers), DNS_PATIENCE);

    private final Supplier<List<Link>> nodes;
    private final Optional<Greylist> greylist;
    private final Map<String, Integer> messages = new HashMap<>();
    private long minute;

    /// @param nodes returns the links to the nodes that are up
    /// @param tally has a row counted at its virtual server's owner, and never waits
    /// @param greylist empty on a front end, which keeps none
    IncomingChecks(
            PolicySource policies,
            Supplier<List<Link>> nodes,
            Consumer<DmarcRow> tally,
            SpoolSpace spools,
            InstantSource clock,
            Optional<Greylist> greylist) {
        this.policies = policies;
        this.nodes = nodes;
        this.tally = tally;
        this.spools = spools;
        this.clock = clock;
        this.greylist = greylist;
    }

    public static IncomingChecks ofFrontEnd(
            PolicySource policies,
            Supplier<List<Link>> nodes,
            Consumer<DmarcRow> tally,
            SpoolSpace spools,
            InstantSource clock) {
        return new IncomingChecks(policies, nodes, tally, spools, clock, Optional.empty());
    }

    Screening begin(IncomingPolicy policy, Verdicts.Client client, String hostName) {
        return new Screening(this, use(policy), client, hostName);
    }

    /// Has [#dns] ask a policy's name servers from now on.
    IncomingPolicy use(IncomingPolicy policy) {
        nameServers = policy.get(MailSettings.NAME_SERVERS);
        return policy;
    }

    /// Counts a message, and says how many the client has begun in this minute.
    synchronized int messagesThisMinute(String client) {
        long now = clock.instant().getEpochSecond() / 60;
        if (now != minute || messages.size() >= CLIENTS_MAX) {
            messages.clear();
            minute = now;
        }
        return messages.merge(client, 1, Integer::sum);
    }

    /// A sender passes if any node lets it, or if none answers. Then all are told, so that one that was restarted
    /// learns it.
    boolean passesGreylist(Greylist.Attempt attempt) {
        boolean passes =
                greylist.filter(own -> own.passes(attempt, clock.instant())).isPresent()
                        || askGreylists(attempt).orElse(greylist.isEmpty());
        if (passes) {
            Greylist.Attempt passed = new Greylist.Attempt(attempt.origin(), attempt.triplet(), 0);
            greylist.ifPresent(own -> own.passes(passed, clock.instant()));
            nodes.get().forEach(node -> IncomingService.PASSED.send(node, passed));
        }
        return passes;
    }

    /// Asks all nodes at once whether any lets a sender pass; empty if none answers.
    private Optional<Boolean> askGreylists(Greylist.Attempt attempt) {
        List<CompletableFuture<Optional<Boolean>>> answers = nodes.get().stream()
                .map(node ->
                        CompletableFuture.supplyAsync(() -> askGreylist(node, attempt), Thread::startVirtualThread))
                .toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).reduce(Boolean::logicalOr);
    }

    private static Optional<Boolean> askGreylist(Link node, Greylist.Attempt attempt) {
        try {
            return Optional.of(IncomingService.PASSES.ask(node, attempt));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
