package org.posthouse.replication.host;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.posthouse.replication.GroupName;
import org.posthouse.replication.RaftLimits;
import org.posthouse.replication.ReplicatedLog;
import org.posthouse.replication.ReplicationException;
import org.posthouse.replication.ReplicationException.Kind;
import org.posthouse.replication.health.GroupProgress;
import org.posthouse.replication.health.RunQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Proposals and reads of one running group, handed to Ratis' server in this process on the caller's own thread;
/// where the leader has an heir, in batches ([GroupCommit]).
///
/// How an answer is told from a refusal: [Proposal#appended] is set under the log's lock as the entry gets its place.
/// Whatever goes wrong before leaves no entry anywhere; whatever goes wrong after is of unknown outcome, though Ratis
/// has the same exception for both.
final class Proposer {
    private static final Logger LOG = LoggerFactory.getLogger(Proposer.class);

    /// In place of an index: nothing is appended during a hand-over.
    private static final long HELD = -2;

    /// How soon a proposal that met a leadership transfer is tried again, and for how long.
    private static final long RETRY_MILLIS = 5;
    private static final long RETRY_MILLIS_MAX = 3_000;

    private static final long HOLD_LOOK_NANOS = 500_000;

    private final GroupName group;
    private final RaftGroupMemberId member;
    private final RaftServer.Division division;
    private final RaftClientAsynchronousProtocol ratis;
    private final DivisionInfo info;
    private final RaftLimits limits;
    private final GroupProgress progress;
    private final ScheduledExecutorService timer;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final AtomicLong waiting = new AtomicLong();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicLong underWay = new AtomicLong();
    private final Map<Proposal, CompletableFuture<RaftClientReply>> unanswered = new ConcurrentHashMap<>();
    private final Senders senders;
    private final GroupCommit batches;
    private final CommitRecords records;
    private volatile boolean held;

    Proposer(
            GroupName group,
            RaftServer.Division division,
            Senders senders,
            RaftLimits limits,
            GroupProgress progress,
            ScheduledExecutorService timer) {
        this.group = group;
        this.member = division.getMemberId();
        // The server's own class; its public entrance would pass every request through another thread.
        this.ratis = (RaftClientAsynchronousProtocol) division;
        this.info = division.getInfo();
        this.limits = limits;
        this.progress = progress;
        this.timer = timer;
        this.division = division;
        this.senders = senders;
        this.batches = new GroupCommit(this::submit, RunQueue::crowded, GroupCommit.GATHER_MAX);
        this.records = new CommitRecords(timer, this::record);
    }

    CompletableFuture<byte[]> propose(byte[] entry) {
        if (entry.length > ReplicatedLog.ENTRY_BYTES_MAX) {
            return CompletableFuture.failedFuture(new ReplicationException(
                    Kind.REFUSED,
                    "an entry of " + entry.length + " bytes is above the limit of " + ReplicatedLog.ENTRY_BYTES_MAX));
        }
        Proposal proposal = new Proposal(entry);
        long count = waiting.incrementAndGet();
        long bytes = waitingBytes.addAndGet(entry.length);
        if (count > limits.waitingEntries() || (bytes > limits.waitingBytes() && count > 1)) {
            fail(
                    proposal,
                    Kind.OVERLOADED,
                    (count - 1) + " entries of " + (bytes - entry.length) + " bytes are waiting already",
                    null);
            return proposal.answer;
        }
        if (senders.heir(division) == null) {
            submit(proposal);
        } else {
            batches.add(proposal);
        }
        return proposal.answer;
    }

    /// On the thread that applies. A configuration gets its commit record at once: [RaftMeta] may need it. An
    /// entry's is ordered before it is applied: if that hangs, no batch follows, and only the record tests the
    /// disk.
    void applied(boolean configuration) {
        if (info.isLeader() && configuration) {
            record();
        } else if (info.isLeader()) {
            records.later();
        }
    }

    /// Appends a commit record as Ratis does it: under the server's monitor, which a change of role needs too.
    private void record() {
        if (append(log -> log.appendMetadata(info.getCurrentTerm(), log.getLastCommittedIndex())) == HELD) {
            records.later();
        }
    }

    /// Appends a commit record even if it says nothing new, and returns its index; negative if that is not possible.
    long mark() {
        return append(log -> {
            long index = log.getNextIndex();
            var _ = log.appendEntry(
                    LogProtoUtils.toLogEntryProto(log.getLastCommittedIndex(), info.getCurrentTerm(), index));
            return index;
        });
    }

    private long append(ToLongFunction<RaftLog> record) {
        underWay.incrementAndGet();
        try {
            if (held) {
                return HELD;
            }
            synchronized (division) {
                if (info.isLeader() && info.isAlive()) {
                    long index = record.applyAsLong(division.getRaftLog());
                    progress.appended(index);
                    senders.appended();
                    return index;
                }
            }
        } catch (IllegalStateException e) {
            LOG.debug("{}: the log was closed before a commit record", group, e);
        } catch (RuntimeException e) { // a batch may be waiting behind it
            LOG.error("{}: a commit record could not be appended; please report this", group, e);
        } finally {
            underWay.decrementAndGet();
        }
        return RaftLog.INVALID_LOG_INDEX;
    }

    private RaftClientRequest request(Message message, RaftClientRequest.Type type) {
        return RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(member.getPeerId())
                .setGroupId(member.getGroupId())
                .setCallId(calls.incrementAndGet())
                .setMessage(message)
                .setType(type)
                .build();
    }

    /// Keeps proposals back from now on, and waits until those under way are answered: an entry that gets its place in
    /// the log just as another member is told to take over makes that one's log too short to be elected.
    ///
    /// @param atMost goes on after so long in any case
    void hold(Duration atMost) {
        held = true;
        long end = System.nanoTime() + atMost.toNanos();
        while (underWay.get() > 0 && System.nanoTime() < end) {
            LockSupport.parkNanos(HOLD_LOOK_NANOS);
        }
    }

    /// Proposals that were kept back are tried again soon.
    void resume() {
        held = false;
    }

    private void submit(List<Proposal> batch) {
        senders.together(() -> {
            records.beforeBatch(System.nanoTime());
            batch.forEach(this::submit);
        });
    }

    private void submit(Proposal proposal) {
        // Counted first: either the one who holds sees it, or it sees that it is held.
        underWay.incrementAndGet();
        if (held) {
            underWay.decrementAndGet();
            retry(proposal, null);
            return;
        }
        CompletableFuture<RaftClientReply> reply = new CompletableFuture<>();
        unanswered.put(proposal, reply);
        progress.beginAppend();
        try {
            var _ = ratis.submitClientRequestAsync(request(proposal, RaftClientRequest.writeRequestType()))
                    .whenComplete((done, e) -> {
                        boolean _ = e == null ? reply.complete(done) : reply.completeExceptionally(e);
                    });
        } catch (IOException | RuntimeException | Error e) { // the next batch waits for its answer
            reply.completeExceptionally(e);
        } finally {
            progress.appending.decrementAndGet();
            progress.appended(proposal.index());
        }
        var _ = reply.whenComplete((done, e) -> {
            unanswered.remove(proposal);
            underWay.decrementAndGet();
            if (e != null) {
                failed(proposal, e instanceof CompletionException && e.getCause() != null ? e.getCause() : e);
            } else if (done.getException() != null) {
                failed(proposal, done.getException());
            } else if (done.getMessage() instanceof Proposal.Skipped(Throwable cause)) {
                failed(proposal, cause);
            } else {
                release(proposal);
                proposal.answer.complete(done.getMessage() instanceof Proposal.Answer(byte[] bytes) ? bytes : null);
            }
        });
    }

    /// Leadership has ended, and Ratis has refused what was under way. It forgets an entry that it applies at that very
    /// moment, and every later batch would wait for that one for ever.
    void leadershipEnded() {
        senders.lease().leadershipEnded();
        unanswered.forEach((proposal, reply) -> {
            if (proposal.appended) {
                reply.completeExceptionally(new IOException(group + ": this process is no longer the leader"));
            }
        });
    }

    private void release(Proposal proposal) {
        waiting.decrementAndGet();
        waitingBytes.addAndGet(-proposal.entry.length);
    }

    private void fail(Proposal proposal, Kind kind, String why, Throwable cause) {
        release(proposal);
        proposal.answer.completeExceptionally(new ReplicationException(kind, group + ": " + why, cause));
    }

    private void failed(Proposal proposal, Throwable cause) {
        if (proposal.appended) {
            fail(proposal, Kind.UNKNOWN, "leadership was lost, or the log failed, with the entry in flight", cause);
            return;
        }
        switch (cause) {
            case LeaderSteppingDownException _ -> retry(proposal, cause);
            case NotLeaderException _ -> fail(proposal, Kind.NOT_LEADER, "this process is not the leader", cause);
            case LeaderNotReadyException _ ->
                fail(proposal, Kind.NOT_LEADER, "this process has only just been elected", cause);
            case ResourceUnavailableException _ ->
                fail(proposal, Kind.OVERLOADED, "too many entries are waiting already", cause);
            case StateMachineException _ -> fail(proposal, Kind.REFUSED, "the log rejected the entry", cause);
            default -> fail(proposal, Kind.UNAVAILABLE, "the group is not running: " + cause.getMessage(), cause);
        }
    }

    /// A leader that hands over takes no entry until it has either done so or failed to; then the answer is clear.
    private void retry(Proposal proposal, Throwable cause) {
        long waited = (System.nanoTime() - proposal.proposedAt) / 1_000_000;
        if (waited > RETRY_MILLIS_MAX) {
            fail(proposal, Kind.NOT_LEADER, "leadership is being handed over", cause);
            return;
        }
        var _ = timer.schedule(() -> submit(proposal), RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }

    CompletableFuture<Void> confirmLeadership() {
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        // On a follower Ratis would ask the leader and report success, so leadership is looked at before and after:
        // the same term at both ends means that it was this process that answered.
        long asked = System.nanoTime();
        long term = info.getCurrentTerm();
        if (!info.isLeader()) {
            confirmed.completeExceptionally(notLeader(null));
            return confirmed;
        }
        CompletableFuture<RaftClientReply> reply;
        try {
            reply = ratis.submitClientRequestAsync(
                    request(Message.EMPTY, RaftClientRequest.readRequestType(false, false, true)));
        } catch (IOException | RuntimeException e) {
            confirmed.completeExceptionally(
                    new ReplicationException(Kind.UNAVAILABLE, group + ": not running: " + e.getMessage(), e));
            return confirmed;
        }
        BiConsumer<RaftClientReply, Throwable> answer = (done, e) -> {
            if (!info.isLeader() || info.getCurrentTerm() != term) {
                confirmed.completeExceptionally(notLeader(e));
            } else if (e != null || !done.isSuccess()) {
                Throwable cause = e != null ? e : done.getException();
                confirmed.completeExceptionally(new ReplicationException(
                        Kind.UNKNOWN, group + ": leadership could not be confirmed: " + cause.getMessage(), cause));
            } else if (senders.lease().covers(division, asked, limits.lease())) {
                confirmed.complete(null);
            } else {
                confirmByHeartbeats(asked, term, confirmed);
            }
        };
        // Without a lease the answer comes while Ratis walks through all questions, which breaks off if whoever waits
        // for it asks the next one there: the other questions and an acknowledgement of entries are lost.
        var _ = reply.isDone()
                ? reply.whenComplete(answer)
                : reply.whenCompleteAsync(answer, Thread::startVirtualThread);
        return confirmed;
    }

    /// Ratis has answered from an old confirmation, so the followers are asked again ([ReadLease]).
    private void confirmByHeartbeats(long asked, long term, CompletableFuture<Void> confirmed) {
        BiConsumer<Void, Throwable> answer = (_, e) -> {
            if (!info.isLeader() || info.getCurrentTerm() != term) {
                confirmed.completeExceptionally(notLeader(e));
            } else if (e != null) {
                confirmed.completeExceptionally(new ReplicationException(
                        Kind.UNKNOWN, group + ": leadership could not be confirmed: no majority answered", e));
            } else {
                confirmed.complete(null);
            }
        };
        var _ = senders.lease()
                .whenCovered(division, asked, limits.lease())
                .orTimeout(LeaseRenewal.ANSWER_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .whenCompleteAsync(answer, Thread::startVirtualThread);
        senders.heartbeat();
    }

    private ReplicationException notLeader(Throwable cause) {
        return new ReplicationException(Kind.NOT_LEADER, group + ": this process is not the leader", cause);
    }
}
