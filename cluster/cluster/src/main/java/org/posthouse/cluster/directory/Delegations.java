package org.posthouse.cluster.directory;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Changes the [Delegation]s of a directory, which keeps no empty one, and no LDAP group that none names.
public final class Delegations {
    private Delegations() {}

    /// The DNs of the groups that are to be synced.
    public static Set<String> ldapGroups(DirectoryImage image) {
        Set<String> dns = new TreeSet<>();
        image.delegations().values().stream()
                .flatMap(Delegation::grantees)
                .forEach(grantee -> Delegation.ldapGroup(grantee).ifPresent(dns::add));
        return dns;
    }

    public static DirectoryImage with(DirectoryImage image, String address, Delegation delegation) {
        SortedMap<String, Delegation> all = new TreeMap<>(image.delegations());
        all.put(address, delegation);
        return pruned(image, all);
    }

    /// Without what was granted for or to addresses that are given up.
    public static DirectoryImage without(DirectoryImage image, Predicate<String> gone) {
        SortedMap<String, Delegation> all = new TreeMap<>(image.delegations());
        all.keySet().removeIf(gone);
        all.replaceAll((_, delegation) -> delegation.without(gone));
        return pruned(image, all);
    }

    private static DirectoryImage pruned(DirectoryImage image, SortedMap<String, Delegation> all) {
        all.values().removeIf(Delegation.NONE::equals);
        SortedMap<String, LdapGroup> groups = new TreeMap<>(image.ldapGroups());
        groups.keySet().retainAll(ldapGroups(image.delegations(all, groups)));
        return image.delegations(Collections.unmodifiableSortedMap(all), Collections.unmodifiableSortedMap(groups));
    }
}
