package org.posthouse.sim;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.cluster.coordinator.Facts;
import org.posthouse.cluster.node.ReachWatch;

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
                boolean answers = other != null
                        && other.runs()
                        && node.world.network.reaches(node.name, name)
                        && node.world.network.reaches(name, node.name);
                link.put(name, answers);
                replication.put(name, answers);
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
        return heartbeat.reaching(Optional.of(watch.look(link, replication, led, node.mono())));
    }
}
