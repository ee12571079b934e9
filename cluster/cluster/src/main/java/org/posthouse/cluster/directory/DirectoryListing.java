package org.posthouse.cluster.directory;

import java.util.List;
import java.util.stream.Stream;

/// Who is shown to colleagues, in address books and when they type an address.
public final class DirectoryListing {
    private static final List<String> WIDE = List.of("tenant", "cluster");

    private DirectoryListing() {}

    /// Returns whom a user can search for: `off`, `domain`, `tenant` or `cluster`.
    ///
    /// @param ofCluster the setting `directory-search`, which is for the domains without a tenant
    public static String search(DirectoryImage directory, String ofCluster, String user) {
        DirectoryImage.Domain domain = directory.domains().get(Addresses.domain(user));
        if (domain == null) {
            return ofCluster;
        }
        return !domain.directorySearch().isEmpty()
                ? domain.directorySearch()
                : domain.tenant().isEmpty() ? ofCluster : "tenant";
    }

    /// Colleagues are in one domain, or in two of one tenant that both search beyond themselves.
    public static boolean colleagues(DirectoryImage directory, String ofCluster, String one, String other) {
        return Addresses.domain(one).equals(Addresses.domain(other))
                || (!Tenants.apart(directory, one, other)
                        && Stream.of(one, other)
                                .map(user -> search(directory, ofCluster, user))
                                .allMatch(WIDE::contains));
    }

    public static boolean user(DirectoryImage.User user) {
        return (user.enabledButForLock() || user.team()) && user.profile().listed();
    }

    public static boolean list(MailingList list) {
        return list.posting() == MailingList.Posting.ANYONE || list.posting() == MailingList.Posting.USERS;
    }
}
