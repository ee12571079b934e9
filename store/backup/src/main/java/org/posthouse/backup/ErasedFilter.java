package org.posthouse.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.tables.LegalHolds;
import org.posthouse.mail.MailboxNames;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.HeldMail;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.erased.ErasedMail;
import org.posthouse.mailstore.erased.Tombstone.Kind;
import org.posthouse.mailstore.erased.Tombstones;
import org.posthouse.mailstore.remote.FolderWriter;
import org.posthouse.mailstore.service.StoreSnapshot;
import org.posthouse.mailstore.service.StoreSnapshot.Folder;
import org.posthouse.mailstore.service.StoreSnapshot.Page;

/// Shows saved accounts as if they had never had what was erased or quarantined since. Thread-safe.
final class ErasedFilter {
    final Tombstones ledger;

    /// By listing.
    private final Map<Point.Ref, Hidden> hidden = new ConcurrentHashMap<>();

    /// The listings with hidden messages that the job has used.
    private final Set<Point.Ref> met = ConcurrentHashMap.newKeySet();

    /// The UIDs of messages that go with their records, by account.
    private final Map<Point.Ref, UidSet> dropped = new ConcurrentHashMap<>();

    private record Hidden(String user, String folder, UidSet erased, UidSet taken, long bytes) {
        boolean has(Point.Item item) {
            return erased.contains(item.message().uid())
                    || taken.contains(item.message().uid());
        }

        int count() {
            return (int) (erased.count() + taken.count());
        }
    }

    ErasedFilter(Tombstones ledger) {
        this.ledger = ledger;
    }

    /// Returns what has left an account since a file was saved.
    ErasedMail since(Point.Ref saved, String user) {
        return ledger.mailOf(
                user,
                PackName.written(saved.pack())
                        .minus(ErasureLedger.SETTLED_AFTER)
                        .toEpochMilli());
    }

    /// Whether anything may be left out of a saved account.
    boolean concerns(Point.Ref account, String user) {
        return !ledger.isEmpty()
                && (dropped.containsKey(account) || !since(account, user).isEmpty());
    }

    /// Also leaves these out of an account with one folder, before it is read.
    void drop(Point.Ref account, UidSet uids) {
        dropped.put(account, uids);
    }

    Point.Account account(PackReader reader, Point.Ref ref, String user) throws IOException {
        Point.Account saved = reader.read(ref, Point.Account.class);
        if (!concerns(ref, user)) {
            return saved;
        }
        ErasedMail mail = since(ref, user);
        Map<String, Point.Listing> listings = new HashMap<>(saved.listings());
        List<Folder> folders = new ArrayList<>();
        for (Folder folder : saved.mailbox().folders()) {
            List<Page> pages = new ArrayList<>();
            UidSet staying = UidSet.range(1, folder.uidNext());
            long messages = folder.messages();
            long bytes = folder.bytes();
            for (Page page : folder.pages()) {
                Point.Ref listing = saved.items(folder, page);
                if (!hidden.containsKey(listing)) {
                    hidden.put(
                            listing,
                            find(reader, listing, mail, dropped.getOrDefault(ref, UidSet.EMPTY), user, folder));
                }
                Hidden gone = hidden.get(listing);
                pages.add(new Page(page.firstUid(), page.messages() - gone.count(), page.modSeq()));
                if (gone.count() > 0) {
                    staying = staying.minus(gone.erased).minus(gone.taken);
                    messages -= gone.count();
                    bytes -= gone.bytes;
                    listings.computeIfPresent(Point.Account.key(folder, page), (_, whole) -> whole.less(gone.bytes));
                }
            }
            folders.add(
                    messages == folder.messages()
                            ? folder
                            : AccountSlice.part(user, folder, pages, staying, messages, bytes));
        }
        StoreSnapshot.Account whole = saved.mailbox();
        return new Point.Account(new StoreSnapshot.Account(whole.subscriptions(), whole.metadata(), folders), listings);
    }

    private static Hidden find(
            PackReader reader, Point.Ref listing, ErasedMail mail, UidSet dropped, String user, Folder folder)
            throws IOException {
        Map<Kind, UidSet.Builder> uids = Map.of(Kind.MAIL, new UidSet.Builder(), Kind.TAKEN, new UidSet.Builder());
        long bytes = 0;
        for (Point.Item item : reader.allItems(listing)) {
            StoreSnapshot.Message message = item.message();
            Optional<Kind> why = dropped.contains(message.uid())
                    ? Optional.of(Kind.MAIL)
                    : find(reader, mail, message.date(), message.saved(), item.eml());
            if (why.isPresent()) {
                uids.get(why.get()).add(message.uid());
                bytes += message.body().length();
            }
        }
        return new Hidden(
                user,
                folder.name(),
                uids.get(Kind.MAIL).build(),
                uids.get(Kind.TAKEN).build(),
                bytes);
    }

    static Optional<Kind> find(PackReader reader, ErasedMail mail, long date, long saved, Point.Ref eml)
            throws IOException {
        KeptBody body = new KeptBody(0, eml.size(), eml.crc32c());
        try {
            return mail.find(date, saved, body, () -> reader.open(eml));
        } catch (DamagedException _) {
            return Optional.of(Kind.MAIL).filter(_ -> mail.mayHave(date, body)); // It cannot come back either way.
        }
    }

    /// Returns the UIDs that are left out of an account's INBOX.
    UidSet hiddenInInbox(Point.Account account) {
        UidSet.Builder uids = new UidSet.Builder();
        for (Folder folder : account.mailbox().folders()) {
            for (Page page : folder.name().equals(MailboxNames.INBOX) ? folder.pages() : List.<Page>of()) {
                Optional.ofNullable(hidden.get(account.items(folder, page)))
                        .ifPresent(gone -> gone.erased.stream().forEach(uids::add));
            }
        }
        return uids.build();
    }

    /// @param listing of an [#account]
    Point.Item[] items(Point.Ref listing, Point.Item[] all) {
        Hidden gone = hidden.get(listing);
        if (gone == null || gone.count() == 0) {
            return all;
        }
        met.add(listing);
        return List.of(all).stream().filter(item -> !gone.has(item)).toArray(Point.Item[]::new);
    }

    /// Counts all that is left out of an [#account], also if its listings are not read.
    void count(Point.Account account) {
        account.listings().values().stream()
                .map(Point.Listing::items)
                .filter(listing ->
                        hidden.containsKey(listing) && hidden.get(listing).count() > 0)
                .forEach(met::add);
    }

    /// Says what was left out. A message counts once, however many restore points have it.
    void addNotes(ResultDraft report) {
        long erased = leftOut(Hidden::erased);
        long taken = leftOut(Hidden::taken);
        if (erased > 0) {
            report.noteOnce("Messages left out because they were erased: " + erased + ".");
        }
        if (taken > 0) {
            report.noteOnce("Messages left out because a recall or a scan has quarantined them: " + taken + ".");
        }
    }

    private long leftOut(Function<Hidden, UidSet> which) {
        Map<List<String>, List<long[]>> byFolder = new HashMap<>();
        for (Point.Ref listing : met) {
            Hidden gone = hidden.get(listing);
            List<long[]> ranges = byFolder.computeIfAbsent(List.of(gone.user, gone.folder), _ -> new ArrayList<>());
            UidSet uids = which.apply(gone);
            for (int at = 0; at < uids.ranges(); at++) {
                ranges.add(new long[] {uids.first(at), uids.last(at)});
            }
        }
        return byFolder.values().stream()
                .mapToLong(ranges -> UidSet.ofRanges(ranges).count())
                .sum();
    }

    /// A legal hold has preserved what was left out, but perhaps only after the backup, in a store that is lost.
    void preserveForHolds(Restoring job) throws IOException {
        if (met.isEmpty()) {
            return;
        }
        Map<String, DirectoryImage.User> users = Restoring.users(job.host().image());
        Map<String, Set<Long>> preserved = new HashMap<>();
        Set<String> refreshed = new HashSet<>();
        long count = 0;
        for (Point.Ref listing : met.stream().sorted(Point.Ref.ORDER).toList()) {
            Hidden gone = hidden.get(listing);
            if (!users.containsKey(gone.user) || !LegalHolds.has(job.host().image(), gone.user)) {
                continue;
            }
            String group = users.get(gone.user).virtualServer();
            String account = HeldMail.account(gone.user);
            if (refreshed.add(group)) {
                job.live().release(group);
            }
            if (!preserved.containsKey(account)) {
                preserved.put(account, marks(job.live().of(group), account));
            }
            List<Point.Item> lacking = List.of(job.reader().allItems(listing)).stream()
                    .filter(item -> gone.has(item) && preserved.get(account).add(MailRestore.mark(item.message())))
                    .toList();
            count += append(job, group, account, HeldMail.FOLDER + "/" + gone.folder, lacking);
        }
        if (count > 0) {
            job.note("Messages of those that are kept for a legal hold instead: " + count + ".");
        }
    }

    private static long append(Restoring job, String group, String account, String folder, List<Point.Item> items)
            throws IOException {
        if (items.isEmpty()) {
            return 0;
        }
        long count = 0;
        try (FolderWriter writer = job.host().mail(group, account).writer(Action.ImportFolder.named(folder))) {
            for (Point.Item item : items) {
                try {
                    job.append(writer, item);
                    count++;
                } catch (DamagedException e) {
                    job.report().problem("a message of " + account + " is not restored: " + e.getMessage());
                }
            }
            writer.finish();
        }
        return count;
    }

    private static Set<Long> marks(StoreSnapshot store, String account) throws IOException {
        Set<Long> marks = new HashSet<>();
        for (Folder folder : store.account(account).folders()) {
            for (Page page : folder.pages()) {
                store.messages(folder.id(), page.firstUid()).forEach(each -> marks.add(MailRestore.mark(each)));
            }
        }
        return marks;
    }
}
