package org.posthouse.mailstore.views;

import java.util.function.Consumer;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreSource;
import org.posthouse.mailstore.index.MailboxRow;

/// Wakes watchers when entries were applied. Their callbacks must return at once.
public class Watches {
    private final StoreSource source;

    public Watches(StoreSource source) {
        this.source = source;
    }

    /// After each entry that touched the mailbox, or with 0 the server's metadata.
    public MailStore.Watch mailbox(long mailboxId, Runnable changed) {
        return source.group().watchers().watchMailbox(mailboxId, changed);
    }

    /// After each entry that touched a user's mailboxes or subscriptions, or a mailbox whose access control list names
    /// the user.
    ///
    /// @param user an address, [Mailbox#SHARED], [Mailbox#PUBLIC], or [Acl#ANYONE]
    public MailStore.Watch user(String user, Runnable changed) {
        return source.group().watchers().watchUser(source.stored(user), changed);
    }

    /// After each entry that wrote a user's records.
    public MailStore.Watch records(String user, Runnable changed) {
        return source.group().watchers().watchRecords(source.stored(user), changed);
    }

    /// With the row of each mailbox that an entry touched. The row must not be kept.
    ///
    /// @param replaced called when everything may be different
    public MailStore.Watch rows(Consumer<MailboxRow> touched, Runnable replaced) {
        return source.group().watchers().watchRows(touched, replaced);
    }

    /// After each entry.
    public MailStore.Watch all(Runnable applied) {
        return source.group().watchers().watchAll(applied);
    }
}
