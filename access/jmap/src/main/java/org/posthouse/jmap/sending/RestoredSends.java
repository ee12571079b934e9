package org.posthouse.jmap.sending;

import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.posthouse.jmap.MailAccount;
import org.posthouse.jmap.index.Email;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.FolderFill;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Memos;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordLifetime;
import org.posthouse.mailstore.records.RecordRestore;
import org.posthouse.mailstore.records.RecordRole;
import org.posthouse.mailstore.records.Records;

/// The scheduled mail of a backup. What is still to come cannot have left, and stays scheduled. All else fails, so
/// its user is told. A backup has no held messages, so each is held again once its email is back.
record RestoredSends(ScheduledMail mail, MailStore store, String user) {
    private static final String PERHAPS_SENT =
            "The server was restored from a backup, and no longer knows whether it left.";

    private static final String REMOVED = "The message was removed from the server.";

    /// By the submission's id, while its message is not held.
    private static final RecordKind<String> UNHELD =
            RecordKind.ofUser("jmap/restored/", RecordCodec.TEXT, RecordLifetime.TRANSIENT, RecordRole.data());

    static List<Action.Remember> revive(
            String table, ScheduledSend saved, RecordRestore.Present live, boolean inUse, long millis)
            throws IOException {
        String id = saved.id();
        boolean ended = live.get(table, Submissions.KIND.storedKey(id))
                .map(text -> Submissions.KIND
                        .parse(text)
                        .filter(Submissions::isPending)
                        .isEmpty())
                .orElse(false);
        if (ended || (inUse && Submissions.KIND.mayHaveHad(live, table, id))) {
            return List.of();
        }
        ScheduledSend send = saved;
        if (saved.failure().isEmpty() && (saved.claim() != null || saved.dueMillis() <= millis)) {
            send = saved.postponed(0, 0)
                    .claimed(new ScheduledSend.Claim(millis, "", List.of(), null))
                    .failed(PERHAPS_SENT);
        }
        TreeMap<String, String> writes = new TreeMap<>(ScheduledMail.SENDS.putting(id, send));
        writes.putAll(UNHELD.putting(id, "yes"));
        var due = new TreeMap<>(ScheduledMail.DUE.putting(Memos.userOf(table).orElseThrow(), 0L));
        return List.of(new Action.Remember(table, writes), new Action.Remember(ScheduledMail.DUE_TABLE, due));
    }

    /// Holds the messages whose emails are back, and fails those whose emails will not come. Can be repeated.
    ///
    /// @return the ids of those that still wait for the restore
    Set<String> attach(Supplier<MailAccount> account) throws IOException {
        Records<String> unheld = UNHELD.in(store, user);
        List<String> ids = unheld.keys("").toList();
        // Before the emails are looked for, since the restore may end in between.
        boolean filling = !ids.isEmpty() && isFilling();
        Set<String> waiting = new HashSet<>();
        for (String id : ids) {
            Optional<ScheduledSend> send = ScheduledMail.SENDS.in(store, user).get(id);
            Optional<Email> email = send.isEmpty()
                    ? Optional.empty()
                    : account.get().email(send.get().emailId());
            TreeMap<String, String> writes = new TreeMap<>(UNHELD.removing(id));
            if (email.isPresent()) {
                Instant sendAt =
                        Instant.parse(send.get().submission().get("sendAt").textValue());
                mail.uploads.hold(store, user, id, email.get(), sendAt.plus(ScheduledMail.HELD_BEYOND));
            } else if (send.isPresent() && filling) {
                waiting.add(id);
                continue;
            } else if (send.isPresent() && send.get().failure().isEmpty()) {
                writes.putAll(ScheduledMail.SENDS.putting(
                        id, send.get().postponed(0, 0).failed(REMOVED)));
            }
            unheld.write(writes);
        }
        return waiting;
    }

    private boolean isFilling() {
        String prefix = FolderFill.prefix(store.source().stored(user));
        return store.memos().read(FolderFill.TABLE, prefix, prefix, Integer.MAX_VALUE).values().stream()
                .anyMatch(text -> !FolderFill.decode(text).complete());
    }
}
