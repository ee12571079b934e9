package org.posthouse.migration;

import java.util.List;
import java.util.stream.Stream;
import org.posthouse.mail.MailboxNames;

/// The prefixes of an old server's namespaces (RFC 2342). The longest one that matches a folder decides whose it is:
/// Cyrus has `INBOX.` for the user's folders, and the empty prefix for shared ones.
///
/// @param personal not empty
/// @param foreign of other users' and shared folders
record RemoteNamespaces(List<String> personal, List<String> foreign) {
    /// Of a server without NAMESPACE.
    static final RemoteNamespaces DEFAULT = new RemoteNamespaces(List.of(""), List.of());

    static RemoteNamespaces of(ImapResponse response) {
        List<String> personal = prefixes(response.value(0)).toList();
        return new RemoteNamespaces(
                personal.isEmpty() ? DEFAULT.personal : personal,
                Stream.concat(prefixes(response.value(1)), prefixes(response.value(2)))
                        .toList());
    }

    /// Where new folders go.
    String prefix() {
        return personal.getFirst();
    }

    boolean isForeign(String name, String separator) {
        return longest(foreign, name + separator) > longestPersonal(name, separator);
    }

    /// A folder that matches no prefix is neither personal nor foreign.
    boolean isPersonal(String name, String separator) {
        return longestPersonal(name, separator) >= 0 && !isForeign(name, separator);
    }

    private int longestPersonal(String name, String separator) {
        return Math.max(
                longest(personal, name + separator),
                longest(List.of(MailboxNames.INBOX + separator), name + separator));
    }

    /// The length of the longest matching prefix, or -1.
    private static int longest(List<String> prefixes, String path) {
        boolean ignoreCase = path.regionMatches(true, 0, MailboxNames.INBOX, 0, MailboxNames.INBOX.length());
        return prefixes.stream()
                .filter(prefix -> path.regionMatches(ignoreCase, 0, prefix, 0, prefix.length()))
                .mapToInt(String::length)
                .max()
                .orElse(-1);
    }

    private static Stream<String> prefixes(Object namespaces) {
        return ImapResponse.list(namespaces).stream()
                .flatMap(each -> ImapResponse.strings(each).stream().limit(1));
    }
}
