package org.posthouse.mailsim.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.posthouse.mailsim.jvm.SeededScheduler;
import org.posthouse.mailsim.jvm.SimProcess;
import org.posthouse.replication.CatchUp;
import org.posthouse.replication.Durable;
import org.posthouse.replication.GroupListener;
import org.posthouse.replication.GroupMember;
import org.posthouse.replication.GroupName;
import org.posthouse.replication.LogWipe;
import org.posthouse.replication.Manifest;
import org.posthouse.replication.Member;
import org.posthouse.replication.MemberId;
import org.posthouse.replication.Position;
import org.posthouse.replication.ReplicatedState;
import org.posthouse.replication.ReplicationException;
import org.posthouse.replication.ReplicationException.Kind;
import org.posthouse.replication.damage.Recovery;

/// An open replica. A thread of its node applies the entries that it has received, and tells the listener.
public final class SeededMember implements GroupMember {
    private final SeededGroup group;
    private final StoredLog disk;
    private final Path folder;
    private final ReplicatedState state;
    private final GroupListener listener;
    private final SimProcess process = SeededScheduler.current().process();
    private final Semaphore work = new Semaphore(0);
    private final Deque<SimProcess.Body> chores = new ArrayDeque<>();
    private final List<CompletableFuture<?>> unanswered = new ArrayList<>();
    private final Map<Integer, CompletableFuture<byte[]>> replies = new HashMap<>();
    private final Thread applier;
    private List<Member> toldMembers = List.of();
    private long readyTerm; // 0 unless the listener was told that this member leads
    private long heardNanos;
    private boolean closed;

    SeededMember(SeededGroup group, StoredLog disk, Path folder, ReplicatedState state, GroupListener listener)
            throws IOException {
        this.group = group;
        this.disk = disk;
        this.folder = Files.createDirectories(folder);
        this.state = state;
        this.listener = listener;
        Position live = state.open();
        if (disk.snapshot.isPresent()) {
            // The seed decides whether the live state has survived.
            Recovery.Snapshot snapshot = disk.snapshot.get();
            if (live.compareTo(snapshot.position()) < 0
                    || SeededScheduler.current().random().nextBoolean()) {
                state.restore(snapshot.folder(), snapshot.position());
            }
        }
        disk.member = this;
        applier = process.start("apply " + group.name(), this::applyAll);
    }

    private void applyAll() throws Exception {
        while (!closed) {
            int next = (int) state.applied().index() + 1;
            if (!chores.isEmpty()) {
                chores.remove().run();
            } else if (next < disk.length) {
                apply(next);
                LockSupport.parkNanos(1); // Other threads may see the state between two entries.
            } else {
                work.acquire();
            }
        }
        stopLeading();
        state.close();
    }

    private void apply(int index) {
        SeededGroup.Entry entry = group.entry(index);
        Position position = new Position(entry.term(), index);
        byte[] reply = entry.content();
        if (reply.length == 0) {
            state.advance(position);
        } else {
            reply = state.apply(position, ByteBuffer.wrap(entry.content()).asReadOnlyBuffer());
            group.applied(index, reply);
        }
        if (!entry.members().equals(toldMembers)) {
            toldMembers = entry.members();
            listener.membersChanged(toldMembers);
        }
        if (readyTerm == 0 && group.termLedBy(this) == entry.term()) {
            readyTerm = entry.term();
            listener.leaderReady(readyTerm);
        }
        CompletableFuture<byte[]> caller = replies.remove(index);
        if (caller != null) {
            caller.complete(reply);
            unanswered.removeIf(CompletableFuture::isDone);
        }
    }

    private void stopLeading() {
        readyTerm = 0;
        replies.clear();
        listener.notLeader();
        while (!unanswered.isEmpty()) {
            unanswered
                    .removeFirst()
                    .completeExceptionally(
                            new ReplicationException(Kind.UNKNOWN, group.name() + ": leadership was lost"));
        }
    }

    private void later(SimProcess.Body chore) {
        chores.add(chore);
        work.release();
    }

    void deposed() {
        later(this::stopLeading);
    }

    void receive(int length) {
        heardNanos = System.nanoTime();
        if (length > disk.length) {
            disk.length = length;
            work.release();
        }
    }

    void replyAt(int index, CompletableFuture<byte[]> reply) {
        replies.put(index, reply);
    }

    long silentMillis() {
        return (System.nanoTime() - heardNanos) / 1_000_000;
    }

    boolean isOpen() {
        return !closed && process.alive();
    }

    void close() {
        closed = true;
        work.release();
        try {
            applier.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    public ReplicatedState state() {
        return state;
    }

    private boolean leads() {
        return readyTerm != 0 && group.termLedBy(this) == readyTerm;
    }

    private <T> CompletableFuture<T> refuse(Kind kind) {
        return CompletableFuture.failedFuture(
                new ReplicationException(kind, group.name() + " on " + self() + ": " + kind));
    }

    private CompletableFuture<byte[]> submit(byte[] entry, Optional<List<Member>> members) {
        if (!leads()) {
            return refuse(Kind.NOT_LEADER);
        }
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        unanswered.add(reply);
        group.propose(entry, members, reply);
        return reply;
    }

    @Override
    public CompletableFuture<byte[]> propose(byte[] entry) {
        return entry.length > ENTRY_BYTES_MAX ? refuse(Kind.REFUSED) : submit(entry, Optional.empty());
    }

    @Override
    public CompletableFuture<Void> confirmLeadership() {
        return leads() ? CompletableFuture.completedFuture(null) : refuse(Kind.NOT_LEADER);
    }

    @Override
    public CompletableFuture<Void> change(List<Member> expected, List<Member> members) {
        return Set.copyOf(expected).equals(Set.copyOf(group.members()))
                ? submit(new byte[0], Optional.of(members)).thenApply(_ -> null)
                : refuse(Kind.REFUSED);
    }

    @Override
    public CompletableFuture<Void> transfer(MemberId to, Duration deadline) {
        Optional<SeededMember> successor = group.open(to).filter(group::electable);
        if (!leads() || successor.isEmpty()) {
            return refuse(Kind.REFUSED);
        }
        group.elect(successor.get());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> stepDown() {
        if (leads()) {
            group.depose(false);
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Position> snapshot() {
        CompletableFuture<Position> taken = new CompletableFuture<>();
        later(() -> {
            Path into = Files.createTempDirectory(folder, "snapshot");
            state.prepareCheckpoint();
            Files.write(into.resolve(Manifest.NAME), new Manifest(state.applied(), state.checkpoint(into)).encode());
            disk.snapshot = Optional.of(new Recovery.Snapshot(state.applied(), into));
            taken.complete(state.applied());
        });
        return taken;
    }

    /// The group's entries are in memory, so only old snapshots have to go.
    @Override
    public LogWipe wipe() {
        return new LogWipe() {
            @Override
            public Path snapshotFolders() {
                return folder;
            }

            @Override
            public Mark mark() throws IOException {
                if (readyTerm == 0) {
                    throw new IOException("the leader is changing");
                }
                return new Mark(disk.length - 1L, true);
            }

            @Override
            public long endFile(long index) {
                return index - 1;
            }

            @Override
            public void drop(long upto) throws IOException {
                for (Path snapshot : Durable.list(folder)) {
                    if (Files.exists(snapshot.resolve(Manifest.NAME))
                            && !disk.snapshot.map(Recovery.Snapshot::folder).equals(Optional.of(snapshot))) {
                        Durable.deleteTree(snapshot);
                    }
                }
            }
        };
    }

    @Override
    public View view() {
        return new View(
                silentMillis() < 600 ? group.leader() : Optional.empty(),
                readyTerm != 0,
                disk.length == 0 ? 0 : group.entry(disk.length - 1).term(),
                group.membersKnownTo(disk),
                true,
                disk.length - 1L,
                state.applied(),
                disk.snapshot.map(snapshot -> snapshot.position().index()).orElse(-1L),
                0,
                Optional.empty());
    }

    @Override
    public boolean upToDate() {
        return leads() || (silentMillis() < 600 && state.applied().index() + 1 >= disk.length);
    }

    @Override
    public void fail(String reason, Throwable cause) {
        // No simulated fault damages a replica.
        SeededScheduler.current()
                .fail(new IllegalStateException(group.name() + " failed on " + self() + ": " + reason, cause));
    }

    @Override
    public GroupName group() {
        return new GroupName(group.name());
    }

    @Override
    public MemberId self() {
        return disk.self;
    }

    @Override
    public Optional<CatchUp> catchUp() {
        return Optional.empty();
    }

    @Override
    public void ended(MemberId other) {
        // The group sees that at its next tick.
    }

    @Override
    public void covered(long byAll, long byOne) {
        // The log is never purged.
    }

    @Override
    public void keepLog(long bytes, long reserveBytes) {
        // The log is never purged.
    }
}
