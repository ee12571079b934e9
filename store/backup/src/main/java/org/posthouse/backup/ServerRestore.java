package org.posthouse.backup;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.tables.LegalHolds;
import org.posthouse.cluster.tables.MovingUsers;
import org.posthouse.mail.MailboxNames;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.HeldMail;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MemoTables;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.FillStep;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.actions.Queued;
import org.posthouse.mailstore.actions.RestoreStep;
import org.posthouse.mailstore.apply.ArticleNumbers;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordKinds;
import org.posthouse.mailstore.records.RecordRestore;
import org.posthouse.mailstore.records.RecordRole;
import org.posthouse.mailstore.records.StoreKinds;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.service.StoreSnapshot;

/// Restores a virtual server: its accounts, and in their own place also quarantine, memos and the queue.
final class ServerRestore {
    /// The account with its bodies, and the table of its records.
    static final String QUARANTINE = "quarantine";

    /// What the tables of the news server begin with.
    private static final String NEWS = "news-";

    private static final int PIECE_BYTES = 256 << 10;

    private final Point.Server saved;
    private final PackReader reader;
    private final StoreSnapshot live;
    private final Duration age;
    private final ResultDraft report;
    private final MailRestore mail;
    private Map<String, List<Point.Memos>> pagesByTable; // null until it is needed
    private final UserMail store;
    private boolean inUse;
    private ErasedRecords erased;
    private final Function<String, UserMail> users;

    ServerRestore(
            Point.Server saved,
            PackReader reader,
            Function<String, UserMail> users,
            StoreSnapshot live,
            Duration age,
            ResultDraft report) {
        this.saved = saved;
        this.reader = reader;
        this.live = live;
        this.users = users;
        this.age = age;
        this.report = report;
        this.mail = new MailRestore(reader, users, live, age, report);
        this.store = users.apply(Mailbox.SHARED);
        this.erased = new ErasedRecords(reader, reader.erased().ledger);
    }

    /// @param begun for this restore point
    ServerRestore without(ErasedRecords begun) {
        erased = begun;
        return this;
    }

    /// @param used whether the store's records are its users' own, and not those of an interrupted restore
    ServerRestore inUse(boolean used) {
        inUse = used;
        return this;
    }

    /// Passes over all ids and article numbers that the lost store can have given since the backup.
    ///
    /// @param mailboxNext the highest of all servers, since users bring the ids of their folders along
    void skipIds(long mailboxNext) throws IOException {
        long seconds = Math.max(0, age.toSeconds());
        store.execute(new Action.Restore(new RestoreStep.SkipIds(
                saved.store().bodyNext() + (seconds + 100) * 10_000, mailboxNext + 100_000 + seconds / 10)));
        Map<String, Long> numbers = new TreeMap<>();
        for (Point.Memos page : saved.memos()) {
            if (page.page().table().equals(ArticleNumbers.TABLE)) {
                numbers.putAll(StoreKinds.ARTICLE_NUMBERS.decode(texts(page)));
            }
        }
        mail.numbers().passLost(store, numbers);
    }

    void wholeAccount(String user, String below, boolean resumed) throws IOException {
        Optional<Point.Account> account = readAccount(user);
        if (account.isPresent()) {
            account(user, account.get(), below, resumed);
        }
    }

    void account(String user, Point.Account account, String below, boolean resumed) throws IOException {
        threadsOf(user);
        mail.account(account, new MailRestore.Route(user, user, below), resumed);
    }

    /// Applies the users' holds, and makes their folders and the server's own, for a [LiveRestore] to fill.
    void outline(ClusterImage image, Set<String> residents) throws IOException {
        Set<String> accounts = new TreeSet<>();
        for (String user : residents) {
            if (LegalHolds.has(image, user)) {
                store.execute(new Action.SetHold(user, true));
                accounts.add(HeldMail.account(user));
            }
        }
        recordsOf(accounts);
        accounts.addAll(residents);
        accounts.addAll(List.of(QUARANTINE, Mailbox.LESSONS, Mailbox.PUBLIC, Mailbox.SHARED));
        Set<String> present = new HashSet<>(live.users());
        try (var commits =
                new JobWorkers(JobWorkers.COMMITS, reader.runtime.background().threads("restore"))) {
            for (String user : accounts) {
                Optional<Point.Account> account = readAccount(user);
                if (account.isEmpty()) {
                    continue;
                }
                // Article numbers, and the records of the quarantine and of imports, name messages by UID.
                boolean keepsUids = !(residents.contains(user) || user.equals(Mailbox.SHARED))
                        || image.registry().get(MovingUsers.TABLE, user).isPresent();
                AccountOutline outline = outline(user, account.get(), keepsUids);
                commits.start(() -> {
                    for (FillStep step : outline.steps()) {
                        store.execute(new Action.Restore(step));
                    }
                    if (present.contains(user)) {
                        MailRestore.dropDefaults(users.apply(user), account.get(), List.of());
                    }
                });
            }
            commits.await();
        }
    }

    private AccountOutline outline(String user, Point.Account account, boolean keepsUids) throws IOException {
        AccountOutline outline = new AccountOutline(user, account.mailbox());
        for (StoreSnapshot.Folder folder :
                MailRestore.restorable(account.mailbox().folders())) {
            long uidNext = mail.numbers().uidNext(store, folder, new MailRestore.Route(user, user, ""), Map.of());
            outline.add(folder, folder.uidValidity() + Math.max(1, age.toSeconds()), uidNext, keepsUids);
        }
        return outline;
    }

    /// Before the user's messages, since each is indexed under its thread as soon as it is there.
    void threadsOf(String user) throws IOException {
        if (pagesByTable == null) {
            pagesByTable = saved.memos().stream()
                    .collect(Collectors.groupingBy(page -> page.page().table()));
        }
        String prefix = StoreKinds.JOINED_THREADS.storedKey("");
        List<Point.Memos> pages = pagesByTable.getOrDefault(MemoTables.userTable(user), List.of());
        for (int at = 0; at < pages.size(); at++) {
            if (at + 1 == pages.size()
                    || MemoTables.KEY_ORDER.compare(pages.get(at + 1).page().from(), prefix) > 0) {
                SortedMap<String, String> joined = texts(pages.get(at));
                joined.keySet().removeIf(key -> !key.startsWith(prefix));
                if (!joined.isEmpty()) {
                    store.execute(new Action.Remember(MemoTables.userTable(user), joined));
                }
            }
        }
    }

    /// Applies the user's legal hold, and adds the saved held mail and items to what the store has.
    void heldMail(String user, boolean resumed) throws IOException {
        store.execute(new Action.SetHold(user, true));
        wholeAccount(HeldMail.account(user), "", resumed);
        recordsOf(Set.of(HeldMail.account(user)));
    }

    /// @return empty if there is none, or it cannot be read
    Optional<Point.Account> readAccount(String user) throws IOException {
        Point.Ref account = saved.accounts().get(user);
        if (account == null || reader.erased().ledger.hasUser(user)) {
            return Optional.empty();
        }
        try {
            Point.Account found = reader.account(account, user);
            reader.erased().count(found);
            return Optional.of(found);
        } catch (DamagedException e) {
            report.problem(
                    (user.equals(QUARANTINE) ? "the " : "the mail of ") + user + " is not restored: " + e.getMessage());
            return Optional.empty();
        }
    }

    void slice(AccountSlice slice) throws IOException {
        mail.account(slice.account(), new MailRestore.Route(slice.user(), slice.user(), ""), false);
    }

    /// Records name messages by UID, so a record must never meet another message than its own.
    void quarantine() throws IOException {
        if (saved.accounts().containsKey(QUARANTINE)) {
            Optional<Point.Account> account = readAccount(QUARANTINE);
            if (account.isEmpty()) {
                return;
            }
            StoreSnapshot.Folder held =
                    MailRestore.byName(account.get().mailbox()).get(MailboxNames.INBOX);
            StoreSnapshot.Folder present =
                    MailRestore.byName(live.account(QUARANTINE)).get(MailboxNames.INBOX);
            if (present != null && collides(present, mail.saved(account.get(), held, present), held.uidNext())) {
                report.problem("the quarantine is not restored over other messages:"
                        + " delete those, then restore the server --in-place");
                return;
            }
            mail.account(account.get(), new MailRestore.Route(QUARANTINE, QUARANTINE, ""), false);
        }
        records(QUARANTINE::equals);
    }

    private boolean collides(StoreSnapshot.Folder present, UidSet same, long uidNext) throws IOException {
        for (StoreSnapshot.Page page : present.pages()) {
            if (live.messages(present.id(), page.firstUid()).stream()
                    .anyMatch(each -> each.uid() < uidNext && !same.contains(each.uid()))) {
                return true;
            }
        }
        return false;
    }

    /// The history of Message-IDs, and the keys that tell articles from mail. They come before the folders, which a
    /// running news server reads and feeds to its peers as soon as they are there.
    void news() throws IOException {
        records(table -> table.startsWith(NEWS));
    }

    /// All else that belongs to no account. A store has its own article numbers, or gets them by [#skipIds].
    ///
    /// @param tables leaves out those of users who have moved away
    /// @return how many messages the queue has got
    int services(Predicate<String> tables) throws IOException {
        mail.annotate(store, 0, saved.store().metadata(), new MailRestore.Route("", "", ""));
        records(tables.and(table -> !HeldMail.isTable(table))
                .and(table ->
                        !table.equals(QUARANTINE) && !table.startsWith(NEWS) && !table.equals(ArticleNumbers.TABLE)));
        Set<String> waiting = new HashSet<>();
        for (List<Queued> some = live.queued(0);
                !some.isEmpty();
                some = live.queued(some.getLast().number())) {
            some.forEach(each -> waiting.add(each.deliveryId()));
        }
        int count = 0;
        int leftOut = 0;
        for (Point.Ref ref : saved.queue()) {
            for (Point.Waiting each :
                    read(ref, Point.Waiting[].class, "a part of the queue").orElse(new Point.Waiting[0])) {
                List<Action.Onward> onward = erased.onward(ref, each);
                if (onward.isEmpty() && !each.envelope().onward().isEmpty()) {
                    leftOut++;
                } else if (!waiting.contains(each.envelope().deliveryId())
                        && requeue(each.envelope(), onward, each.eml())) {
                    count++;
                }
            }
        }
        if (leftOut > 0) {
            report.notes.add("Queued messages left out because they were erased: " + leftOut + ".");
        }
        return count;
    }

    void recordsOf(Set<String> users) throws IOException {
        records(
                users.stream().map(MemoTables::userTable).collect(Collectors.toSet())::contains,
                EnumSet.of(RecordLifetime.PERMANENT));
    }

    /// The events, tasks and contacts that users have lost since.
    void missingItemsOf(Set<String> users) throws IOException {
        Set<String> tables = users.stream().map(MemoTables::userTable).collect(Collectors.toSet());
        MissingItems missing = new MissingItems(live);
        RecordRestore restore = new RecordRestore(live);
        long count = 0;
        for (Point.Memos page : saved.memos()) {
            String table = page.page().table();
            if (tables.contains(table)) {
                SortedMap<String, String> memos = texts(page);
                missing.retain(table, memos);
                memos = restore.writes(
                        table, memos, reader.runtime.clock().latest().toEpochMilli());
                count += memos.keySet().stream().filter(MissingItems::isItem).count();
                if (!memos.isEmpty()) {
                    store.execute(new Action.Remember(table, memos));
                }
            }
        }
        if (count > 0) {
            report.notes.add("Events, tasks and contacts restored: " + count + ".");
        }
    }

    void records(Predicate<String> tables) throws IOException {
        records(tables, EnumSet.of(RecordLifetime.PERMANENT, RecordLifetime.STORE));
    }

    private void records(Predicate<String> tables, Set<RecordLifetime> lifetimes) throws IOException {
        RecordRestore restore = new RecordRestore(live);
        try (var commits =
                new JobWorkers(JobWorkers.COMMITS, reader.runtime.background().threads("restore"))) {
            String previous = "";
            for (Point.Memos page : saved.memos()) {
                String table = page.page().table();
                if (!tables.test(table)) {
                    continue;
                }
                SortedMap<String, String> memos = texts(page);
                List<Action.Remember> revived = ways(restore, table, memos);
                memos.keySet().removeIf(key -> !lifetimes.contains(RecordLifetime.of(table, key)));
                if (inUse) {
                    restore.dropEnded(table, memos);
                }
                var writes = new Action.Remember(
                        table,
                        restore.writes(
                                table, memos, reader.runtime.clock().latest().toEpochMilli()));
                if (table.equals(previous)) { // The states of its kinds must rise.
                    commits.await();
                }
                if (!writes.memos().isEmpty() || !revived.isEmpty()) {
                    commits.start(() -> write(writes, revived));
                }
                previous = table;
            }
            commits.await();
        }
    }

    private void write(Action.Remember records, List<Action.Remember> revived) throws IOException {
        if (!records.memos().isEmpty()) {
            store.execute(records);
        }
        for (Action.Remember each : revived) {
            store.execute(each);
        }
    }

    /// Returns the writes for the saved ways that come back, and tells of those that a new cluster will not have.
    private List<Action.Remember> ways(RecordRestore restore, String table, Map<String, String> memos)
            throws IOException {
        List<Action.Remember> writes = new ArrayList<>();
        long millis = reader.runtime.clock().latest().toEpochMilli();
        for (var memo : MemoTables.isUserTable(table) ? memos.entrySet() : Set.<Map.Entry<String, String>>of()) {
            Optional<RecordKind<?>> kind = RecordKinds.of(memo.getKey());
            if (kind.isPresent() && kind.get().role() instanceof RecordRole.Way) {
                List<Action.Remember> revived = restore.revive(kind.get(), table, memo, inUse, millis);
                writes.addAll(revived);
                if (!revived.isEmpty()) {
                    report.noteOnce("Restored: " + kind.get().noun() + ". Its users are told. What was due"
                            + " since the backup, or is due within a day, goes back to Drafts.");
                } else if (!inUse && kind.get().revival().isEmpty()) {
                    report.noteOnce("Not restored, since it may have been closed after the backup: each "
                            + kind.get().noun() + " of 'posthouse user ways'.");
                }
            }
        }
        return writes;
    }

    /// Names what a user's saved records hold, for a restore that takes only the mail.
    SortedSet<String> nounsOf(String user) throws IOException {
        SortedSet<String> nouns = new TreeSet<>();
        for (Point.Memos page : saved.memos()) {
            if (page.page().table().equals(MemoTables.userTable(user))) {
                texts(page)
                        .forEach((key, text) -> RecordKinds.of(key)
                                .filter(kind -> !nouns.contains(kind.noun()) && kind.holds(key, text))
                                .ifPresent(kind -> nouns.add(kind.noun())));
            }
        }
        return nouns;
    }

    private SortedMap<String, String> texts(Point.Memos page) throws IOException {
        return read(page.texts(), Point.Texts.class, "the table " + page.page().table())
                .map(texts -> erased.memos(page, texts.memos()))
                .orElseGet(TreeMap::new);
    }

    private boolean requeue(Queued envelope, List<Action.Onward> onward, Point.Ref eml) throws IOException {
        long id = reader.runtime.random().nextLong();
        try (InputStream in = reader.open(eml)) {
            for (long offset = 0; offset == 0 || offset < eml.size(); offset += PIECE_BYTES) {
                store.execute(new Action.Restore(new RestoreStep.Stage(
                        new Action.Piece(id, offset, new NewBody.Inline(in.readNBytes(PIECE_BYTES))))));
            }
        } catch (DamagedException e) {
            report.problem("the queued message " + envelope.deliveryId() + " from <" + envelope.sender()
                    + "> is not restored: " + e.getMessage());
            return false;
        }
        NewBody body = new NewBody.Staged(id, eml.size(), eml.crc32c());
        store.execute(new Action.Restore(new RestoreStep.Requeue(
                envelope.deliveryId(), body, envelope.stamp(), envelope.sender(), onward, envelope.attributes())));
        return true;
    }

    private <T> Optional<T> read(Point.Ref ref, Class<T> type, String what) throws IOException {
        try {
            return Optional.of(reader.read(ref, type));
        } catch (DamagedException e) {
            report.problem(what + " is not restored: " + e.getMessage());
            return Optional.empty();
        }
    }
}
