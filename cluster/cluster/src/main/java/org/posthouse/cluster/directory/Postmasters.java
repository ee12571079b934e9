package org.posthouse.cluster.directory;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import org.posthouse.cluster.directory.DirectoryImage.Domain;
import org.posthouse.cluster.directory.DirectoryImage.User;

/// Finds a domain's [DirectoryImage#postmaster].
record Postmasters(DirectoryImage directory) {
    Optional<String> of(String domain) {
        Domain known = directory.domains().get(domain);
        String set = known == null ? "" : known.postmaster();
        if (directory.has(set) && !Tenants.apart(directory, set, domain)) {
            return Optional.of(set);
        }
        if (known != null && !known.aliasOf().isEmpty()) {
            return of(known.aliasOf());
        }
        String ending = "@" + domain;
        return firstUser(user -> user.address().endsWith(ending))
                .or(() -> firstUser(user -> !Tenants.apart(directory, user.address(), domain)))
                .or(() ->
                        firstUser(user -> Tenants.of(directory, user.address()).isEmpty()));
    }

    /// Locked users and those of a suspended tenant count, though they cannot log in.
    private Optional<String> firstUser(Predicate<User> among) {
        return directory.users().values().stream()
                .filter(among)
                .filter(user -> user.enabledButForLock()
                        || (user.takesMail()
                                && !user.team()
                                && Tenants.of(directory, user.address())
                                        .flatMap(Tenant::suspended)
                                        .isPresent()))
                .min(Comparator.comparingLong(User::since).thenComparing(User::address))
                .map(User::address);
    }
}
