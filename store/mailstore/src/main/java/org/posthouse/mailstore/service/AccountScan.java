package org.posthouse.mailstore.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.posthouse.mailstore.index.DeletedRow;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.MailboxRow;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.mailstore.index.ScopeRows;
import org.posthouse.mailstore.replica.StoreSource;

/// Reads accounts for sweeps and searches. It takes stored names, creates no user, and loads no [MailboxView], which
/// would evict those of sessions.
public record AccountScan(StoreSource source) {
    private static final int DELETED_PAGE = 256;

    /// @param number see [ObjectNumbers]
    /// @param arrived whether a move has brought it here
    /// @param placedSeconds see [MailboxRow#placedSeconds]
    public record Folder(
            long id, long number, boolean arrived, String name, String specialUse, long messages, long placedSeconds) {}

    /// Times are Unix time.
    public record Item(long uid, long dateSeconds, long savedSeconds, long size, long bodyId) {}

    public List<Folder> folders(String account) {
        return source.readView(view ->
                ScopeRows.mailboxes(view, account).stream().map(this::folder).toList());
    }

    private Folder folder(MailboxRow row) {
        long number = row.number(source.group().meta().origin);
        return new Folder(
                row.id, number, row.firstNumber != 0, row.name, row.specialUse, row.messages, row.placedSeconds);
    }

    /// A message that its user can undelete, with the folder that it was in, which may be deleted too.
    public record Deleted(Folder folder, DeletedRow row) {
        public Item item() {
            return new Item(row.uid(), row.dateSeconds(), row.savedSeconds(), row.size(), row.bodyId());
        }
    }

    /// Visits what can be undeleted while the visitor returns true, in the order of [UserData#deleted].
    ///
    /// @return whether it has visited all
    public boolean deleted(String account, long fromDeletion, long afterUid, Predicate<Deleted> visitor) {
        Map<Long, Optional<Folder>> folders = new HashMap<>();
        for (List<DeletedRow> page = deletedPage(account, fromDeletion, afterUid);
                true;
                page = deletedPage(
                        account, page.getLast().deletion(), page.getLast().uid())) {
            for (DeletedRow row : page) {
                Optional<Folder> folder = folders.computeIfAbsent(row.mailboxId(), this::folderOrDead);
                if (folder.isPresent() && !visitor.test(new Deleted(folder.get(), row))) {
                    return false;
                }
            }
            if (page.size() < DELETED_PAGE) {
                return true;
            }
        }
    }

    private List<DeletedRow> deletedPage(String account, long fromDeletion, long afterUid) {
        return source.read(index -> DeletedRow.read(index, account, fromDeletion, afterUid, DELETED_PAGE));
    }

    /// The stored name of a folder's user.
    public Optional<String> accountOf(long folderId) {
        byte[] row = source.read(index -> index.get(Keys.ofMailbox(Keys.MAILBOX, folderId)));
        return Optional.ofNullable(row).map(bytes -> MailboxRow.decode(bytes).user);
    }

    private Optional<Folder> folderOrDead(long id) {
        byte[] row = source.read(index -> index.get(Keys.ofMailbox(Keys.MAILBOX, id)));
        return Optional.ofNullable(row).map(MailboxRow::decode).map(this::folder);
    }

    /// In UID order, up to `max` or the first message that is `last`, inclusive.
    public List<Item> messages(long folderId, long afterUid, int max, Predicate<Item> last) {
        return source.read(index -> {
            List<Item> found = new ArrayList<>();
            index.scan(
                    Keys.ofMailbox(Keys.MESSAGE, folderId),
                    Keys.message(Keys.MESSAGE, folderId, afterUid),
                    (key, value) -> {
                        long uid = Keys.uidOfMessage(key);
                        if (uid == afterUid) {
                            return true;
                        }
                        Rows.Message row = Rows.Message.decode(value);
                        found.add(new Item(uid, row.dateSeconds(), row.savedSeconds(), row.size(), row.bodyId()));
                        return found.size() < max && !last.test(found.getLast());
                    });
            return found;
        });
    }
}
