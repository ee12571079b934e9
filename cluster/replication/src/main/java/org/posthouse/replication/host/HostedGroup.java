package org.posthouse.replication.host;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.posthouse.replication.CatchUp;
import org.posthouse.replication.DamagedReplicaException;
import org.posthouse.replication.GroupListener;
import org.posthouse.replication.GroupMember;
import org.posthouse.replication.GroupName;
import org.posthouse.replication.HeldLock;
import org.posthouse.replication.LogWipe;
import org.posthouse.replication.Member;
import org.posthouse.replication.MemberId;
import org.posthouse.replication.Position;
import org.posthouse.replication.RaftIds;
import org.posthouse.replication.ReplicatedState;
import org.posthouse.replication.ReplicationException;
import org.posthouse.replication.ReplicationException.Kind;
import org.posthouse.replication.Settings;
import org.posthouse.replication.SnapshotBuilder;
import org.posthouse.replication.damage.GroupScrubber;
import org.posthouse.replication.damage.GroupStartup;
import org.posthouse.replication.damage.StateNotes;
import org.posthouse.replication.folder.GroupFolder;
import org.posthouse.replication.health.DiskCheck;
import org.posthouse.replication.health.GroupProgress;
import org.posthouse.replication.health.RunQueue;
import org.posthouse.replication.health.Stuck;
import org.posthouse.replication.snapshot.LogRetention;
import org.posthouse.replication.snapshot.Snapshots;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One group of this process, from its folder to its Ratis server.
///
/// The Ratis server may be started anew while the group goes on (after a failure of the log, or to take up another
/// role); the replica stays open meanwhile. `lock` is held while the server starts or stops, never while anything is
/// called that waits for the group.
public final class HostedGroup implements GroupMember, GroupMachine.Events {
    private static final Logger LOG = LoggerFactory.getLogger(HostedGroup.class);
    private static final Duration VOTER_ANEW = Duration.ofSeconds(1);
    private static final Duration RETURNED_RECONNECT = Duration.ofMillis(200);

    private final GroupName group;
    private final GroupFolder folder;
    private final GroupFolder.Identity identity;
    private final Settings settings;
    private final SharedRpc rpc;
    private final ScheduledExecutorService timer;
    private final ReplicatedState replica;
    private final GroupListener listener;
    private final GroupProgress progress = new GroupProgress(RunQueue::crowded);
    private final LogWriter logWriter = new LogWriter();
    private final ReentrantLock lock = new ReentrantLock();

    private Snapshots snapshots;
    private Keeper keeper;
    private volatile GroupServer running;
    private volatile String failure;
    private volatile boolean closed;
    /// Run before each flush of the log; tests let it hang.
    public volatile Runnable flushProbe = () -> {};

    private final Pace disk = new Pace(Duration.ofMillis(500), Duration.ofSeconds(30)); // under lock
    private final Stuck stuck = new Stuck();
    final LogRetention retention;

    HostedGroup(
            GroupName group,
            GroupFolder folder,
            GroupFolder.Identity identity,
            Settings settings,
            SharedRpc rpc,
            ScheduledExecutorService timer,
            ReplicatedState replica,
            GroupListener listener) {
        this.group = group;
        this.folder = folder;
        this.identity = identity;
        this.settings = settings;
        this.rpc = rpc;
        this.timer = timer;
        this.replica = replica;
        this.listener = listener;
        this.retention = new LogRetention(settings.limits().snapshots());
    }

    // ---- opening and closing

    /// Starts a member whose folder was just made.
    void startEmpty() throws IOException {
        try (var _ = HeldLock.take(lock)) {
            snapshots = Snapshots.open(
                    group, folder.snapshots(), settings.limits().snapshots().sendHold());
            Position position = replica.open();
            if (position.index() >= 0) {
                throw new IOException(group + ": a new member needs an empty replica, but this one is at " + position);
            }
            start();
        }
    }

    /// Starts a member from its folder.
    ///
    /// @throws DamagedReplicaException if the folder cannot be used
    void startFromFolder() throws IOException {
        try (var _ = HeldLock.take(lock)) {
            snapshots = Snapshots.open(
                    group, folder.snapshots(), settings.limits().snapshots().sendHold());
            opening().first();
            start();
        }
    }

    private GroupStartup opening() {
        return new GroupStartup(
                group, folder, snapshots, replica, settings.snapshots().logs());
    }

    private void start() throws IOException {
        GroupMachine machine = new GroupMachine(group, self(), replica, snapshots, listener, progress, this);
        RaftServer server = GroupServer.build(folder, identity, machine, settings.limits(), rpc);
        if (keeper == null) {
            keeper = replica.keepsState()
                    ? new SnapshotKeeper(group, folder, snapshots, replica, settings, retention)
                    : new WitnessKeeper(group, folder, snapshots, replica, settings.snapshots(), settings.limits());
        }
        try {
            server.start();
            rpc.register(folder.id(), server);
            RaftServer.Division division = server.getDivision(folder.id());
            ApplyPace pace = ApplyPace.of(division, replica);
            RatisPatches.current.serverStarted(division, pace, task -> rpc.finishHere(folder.id(), task));
            keeper.running(server, division);
            SharedRpc.Share share = (SharedRpc.Share) server.getServerRpc();
            Proposer proposer = new Proposer(group, division, share.senders(), settings.limits(), progress, timer);
            machine.onApplied(proposer::applied);
            machine.onNotLeader(proposer::leadershipEnded);
            Membership membership = new Membership(
                    group,
                    self(),
                    server,
                    division,
                    proposer,
                    () -> snapshots.given() || retention.held(),
                    settings.limits());
            Succession succession = new Succession(group, self(), server, division, membership, settings.limits());
            String member = GroupFolder.text(identity, GroupFolder.State.MADE);
            var notes = new StateNotes(folder.current(), member, division, snapshots, replica);
            var scrubber = new GroupScrubber(
                    folder.current(), division.getRaftLog(), snapshots, replica, notes, why -> restart(machine, why));
            running =
                    new GroupServer(server, division, machine, pace, proposer, membership, succession, notes, scrubber);
            share.heard().onShorter(succession::succeedSilent);
        } catch (IOException | RuntimeException e) {
            machine.expectClose();
            rpc.unregister(folder.id(), server);
            server.close();
            throw e instanceof IOException io ? io : new IOException(group + ": Ratis did not start", e);
        }
    }

    private void stopServer() throws IOException {
        GroupServer stopping = running;
        running = null;
        if (stopping != null) {
            stopping.machine().expectClose();
            rpc.unregister(folder.id(), stopping.server());
            stopping.notes().end();
            logWriter.close(stopping.server(), stopping.division());
            stopping.machine().detach();
        }
    }

    /// Closes server and replica. Blocks until done.
    void close() {
        lock.lock();
        try (Snapshots _ = snapshots) {
            if (!closed) {
                closed = true;
                stopServer();
                replica.close();
            }
        } catch (IOException e) {
            LOG.warn("{}: close failed", group, e);
        } finally {
            lock.unlock();
        }
    }

    boolean isClosed() {
        return closed;
    }

    GroupFolder folder() {
        return folder;
    }

    /// What other members are given.
    ///
    /// @throws IOException on a witness, which has no state and gives nothing
    Snapshots snapshotsToGive() throws IOException {
        if (!replica.keepsState()) {
            throw new IOException(self().node() + " is a witness of group " + group + " and has no snapshot");
        }
        return snapshots;
    }

    @Override
    public void fail(String reason, Throwable cause) {
        try (var _ = HeldLock.take(lock)) {
            if (closed) {
                return;
            }
            failure = reason;
            LOG.error("{}: {} is out of service: {}", group, self(), reason, cause);
        }
        close();
        listener.failed(reason, cause);
    }

    /// Stops and starts the Ratis server under the replica.
    private void restart(GroupMachine of, String reason) {
        try (var _ = HeldLock.take(lock)) {
            GroupServer now = running;
            if (closed || now == null || now.machine() != of) {
                return;
            }
            LOG.info("{}: restarting {}: {}", group, self(), reason);
            stopAndStart(reason);
        }
    }

    /// What does not start because its disk takes nothing is not damaged: it is tried again, later each time. Under
    /// `lock`.
    private void stopAndStart(String reason) {
        try {
            stopServer();
            opening().again();
            start();
            failure = null;
        } catch (IOException | RuntimeException e) {
            Optional<String> refusal =
                    e instanceof DamagedReplicaException ? Optional.empty() : DiskCheck.refusal(folder.path());
            if (refusal.isEmpty()) {
                background("fail", () -> fail("restart failed (" + reason + "): " + e.getMessage(), e));
                return;
            }
            failure = "its disk is not writable: " + refusal.get();
            long wait = disk.failed();
            LOG.warn("{}: cannot restart {}, {}; retrying in {} ms", group, self(), failure, wait);
            var _ = timer.schedule(
                    () -> background("start-again", () -> startAgain(reason)), wait, TimeUnit.MILLISECONDS);
        }
    }

    private void startAgain(String reason) {
        try (var _ = HeldLock.take(lock)) {
            if (!closed && failure != null) {
                stopAndStart(reason);
            }
        }
    }

    /// Stops and starts the Ratis server now, as a change of role does.
    void startAnew(String reason) {
        Optional.ofNullable(running).ifPresent(now -> restart(now.machine(), reason));
    }

    private void background(String what, Runnable work) {
        Thread.ofVirtual().name(what + "-" + group).start(work);
    }

    // ---- what the machine reports

    @Override
    public void closedByRatis(GroupMachine machine) {
        background("closed", () -> {
            Optional<Throwable> cause = machine.failure();
            boolean member = machine.division()
                    .map(division -> RaftIds.members(division.getRaftConf()).stream()
                            .anyMatch(named -> named.id().equals(self())))
                    .orElse(true);
            if (cause.isPresent()) {
                fail("the replica or the log failed: " + cause.get(), cause.get());
            } else if (!member) {
                fail("it was removed from the group", null);
            } else {
                fail("Ratis closed it; its log has the reason", null);
            }
        });
    }

    /// The log takes nothing more once a write has failed, even when the disk has room again, so the server is started
    /// anew, later each time. Unless it is the only voter it stops at once: its heartbeats would keep a leader in
    /// office that can take nothing.
    @Override
    public void logFailed(GroupMachine machine, Throwable cause) {
        background("log-failed", () -> {
            long wait = 0;
            lock.lock();
            try {
                GroupServer now = running;
                if (closed || now == null || now.machine() != machine || failure != null) {
                    return;
                }
                failure = "the log cannot be written: " + cause.getMessage();
                wait = disk.failed();
                LOG.error("{}: {}; stepping down and retrying in {} ms", group, failure, wait);
                LOG.debug("Stack trace:", cause);
                if (!now.membership().oneVoter()) {
                    stopServer();
                }
            } catch (IOException e) {
                LOG.warn("{}: did not stop cleanly", group, e);
            } finally {
                lock.unlock();
            }
            var _ = timer.schedule(
                    () -> background("log-retry", () -> startAgain("the log could not be written")),
                    wait,
                    TimeUnit.MILLISECONDS);
        });
    }

    /// A new member listens only until it gets its vote, and one that has just got it becomes a follower with the next
    /// heartbeat: most need not be started anew.
    @Override
    public void roleMismatch(GroupMachine machine, Member.Role meant, boolean fresh) {
        Duration wait = !fresh ? Duration.ZERO : meant == Member.Role.LISTENER ? Membership.LISTENER_ANEW : VOTER_ANEW;
        var _ = timer.schedule(
                () -> {
                    if (machine.mistakenRole().filter(meant::equals).isPresent()) {
                        background("role", () -> restart(machine, "its role in the group has changed"));
                    }
                },
                wait.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletableFuture<TermIndex> snapshotNeeded(GroupMachine machine, MemberId leader, long firstAvailable) {
        return keeper.needed(
                machine,
                leader,
                firstAvailable,
                () -> background("reload", () -> restart(machine, "an installed snapshot was not loaded")));
    }

    @Override
    public void checkpointMade(SnapshotBuilder files, Position position, ReplicatedState.PendingCheckpoint rest) {
        keeper.checkpointMade(files, position, rest);
    }

    @Override
    public void checkpointFailed(Exception e) {
        keeper.failed(e);
    }

    @Override
    public void entrySeen(int bytes) {
        keeper.entrySeen(bytes);
    }

    @Override
    public void beforeFlush() throws IOException {
        logWriter.isHere();
        progress.flushes();
        flushProbe.run();
        logWriter.forceNames(folder.current());
    }

    // ---- looked after by the host

    Optional<GroupServer> server() {
        return Optional.ofNullable(running);
    }

    Optional<StartingMember> starting() {
        return server().map(now -> new StartingMember(now, stuck));
    }

    void tick() {
        Keeper now = keeper;
        if (now != null && !closed) {
            now.tick();
            server().ifPresent(server -> server.notes().tick());
        }
    }

    void tidy() {
        Keeper now = keeper;
        GroupServer leading = running;
        if (now == null || leading == null || closed) {
            return;
        }
        now.tidy();
        leading.scrubber().tick(followers());
        stuck.restartDue(leading.division(), self(), settings.limits().electionMax())
                .ifPresent(how -> restart(leading.machine(), how));
    }

    /// Empty unless this member leads.
    List<Follower> followers() {
        GroupServer now = running;
        return now == null ? List.of() : now.membership().followers();
    }

    /// Empty while this member is out of service.
    public List<Member> members() {
        GroupServer now = running;
        return now == null || closed ? List.of() : now.membership().members();
    }

    void returned(String node) {
        members().stream()
                .map(Member::id)
                .filter(id -> id.node().equals(node))
                .forEach(id -> rpc.calls().reconnect(RaftIds.peer(id), RETURNED_RECONNECT));
    }

    /// For the watchdog. Takes no lock.
    public GroupProgress progress() {
        return progress;
    }

    /// Whether this member hangs, and how. Takes no lock.
    public Optional<String> hangs(long now) {
        GroupServer watched = running;
        return watched == null || closed
                ? Optional.empty()
                : progress.hangs(now, watched.division().getRaftLog().getFlushIndex(), settings.limits());
    }

    /// Whether this member is the leader, ready or not. Takes no lock.
    public boolean leads() {
        GroupServer watched = running;
        return watched != null && watched.division().getInfo().isLeader();
    }

    /// Who follows a leader that is lost; empty while this member is out of service. Takes no lock.
    public Optional<Succession> succession() {
        return closed ? Optional.empty() : Optional.ofNullable(running).map(GroupServer::succession);
    }

    /// Gives leadership up and does not stand for election while it hangs. The only voter stands all the same: nobody
    /// else could.
    public void giveWay() {
        GroupServer now = running;
        if (now == null) {
            return;
        }
        if (!now.membership().oneVoter()) {
            now.membership().standForElection(false);
        }
        var _ = now.membership().stepDown().whenComplete((_, e) -> {
            if (e != null) {
                LOG.warn("{}: failed to step down", group, e);
            }
        });
    }

    /// The end of [#giveWay]. A candidacy that was suppressed leaves Ratis waiting for another to be elected; if there
    /// is none the server is started anew.
    public void standAgain() {
        GroupServer now = running;
        if (now != null) {
            LOG.info("{}: {} is responsive again", group, self());
            now.membership().standForElection(true);
            if (now.division().getInfo().isCandidate()) {
                restart(now.machine(), "it was stalled and started no election");
            }
        }
    }

    // ---- GroupMember

    @Override
    public GroupName group() {
        return group;
    }

    @Override
    public MemberId self() {
        return identity.self();
    }

    private <T> CompletableFuture<T> ifRunning(Function<GroupServer, CompletableFuture<T>> call) {
        GroupServer now = running;
        if (now != null) {
            return call.apply(now);
        }
        String why = failure;
        return CompletableFuture.failedFuture(new ReplicationException(
                Kind.UNAVAILABLE, group + ": " + (why != null ? why : closed ? "closed" : "restarting")));
    }

    @Override
    public CompletableFuture<byte[]> propose(byte[] entry) {
        return ifRunning(now -> now.proposer().propose(entry));
    }

    @Override
    public CompletableFuture<Void> confirmLeadership() {
        return ifRunning(now -> now.proposer().confirmLeadership());
    }

    @Override
    public CompletableFuture<Void> transfer(MemberId to, Duration deadline) {
        return ifRunning(now -> now.membership().transfer(to, deadline));
    }

    @Override
    public CompletableFuture<Void> stepDown() {
        return ifRunning(now -> now.membership().stepDown());
    }

    @Override
    public void ended(MemberId other) {
        GroupServer now = running;
        if (now != null && now.succession().succeeds(other)) {
            now.pace().applyNow();
            background("stand", () -> {
                LOG.info("{}: the process of the leader {} has ended; {} stands for election", group, other, self());
                now.succession().stand(other);
            });
        }
    }

    @Override
    public CompletableFuture<Void> change(List<Member> expected, List<Member> members) {
        return ifRunning(now -> now.membership().change(expected, members));
    }

    @Override
    public CompletableFuture<Position> snapshot() {
        return ifRunning(_ -> keeper.make());
    }

    @Override
    public LogWipe wipe() throws IOException {
        GroupServer now = server().orElseThrow(() -> new IOException("the replica is not running"));
        return new HostedLogWipe(now, folder, snapshots, retention, keeper);
    }

    @Override
    public void covered(long byAll, long byOne) {
        Keeper now = keeper;
        if (now != null) {
            now.covered(byAll, byOne);
        }
    }

    @Override
    public void keepLog(long bytes, long reserveBytes) {
        retention.limit(bytes, reserveBytes);
    }

    @Override
    public Optional<CatchUp> catchUp() {
        return !closed && keeper instanceof SnapshotKeeper full ? full.catchUp() : Optional.empty();
    }

    @Override
    public boolean upToDate() {
        return running != null && keeper instanceof SnapshotKeeper full && full.upToDate();
    }

    @Override
    public View view() {
        GroupServer now = running;
        Optional<String> why = Optional.ofNullable(failure);
        long snapshotIndex = snapshots.newestIndex();
        if (now == null || !now.division().getRaftLog().isOpened()) {
            return View.stopped(replica.applied(), snapshotIndex, why.orElse(closed ? "closed" : "restarting"));
        }
        return now.membership().view(replica.applied(), snapshotIndex, why);
    }

    @Override
    public String toString() {
        return group + "@" + self();
    }
}
