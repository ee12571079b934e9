package org.posthouse.mailstore.service;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.Capability;
import org.posthouse.mail.Flags;
import org.posthouse.mail.NamePrefixes;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MailboxStatus;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.replica.StoreSource;
import org.posthouse.mailstore.views.Changes;
import org.posthouse.mailstore.views.MailboxView;

/// A virtual server's mail as the services on its owner use it. Reads come from the owner's own index at once
/// and count only once [#confirm] has returned for the epoch under which they began; mutations go through the
/// log and need no confirmation. Every method may be called by many threads and throws a [StoreException]; kind
/// `NOT_OPEN` means that this node does not own the virtual server (any more).
///
/// Mailboxes and their messages are read here, because wrappers show them differently: by address, or with one
/// reader's marks. All other reads belong to a part, such as [Bodies] or [Memos], which no wrapper has to know. The
/// same rules hold for those, and code that needs one part takes only that.
public interface MailStore {
    /// Begins a command: the epoch under which this node owns the virtual server.
    ///
    /// @throws StoreException `NOT_OPEN` at once if it does not
    Epoch enter();

    /// To be called after a read's answer was computed and before it is sent: returns if this node owned the
    /// virtual server, under the same epoch, at some instant after the call.
    ///
    /// @throws StoreException `NOT_OPEN` if not, or if that cannot be learned within 2 s
    void confirm(Epoch epoch);

    /// The same for a session of one user. Once the user is removed or disabled, [#enter] and [#confirm] fail as if
    /// this node did not own the virtual server; so nobody goes on reading who may not log in any more.
    default MailStore of(String user) {
        return this;
    }

    /// Whether all nodes can read what needs a capability. A store outside any cluster has them all.
    default boolean has(Capability capability) {
        return true;
    }

    /// Whether two addresses or domains belong to different tenants.
    default boolean apart(String one, String other) {
        return false;
    }

    /// Whether a mailbox is another tenant's, so that no grant counts for the user.
    default boolean isWalledOff(Mailbox mailbox, String user) {
        return apart(Mailbox.home(mailbox.user(), mailbox.name()), user);
    }

    /// Whether a user is among those whom a list of the directory reaches.
    default boolean inGroup(String list, String user) {
        return false;
    }

    /// The addresses of the team mailboxes that a user is a member of, on any virtual server. Their folders show the
    /// members in [Mailbox#acl], and are among [#grantedTo].
    default List<String> teams(String user) {
        return List.of();
    }

    /// A user's mailboxes, INBOX first, then by name. A user who was never named has an INBOX and nothing else.
    ///
    /// @param user an address, [Mailbox#SHARED] or [Mailbox#PUBLIC]
    List<Mailbox> mailboxes(String user);

    /// Those of them that have some names. The user's own store reads no others.
    default List<Mailbox> mailboxes(String user, NamePrefixes names) {
        return mailboxes(user).stream()
                .filter(mailbox -> names.covers(mailbox.name()))
                .toList();
    }

    /// A user's folders of [Mailbox#EVENT_FILES], the topmost first. They are found neither in lists nor by name.
    default List<AccountScan.Folder> eventFileFolders(String user) {
        return new AccountScan(source())
                .folders(source().stored(user)).stream()
                        .filter(folder -> Mailbox.hasEventFiles(folder.name()))
                        .sorted(Comparator.comparingInt(folder -> folder.name().length()))
                        .toList();
    }

    /// One mailbox. `INBOX` in any case means the same; other names are compared exactly.
    Optional<Mailbox> mailbox(String user, String name);

    /// The same for a user whom the directory has here, so that a folder which a move hides is not taken for missing.
    ///
    /// @throws StoreException [StoreException#moving] while the user's mail is hidden
    static Optional<Mailbox> mailboxUnlessMoving(MailStore store, String user, String name) {
        Optional<Mailbox> found = store.mailbox(user, name);
        if (found.isPresent() || Mailbox.communal(user)) {
            return found;
        }
        if (store.numbers().isHidden(user)) {
            throw StoreException.moving();
        }
        return store.mailbox(user, name); // A move may have ended meanwhile.
    }

    /// The mailbox with this id, also after a rename.
    Optional<Mailbox> mailbox(long mailboxId);

    /// Mailboxes of others whose access control list grants something to a user, or to anyone. What exactly,
    /// and whether that is withheld again, [Mailbox#acl] says.
    List<Mailbox> grantedTo(String user);

    /// Counts for STATUS and SELECT.
    MailboxStatus status(long mailboxId);

    /// Bytes of the messages with `\Deleted`.
    default long deletedBytes(long mailboxId) {
        MailboxView view = view(mailboxId);
        UidSet.Builder deleted = new UidSet.Builder();
        for (int i = 0; i < view.size(); i++) {
            if (view.flags(i).has(Flags.DELETED)) {
                deleted.add(view.uid(i));
            }
        }
        return messages(mailboxId, deleted.build()).stream()
                .mapToLong(MessageRow::size)
                .sum();
    }

    /// All messages of a mailbox in UID order, as of one applied entry. Immutable and compact; cached while the
    /// mailbox is in use, so cheap to ask for again.
    MailboxView view(long mailboxId);

    /// What happened after a mod-sequence: rows changed or added (in UID order) and UIDs expunged, by
    /// (mod-sequence, UID).
    ///
    /// @throws StoreException `HISTORY_GONE` if the expunge history no longer reaches back so far
    Changes changes(long mailboxId, long afterModSeq);

    /// UIDs that were expunged after a mod-sequence.
    ///
    /// @throws StoreException `HISTORY_GONE` if the expunge history no longer reaches back so far
    UidSet expunged(long mailboxId, long afterModSeq);

    /// The row of one message; also of an expunged one (its row says so), for an hour at least.
    Optional<MessageRow> message(long mailboxId, long uid);

    /// The rows of those messages of a set that are there, in UID order.
    List<MessageRow> messages(long mailboxId, UidSet uids);

    /// Takes in a message's bytes before it is delivered or appended: inline up to 256 kB, staged beyond.
    Upload upload();

    /// Carries out one user action as one log entry.
    ///
    /// @param command identifies a session's command so that a repeat gets the recorded result;
    ///     [CommandId#NONE] for none
    /// @param deadline how long to wait for a majority
    /// @return the result, applied here
    /// @throws StoreException `UNKNOWN` if the outcome is open (a repeat with the same id tells)
    <R> R execute(CommandId command, Action<R> action, Duration deadline);

    /// Drops the expunged messages and deleted mailboxes that nobody can undelete, although sessions may still read
    /// them.
    ///
    /// @param deadline for each log entry
    default void dropExpunged(Duration deadline) {
        throw new StoreException(StoreException.Kind.NOT_OPEN, "only its owner can do that");
    }

    /// What is recorded of a command: the result of its action, if that was carried out.
    Optional<Object> recorded(CommandId command);

    /// What the parts read from.
    StoreSource source();

    /// The messages' bytes.
    default Bodies bodies() {
        return new Bodies(source());
    }

    /// What is kept of bodies so that they need not be opened.
    default Summaries summaries() {
        return new Summaries(source());
    }

    /// This replica's index of each user's mail.
    default AccountRows accountRows() {
        return new AccountRows(source());
    }

    /// What is said of mailboxes, apart from their messages.
    default Metadata metadata() {
        return new Metadata(source());
    }

    /// What a user has besides mailboxes.
    default UserData users() {
        return new UserData(source());
    }

    /// Tables that services keep with the mail.
    default Memos memos() {
        return new Memos(source());
    }

    /// Those of the store that has a mailbox, for [Memos#get].
    default Memos memosBeside(long mailboxId) {
        return memos();
    }

    /// What was delivered, and what still waits.
    default DeliveryRecords deliveries() {
        return new DeliveryRecords(source());
    }

    /// What identifies mailboxes and bodies beyond this store.
    default ObjectNumbers numbers() {
        return new ObjectNumbers(source());
    }

    /// Tells of changes.
    default Watches watches() {
        return new Watches(source());
    }

    /// Bytes on the way in. Closed without [#finish] they are dropped.
    abstract class Upload extends OutputStream {
        /// No more bytes; to be named in one action.
        public abstract NewBody finish() throws IOException;

        /// The same, sent ahead whatever its length where the store does that: for one of many messages that come in
        /// one action, which must not wait in memory.
        public NewBody finishAhead() throws IOException {
            return finish();
        }
    }
}
