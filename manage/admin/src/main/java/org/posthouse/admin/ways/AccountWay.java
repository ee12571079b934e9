package org.posthouse.admin.ways;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.posthouse.delivery.DeliveryIds;

/// One way into or out of an account.
///
/// @param id survives renames and moves, and changes when the way gives other rights
/// @param what a line for people, without secrets or control characters
/// @param origin empty if it is not known
public record AccountWay(String id, WayKind kind, String what, Optional<WayOrigin> origin) {
    private static final int WHAT_CHARS_MAX = 300;

    /// @param key tells it from the user's other ways of its kind
    public static AccountWay of(WayKind kind, String key, String what) {
        String line = what.length() > WHAT_CHARS_MAX ? what.substring(0, WHAT_CHARS_MAX) + "..." : what;
        return new AccountWay(
                DeliveryIds.of(kind.word() + " " + key).substring(0, 16),
                kind,
                line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]", " "),
                Optional.empty());
    }

    /// Returns it with this origin, if there is one.
    public AccountWay from(Optional<WayOrigin> made) {
        return new AccountWay(id, kind, what, made.or(() -> origin));
    }

    /// Returns those of the first list that the second lacks.
    static List<AccountWay> minus(List<AccountWay> these, List<AccountWay> others) {
        Set<String> ids = others.stream().map(AccountWay::id).collect(Collectors.toSet());
        return these.stream().filter(way -> !ids.contains(way.id)).toList();
    }

    @Override
    public String toString() {
        return kind.word() + ": " + what;
    }
}
