package org.posthouse.agent;

import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;
import org.posthouse.cluster.heartbeat.Seat;
import org.posthouse.replication.Member;
import org.posthouse.replication.MemberId;

/// Translates between the core's seats and replication's members.
final class Members {
    private Members() {}

    static MemberId id(Seat seat) {
        return new MemberId(seat.node(), seat.incarnation());
    }

    /// The member that a seat stands for, at its node's address.
    static Member of(ClusterImage image, Seat seat) {
        Node node = image.nodes().get(seat.node());
        return at(seat, node.host(), node.replicationPort());
    }

    /// The same at the address that it has in a configuration, if it is there.
    static Optional<Member> kept(List<Member> inForce, Seat seat) {
        return inForce.stream()
                .filter(member -> member.id().equals(id(seat)))
                .findFirst()
                .map(member -> at(seat, member.host(), member.port()));
    }

    private static Member at(Seat seat, String host, int port) {
        return new Member(
                id(seat), host, port, seat.votes() ? Member.Role.VOTER : Member.Role.LISTENER, seat.priority());
    }

    static List<Seat> seats(List<Member> members) {
        return members.stream()
                .map(member -> new Seat(
                        member.id().node(),
                        member.id().incarnation(),
                        member.role() == Member.Role.VOTER,
                        member.priority()))
                .toList();
    }
}
