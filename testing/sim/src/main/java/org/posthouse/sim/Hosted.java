package org.posthouse.sim;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.OpenEpoch;
import org.posthouse.cluster.coordinator.Dependence;
import org.posthouse.cluster.heartbeat.Facts;
import org.posthouse.cluster.node.Coverage;
import org.posthouse.cluster.node.ReplicaView;

/// One virtual server on one node: its replica in this process, if there is one.
final class Hosted {
    /// Why a folder was not taken over, if it was had.
    static final String UNOPENABLE = "what is in it cannot be opened";

    private final Agent agent;
    private final String name;
    private RaftMember member;
    private Store store;
    private boolean failed;
    private SimSharedMail shared;
    private final Coverage coverage = new Coverage();

    Hosted(Agent agent, String name) {
        this.agent = agent;
        this.name = name;
    }

    /// Null without a replica in use.
    RaftMember member() {
        return member;
    }

    Optional<Store> store() {
        return Optional.ofNullable(store);
    }

    /// Remembers a new replica and begins it.
    ///
    /// @return whether the disk took it
    boolean create(int incarnation, Config first, boolean witness) {
        NodeDisk folder = agent.node().disk();
        if (folder.full) {
            return false;
        }
        folder.held.put(name, incarnation);
        folder.discarded.remove(name);
        folder.groups.put(name, new RaftDisk(new Id(agent.node().name, incarnation), first, witness));
        begin(folder.groups.get(name));
        return true;
    }

    private void begin(RaftDisk disk) {
        failed = false;
        store = disk.witness ? null : new Store(agent, name, disk.self);
        member = new RaftMember(agent.node(), name, disk, store == null ? new WitnessLog(agent, name) : store);
        member.begin();
        agent.changed();
    }

    /// Whether there are files of a replica, in service or not.
    boolean isHere() {
        NodeDisk folder = agent.node().disk();
        return folder.held.containsKey(name) && folder.groups.containsKey(name);
    }

    /// Opens what is here from before.
    ///
    /// @return whether it is in service
    boolean reopen() {
        close();
        RaftDisk disk = agent.node().mended(name);
        if (disk != null
                && !mustGo(disk)
                && !agent.node().disk().full
                && !agent.node().disk().discarded.contains(name)) {
            begin(disk);
        }
        return member != null;
    }

    /// Takes a replica with a damaged index out of service, as `ReplicaDamage` does.
    void watchDamage() {
        if (member != null && !failed && mustGo(member.disk)) {
            agent.node().world.tally.add("damaged indexes given up");
            member.fail();
        }
    }

    private boolean mustGo(RaftDisk disk) {
        SimNode node = agent.node();
        return disk.indexDamaged
                && !node.world.makes(Mistake.DAMAGE_ONLY_LOGGED)
                && Dependence.canSpare(agent.image(), agent.heartbeats().facts(node.mono()), name, node.name);
    }

    /// Ends what is here, and deletes it.
    void delete() {
        RaftDisk disk = agent.node().disk().groups.remove(name);
        if (disk != null) {
            agent.node().world.images.deleted(name, disk.self);
        }
        close();
    }

    private void close() {
        if (member != null) {
            member.close();
        }
        member = null;
        store = null;
    }

    /// The replica has gone out of service.
    void fail() {
        failed = true;
        agent.changed();
    }

    /// Null unless this node has the folder of one in shared mode.
    SimSharedMail shared() {
        return shared;
    }

    /// Takes over the folder of one in shared mode and opens what is there.
    ///
    /// @param permitted whether it is still this node's to take
    /// @param done told nothing if that succeeded, else why it did not
    void takeOver(boolean first, BooleanSupplier permitted, Consumer<Optional<String>> done) {
        if (shared != null) {
            done.accept(Optional.empty());
            return;
        }
        SimSharedMail[] mail = new SimSharedMail[1];
        SharedHolder holder = new SharedHolder(
                agent.node().world.folders.disk(name), agent.node(), first, permitted, _ -> mail[0].fail());
        mail[0] = new SimSharedMail(agent, name, holder);
        holder.take(not -> {
            if (not.isPresent()) {
                done.accept(not);
                return;
            }
            shared = mail[0];
            shared.begin(begun -> {
                if (begun) {
                    agent.changed();
                    done.accept(Optional.empty());
                } else {
                    boolean reached = holder.valid();
                    release(() -> done.accept(Optional.of(reached ? UNOPENABLE : "it is not mounted")));
                }
            });
        });
    }

    /// Lets go of it.
    void release(Runnable done) {
        if (shared == null) {
            done.run();
            return;
        }
        shared.release(() -> {
            shared = null;
            done.run();
        });
    }

    Optional<OpenEpoch> latch() {
        if (shared != null) {
            return shared.latch();
        }
        return store == null || failed ? Optional.empty() : store.latch();
    }

    Optional<ReplicaView> view() {
        if (shared != null) {
            return Optional.of(shared.view());
        }
        if (member == null) {
            return Optional.ofNullable(agent.node().disk().held.get(name)).map(ReplicaView::unopened);
        }
        return Optional.of(member.view(failed, latch(), store == null ? 0 : store.openVersion()));
    }

    /// On a witness: lets go of what the full replicas have in their snapshots.
    void cover(ClusterImage image, SortedMap<String, Facts.Heartbeat> peers) {
        if (member != null && member.disk.witness && !failed) {
            Coverage.Upto upto = coverage.upto(image, name, peers);
            member.letGo((int) upto.byAll(), (int) upto.byOne());
        }
    }
}
