package org.posthouse.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.cluster.NodeAddresses;

class KnownNodesTest {
    private final Set<String> linked = new HashSet<>();
    private Map<String, List<InetSocketAddress>> sought = Map.of();

    private static InetSocketAddress at(String host) {
        return InetSocketAddress.createUnresolved(host, 2801);
    }

    private KnownNodes startedWith(String node, String host) {
        KnownNodes nodes = new KnownNodes(Map.of(node, at(host)), peers -> sought = peers, linked::contains);
        nodes.begin();
        return nodes;
    }

    @Test
    void theLastLinkOutlivesAListWithoutItsNode() {
        KnownNodes nodes = startedWith("n2", "two");
        linked.add("node:n2");
        nodes.take(NodeAddresses.parse("nodes 1 n1=one:2801"));
        assertThat(sought).containsOnlyKeys("node:n1", "node:n2");

        nodes.take(NodeAddresses.parse("nodes 1000040 n2=two:2801"));
        assertThat(sought).containsOnlyKeys("node:n2");
        nodes.take(NodeAddresses.parse("nodes 90 n1=one:2801 n3=three:2801"));
        assertThat(sought).as("a list from before the recovery").containsOnlyKeys("node:n2");
    }

    @Test
    void aDroppedNodeIsLetGoOnceAListedOneIsLinked() {
        KnownNodes nodes = startedWith("n2", "two");
        nodes.take(NodeAddresses.parse("nodes 7 n1=one:2801"));
        linked.add("node:n1");
        nodes.up(null);
        assertThat(sought).containsOnlyKeys("node:n1");
    }

    @Test
    void theConfiguredAddressIsTriedBesideTheListedOne() {
        startedWith("n1", "new").take(NodeAddresses.parse("nodes 7 n1=old:2801"));
        assertThat(sought).isEqualTo(Map.of("node:n1", List.of(at("old"), at("new"))));
    }

    @Test
    void theListOutlivesARestart(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("known-nodes");
        Files.writeString(file, "damaged");
        KnownNodes before = startedWith("n1", "one");
        before.rememberIn(file);
        before.take(NodeAddresses.parse("nodes 7 n4=four:2801"));

        startedWith("n1", "one").rememberIn(file);
        assertThat(sought).isEqualTo(Map.of("node:n1", List.of(at("one")), "node:n4", List.of(at("four"))));
    }
}
