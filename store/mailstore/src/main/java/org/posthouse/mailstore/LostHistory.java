package org.posthouse.mailstore;

import java.time.Duration;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;

/// For the owner of a store that lacks changes which clients may have seen (docs/design/store.md, "Lost history").
/// Both calls end the sessions that have a mailbox selected, and fail with `OVERLOADED` before feature level 23.
public final class LostHistory {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private LostHistory() {}

    /// Skips all UIDs, mod-sequences, UIDVALIDITYs, article numbers and ids that the lost history can have given, and
    /// voids all JMAP states and DAV sync tokens. A repeat only skips further.
    ///
    /// @param lost how long that history can have lasted
    public static void skipAhead(MailStore store, Duration lost) {
        execute(store, lost, new TreeMap<>());
    }

    /// Like [#skipAhead], and gives a new UIDVALIDITY to mailboxes whose UIDs were already given twice. A repeat with
    /// the same mailboxes does nothing, and neither does a call with none.
    ///
    /// @param mailboxes with the UIDVALIDITY under which that happened; one that has another by now is left alone
    public static void renewUidValidity(MailStore store, Collection<Mailbox> mailboxes, Duration lost) {
        SortedMap<Long, Long> renewed = new TreeMap<>();
        mailboxes.forEach(mailbox -> renewed.put(mailbox.id(), mailbox.uidValidity()));
        if (!renewed.isEmpty()) {
            execute(store, lost, renewed);
        }
    }

    private static void execute(MailStore store, Duration lost, SortedMap<Long, Long> renewed) {
        var step = new RestoreStep.SkipAhead(Math.max(0, lost.toSeconds()), renewed);
        Action.Done _ = store.execute(CommandId.NONE, new Action.Restore(step), DEADLINE);
    }
}
