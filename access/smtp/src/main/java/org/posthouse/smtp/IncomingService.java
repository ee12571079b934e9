package org.posthouse.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.posthouse.delivery.SpoolSpace;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.link.RemoteException;

/// A node's part in the checks of incoming mail, and how it is asked: it tells the policy, keeps a greylist, and
/// counts for DMARC reports.
public final class IncomingService implements LinkService {
    /// A call; answered with the [IncomingPolicy].
    private static final String POLICY = "incoming-policy";
    /// A call or a notice with `origin`, `triplet` and `seconds`; answered with `true` if the sender may pass.
    private static final String GREYLIST = "greylist";
    /// A notice to an owner with `virtual-server`, `domain` and `row`.
    private static final String TALLY = "dmarc-tally";

    private static final Duration GREYLIST_PATIENCE = Duration.ofSeconds(1);
    private static final byte[] NOTHING = new byte[0];

    private final IncomingChecks.Cluster node;
    private final InstantSource clock;
    private final Greylist greylist = new Greylist();

    /// @param node the cluster as this node sees it
    public IncomingService(IncomingChecks.Cluster node, InstantSource clock) {
        this.node = node;
        this.clock = clock;
    }

    /// Offers it to front ends and other nodes.
    public void register(LinkServices services) {
        Stream.of(POLICY, GREYLIST, TALLY)
                .forEach(kind -> services.register(kind, LinkServices::nodesAndFrontEnds, this));
    }

    /// For this node's own ports.
    public IncomingChecks checks(SpoolSpace spools) {
        return new IncomingChecks(node, spools, clock, Optional.of(greylist));
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        return (head.kind().equals(POLICY) ? node.policy().text() : Boolean.toString(passes(head))).getBytes(UTF_8);
    }

    @Override
    public void notice(Link from, Opening head, byte[] message) {
        if (head.kind().equals(TALLY)) {
            node.count(head.field("virtual-server"), head.field("domain"), head.field("row"));
        } else if (head.kind().equals(GREYLIST)) {
            boolean _ = passes(head);
        }
    }

    private boolean passes(Opening head) {
        Greylist.Attempt attempt = new Greylist.Attempt(
                UUID.fromString(head.field("origin")),
                UUID.fromString(head.field("triplet")),
                Integer.parseInt(head.field("seconds")));
        return greylist.passes(attempt, clock.instant());
    }

    /// Asks a node; one of an earlier release has none.
    public static IncomingPolicy policy(Link node, Duration deadline) throws IOException {
        try {
            return IncomingPolicy.parse(
                    new String(node.call(new Opening(POLICY, new TreeMap<>()), NOTHING, deadline), UTF_8));
        } catch (RemoteException e) {
            if (e.getMessage().contains("nothing of kind")) {
                return IncomingPolicy.NONE;
            }
            throw e;
        }
    }

    /// Tells an owner. A row that gets lost is missing in a report, and no more.
    public static void count(Link owner, String virtualServer, String domain, String row) {
        boolean _ = owner.notice(
                new Opening(
                        TALLY, new TreeMap<>(Map.of("virtual-server", virtualServer, "domain", domain, "row", row))),
                NOTHING);
    }

    /// Asks all nodes at once whether any lets a sender pass; empty if none answers.
    static Optional<Boolean> askGreylists(List<Link> nodes, Greylist.Attempt attempt) {
        List<CompletableFuture<Optional<Boolean>>> answers = nodes.stream()
                .map(node ->
                        CompletableFuture.supplyAsync(() -> askGreylist(node, attempt), Thread::startVirtualThread))
                .toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).reduce(Boolean::logicalOr);
    }

    private static Optional<Boolean> askGreylist(Link node, Greylist.Attempt attempt) {
        try {
            return Optional.of(
                    Boolean.valueOf(new String(node.call(opening(attempt), NOTHING, GREYLIST_PATIENCE), UTF_8)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    static void tellGreylists(List<Link> nodes, Greylist.Attempt attempt) {
        nodes.forEach(node -> node.notice(opening(attempt), NOTHING));
    }

    private static Opening opening(Greylist.Attempt attempt) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("origin", attempt.origin().toString());
        fields.put("triplet", attempt.triplet().toString());
        fields.put("seconds", Integer.toString(attempt.seconds()));
        return new Opening(GREYLIST, fields);
    }
}
