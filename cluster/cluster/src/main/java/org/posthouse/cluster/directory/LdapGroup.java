package org.posthouse.cluster.directory;

import java.util.List;

/// An LDAP group that a [Delegation] names, as of the last sync.
///
/// @param users their [LdapAccount#id]s, sorted; also those of nested groups
/// @param problem why it counts as empty; `""` for none
public record LdapGroup(List<String> users, String problem) {
    /// As many as a list may have: a group is one entry of the cluster's log.
    public static final int USERS_MAX = 5000;

    public static LdapGroup unusable(String problem) {
        return new LdapGroup(List.of(), problem);
    }
}
