package org.posthouse.cli;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.cluster.Outsider;
import org.posthouse.files.AtomicFiles;
import org.posthouse.files.OwnFolder;
import org.posthouse.link.Authority;
import org.posthouse.link.JoinToken;
import org.posthouse.link.NewKeys;
import org.posthouse.operations.cluster.Companions;
import org.posthouse.services.machine.LocalFiles;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;
import org.posthouse.services.machine.NodeSetup;
import org.posthouse.transport.route.HostNames;

/// Writes the folder of a machine with a node, a front end and an operator. `node.json` comes last, so a setup that
/// was cut short begins again.
record SetupFolder(Machine machine, SetupNetwork network, SetupEncryption encryption) {

    /// Marks, in a front end's folder, that it is meant to share its machine with a node.
    static final String BESIDE_NODE = "beside-node";

    private static final String FIRST_NODE = "n1";

    /// Before anything is asked.
    ///
    /// @throws IOException if the folder cannot be written, or holds something else
    void requireUsable() throws IOException {
        if (Files.isDirectory(machine.dir()) && Files.isReadable(machine.dir())) {
            List<String> names = LocalFiles.entries(machine.dir()).stream()
                    .map(path -> path.getFileName().toString())
                    .filter(name -> !name.matches("\\..*|lost\\+found|" + Supervisor.FOLDER))
                    .toList();
            if (!names.isEmpty()
                    && (!names.contains(Machine.SETUP_BEGUN)
                            || Files.exists(machine.nodeFolder().resolve("raft")))) {
                throw new IOException(machine.dir() + " is not empty: choose another --dir, or empty it");
            }
        }
        try {
            OwnFolder.make(machine.dir());
            if (!Files.isWritable(machine.dir())) {
                throw new AccessDeniedException(machine.dir().toString());
            }
        } catch (AccessDeniedException e) {
            throw new IOException("this account may not write " + machine.dir() + ": use sudo, or another --dir", e);
        }
    }

    /// A cluster of this machine alone.
    FirstPlan plan(Admitting.NodeClaims node, String cluster, String server, String domain) throws IOException {
        return new NewMachine(machine, node).plan(cluster, FIRST_NODE, List.of(server), List.of(domain));
    }

    /// For the first machine of a cluster.
    ///
    /// @param restore whether it starts with a restore pending
    void create(Admitting.NodeClaims node, FirstPlan plan, boolean restore) throws IOException {
        String domain = plan.domains().getFirst();
        Companions companions = new Companions(FIRST_NODE);
        begin();
        Machine.NodeFile file = new NewMachine(machine, node).create(plan, companions.operatorPeer());
        if (restore) {
            machine.write(new Machine.Forming(plan, System.currentTimeMillis(), true));
        }
        if (network.frontEnd()) {
            String host = network.hostName().orElse(Companions.hostName(domain));
            NewMachine.certify(
                    Authority.open(machine.authority()),
                    companions.frontEndPeer(),
                    List.of(host),
                    machine.frontEndFolder());
            frontEnd(file, host, domain);
        }
        machine.write(file);
    }

    /// For a further one.
    void join(JoinToken token) throws IOException {
        join(Optional.of(new InetSocketAddress(token.host(), token.port())), target -> target.join(token));
    }

    /// For a further one that is invited. The inviting machine may not be in DNS yet.
    void join(SecretOptions secret, Consumer<String> say) throws IOException {
        join(
                secret.doors().stream().filter(door -> !door.isUnresolved()).findFirst(),
                target -> secret.joinNode(target, say));
    }

    private interface Way {
        NewMachine.Joined join(NewMachine target) throws IOException;
    }

    private void join(Optional<InetSocketAddress> cluster, Way way) throws IOException {
        NewKeys operator = new NewKeys();
        NewKeys frontEnd = new NewKeys();
        Map<String, NewKeys.Request> keys = new TreeMap<>(Map.of(Outsider.OPERATOR, operator.request()));
        if (network.frontEnd()) {
            keys.put(Outsider.FRONT_END, frontEnd.request());
        }
        Admitting.NodeClaims node = network.checked(cluster)
                .with(new Companions.Wanted(keys, network.hostName().orElse("")));
        begin();
        NewMachine.Joined joined = way.join(new NewMachine(machine, node));
        Companions companions = new Companions(joined.file().name());
        Map<String, NewKeys.Issued> issued = joined.welcome().companions();
        operator.save(issued.get(companions.operatorPeer()), machine.dir().resolve("operator/tls"));
        machine.know(joined.welcome().nodes());
        machine.know(joined.file().name(), node.address(), node.linkPort());
        NewKeys.Issued forFrontEnd = issued.get(companions.frontEndPeer());
        if (forFrontEnd != null) {
            frontEnd.save(forFrontEnd, machine.frontEndFolder().resolve("tls"));
            frontEnd(joined.file(), forFrontEnd.host(), joined.welcome().domain());
        }
        machine.write(joined.file());
    }

    private void begin() throws IOException {
        AtomicFiles.write(machine.dir().resolve(Machine.SETUP_BEGUN), new byte[0]);
        encryption.create(machine, MachineService.NODE);
        if (network.frontEnd()) {
            encryption.create(machine, MachineService.FRONT_END);
        }
        // An earlier attempt may have been to create a cluster.
        Files.deleteIfExists(machine.nodeFolder().resolve(NodeSetup.FORMING));
        machine.settings(MachineService.FRONT_END).delete();
    }

    private void frontEnd(Machine.NodeFile node, String hostName, String domain) throws IOException {
        AtomicFiles.write(machine.frontEndFolder().resolve(BESIDE_NODE), new byte[0]);
        machine.write(new Machine.FrontEndFile(
                node.cluster(),
                new Companions(node.name()).frontEnd(),
                network.listen(),
                network.clientPorts(),
                hostName,
                HostNames.ascii(domain.isEmpty() ? hostName : domain),
                machine.known()));
    }

    /// @throws IOException if the node's own folder is gone, as when a disk for it alone is lost or not mounted
    void requireNode() throws IOException {
        if (Files.notExists(machine.nodeFolder().resolve("tls"))) {
            throw new IOException("this machine was set up, but " + machine.nodeFolder() + " has lost its content."
                    + " If its disk is not mounted, mount it. If the disk is lost, see"
                    + " docs/accidents.md#a-disk-is-lost");
        }
    }

    /// From now on the services may start.
    void finish() throws IOException {
        FolderOwner.handOver(machine.dir());
        Files.deleteIfExists(machine.dir().resolve(Machine.SETUP_BEGUN));
    }
}
