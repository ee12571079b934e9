package org.posthouse.admin;

import java.util.List;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.Addresses;

/// A role with the domains to which it is limited.
///
/// @param domains empty for all
public record Grant(Role role, List<String> domains) {
    static final Grant NONE = new Grant(Role.USER, List.of());
    static final Grant ALL = new Grant(Role.CLUSTER, List.of());

    /// As somebody typed it.
    ///
    /// @throws IllegalArgumentException if the role or a domain is unknown, or they do not go together
    public static Grant parse(ClusterImage image, String word, List<String> typed) {
        Role role = Role.parse(word);
        List<String> domains = typed.stream()
                .flatMap(each -> Stream.of(each.split("[,;\\s]+")))
                .filter(each -> !each.isEmpty())
                .map(each -> domain(image, each))
                .distinct()
                .sorted()
                .toList();
        if (role == Role.DOMAIN && domains.isEmpty()) {
            throw new IllegalArgumentException("the role domain needs at least one domain");
        }
        if (role == Role.COMPLIANCE && image.featureLevel() < ClusterImage.RULES_LEVEL) {
            throw new IllegalArgumentException(
                    "that role needs this release on all nodes; then run 'posthouse upgrade --finish'");
        }
        if (role != Role.DOMAIN && role != Role.HELP_DESK && role != Role.COMPLIANCE && !domains.isEmpty()) {
            throw new IllegalArgumentException(
                    "only the roles domain, help-desk and compliance can be limited to domains");
        }
        return new Grant(role, domains);
    }

    private static String domain(ClusterImage image, String typed) {
        return Addresses.canonical("any@" + typed.replaceAll("^@|\\.$", ""))
                .map(address -> Addresses.domain(Addresses.spelledAsIn(image.directory(), address)))
                .filter(domain -> image.directory().domains().containsKey(domain))
                .orElseThrow(() -> new IllegalArgumentException("no domain " + typed));
    }

    /// Whether it allows something that the caller may not do.
    boolean exceeds(Caller caller) {
        boolean wider =
                caller.limited() && (domains.isEmpty() || !caller.domains().containsAll(domains));
        return role != Role.USER && (wider || !caller.role().permissions().containsAll(role.permissions()));
    }

    /// `help-desk for example.org`
    public String text() {
        return role.word() + (domains.isEmpty() ? "" : " for " + String.join(", ", domains));
    }
}
