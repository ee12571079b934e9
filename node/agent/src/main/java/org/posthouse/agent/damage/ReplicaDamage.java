package org.posthouse.agent.damage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.posthouse.cluster.node.DutyMachine;
import org.posthouse.mailstore.StorageGroup;
import org.posthouse.mailstore.StoreSettings;
import org.posthouse.mailstore.copy.StoreCheckpoint;
import org.posthouse.mailstore.index.Index;
import org.posthouse.mailstore.index.IndexDamage;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.replication.DamagedReplicaException;
import org.posthouse.replication.GroupMember;
import org.posthouse.replication.GroupName;
import org.posthouse.replication.Member;
import org.posthouse.replication.Recovery;
import org.posthouse.replication.ReplicationHost;
import org.posthouse.replication.snapshot.SnapshotCheck;
import org.posthouse.wire.damage.DamageLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Damage to the log or the index of this node's replica of one virtual server. It reports it, takes the replica out of
/// service, and rebuilds the index from snapshot and log where those are whole. The duty machine then reopens the
/// replica once, or has it refilled.
public final class ReplicaDamage {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaDamage.class);
    private static final String REFILL = "The replica is refilled once a majority of the others is up. Without them,";
    private static final String RESCUE =
            REFILL + " stop the node and run 'posthouse node rescue', or restore a backup.";
    private static final String UNREADABLE = "Some of the mail cannot be read on this node. " + RESCUE;

    private final GroupName group;
    private final Path node;
    private final Path store;
    private final Recovery log;
    private final StoreMemory memory;
    private final StoreSettings settings;
    private final AtomicReference<Path> reported = new AtomicReference<>();
    private volatile boolean canSpare;
    private volatile long reopenedMillis = Long.MIN_VALUE / 2;

    // Of the thread that watches: the members for which each was done.
    private GroupMember stopped;
    private GroupMember examined;

    /// @param node the node's folder
    public ReplicaDamage(String name, Path node, UUID cluster, StoreMemory memory, StoreSettings settings) {
        this.group = new GroupName(name);
        this.node = node;
        this.store = node.resolve("store").resolve(name);
        this.log = new Recovery(node.resolve("raft"), cluster);
        this.memory = memory;
        this.settings = settings;
    }

    /// The [Damage#item] of a damaged log whose store `group recover` can go on from.
    public static String logItem(String group) {
        return "raft/" + group + "/log";
    }

    /// Takes a replica with a damaged index out of service if the others can do without it, or if it can be rebuilt.
    /// Otherwise it serves what it can read. Returns at once.
    ///
    /// @return whether it is going out of service
    public boolean watch(GroupMember member, StorageGroup replica, BooleanSupplier othersSuffice, long nowMillis) {
        Index index = replica.index();
        if (index == null || !index.damage().found() || member.equals(stopped)) {
            return false;
        }
        report(store.resolve("index"), UNREADABLE);
        canSpare = othersSuffice.getAsBoolean();
        if (canSpare) {
            stopped = member;
            stopIf(member, () -> true);
        } else if (!member.equals(examined) && nowMillis - reopenedMillis > DutyMachine.REOPEN_AGAIN_MILLIS) {
            examined = member;
            stopIf(member, this::canRebuild);
        }
        return canSpare;
    }

    private void stopIf(GroupMember member, BooleanSupplier condition) {
        Thread.ofPlatform().daemon().name("damaged-" + group).start(() -> {
            if (condition.getAsBoolean()) {
                member.fail("its index is damaged", null);
            }
        });
    }

    private boolean canRebuild() {
        try {
            Optional<Path> snapshot = log.look(group, (_, _) -> {}).snapshot().map(Recovery.Snapshot::folder);
            if (snapshot.isPresent()) {
                SnapshotCheck.verify(snapshot.get(), file -> file.startsWith("segments/"));
                IndexDamage.verifyTables(snapshot.get().resolve("index"));
            }
            return true;
        } catch (IOException e) {
            LOG.warn("{}: cannot rebuild the index from the snapshot and the log: {}", group, e.getMessage());
            return false;
        }
    }

    /// Notes that the replica has used up its one try to reopen.
    public void reopening(long nowMillis) {
        reopenedMillis = nowMillis;
    }

    /// Empties the closed store if its index is damaged and can be rebuilt.
    ///
    /// @return whether the replica may be opened
    public boolean prepare() throws IOException {
        Path index = store.resolve("index");
        if (!new IndexDamage(index).found()) {
            return true;
        }
        report(index, UNREADABLE);
        if (!canRebuild()) {
            return !canSpare;
        }
        StoreCheckpoint.clear(store);
        replaced("It is rebuilt from the snapshot and the log.");
        return true;
    }

    /// Reports a replica that cannot be opened.
    ///
    /// @param shownName of the virtual server, as operators know it
    public void unopened(DamagedReplicaException cause, String shownName, boolean witness) {
        String found = "Found: " + cause.getMessage() + ". ";
        try {
            Optional<LogGap> gap = witness ? Optional.empty() : gap();
            if (gap.isPresent()) {
                report(
                        node.resolve(logItem(group.value())),
                        found + REFILL + " 'posthouse group recover " + shownName + "' goes on from this store. "
                                + gap.get().loss());
                return;
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("{}: cannot go on from the store either: {}", group, e.toString());
        }
        report(store, found + RESCUE);
    }

    private Optional<LogGap> gap() throws IOException {
        return LogGap.find(log, store, memory, settings);
    }

    /// Makes the closed replica the only member of its group, without what a damaged log has lost.
    public void recover(ReplicationHost host, Member self, long nowMillis) throws IOException {
        Optional<LogGap> gap = gap();
        host.recover(group, self, LogGap.recoveryEntries(gap, nowMillis, settings.random()));
        givenUp();
        gap.ifPresent(lost -> DamageLog.lost(node.resolve(logItem(group.value())), lost.loss()));
    }

    private void report(Path item, String detail) {
        Optional.ofNullable(reported.getAndSet(item))
                .filter(before -> !before.equals(item))
                .ifPresent(DamageLog::gone);
        DamageLog.damaged(item, detail);
    }

    /// The replica's content is being replaced, without a loss.
    public void replaced(String how) {
        Optional.ofNullable(reported.get()).ifPresent(item -> DamageLog.rebuilt(item, how));
        givenUp();
    }

    /// The replica's files no longer count.
    public void givenUp() {
        canSpare = false;
        Optional.ofNullable(reported.getAndSet(null)).ifPresent(DamageLog::gone);
        DamageLog.gone(store);
    }
}
