package org.posthouse.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.HistoryEntry;

/// An event and what followed from it: what was decided with it, or within seconds about the same nodes and groups.
record Episode(HistoryEntry cause, List<HistoryEntry> effects) {
    private static final long GAP_MILLIS_MAX = 5000;
    private static final int EFFECTS_MAX = 30;
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\w-]+");

    /// Newest first.
    static List<Episode> of(ClusterImage image) {
        return of(
                image.history(),
                name -> image.nodes().containsKey(name)
                        || image.virtualServers().containsKey(name));
    }

    static List<Episode> of(List<HistoryEntry> history, Predicate<String> isName) {
        List<Episode> all = new ArrayList<>();
        List<String> involved = new ArrayList<>();
        HistoryEntry last = null;
        for (HistoryEntry entry : history) {
            List<String> names =
                    BETWEEN_WORDS.splitAsStream(entry.text()).filter(isName).toList();
            boolean follows = last != null
                    && (entry.version() == last.version()
                            || (entry.at() - last.at() <= GAP_MILLIS_MAX
                                    && names.stream().anyMatch(involved::contains)));
            if (follows && all.getLast().effects().size() < EFFECTS_MAX) {
                all.getLast().effects().add(entry);
            } else {
                all.add(new Episode(entry, new ArrayList<>()));
                involved.clear();
            }
            involved.addAll(names);
            last = entry;
        }
        return all.reversed();
    }

    /// Those that have this as whole words, in any case; all for `""`.
    static Stream<Episode> about(ClusterImage image, String words) {
        Pattern wanted = Pattern.compile("(?iu)(?<![\\w-])" + Pattern.quote(words) + "(?![\\w-])");
        return of(image).stream()
                .filter(episode -> words.isEmpty()
                        || Stream.concat(Stream.of(episode.cause), episode.effects.stream())
                                .anyMatch(entry -> wanted.matcher(entry.text()).find()));
    }

    String delay(HistoryEntry effect) {
        return String.format(Locale.US, "+%.1f s", Math.max(0, effect.at() - cause.at()) / 1000.0);
    }

    static String text(HistoryEntry entry) {
        return Text.sentence(entry.text()
                + (entry.before() == 0 ? "" : " (" + Text.count(entry.before(), "more time") + " before)"));
    }
}
