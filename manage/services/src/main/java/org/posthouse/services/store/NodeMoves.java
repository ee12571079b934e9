package org.posthouse.services.store;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Registry;
import org.posthouse.cluster.moves.MailMove;
import org.posthouse.cluster.moves.MailMove.Phase;
import org.posthouse.cluster.moves.MailMoves;
import org.posthouse.jobs.JobRunner;
import org.posthouse.jobs.JobRunner.Lane;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.move.MoveTarget;
import org.posthouse.services.Repeating;

/// Runs the moves of mail from the virtual servers that this node owns, and answers those that come to them
/// (docs/design/moves.md).
public final class NodeMoves implements LinkService {
    private static final String KIND = "mail-move";
    private static final String SERVER = "virtual-server";
    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(8);

    /// From one virtual server.
    private static final int COPIES_AT_ONCE = 2;

    private final NodeAgent agent;
    private final JobRunner runner = new JobRunner("mail-move");
    private SortedMap<String, Registry.Entry> table = Collections.emptySortedMap();
    private List<MailMove> open = List.of();

    public NodeMoves(NodeAgent agent) {
        this.agent = agent;
    }

    public void start(LinkServices services) {
        services.register(KIND, LinkServices::nodes, this);
        Repeating.start("mail-moves", TICK, this::tick);
    }

    private void tick() {
        ClusterImage image = agent.image();
        if (image.registry().table(MailMoves.TABLE) != table) {
            table = image.registry().table(MailMoves.TABLE);
            open = MailMoves.open(image).toList();
        }
        Map<String, Integer> copying = new HashMap<>();
        open.stream()
                .filter(move -> move.phase() != Phase.WAITING && move.phase().beforeSwitch())
                .forEach(move -> copying.merge(move.from(), 1, Integer::sum));
        for (MailMove move : agent.closed() ? List.<MailMove>of() : open) {
            if (move.phase() != Phase.WAITING) {
                offer(move, move.from());
            } else if (copying.merge(move.from(), 1, Integer::sum) <= COPIES_AT_ONCE) {
                offer(move, move.from(), new Lane(move.from(), COPIES_AT_ONCE));
            }
            if (move.phase() == Phase.SWITCHED) {
                offer(move, move.to());
            }
        }
    }

    private void offer(MailMove move, String server, Lane... lanes) {
        String key = move.key() + " on " + server;
        if (runner.ready(key, lanes)) {
            agent.ownedStore(server)
                    .ifPresent(store -> runner.offer(
                            key, new MoveJob(agent, server, store, move, request -> send(move.to(), request)), lanes));
        }
    }

    private byte[] send(String server, byte[] request) throws IOException {
        Optional<MailStore> here = agent.ownedStore(server);
        if (here.isPresent()) {
            return MoveTarget.answer(here.get(), request);
        }
        String node = TransferService.node(agent.image(), server);
        Link link = agent.links()
                .link("node:" + node)
                .orElseThrow(() -> new IOException("no link to " + node + ", which owns the target"));
        return link.call(new Opening(KIND, new TreeMap<>(Map.of(SERVER, server))), request, ANSWER_WITHIN);
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        return MoveTarget.answer(
                agent.ownedStore(head.field(SERVER)).orElseThrow(() -> new IOException("the target is not online")),
                request);
    }
}
