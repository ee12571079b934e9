package org.posthouse.replication;

import org.apache.ratis.server.RaftServer;
import org.posthouse.replication.health.Succession;

/// The parts of a [HostedGroup] that last from one start of its Ratis server to the next.
record GroupServer(
        RaftServer server,
        RaftServer.Division division,
        GroupMachine machine,
        Proposer proposer,
        Membership membership,
        Succession succession) {}
