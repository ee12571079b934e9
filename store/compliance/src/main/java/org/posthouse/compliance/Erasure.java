package org.posthouse.compliance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.maps.SortedMaps;

/// An erasure in the registry: at first its order, in the end only its receipt.
///
/// @param target empty once no store has anything of it, so that the receipt keeps no search text
/// @param servers by storage group
/// @param nodes those that have answered since the wipe was requested
/// @param finishedSeconds 0 until then
public record Erasure(
        Heading heading,
        Optional<Target> target,
        Phase phase,
        SortedMap<String, Part> servers,
        SortedMap<String, Wipe> nodes,
        long finishedSeconds) {

    /// @param id 12 hexadecimal digits; that of the [MailRemoval] too
    /// @param person an address; `""` for a search's matches
    /// @param domains of the users concerned, or [UserSet#CLUSTER]
    /// @param skipped users who may do more than the caller
    /// @param messages that the person had; -1 without an account
    public record Heading(
            String id,
            String by,
            long seconds,
            String person,
            Set<String> domains,
            List<String> skipped,
            long messages) {}

    /// @param account the person's stored name; `""` for a search, and for a person whose mail was deleted before
    public record Target(UserSet users, MailQuery query, String account) {}

    /// The first two end when every virtual server has been through them.
    public enum Phase {
        /// The mail leaves mailboxes, queues and quarantines.
        REMOVING,
        /// What has left them is dropped, instead of in an hour.
        EXPIRING,
        /// Each node takes it out of its files.
        WIPING,
        DONE,
        /// The person is on legal hold, so nothing was erased.
        HELD
    }

    /// What a virtual server has done.
    ///
    /// @param next the phase that it has yet to go through
    /// @param erased counts, by what they count
    /// @param held the users whose legal hold preserves some of the mail
    /// @param unreadable messages that could not be searched because they are damaged
    /// @param waitsFor why it does not go on, or `""`
    public record Part(
            Phase next, SortedMap<String, Long> erased, SortedSet<String> held, long unreadable, String waitsFor) {
        static final Part NEW = new Part(Phase.REMOVING, new TreeMap<>(), new TreeSet<>(), 0, "");

        Part counting(Map<String, Long> more) {
            SortedMap<String, Long> all = new TreeMap<>(erased);
            more.forEach((what, count) -> all.merge(what, count, Long::sum));
            all.values().removeIf(count -> count == 0);
            return new Part(next, all, held, unreadable, waitsFor);
        }

        Part at(Phase phase, String waiting) {
            return new Part(phase, erased, held, unreadable, waiting);
        }
    }

    /// A node's answer about its files.
    ///
    /// @param finishedSeconds 0 until then
    public record Wipe(long finishedSeconds, List<String> wiped, List<Remains> remains, String waitsFor) {}

    /// Something that may still hold erased data.
    ///
    /// @param untilSeconds when it goes by itself; 0 if only a person can end it
    public record Remains(String what, long untilSeconds, String why) {}

    static Erasure of(Heading heading, Target target) {
        return new Erasure(heading, Optional.of(target), Phase.REMOVING, new TreeMap<>(), new TreeMap<>(), 0);
    }

    public String id() {
        return heading.id;
    }

    public boolean finished() {
        return finishedSeconds != 0;
    }

    public Part part(String group) {
        return servers.getOrDefault(group, Part.NEW);
    }

    /// Whether a virtual server has work in the present phase.
    public boolean awaits(String group) {
        return target.isPresent() && part(group).next.compareTo(phase) <= 0;
    }

    Erasure with(String group, Part part) {
        return new Erasure(heading, target, phase, SortedMaps.with(servers, group, part), nodes, finishedSeconds);
    }

    Erasure with(SortedMap<String, Wipe> answers) {
        return new Erasure(heading, target, phase, servers, answers, finishedSeconds);
    }

    Erasure ended(Phase how, long seconds) {
        return new Erasure(heading, Optional.empty(), how, servers, nodes, seconds);
    }

    /// Returns it in the next phase, if all virtual servers or all nodes are ready for that.
    Erasure advanced(ClusterImage image, long seconds) {
        if (phase == Phase.WIPING) {
            boolean wiped = image.nodes().keySet().stream()
                    .allMatch(node -> nodes.containsKey(node) && nodes.get(node).finishedSeconds != 0);
            return wiped ? ended(Phase.DONE, seconds) : this;
        }
        if (finished() || image.virtualServers().keySet().stream().anyMatch(this::awaits)) {
            return this;
        }
        return phase == Phase.REMOVING
                ? new Erasure(heading, target, Phase.EXPIRING, servers, nodes, 0)
                : ended(Phase.WIPING, 0);
    }
}
