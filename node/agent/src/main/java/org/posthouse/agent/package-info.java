/// Runs the cluster service on a node. `cluster` decides, in state machines that `sim` drives too; this package reads
/// the node's state for them, gives them threads and time, and carries their effects out on Raft, disk and links.
///
/// | Machine | Driven by | Job |
/// |---|---|---|
/// | `MembershipMachine` | [ClusterMember] | forming, opening and rejoining the cluster group |
/// | `CoordinatorMachine` | [CoordinatorLoop] | commands and ticks, while this node leads that group |
/// | `LeaseMachine` | [LeaseLoop] | the coordinator's side of the node lease; [Leases] is the node's |
/// | `HeartbeatExchange` | [Heartbeats] | what this node tells the others, and has heard |
/// | `RollbackMachine` | [RollbackWatch] | whether this node's disk was rolled back, or this process is a clone |
/// | `DutyMachine` | [Duties], [DutyWorker] | replicas, members, leadership, opening, shared folders |
///
/// - [ClusterReplica] applies the cluster group's log, which makes the image.
/// - [HostedServer] is one virtual server here: replica, gate and resources. When its gate opens the resources go
///   online and [RouteAnnouncer] tells every front end.
/// - A process that ended is told from one that is silent: its machine refuses a new link. Then the groups that
///   it led elect at once; silence they sit out (replication's election timeouts).
/// - [StatusGatherer], [NodeTests] and [Evidence] answer `status`, `validate` and `case`.
///
/// On disk, in the node's folder: `raft/` (replication), `store/NAME/` (mail), `agent/node.json` (under which
/// incarnation this node began, and which groups it has held since), `agent/runs.json` (its runs, and those of its
/// peers), `agent/inputs/` (what this node decided as
/// coordinator, and upon what; `posthouse case` decides it again), `removed/NAME.INCARNATION/`
/// (`raft` and `store` of a replica whose virtual server was deleted: nothing here reads it again).
///
/// Promises: a group is formed only by nodes told so before anything ran, or where a freshly read image says that
/// it was not formed yet; a replica that is damaged or gone never votes again under its old id; nothing is
/// deleted, and no membership changed, by an image that was not just read from the cluster group.
///
/// Read first: [NodeAgent], [DutyWorker], [HostedServer], [ClusterMember].
package org.posthouse.agent;
