package org.posthouse.directory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.Delegation;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.SendRight;
import org.posthouse.cluster.directory.Tenants;

/// Which team mailboxes a user is a member of, and which addresses of others they may send from: directly, by a list,
/// or by an LDAP group. The [Delegation]s are indexed once for each directory image. Thread-safe.
public final class Delegates {
    private volatile Index index = new Index(DirectoryImage.EMPTY);

    /// What a user may do with the mailbox and address of a team, another user or a list.
    ///
    /// @param principal that address
    public record Access(String principal, boolean member, SendRight send) {
        private Access or(Access other) {
            return new Access(principal, member || other.member, send.or(other.send));
        }
    }

    private static final class Index {
        private final DirectoryImage image;
        private final Map<String, List<Access>> byGrantee = new HashMap<>();
        private final Map<String, Set<String>> groups = new HashMap<>();
        private final Map<String, SortedMap<String, Access>> byUser = new ConcurrentHashMap<>();

        Index(DirectoryImage image) {
            this.image = image;
            image.delegations().forEach((principal, delegation) -> {
                if (image.isTeam(principal)) {
                    delegation.members().forEach(each -> add(each, principal, true, delegation.membersSend()));
                }
                delegation.delegates().forEach((each, right) -> add(each, principal, false, right));
            });
            List<String> named = byGrantee.keySet().stream()
                    .filter(grantee -> !image.users().containsKey(grantee))
                    .toList();
            Map<String, User> ldap = named.isEmpty() ? Map.of() : image.ldapUsers();
            named.forEach(group -> groups.put(group, behind(image, ldap, group).collect(Collectors.toSet())));
        }

        private void add(String grantee, String principal, boolean member, SendRight send) {
            byGrantee.computeIfAbsent(grantee, _ -> new ArrayList<>()).add(new Access(principal, member, send));
        }

        SortedMap<String, Access> of(String user) {
            SortedMap<String, Access> all = new TreeMap<>();
            Stream.concat(Stream.of(user), groups.keySet().stream().filter(group -> groups.get(group)
                            .contains(user)))
                    .flatMap(grantee -> byGrantee.getOrDefault(grantee, List.of()).stream())
                    .filter(access ->
                            !access.principal().equals(user) && !Tenants.apart(image, access.principal(), user))
                    .filter(access -> !image.isLocked(access.principal()))
                    .forEach(access -> all.merge(access.principal(), access, Access::or));
            return Collections.unmodifiableSortedMap(all);
        }
    }

    /// All that a user was granted, by principal; nothing for a disabled user.
    @SuppressWarnings("ReferenceEquality")
    // Justification: an image is the same object until it changes, and comparing contents costs more than indexing.
    public SortedMap<String, Access> of(DirectoryImage image, String user) {
        if (image.delegations().isEmpty() || !enabled(image, user)) {
            return Collections.emptySortedMap();
        }
        Index now = index;
        if (now.image != image) {
            now = new Index(image);
            index = now;
        }
        return now.byUser.computeIfAbsent(user, now::of);
    }

    /// The addresses of a user's team mailboxes, sorted.
    public List<String> teams(DirectoryImage image, String user) {
        return of(image, user).values().stream()
                .filter(Access::member)
                .map(Access::principal)
                .toList();
    }

    /// The grant by which a user may send from an address: that of its principal, or one that leads to nobody else.
    public Optional<Access> sending(DirectoryImage image, String user, String address) {
        Map<String, Access> granted = of(image, user);
        return granted.isEmpty()
                ? Optional.empty()
                : principal(image, address).map(granted::get).filter(access -> access.send() != SendRight.NONE);
    }

    private static Optional<String> principal(DirectoryImage image, String address) {
        Optional<String> plain =
                Addresses.canonical(address).map(given -> image.unaliased(Addresses.spelledAsIn(image, given)));
        if (plain.isEmpty() || image.delegations().containsKey(plain.get())) {
            return plain;
        }
        if (!(Directory.resolve(image.withoutForwards(), address) instanceof Resolution.Local local)
                || local.names().size() != 1) {
            return Optional.empty();
        }
        return local.users().stream().map(User::address).findFirst().or(() -> local.redirects().stream()
                .filter(redirect -> redirect.kind() == Redirect.Kind.LIST)
                .map(Redirect::address)
                .findFirst());
    }

    /// The users behind some grantees who can log in.
    public static SortedSet<String> users(DirectoryImage image, List<String> grantees) {
        Map<String, User> ldap =
                grantees.stream().anyMatch(each -> Delegation.ldapGroup(each).isPresent())
                        ? image.ldapUsers()
                        : Map.of();
        return grantees.stream()
                .flatMap(grantee -> behind(image, ldap, grantee))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> behind(DirectoryImage image, Map<String, User> ldap, String grantee) {
        Optional<String> group = Delegation.ldapGroup(grantee);
        if (group.isPresent()) {
            return Stream.ofNullable(image.ldapGroups().get(group.get()))
                    .flatMap(read -> read.users().stream())
                    .flatMap(id -> Stream.ofNullable(ldap.get(id)))
                    .filter(User::enabled)
                    .map(User::address);
        }
        return image.lists().containsKey(grantee)
                ? Groups.members(image, grantee).stream()
                : Stream.of(grantee).filter(user -> enabled(image, user));
    }

    private static boolean enabled(DirectoryImage image, String address) {
        User user = image.users().get(address);
        return user != null && user.enabled();
    }
}
