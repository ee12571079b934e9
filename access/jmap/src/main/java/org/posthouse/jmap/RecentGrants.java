package org.posthouse.jmap;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.posthouse.mailstore.Mailbox;

/// What was last shared with each user. While an owner's mail is between two virtual servers, neither lists it, and
/// the readers' sessions must not lose the account for that moment. It grants nothing.
final class RecentGrants {
    private static final int USERS_MAX = 10_000;

    private final SequencedMap<String, Map<String, List<Mailbox>>> byUser = new LinkedHashMap<>(); // under this

    /// @param listed by owner
    /// @param moving owners
    /// @return the same, and what the moving ones shared before
    synchronized Map<String, List<Mailbox>> bridged(
            String user, Map<String, List<Mailbox>> listed, Set<String> moving) {
        Map<String, List<Mailbox>> all = new HashMap<>(byUser.getOrDefault(user, Map.of()));
        all.keySet().retainAll(moving);
        all.putAll(listed);
        byUser.remove(user);
        if (!all.isEmpty()) {
            byUser.put(user, all);
        }
        if (byUser.size() > USERS_MAX) {
            byUser.pollFirstEntry();
        }
        return all;
    }
}
