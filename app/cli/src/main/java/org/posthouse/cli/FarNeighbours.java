package org.posthouse.cli;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.posthouse.agent.NodeRecovery;
import org.posthouse.agent.SwitchCall;
import org.posthouse.cluster.FarCopies;
import org.posthouse.cluster.Node;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkSettings;
import org.posthouse.link.Links;
import org.posthouse.link.PeerIdentity;
import org.posthouse.services.machine.ClusterFolder;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.NodeSetup;

/// What the other nodes of a far site say to one that is about to switch.
///
/// @param silent why each of the rest gave no answer
/// @param stopped those of a sample cluster, whose folders were read instead
record FarNeighbours(
        SortedMap<String, SwitchCall.Answer> answers,
        SortedMap<String, String> silent,
        SortedMap<String, NodeRecovery> stopped) {
    /// Time for a node that was just started.
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(100);

    /// None if the node has its site's copies to itself.
    static SortedMap<String, Node> of(FarCopySwitch own) throws IOException {
        SortedMap<String, Node> others = new TreeMap<>();
        FarCopies.beside(own.image(), own.node()).forEach(node -> others.put(node.name(), node));
        SwitchCall.askedBy(own.recovering().setup().folder(), own.image())
                .ifPresent(node -> others.put(node.name(), node));
        return others;
    }

    static FarNeighbours ask(FarCopySwitch own) throws IOException {
        var found = new FarNeighbours(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        switch (own.recovering().installation()) {
            case Machine _ -> found.call(own, of(own).values());
            case ClusterFolder sample -> of(own).keySet().forEach(name -> found.read(sample, name));
        }
        return found;
    }

    private void read(ClusterFolder sample, String name) {
        try {
            NodeSetup setup = sample.node(name);
            NodeRecovery recovery = Recovering.look(sample, setup).recovery();
            stopped.put(name, recovery);
            answers.put(
                    name,
                    new SwitchCall.Answer(
                            setup.clusterId(),
                            recovery.image().version(),
                            recovery.copies(),
                            Optional.empty(),
                            new TreeMap<>()));
        } catch (IOException e) {
            silent.put(name, e.getMessage());
        }
    }

    private void call(FarCopySwitch own, Collection<Node> nodes) throws IOException {
        var question = new SwitchCall.Question(own.node(), own.image().version());
        PeerIdentity identity = PeerIdentity.load(own.recovering().setup().tls());
        try (Links links = new Links(identity, new LinkServices(), LinkSettings.DEFAULT)) {
            links.peers(nodes.stream()
                    .collect(Collectors.toMap(
                            node -> "node:" + node.name(),
                            node -> InetSocketAddress.createUnresolved(node.host(), node.linkPort()))));
            long end = System.nanoTime() + PATIENCE.toNanos();
            do {
                LockSupport.parkNanos(PAUSE.toNanos());
                nodes.stream()
                        .filter(node -> !answers.containsKey(node.name()))
                        .forEach(node -> call(links, node, question));
            } while (!silent.isEmpty() && switched().isEmpty() && System.nanoTime() - end < 0);
            if (answers.isEmpty() && !links.refusals().isEmpty()) {
                silent.replaceAll((_, why) -> why + "; " + links.refusals().getFirst());
            }
        }
    }

    private void call(Links links, Node node, SwitchCall.Question question) {
        try {
            var link = links.link("node:" + node.name())
                    .orElseThrow(() -> new IOException("no answer at " + node.address()));
            answers.put(node.name(), SwitchCall.CALL.ask(link, question));
            silent.remove(node.name());
        } catch (IOException e) {
            silent.put(node.name(), e.getMessage());
        }
    }

    /// The answer of a node that has switched, and expects the asker to follow.
    Optional<SwitchCall.Answer> switched() {
        return answers.values().stream()
                .filter(answer -> answer.expected().isPresent())
                .max(Comparator.comparingLong(SwitchCall.Answer::version));
    }
}
