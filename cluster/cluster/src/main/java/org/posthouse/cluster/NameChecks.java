package org.posthouse.cluster;

import java.util.regex.Pattern;

/// Checks and error texts for the names of nodes, virtual servers and resources.
public final class NameChecks {
    /// A DNS label: names appear in certificates, host names and folder names.
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private NameChecks() {}

    public static boolean valid(String name) {
        return NAME.matcher(name).matches();
    }

    public static String invalid(String kind, String name) {
        return "'" + name + "' cannot be a " + kind
                + "'s name: 1 to 63 lower-case letters, digits and hyphens, no hyphen at its ends";
    }

    public static String noNode(ClusterImage image, String name) {
        return "no node '" + name + "'; there are " + image.nodes().keySet();
    }
}
