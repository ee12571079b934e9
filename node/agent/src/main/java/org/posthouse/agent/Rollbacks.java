package org.posthouse.agent;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Links;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.replication.GroupMember;

/// Wires what a node does about rolled-back disks and clones (docs/design/rollbacks.md): [RollbackWatch] and [Forks]
/// find the replicas that cannot be trusted, and [OutvotedMail] saves the mail that only those have.
final class Rollbacks implements AutoCloseable {
    private final NodeMemory remembered;
    private final Ancestries ancestries;
    private final SalvageHomes homes;
    private final OutvotedMail outvoted;
    private final Forks forks;
    private final RollbackWatch watch;

    /// The suppliers are first called after [#start].
    Rollbacks(
            NodeSettings settings,
            NodeMemory remembered,
            Links links,
            StoreMemory memory,
            Supplier<ClusterMember> cluster,
            Supplier<HostedServers> servers)
            throws IOException {
        this.remembered = remembered;
        ancestries = new Ancestries(settings.clusterId().toString(), links, name -> servers.get()
                .known(name)
                .flatMap(HostedServer::group));
        homes = new SalvageHomes(
                cluster, ancestries, name -> servers.get().known(name).flatMap(HostedServer::owned));
        outvoted = new OutvotedMail(settings, memory, homes);
        forks = new Forks(ancestries, outvoted, remembered, () -> cluster.get().image());
        watch = new RollbackWatch(settings, remembered, links, () -> members(cluster.get(), servers.get()));
        links.listen(watch);
    }

    private static List<GroupMember> members(ClusterMember cluster, HostedServers servers) {
        return Stream.concat(
                        cluster.member().stream(), servers.all().stream().flatMap(server -> server.member().stream()))
                .toList();
    }

    void register(LinkServices services) {
        watch.offer().register(services);
        ancestries.offer().register(services);
        homes.offer().register(services);
    }

    void start() {
        watch.start();
        outvoted.start();
    }

    RollbackWatch watch() {
        return watch;
    }

    Forks forks() {
        return forks;
    }

    OutvotedMail outvoted() {
        return outvoted;
    }

    /// Never waits for the disk.
    RollbackReport report() {
        return new RollbackReport(remembered.rolledBack(), watch.clones(), outvoted.report(), outvoted.unappliedLogs());
    }

    @Override
    public void close() {
        watch.close();
        outvoted.close();
    }
}
