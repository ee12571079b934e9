package org.posthouse.sim;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Where the machines of a simulated cluster stand. The cluster is formed without sites and told them later.
///
/// @param sites one letter for each of the nodes `n1`, `n2` and so on
/// @param witness whether there is a witness, in a site of its own
/// @param far how many nodes join as a far copy
record SiteLayout(String sites, boolean witness, int far, int virtualServers) {
    static final String FAR_SITE = "far";

    private static final List<SiteLayout> ALL = List.of(
            new SiteLayout("aabb", true, 2, 2),
            new SiteLayout("ab", true, 0, 2),
            new SiteLayout("aabbc", false, 0, 3),
            new SiteLayout("aaab", true, 0, 1),
            new SiteLayout("aab", false, 1, 1),
            new SiteLayout("aabb", true, 0, 4),
            new SiteLayout("aaa", false, 2, 3));

    static int count() {
        return ALL.size();
    }

    /// The cluster that a seed plays with.
    static World.Size size(long seed) {
        SiteLayout layout = ALL.get(Math.floorMod(seed, ALL.size()));
        return new World.Size(layout.sites.length(), layout.virtualServers, layout.witness, 0, Optional.of(layout));
    }

    List<String> farNodes() {
        return IntStream.rangeClosed(1, far).mapToObj(k -> FAR_SITE + k).toList();
    }

    static boolean isFar(String node) {
        return node.startsWith(FAR_SITE);
    }

    /// The site of each of the first nodes.
    SortedMap<String, String> byNode() {
        SortedMap<String, String> all = new TreeMap<>();
        for (int k = 0; k < sites.length(); k++) {
            all.put("n" + (k + 1), sites.substring(k, k + 1));
        }
        if (witness) {
            all.put(World.WITNESS, "w");
        }
        return all;
    }

    @Override
    public String toString() {
        return "sites " + sites + (far > 0 ? " and a far copy on " + String.join(", ", farNodes()) : "");
    }
}
