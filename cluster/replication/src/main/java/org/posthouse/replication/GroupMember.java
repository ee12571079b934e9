package org.posthouse.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// This process' membership in one Raft group. Calls return at once unless they say otherwise; futures complete
/// exceptionally with a [ReplicationException].
public interface GroupMember extends ReplicatedLog {

    /// The group.
    GroupName group();

    /// Who this process is in it.
    MemberId self();

    /// A reading of where the group stands, as far as this member knows.
    View view();

    /// Hands leadership to another voter, which must have at least this leader's priority. Completes when that
    /// one leads; after the deadline exceptionally, this member leading on.
    CompletableFuture<Void> transfer(MemberId to, Duration deadline);

    /// Gives leadership up without naming a successor.
    CompletableFuture<Void> stepDown();

    /// The process of this member has ended, as this process knows for certain: if it led, and no other voter comes
    /// before this one as its successor (higher priority, else the smaller name), this one stands for election at
    /// once. The others' election timeouts run on, should it not be elected. Returns at once.
    void ended(MemberId other);

    /// Replaces the configuration `expected` by `members` in one change (joint consensus; compare and set). On
    /// the leader only. A new member must have been joined on its own process first. Success says nothing of
    /// how far a new member has caught up: look at its [Follower] and at the member itself.
    CompletableFuture<Void> change(List<Member> expected, List<Member> members);

    /// Takes a snapshot now and purges the log behind it.
    CompletableFuture<Position> snapshot();

    /// Returns the steps that take old entries out of this member's files.
    ///
    /// @throws IOException if its server does not run
    LogWipe wipe() throws IOException;

    /// To a witness: which snapshots full replicas have, and so up to where its log may go. Does nothing on others.
    ///
    /// @param byAll up to this entry all full replicas have one
    /// @param byOne up to this entry one has that lives
    void covered(long byAll, long byOne);

    /// Sets how much log is kept for absent members. None is until this is called.
    ///
    /// @param reserveBytes free disk space that such log must leave
    void keepLog(long bytes, long reserveBytes);

    /// Empty unless this member is catching up on much.
    Optional<CatchUp> catchUp();

    /// Whether this member leads, or has applied what was committed a moment ago. False on a witness.
    boolean upToDate();

    /// Takes this member out of service, and tells the listener. Blocks until it is closed.
    ///
    /// @param cause may be null
    void fail(String reason, Throwable cause);

    /// Where a group stands, seen from one member.
    ///
    /// @param leader the leader as known here
    /// @param leading whether this member is the leader and ready: it has applied its own term's first entry
    /// @param term current term
    /// @param members the configuration in force, in order of id: the newest in the log, committed or not
    /// @param settled whether that configuration is committed, and not on the way to another; on the leader, also
    ///     that whom it gives a vote has heard of it, or is not waited for any more
    /// @param committed index known committed
    /// @param applied position applied by the replica here
    /// @param snapshotIndex index of the newest snapshot here, -1 for none; of a witness, of its mark: what is not
    ///     behind it may be gone
    /// @param logStartIndex first index still in the log here
    /// @param failure why this member is out of service (a damaged log, a failed disk), if it is
    record View(
            Optional<MemberId> leader,
            boolean leading,
            long term,
            List<Member> members,
            boolean settled,
            long committed,
            Position applied,
            long snapshotIndex,
            long logStartIndex,

            Optional<String> failure) {

        /// Of a member whose server does not run.
        public static View stopped(Position applied, long snapshotIndex, String why) {
            return new View(
                    Optional.empty(), false, 0, List.of(), false, -1, applied, snapshotIndex, -1, Optional.of(why));
        }
    }

    /// What a leader knows of another member.
    ///
    /// @param matchIndex highest index known to be on its stable storage, -1 for none
    /// @param lastHeardMillis time since its last answer
    record Follower(MemberId id, long matchIndex, long lastHeardMillis) {}
}
