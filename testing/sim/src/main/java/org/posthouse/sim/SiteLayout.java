package org.posthouse.sim;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Where the machines of a simulated cluster stand. The cluster is formed without sites and told them later.
///
/// @param sites one letter for each of the nodes `n1`, `n2` and so on
/// @param witness whether there is a witness, in a site of its own
/// @param farCopy whether the node [#FAR_NODE] joins as a far copy
record SiteLayout(String sites, boolean witness, boolean farCopy, int virtualServers) {
    static final String FAR_NODE = "far1";
    static final String FAR_SITE = "far";

    private static final List<SiteLayout> ALL = List.of(
            new SiteLayout("aabb", true, true, 2),
            new SiteLayout("ab", true, false, 2),
            new SiteLayout("aabbc", false, false, 3),
            new SiteLayout("aaab", true, false, 1),
            new SiteLayout("aab", false, true, 1),
            new SiteLayout("aabb", true, false, 4),
            new SiteLayout("aaa", false, true, 2));

    static int count() {
        return ALL.size();
    }

    /// The cluster that a seed plays with.
    static World.Size size(long seed) {
        SiteLayout layout = ALL.get(Math.floorMod(seed, ALL.size()));
        return new World.Size(layout.sites.length(), layout.virtualServers, layout.witness, 0, Optional.of(layout));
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
        return "sites " + sites + (farCopy ? " and a far copy" : "");
    }
}
