package org.posthouse.delivery.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.sharing.ClusterStores;
import org.posthouse.sieve.HeaderEdit;

/// All that is to be done for one recipient, with folders and addresses resolved and replies composed. It is stored as
/// JSON. Each `by` names the rule for the trace.
///
/// @param duplicates for how many seconds to remember each id
/// @param dropped for the trace, if the message is discarded or rejected; else `""`
record RuleDecision(
        List<Copy> copies, List<Forward> forwards, List<Notice> notices, Map<String, Long> duplicates, String dropped) {
    static final int CHARS_MAX = 1 << 20;
    static final long KEPT_SECONDS = 86_400;

    static final RecordKind<ExpiringRecords.Timed<RuleDecision>> KIND = ExpiringRecords.kind(
                    "sieve-decision/", RuleDecision.class, RecordLifetime.TRANSIENT)
            .limit(CHARS_MAX);

    /// @param id of the mailbox, to follow a rename; 0 for INBOX and where a keep goes
    /// @param owner of the mailbox; `""` for the recipient
    /// @param number of somebody else's mailbox, which may be on any virtual server; else 0
    record Copy(long id, String owner, String mailbox, List<String> flags, List<Edit> edits, String by, long number) {
        Copy(long id, String owner, String mailbox, List<String> flags, List<Edit> edits, String by) {
            this(id, owner, mailbox, flags, edits, by, 0);
        }

        /// Into somebody else's mailbox. The id of one on another virtual server must not be stored.
        static Copy into(Mailbox to, List<String> flags, List<Edit> edits, String by) {
            return new Copy(
                    ClusterStores.isRemote(to.id()) ? 0 : to.id(), to.user(), to.name(), flags, edits, by, to.number());
        }

        boolean plain() {
            return owner.isEmpty() && edits.isEmpty();
        }
    }

    /// A [HeaderEdit]; `value` is null for a deletion.
    record Edit(String name, String value, boolean last, List<Integer> fromLast) {
        static Edit of(HeaderEdit edit) {
            return switch (edit) {
                case HeaderEdit.Add add -> new Edit(add.name(), add.value(), add.last(), List.of());
                case HeaderEdit.Delete delete -> new Edit(delete.name(), null, false, delete.fromLast());
            };
        }

        HeaderEdit edit() {
            return value == null ? new HeaderEdit.Delete(name, fromLast) : new HeaderEdit.Add(name, value, last);
        }
    }

    /// A redirect.
    ///
    /// @param to as the queue names recipients
    /// @param counted whether it counts against the user's sending limit
    record Forward(String address, List<String> to, List<Edit> edits, boolean counted, String by) {}

    /// A vacation reply, a notification, or the notice of a rejection.
    ///
    /// @param once the key under which only one is sent within `seconds`; `""` for none
    /// @param fcc at most one
    record Notice(
            String text, List<String> to, boolean counted, String once, long seconds, List<Copy> fcc, String by) {}

    static RuleDecision of(Copy copy) {
        return new RuleDecision(List.of(copy), List.of(), List.of(), Map.of(), "");
    }

    /// Returns the length of the texts that a script can make long.
    long chars() {
        List<Copy> all = new ArrayList<>(copies);
        long chars = 0;
        for (Notice notice : notices) {
            chars += notice.text().length();
            all.addAll(notice.fcc());
        }
        for (Copy copy : all) {
            chars += chars(copy.edits())
                    + copy.flags().stream().mapToLong(String::length).sum();
        }
        for (Forward forward : forwards) {
            chars += chars(forward.edits());
        }
        return chars;
    }

    private static long chars(List<Edit> edits) {
        return edits.stream()
                .mapToLong(edit -> edit.name().length()
                        + (edit.value() == null
                                ? edit.fromLast().size()
                                : edit.value().length()))
                .sum();
    }

    /// Whether the delivery's own log entry does it all, so that nothing has to be recorded.
    boolean plain() {
        return !copies.isEmpty()
                && forwards.isEmpty()
                && notices.isEmpty()
                && duplicates.isEmpty()
                && copies.stream().allMatch(Copy::plain);
    }
}
