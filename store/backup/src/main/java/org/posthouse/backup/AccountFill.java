package org.posthouse.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.commons.io.function.IORunnable;
import org.posthouse.budget.LruMap;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.FolderFill;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.SavedMetadata;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.FillStep;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.service.StoreSnapshot;
import org.posthouse.mailstore.service.StoreSnapshot.Folder;

/// Fills the folders of one account from where the store says they are ([FolderFill]).
///
/// @param mail by name in the store
/// @param storedBodies as for [FillWriter]
/// @param goOn throws if the restore is to stop
record AccountFill(
        Function<String, UserMail> mail,
        UserMail store,
        PackReader reader,
        LruMap<Long, Boolean> storedBodies,
        String user,
        Point.Account saved,
        IORunnable goOn,
        ResultDraft report) {
    /// The newest mail of a folder ends with the message that reaches either.
    static final int NEWEST_MESSAGES = 100;

    private static final long NEWEST_BYTES = 2 << 20;

    /// Shows the newest messages, unless none has come since a Unix time.
    void newest(Folder folder, FolderFill fill, long since) throws IOException {
        if (fill.keepsUids || fill.revealedFrom < fill.savedUidNext || (fill.hiddenId != 0 && fill.hiddenFrom <= 1)) {
            return;
        }
        List<Point.Item> newest = new ArrayList<>();
        long bytes = 0;
        Iterator<StoreSnapshot.Page> pages = folder.pages().reversed().iterator();
        List<Point.Item> rest = new ArrayList<>();
        while (newest.size() < NEWEST_MESSAGES && bytes < NEWEST_BYTES && (pages.hasNext() || !rest.isEmpty())) {
            if (rest.isEmpty()) {
                rest.addAll(List.of(reader.readableItems(saved.items(folder, pages.next()))));
            } else {
                newest.add(rest.removeLast());
                bytes += newest.getLast().eml().size();
            }
        }
        if (!newest.isEmpty() && newest.getFirst().message().saved() >= since) {
            part(
                    folder,
                    fill,
                    newest.size() == folder.messages()
                            ? 1
                            : newest.getLast().message().uid());
        }
    }

    /// Completes a folder.
    void rest(Folder folder, FolderFill fill) throws IOException {
        while (!fill.complete()) {
            fill = part(folder, fill, 1);
        }
        if (user.equals(Mailbox.PUBLIC) && fill.mailboxId != 0) {
            marks(folder, fill.mailboxId);
            fill.mailboxId = 0; // A resumed restore must not mark them again.
            store.remember(Map.of(AccountOutline.key(user, folder), fill.encode()));
        }
    }

    private void marks(Folder folder, long id) throws IOException {
        try {
            for (SavedMetadata entry : folder.metadata()) {
                if (AccountOutline.isMark(user, entry)) {
                    MailRestore.mark(store, id, mail.apply(entry.user()).user(), UidSet.parse(entry.value()));
                }
            }
        } catch (IOException e) {
            if (!StoreException.caused(e, StoreException.Kind.NO_SUCH_MAILBOX)) {
                throw e;
            }
        }
    }

    /// Stores and shows the messages from a UID on, or the part that an earlier attempt has begun.
    private FolderFill part(Folder folder, FolderFill fill, long wanted) throws IOException {
        long from = fill.hiddenId == 0 ? wanted : fill.hiddenFrom;
        try {
            send(folder, fill, from, storedBodies);
        } catch (IOException e) {
            if (!StoreException.caused(e, StoreException.Kind.GONE)) {
                throw e;
            }
            send(folder, state(folder), from, LruMap.ofSize(0)); // Somebody has deleted a body that was to be shared.
        }
        do {
            store.execute(new Action.Restore(new FillStep.Reveal(AccountOutline.key(user, folder), from)));
            fill = state(folder);
        } while (fill.revealedFrom > from);
        return fill;
    }

    private void send(Folder folder, FolderFill fill, long from, LruMap<Long, Boolean> bodies) throws IOException {
        Map<String, UidSet.Builder> lost = new TreeMap<>();
        try (var writer = new FillWriter(store, reader, bodies, AccountOutline.key(user, folder), from, report)) {
            for (StoreSnapshot.Page page : folder.pages()) {
                long first = Math.max(page.firstUid(), Math.max(from, fill.hiddenNext));
                long end = Math.min(
                        page.firstUid() + StoreSnapshot.PAGE_UIDS, Math.min(folder.uidNext(), fill.revealedFrom));
                if (first < end) {
                    sendPage(writer, saved.items(folder, page), first, end - 1, lost);
                }
            }
            writer.finish();
        }
        lost.forEach((why, uids) -> report.problem(
                MailRestore.shown(user, folder) + ": UIDs " + uids.build() + " are not restored: " + why));
    }

    private void sendPage(FillWriter writer, Point.Ref listing, long first, long last, Map<String, UidSet.Builder> lost)
            throws IOException {
        Point.Item[] items = {};
        try {
            items = reader.items(listing);
        } catch (DamagedException e) {
            lost.computeIfAbsent(e.getMessage(), _ -> new UidSet.Builder()).add(first, last);
        }
        for (Point.Item item : items) {
            long uid = item.message().uid();
            try {
                if (uid >= first && uid <= last) {
                    goOn.run();
                    writer.add(item);
                }
            } catch (DamagedException e) {
                lost.computeIfAbsent(e.getMessage(), _ -> new UidSet.Builder()).add(uid);
            }
        }
    }

    private FolderFill state(Folder folder) throws IOException {
        String key = AccountOutline.key(user, folder);
        return Optional.ofNullable(store.memos(key).get(key))
                .map(FolderFill::decode)
                .orElseThrow(() -> new IOException("another restore has taken over"));
    }
}
