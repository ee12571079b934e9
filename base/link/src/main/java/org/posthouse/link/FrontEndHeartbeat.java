package org.posthouse.link;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.posthouse.link.call.LinkNotice;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.wire.damage.Damage;
/// The notice with which a front end reports itself to all nodes. Its fields:
///
/// - `name`, `pid`, `address`, `sessions`, `connections`, and one for each port by its word, such as `imaps`;
/// - `holds` and `unable`, the public addresses that it has and cannot have, with commas between, and `trouble`, why;
/// - `certificate-ends`, in milliseconds since 1970;
/// - `shut`, whether it lets nobody in;
/// - `helo`, its host name, while it makes connections for nodes;
/// - `routes`, the virtual servers that it can reach;
/// - `damage-0` and so on, each with the state, time, item and detail of a [Damage].

public final class FrontEndHeartbeat {
    public static final LinkNotice<Map<String, String>> NOTICE =
            new LinkNotice<>("front-end", RequestCodec.FIELDS, LinkServices::nodesAndFrontEnds);

    private static final String DAMAGE = "damage-";
    private static final int DAMAGE_MAX = 10;
    private static final int DAMAGE_CHARS_MAX = 300;
    private static final Pattern DAMAGE_FORM = Pattern.compile("(DAMAGED|REPAIRED|LOST) (\\d{1,18}) (\\S+) (.*)");

    private FrontEndHeartbeat() {}

    /// Returns the fields for a damage log. If not all entries fit, repairs give way first, then older entries.
    public static Map<String, String> fields(List<Damage> entries) {
        Map<String, String> fields = new TreeMap<>();
        entries.reversed().stream()
                .sorted(Comparator.comparing(entry -> entry.state() == Damage.State.REPAIRED))
                .limit(DAMAGE_MAX)
                .forEachOrdered(entry -> fields.put(
                        DAMAGE + fields.size(),
                        cut(entry.state() + " " + entry.at() + " " + entry.item() + " " + entry.detail())));
        return fields;
    }

    /// Returns the damage in a heartbeat, oldest first, without malformed entries.
    public static List<Damage> damage(Map<String, String> fields) {
        return IntStream.range(0, DAMAGE_MAX)
                .mapToObj(i -> DAMAGE_FORM.matcher(cut(fields.getOrDefault(DAMAGE + i, ""))))
                .filter(Matcher::matches)
                .map(entry -> new Damage(
                        entry.group(3),
                        Damage.State.valueOf(entry.group(1)),
                        entry.group(4),
                        Long.parseLong(entry.group(2))))
                .sorted(Comparator.comparingLong(Damage::at))
                .toList();
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), DAMAGE_CHARS_MAX));
    }
}
