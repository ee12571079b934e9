package org.posthouse.services.store;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.Witness;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.mailstore.MailStore;
import org.posthouse.quarantine.learning.JunkMoves;
import org.posthouse.quarantine.learning.SpamLearning;
import org.posthouse.services.AgentCluster;
import org.posthouse.sharing.ClusterStores;
import org.posthouse.sharing.ServerMap;

/// The virtual servers as a node's agent has them, for sharing across them.
public final class NodeServers implements ServerMap {
    /// Property of `imap`.
    public static final String SHARED_ADMINISTRATORS = "shared-administrators";

    private final String node;
    private final AgentCluster cluster;

    public NodeServers(String node, AgentCluster cluster) {
        this.node = node;
        this.cluster = cluster;
    }

    /// Offers this node's servers to the others, and follows theirs until the agent stops.
    public static void start(ClusterStores stores, NodeAgent agent, LinkServices services) {
        services.register(ClusterStores.KIND, LinkServices::nodes, stores.service());
        agent.onImage(_ -> stores.follow());
    }

    private boolean crosses(ClusterImage image) {
        return image.featureLevel() >= ClusterImage.ORGANISATION_LEVEL;
    }

    @Override
    public SortedSet<String> names() {
        ClusterImage image = cluster.image();
        return crosses(image)
                        && !Witness.is(image, node)
                        && !cluster.agent().join().closed()
                ? new TreeSet<>(image.virtualServers().keySet())
                : new TreeSet<>();
    }

    @Override
    public Optional<String> serverOf(String user) {
        ClusterImage image = cluster.image();
        DirectoryImage directory = image.directory();
        return Optional.ofNullable(directory.users().get(directory.currentAddress(user)))
                .map(DirectoryImage.User::virtualServer)
                .filter(server -> crosses(image) && image.virtualServers().containsKey(server));
    }

    /// A server that was taken offline keeps its owner, but serves nobody.
    private Optional<VirtualServer> wanted(String server) {
        return Optional.ofNullable(cluster.image().virtualServers().get(server)).filter(VirtualServer::wanted);
    }

    @Override
    public Optional<MailStore> owned(String server) {
        return wanted(server)
                .flatMap(_ -> cluster.agent().join().ownedStore(server))
                .map(store -> new JunkMoves(store, () -> SpamLearning.enabled(cluster.image())));
    }

    @Override
    public Optional<Link> owner(String server) {
        return wanted(server)
                .flatMap(VirtualServer::opened)
                .flatMap(opened -> cluster.agent().join().links().link("node:" + opened.node()));
    }

    @Override
    public boolean grantsReachCluster() {
        return cluster.image().settings().get(MailSettings.GRANT_SCOPE).equals("cluster");
    }

    @Override
    public List<String> administered(String user) {
        return cluster.image().virtualServers().values().stream()
                .filter(server -> server.resources().values().stream()
                        .filter(resource -> resource.type().equals("imap"))
                        .map(resource -> resource.properties().getOrDefault(SHARED_ADMINISTRATORS, ""))
                        .flatMap(addresses -> Stream.of(addresses.split(",")))
                        .flatMap(address -> Addresses.canonical(address).stream())
                        .anyMatch(user::equals))
                .map(VirtualServer::name)
                .toList();
    }

    @Override
    public List<String> teams(String server) {
        DirectoryImage directory = cluster.image().directory();
        return directory.delegations().keySet().stream()
                .filter(address -> directory.isTeam(address)
                        && directory.users().get(address).virtualServer().equals(server))
                .toList();
    }

    @Override
    public Object directoryVersion() {
        return cluster.image().directory();
    }
}
