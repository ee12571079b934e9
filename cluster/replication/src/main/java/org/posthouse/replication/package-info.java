/// Hosts Raft groups: the one place that imports Apache Ratis (3.3.0).
///
/// A group's replicated state is a [ReplicatedState] that somebody else writes; this module brings every entry of the
/// group's log to it, in order, once, on every member, and answers whoever proposed the entry. [RatisHost] is the
/// process' side of that for all its groups.
///
/// ## Packages
/// Each uses only those before it: this one (what a state, a log and a member are), `rpc`, `idle`, `health`, `folder`,
/// `snapshot`, `damage`, `host`.
///
/// ## Files to read first
/// 1. [ReplicationHost], [GroupMember], [ReplicatedState]: what the rest of Posthouse sees.
/// 2. [HostedGroup]: one group from its folder to its Ratis server.
/// 3. [GroupMachine]: what happens to an entry, and what Ratis leaves to us.
/// 4. [SharedRpc]: one port for all groups; [LogSender], `rpc`: what goes over it. [Proposer], [GroupCommit]: the way
/// in. [Membership]: who is in.
/// 5. [SnapshotKeeper], [Snapshots], [SnapshotFetch]: snapshots. [GroupStartup], `damage`: damage. [LeaderWatchdog]:
/// a leader that hangs. [Recovery]: one member goes on alone. [WitnessKeeper]: a member without state.
/// 6. [LogRetention], [BacklogWatch], [StateTransfer]: a member that is behind.
///
/// ## On disk
/// ```
/// raft/<group>/member                        who this process is in the group, the members it was formed with
/// raft/<group>/configuration                 our copy of raft-meta.conf, as of the newest snapshot
/// raft/<group>/<uuid>/current/raft-meta      Ratis: term and vote
/// raft/<group>/<uuid>/current/raft-meta.conf Ratis: the last applied configuration
/// raft/<group>/<uuid>/current/log_<a>-<b>    Ratis: closed log files; log_inprogress_<a> is being written
/// raft/<group>/<uuid>/current/last-state     what the files above held a moment ago, with a checksum
/// raft/<group>/<uuid>/current/spare-log      of a lone voter of the cluster group: a second copy of new entries
/// raft/<group>/<uuid>/current/distrusted     why the log must be repaired before this member runs again
/// raft/<group>/snapshots/<index>-<term>/     whole snapshots: the replica's files, and MANIFEST twice
/// raft/<group>/snapshots/incoming/           a transfer under way, resumed after a restart
/// raft/<group>/snapshots/making-<n>/         a checkpoint under way or a recycled one, deleted after the next start
/// raft/<group>/before-recovery/              Ratis' files of the group that this one is the successor of
/// raft/<group>.former/<uuid>/                a log that was replaced, as a source for repairs
/// ```
///
/// ## Promises
/// - An entry that [ReplicatedLog#propose] answered is on stable storage of a majority, and is applied exactly once to
///   each replica, whatever crashes. A refusal other than `UNKNOWN` means that the entry is in no log.
/// - [ReplicatedLog#confirmLeadership] succeeds only if a majority accepted a request that was sent less than one lease
///   before the call, by this process' monotonic clock ([ReadLease]).
/// - A snapshot folder with a final name is whole. The log loses nothing that is not in one, nor what a member that is
///   being sent one will need next.
/// - Damage in one group, or a throw in one replica, never stops another group.
/// - A member that lost its files never votes under its old id: [RatisHost#join] wants the next incarnation, and
///   [RatisHost#reopen] refuses a folder that may have lost an entry, until other members' logs have given it back.
///
/// ## Decisions
/// **A Ratis server for each group, one port for all.** Ratis has one peer id per server, and ours is node +
/// incarnation *per group*: a single damaged group comes back under the next incarnation while the others keep
/// theirs. So each group has a server of its own (a few idle threads), and they share the endpoint, which is the
/// expensive part. The endpoint hands a request to a group only if it is meant for the very member id that the group
/// has here, so that nothing sent to a lost incarnation is ever acknowledged by its successor. It serves members only:
/// Ratis' client and administration requests have no frame.
///
/// **Membership changes one vote at a time** ([ConfigurationSteps] says why); `change` takes the whole target and goes
/// there in steps. If it fails on the way, the configuration is one of the steps: read the view and ask again. The
/// reliable way to replace a replica is to `join` the new one and then name it as a voter in one `change`: Ratis fills
/// it while it has no vote, by log or snapshot, however long that takes, and only then lets it vote. A member can also
/// be added as a listener first and promoted later; the leader then waits until it holds what is committed.
///
/// **A change always ends**: made, or taken back when the new member gets nothing for half a minute
/// ([ChangeProgress]). Ratis waits without end, hands over to nobody meanwhile, and refuses all other changes, so the
/// leader steps down; nothing of the change is in the log then.
///
/// **Never listener and voter in one step.** Ratis 3.3.0 cannot lead while one configuration names a member as
/// both ([ConfigurationSteps]); the group stayed without a leader for good.
///
/// **Roles by restart.** A listener that was a follower before (every joined member was one) has its Ratis server
/// started anew; see [GroupMachine]. The replica stays open. A new member is left five seconds to get its vote first:
/// most do, and need no restart.
///
/// **A witness is a member whose replica keeps no state** ([WitnessReplica]). Its log goes only when its owner says how
/// far ([GroupMember#covered]); a snapshot without files marks where it begins, is given to nobody, and is taken by
/// nobody. While it leads and a follower needs what it does not have, that one asks again until somebody else leads.
/// It is elected only where its log is the longest, and Ratis has it yield to a follower of higher priority that caught
/// up.
///
/// **Two ways to notice a lost leader.** Silence: the one voter that comes next ([Succession]) has heard nothing for
/// 450 ms ([SilenceWatch]), and the others agree that they hear nothing either. Ratis' own followers look only once in
/// a random timeout of 300 to 600 ms and then sleep another, which takes up to 1,200 ms; they come after it. (A
/// thread that was late did not run: then it waits once more, so that a starved machine does not elect for nothing.)
/// Certainty: whoever knows that a process has ended ([GroupMember#ended]) makes its successor stand at once.
///
/// **An election waits for nobody that is not needed.** Followers connect to each other beforehand, so that a
/// connection is there when a vote is asked for: one that is made then took 40 to 400 ms. A leader that is silent is
/// given 100 ms to vote, where Ratis has a candidate of lower priority wait its whole timeout, twice. And who refuses
/// the successor because its own log is longer stands at once itself.
///
/// **A member that is stuck is started anew** ([Stuck]): one was seen that heard no leader any more.
///
/// **Snapshots are all ours.** Ratis only calls on the apply thread; it is told of a snapshot once that is whole, and
/// purges only when told to. Chunked installation is off; a member that needs a snapshot fetches it through
/// [SnapshotSource].
///
/// **Metrics are off** ([NoMetrics]), and Ratis' retry cache is kept for half a second: exactly-once is the state
/// machine's own business.
///
/// ## What we know about Ratis 3.3.0
/// Read in its source or seen in our tests; each of these is handled here unless it says otherwise.
/// - Opening a group whose folder is missing formats a new one, which could vote. Hence [GroupFolder.State].
/// - After a pause of the process of 60 s a server closes all its groups, and after a short one every leader steps
///   down; both set out of reach ([RatisProperties]). A leader still steps down if no majority has answered within
///   the longest election timeout, even if its own pause is the cause; that is not handled.
/// - A server that is told to install a snapshot before its log is open may hear no leader any more; [SharedRpc] lets
///   nobody call it before it has started.
/// - An entry that gets its place in the log just as leadership is handed over makes the target's log too short to be
///   elected, and a third member is: [Proposer#hold] keeps entries back meanwhile.
/// - Its libraries come in one jar, of which pom.xml keeps Protocol Buffers and Guava. A log that closes calls one
///   method of Netty; our own `PlatformDependent` takes its place.
/// - Its own senders need gRPC, or wait for each answer; [LogSender] takes their place.
/// - Each entry goes to each follower by itself, and each commit by a message of its own; [EntrySender] gathers them.
/// - A sender or the applying thread misses a signal that comes just before it waits. They get a [Wakeup].
/// - Each commit is followed by a record of it, and so by a second flush; switched off for [CommitRecords].
/// - A leader that steps down while it applies an entry may never answer for that one; [Proposer] does.
/// - The log's checksum is computed without the processor's instructions for it; [LogChecksum] takes its place.
/// - A log file is lengthened with zeroes before entries are written, whatever is set; [LogInspector] reckons with it.
/// - A change of members whose new one is silent fails only while the leader has nothing else to do; [EntrySender]
///   sees to it that it fails under load too. Until it has, no other change is possible.
/// - A sender that fails is replaced by another, but not for a member that is only being added: nobody sends it
///   anything any more, and under load nobody looks either, so that the change never ended. [EntrySender] goes on by
///   itself.
/// - A member newly added as a *listener* counts as "not caught up" to that leader for ever. If a later change fails,
///   the leader drops such a member's sender; [Membership] then has it give way, and the next leader has them all.
/// - A follower that drops entries of an earlier term, or is sent entries again, may forget the configurations behind
///   them and go by an old one; [EntryReceiver] gives it nothing twice that it holds, and the others once more.
/// - A follower with entries that its leader does not have sends it back one entry a time, and its answers to what was
///   sent meanwhile send it forward again; [EntryReceiver] says at once what both surely have.
/// - A listener that gets its vote may lock itself up for ever; [ListenerTimer] lets it go.
/// - A server that is closed waits up to a second for the thread that writes its log; [LogWriter] ends that thread.
/// - Closing a server that is closing itself does not wait for it; [GroupMachine#detach] does.
/// - Entries are taken in by a chain of futures in which one failure fails all that follow; switched off
///   ([RatisProperties]).
/// - Every member that is being added is first told to install a snapshot, even where the leader has the whole log.
/// - A snapshot that was installed, but not yet loaded when a leader with a longer log takes over, is never loaded (an
///   assertion fails at every request); [SnapshotKeeper] starts the server anew.
/// - Leadership is refused to others, and entries are refused, while a transfer is under way; [Proposer] tries again.
/// - A read without a lease reuses any earlier confirmation of the same commit index, however old, and a refusal renews
///   the lease too. A leader that is adding a member does not step down for lack of a majority until that change
///   fails. [ReadLease] bounds the reads all the same.
/// - A request's `leaderCommit` reaches only as far as its entries; the real one is among its commit infos.
/// - Rejected entries, and the notice to install a snapshot, are resent without a pause; [EntrySender] slows both.
/// - It counts the whole log that it finds as on disk, forced or not; [LogInspector] brings it there first.
/// - On a full disk it leaves empty files in place of this member's vote and configuration; [RaftMeta] makes them
///   again.
/// - Known and not closed: a member gives no vote before it has the configuration that gives it one, and a candidate
///   that knows of a commit counts no vote from an empty log. If the leader is lost for good just then (some
///   milliseconds after a change, or after the group was formed), and that vote is needed, nobody is elected until the
///   leader returns. So such a member never rests ([Senders#mayRest]), and a change is not done before it has heard.
/// - The address of a known peer id is never changed; [PeerLocations] knows where the node is now.
/// - Known and not closed: a voter that was away during a change of members gives no vote to the new member, which it
///   does not know. If the leader is lost before that voter has heard it, nobody is elected until the leader returns.
///
/// Ratis logs much: run `org.apache.ratis` at level WARN.
package org.posthouse.replication;
