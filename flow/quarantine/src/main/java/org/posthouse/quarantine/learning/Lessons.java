package org.posthouse.quarantine.learning;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.posthouse.mail.Flags;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.RecordCodec;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordRole;
import org.posthouse.mailstore.records.Records;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.mailstore.views.MailboxView;

/// The lessons of one virtual server, oldest first. Methods throw [StoreException] as the store does.
public record Lessons(MailStore store) {
    public static final int PER_MOVE_MAX = 1000;
    private static final int PER_CLASS_MAX = 5000;
    private static final int TAUGHT_BYTES_MAX = 1 << 20;
    private static final long CLASS_BYTES_MAX = 256 << 20;
    private static final long MESSAGE_BYTES_MAX = 10 << 20;
    private static final int PAGE_LESSONS_MAX = 100;
    private static final String MAILBOX = "INBOX";
    private static final String SPAM = "$Junk";

    /// The UID of a body's lesson, by class and body id. It makes a repeated move add nothing.
    static final RecordKind<Long> BY_BODY =
            RecordKind.ofUser("lesson/", RecordCodec.NUMBER, RecordLifetime.TRANSIENT, RecordRole.data());

    /// A position after a lesson. It means the start once a restore has replaced the mailbox.
    public record Cursor(long mailboxId, long uidValidity, long uid) {
        public static final Cursor START = new Cursor(0, 0, 0);
    }

    /// @param message empty if it cannot be read
    public record Lesson(Cursor cursor, boolean spam, byte[] message) {}

    /// The lessons up to a cursor by class, and those after it.
    public record Count(int spam, int ham, int pending) {
        public static final Count NONE = new Count(0, 0, 0);

        public Count plus(Count other) {
            return new Count(spam + other.spam, ham + other.ham, pending + other.pending);
        }
    }

    /// Records the newest [#PER_MOVE_MAX] of some messages, replacing their lessons of the other class.
    ///
    /// @return how many lessons are new
    public long add(long mailboxId, UidSet uids, boolean spam) {
        UidSet newest = UidSet.of(
                uids.stream().skip(Math.max(0, uids.count() - PER_MOVE_MAX)).toArray());
        Records<Long> known = BY_BODY.in(store, Mailbox.LESSONS);
        Flags flags = Flags.ofNames(List.of(spam ? SPAM : "$NotJunk"));
        List<Action.ImportMessage> added = new ArrayList<>();
        SortedMap<String, String> memos = new TreeMap<>();
        Set<Long> replaced = new TreeSet<>();
        for (MessageRow row : store.messages(mailboxId, newest)) {
            if (row.size() <= MESSAGE_BYTES_MAX && known.get(key(row, spam)).isEmpty()) {
                known.get(key(row, !spam)).ifPresent(replaced::add);
                memos.putAll(BY_BODY.removing(key(row, !spam)));
                var stamp = new Action.Stamp(row.internalDateSeconds(), row.zoneMinutes());
                added.add(new Action.ImportMessage(
                        0,
                        BY_BODY.storedKey(key(row, spam)),
                        new Action.NewMessage(new NewBody.Inline(new byte[0]), flags, stamp),
                        0,
                        Optional.of(new Action.MessageRef(mailboxId, row.uid()))));
            }
        }
        if (added.isEmpty()) {
            return 0;
        }
        remove(replaced);
        var action = new Action.Import(Mailbox.LESSONS, Action.ImportFolder.named(MAILBOX), List.of(), added, memos);
        return store.execute(CommandId.NONE, action, Records.DEADLINE).uids().count();
    }

    /// The next page, under 2 MB; empty at the end.
    public List<Lesson> after(Cursor cursor) throws IOException {
        List<Lesson> page = new ArrayList<>();
        Mailbox mailbox = mailbox().orElse(null);
        if (mailbox == null || store.status(mailbox.id()).uidNext() <= lastUid(mailbox, cursor) + 1) {
            return page;
        }
        MailboxView view = store.view(mailbox.id());
        int bytes = 0;
        for (int at = position(view, lastUid(mailbox, cursor));
                at < view.size() && page.size() < PAGE_LESSONS_MAX && bytes < TAUGHT_BYTES_MAX;
                at++) {
            for (MessageRow row : store.messages(mailbox.id(), UidSet.of(view.uid(at)))) {
                var next = new Cursor(mailbox.id(), mailbox.uidValidity(), row.uid());
                page.add(new Lesson(next, isSpam(row.flags()), read(row)));
                bytes += page.getLast().message().length;
            }
        }
        return page;
    }

    private byte[] read(MessageRow row) throws IOException {
        try (OpenBody body = store.bodies().open(row.bodyId())) {
            return body.stream(0, Math.min(body.length(), TAUGHT_BYTES_MAX)).readAllBytes();
        } catch (StoreException e) {
            e.rethrowUnless(StoreException.Kind.GONE, StoreException.Kind.CORRUPT);
            return new byte[0];
        }
    }

    public Count count(Cursor cursor) {
        return mailbox()
                .map(mailbox -> {
                    MailboxView view = store.view(mailbox.id());
                    int done = position(view, lastUid(mailbox, cursor));
                    int spam = (int) IntStream.range(0, done)
                            .filter(at -> isSpam(view.flags(at)))
                            .count();
                    return new Count(spam, done - spam, view.size() - done);
                })
                .orElse(Count.NONE);
    }

    /// Removes lessons up to a time, and the oldest beyond the limits. Each class has its own limits, so that a flood
    /// of spam does not displace the few good messages.
    public void expire(Instant until) {
        List<MessageRow> rows = rows();
        List<MessageRow> expired = new ArrayList<>();
        for (List<MessageRow> oneClass : rows.stream()
                .collect(Collectors.partitioningBy(row -> isSpam(row.flags())))
                .values()) {
            int count = 0;
            long bytes = 0;
            for (MessageRow row : oneClass.reversed()) {
                bytes += row.size();
                if (++count > PER_CLASS_MAX
                        || bytes > CLASS_BYTES_MAX
                        || row.savedSeconds() <= until.getEpochSecond()) {
                    expired.add(row);
                }
            }
        }
        forget(expired);
    }

    /// Removes the lessons up to a time whose message is finally deleted: nothing else has their body any more.
    ///
    /// @return how many
    public long removeOrphans(Instant until) {
        List<MessageRow> orphans = rows().stream()
                .filter(row -> row.savedSeconds() <= until.getEpochSecond())
                .filter(row -> store.bodies().references(row.bodyId()) <= 1)
                .toList();
        forget(orphans);
        return orphans.size();
    }

    private List<MessageRow> rows() {
        return mailbox()
                .map(mailbox -> store.messages(
                        mailbox.id(), UidSet.range(1, store.status(mailbox.id()).uidNext())))
                .orElse(List.of());
    }

    private void forget(List<MessageRow> expired) {
        for (List<MessageRow> some :
                expired.stream().gather(Gatherers.windowFixed(Records.PAGE)).toList()) {
            BY_BODY.in(store, Mailbox.LESSONS).remove(some.stream().map(row -> key(row, isSpam(row.flags()))));
            remove(some.stream().map(MessageRow::uid).sorted().toList());
        }
    }

    private void remove(Collection<Long> uids) {
        if (!uids.isEmpty()) {
            mailbox()
                    .ifPresent(mailbox -> store.execute(
                            CommandId.NONE, new Action.Remove(mailbox.id(), UidSet.of(uids)), Records.DEADLINE));
        }
    }

    /// Empty without lessons.
    private Optional<Mailbox> mailbox() {
        return store.users().usage(Mailbox.LESSONS).messages() == 0
                ? Optional.empty()
                : store.mailbox(Mailbox.LESSONS, MAILBOX);
    }

    private static long lastUid(Mailbox mailbox, Cursor cursor) {
        return cursor.mailboxId() == mailbox.id() && cursor.uidValidity() == mailbox.uidValidity() ? cursor.uid() : 0;
    }

    private static int position(MailboxView view, long afterUid) {
        int at = view.indexOf(afterUid + 1);
        return at < 0 ? -at - 1 : at;
    }

    private static String key(MessageRow row, boolean spam) {
        return (spam ? "spam/" : "ham/") + row.bodyId();
    }

    private static boolean isSpam(Flags flags) {
        return flags.keywords().contains(SPAM);
    }
}
