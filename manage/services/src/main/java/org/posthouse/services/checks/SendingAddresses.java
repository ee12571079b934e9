package org.posthouse.services.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.posthouse.agent.NodeAgent;
import org.posthouse.agent.StatusReport;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.transport.node.TransportType;

/// From where other mail servers see this cluster's mail come: what SPF and reverse DNS have to name.
public final class SendingAddresses {
    private SendingAddresses() {}

    /// A name that mail leaves with, where no front end gives its own.
    public static Optional<String> helo(NodeAgent agent) {
        return of(agent.image(), agent.status()).stream()
                .map(Source::helo)
                .filter(helo -> !helo.isEmpty())
                .findFirst();
    }

    /// @param address as the cluster knows it: a node's may be a name, and that of a front end that listens on all of
    ///     its machine's is `0.0.0.0`
    /// @param helo the name that is said from it
    /// @param machine the front end or node that has it; `""` while none does
    public record Source(String address, String helo, String machine) {}

    /// Lists them in the order that `FrontEndDialer` chooses: the public addresses, else the front ends' own, else the
    /// nodes'.
    static List<Source> of(ClusterImage image, StatusReport status) {
        boolean relayed = image.settings().sendsByFrontEnds();
        if (relayed && !image.frontEnds().addresses().isEmpty()) {
            Map<String, String> helos = new TreeMap<>();
            status.frontEnds().forEach(each -> helos.put(each.name(), each.helo()));
            return image.frontEnds().addresses().values().stream()
                    .map(each -> new Source(each.address(), helos.getOrDefault(each.holder(), ""), each.holder()))
                    .toList();
        }
        if (relayed && !status.frontEnds().isEmpty()) {
            return status.frontEnds().stream()
                    .map(each -> new Source(each.address(), each.helo(), each.name()))
                    .toList();
        }
        List<Source> sources = new ArrayList<>();
        for (VirtualServer server : image.virtualServers().values()) {
            for (VirtualServer.Resource resource : server.resources().values()) {
                if (resource.type().equals(TransportType.TYPE)) {
                    String named = resource.properties().getOrDefault(TransportType.HOST_NAME, "");
                    String helo = named.isEmpty() ? server.name() : named;
                    image.nodes().values().stream()
                            .filter(node -> !node.witness())
                            .forEach(node -> sources.add(new Source(node.host(), helo, node.name())));
                }
            }
        }
        return sources.stream().distinct().toList();
    }
}
