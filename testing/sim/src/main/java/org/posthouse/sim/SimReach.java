package org.posthouse.sim;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.cluster.heartbeat.Facts;
import org.posthouse.cluster.heartbeat.Reach;
import org.posthouse.cluster.heartbeat.ReachWatch;

/// Gives a node's [ReachWatch] its readings. Followers' answers are those of the modelled Raft; links and greetings
/// are not sent, but work whenever the network would carry them.
final class SimReach {
    private final ReachWatch watch = new ReachWatch();

    Facts.Heartbeat addTo(Facts.Heartbeat heartbeat, Agent agent) {
        SimNode node = agent.node();
        SortedMap<String, Boolean> link = new TreeMap<>();
        SortedMap<String, Boolean> replication = new TreeMap<>();
        for (String name : agent.image().nodes().keySet()) {
            SimNode other = node.world.nodes.get(name);
            if (other != node) {
                link.put(name, answers(node, other, Network.Port.LINK));
                replication.put(name, answers(node, other, Network.Port.REPLICATION));
            }
        }
        SortedMap<String, ReachWatch.Led> led = new TreeMap<>();
        heartbeat.groups().forEach((group, membership) -> {
            RaftMember member = agent.member(group);
            if (member != null && member.leads()) {
                led.put(
                        group,
                        new ReachWatch.Led(
                                membership.committed(), member.leading().followers()));
            }
        });
        Reach reach = watch.look(link, replication, led, node.mono());
        if (node.world.makes(Mistake.SAFE_BY_HEARTBEATS)) {
            reach.entries().values().forEach(followers -> followers.putAll(reach.link()));
        }
        return heartbeat.reaching(Optional.of(reach));
    }

    private static boolean answers(SimNode node, SimNode other, Network.Port port) {
        World world = node.world;
        boolean assumed = world.makes(Mistake.SAFE_BY_HEARTBEATS) || world.makes(Mistake.SURVIVORS_ASSUMED_CONNECTED);
        return other != null && other.runs() && (assumed || world.network.connects(node.name, other.name, port));
    }
}
