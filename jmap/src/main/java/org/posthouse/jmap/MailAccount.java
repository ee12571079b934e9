package org.posthouse.jmap;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.MessageRow;

/// An account as one user sees it during one request, on one thread. It looks at the store when it is first asked,
/// and again after [#changed]. What it tells counts once [MailStore#confirm] has returned.
public final class MailAccount {
    private static final Duration INDEX_WAIT_MAX = Duration.ofSeconds(60);

    private final EmailIndexes indexes;
    private final EmailIndexes.Name name;
    private final String owner;
    private final MailStore store;

    private MailboxTree tree; // null until it is read
    private EmailIndex index; // null until it has caught up

    interface Reading<T> {
        T from(EmailIndex index) throws IOException;
    }

    MailAccount(EmailIndexes indexes, EmailIndexes.Name name, String owner, MailStore store) {
        this.indexes = indexes;
        this.name = name;
        this.owner = owner;
        this.store = store;
    }

    /// Its JMAP id.
    public String id() {
        return name.accountId();
    }

    /// Who looks at it.
    public String user() {
        return name.user();
    }

    /// Whose mailboxes it has, as the store names them.
    public String owner() {
        return owner;
    }

    /// Whether it is the user's own.
    public boolean personal() {
        return owner.equals(user());
    }

    /// The store through which its mailboxes are read and changed.
    public MailStore store() {
        return store;
    }

    /// The store was changed.
    public void changed() {
        tree = null;
        index = null;
    }

    /// Those that the user may see, parents before their children.
    public Collection<JmapMailbox> mailboxes() {
        return tree().all();
    }

    /// One of them, by its JMAP id.
    public Optional<JmapMailbox> mailbox(String id) {
        return Optional.ofNullable(tree().byId().get(id));
    }

    /// An email that the user may read.
    public Optional<Email> email(String id) throws IOException {
        return read(known -> known.shown(id).map(IndexedEmail::snapshot));
    }

    /// The id that a message will have once it is stored with this `receivedAt`.
    String emailId(MessageSurvey message, long seconds) throws IOException {
        return Ids.email(
                read(known -> known.collisions.foreseen(store, known, message.emailNumber(seconds), message.digest())));
    }

    /// Of any row of the store, without the index.
    String threadId(MessageRow row, String emailId) throws IOException {
        return Ids.thread(Ids.of(store, List.of(row))
                .getFirst()
                .withEmail(Ids.number('M', emailId))
                .thread());
    }

    /// Reads an email's structure. Close it.
    public MimeMessage open(Email email) throws IOException {
        return MimeMessage.of(store.bodies().open(email.bodyId()));
    }

    /// The state of the types Email and Thread.
    public String emailState() {
        return tree().modSeqs().used().state();
    }

    /// The ids of emails that may have changed, come or gone since a state.
    ///
    /// @throws MethodException `cannotCalculateChanges`
    public Set<String> emailsChangedSince(String state) throws IOException {
        return read(known -> history(state, known.state()).ofEmails().keySet());
    }

    /// The state of the type Mailbox.
    public String mailboxState() {
        return tree().state(tree().modSeqs());
    }

    /// In place of reading it.
    void use(MailboxTree known) {
        tree = known;
    }

    MailboxTree tree() {
        if (tree == null) {
            tree = MailboxTree.read(store, owner, user());
        }
        return tree;
    }

    /// Does something under the lock of the index, which has caught up.
    <T> T read(Reading<T> reading) throws IOException {
        EmailIndex used = index == null ? indexes.get(name, store.enter().generation()) : index;
        acquire(used.lock);
        try {
            if (index == null) {
                used.follow(store, () -> {
                    tree = null;
                    indexes.reserve(name, used, tree());
                    return tree();
                });
                index = used;
            }
            return reading.from(used);
        } finally {
            used.lock.unlock();
        }
    }

    private static void acquire(ReentrantLock lock) {
        try {
            if (lock.tryLock(INDEX_WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new MethodException("serverUnavailable", "other requests keep this account busy; try again");
    }

    /// What happened between two states that a client names. Only within [#read].
    EmailHistory history(String from, String to) throws IOException {
        ModSeqs now = index.modSeqs().used();
        return new EmailHistory(store, index, now.earlier(from), now.earlier(to));
    }
}
