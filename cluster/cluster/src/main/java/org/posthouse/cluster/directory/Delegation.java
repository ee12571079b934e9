package org.posthouse.cluster.directory;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// What others may do with the mailbox or address of a user or list. A grantee is the address of a user or list, or
/// [#LDAP_GROUP] and a normalised DN.
///
/// @param members grantees who work in all folders; only a team mailbox has any
/// @param membersSend what each member may do with the address
/// @param delegates grantees who may send from the address, whether or not they are members
public record Delegation(List<String> members, SendRight membersSend, SortedMap<String, SendRight> delegates) {
    public static final String LDAP_GROUP = "ldap:";

    public static final Delegation NONE = new Delegation(List.of(), SendRight.AS, Collections.emptySortedMap());

    public Delegation {
        members = members.stream().distinct().sorted().toList();
        delegates = Collections.unmodifiableSortedMap(new TreeMap<>(delegates));
    }

    /// The DN, if a grantee is an LDAP group.
    public static Optional<String> ldapGroup(String grantee) {
        return grantee.startsWith(LDAP_GROUP) ? Optional.of(grantee.substring(LDAP_GROUP.length())) : Optional.empty();
    }

    public Stream<String> grantees() {
        return Stream.concat(members.stream(), delegates.keySet().stream()).distinct();
    }

    Delegation without(Predicate<String> gone) {
        SortedMap<String, SendRight> left = new TreeMap<>(delegates);
        left.keySet().removeIf(gone);
        return new Delegation(members.stream().filter(gone.negate()).toList(), membersSend, left);
    }

    Delegation renamed(UnaryOperator<String> address) {
        return new Delegation(
                members.stream().map(address).toList(), membersSend, Renames.map(delegates, address, right -> right));
    }
}
