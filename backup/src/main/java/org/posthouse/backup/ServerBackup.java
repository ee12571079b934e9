package org.posthouse.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.Queued;
import org.posthouse.mailstore.StoreSnapshot;

/// One virtual server's part of a [BackupRun].
final class ServerBackup {
    /// A body that is forgotten is stored once more.
    private static final int KNOWN_BODIES_MAX = 50_000;

    /// The news server makes these memos anew from the articles.
    private static final String OVERVIEW = "news-overview";

    private final BackupRun run;
    private final String group;
    private final StoreSnapshot store;

    /// Bodies of the account's changed pages, for mail that was flagged or moved.
    private final Recent<KeptBody, Point.Ref> earlier = new Recent<>(KNOWN_BODIES_MAX);

    /// Bodies that several messages have.
    private final Recent<KeptBody, Point.Ref> shared = new Recent<>(KNOWN_BODIES_MAX);

    ServerBackup(BackupRun run, String group, StoreSnapshot store) {
        this.run = run;
        this.group = group;
        this.store = store;
    }

    Point.Server write(String lineage, Optional<Point.Server> before) throws IOException {
        // In another lineage, as after each failover of a shared folder, only checksums tell what is unchanged.
        boolean continued =
                before.filter(server -> server.lineage().equals(lineage)).isPresent();
        Map<String, Point.Ref> accounts = new TreeMap<>();
        for (String user : store.users().stream()
                .filter(each -> !each.equals(Mailbox.UPLOADS))
                .sorted()
                .toList()) {
            Optional<Point.Ref> ref = before.map(server -> server.accounts().get(user));
            accounts.put(user, run.use(account(user, ref, continued)));
        }
        return new Point.Server(
                lineage,
                store.header(),
                accounts,
                memos(before.map(Point.Server::memos).orElse(List.of())),
                queue());
    }

    private Point.Ref account(String user, Optional<Point.Ref> ref, boolean continued) throws IOException {
        Optional<Point.Account> before =
                ref.isEmpty() ? Optional.empty() : run.reader.tryRead(ref.get(), Point.Account.class);
        Map<String, Point.Listing> changed =
                new HashMap<>(before.map(Point.Account::listings).orElse(Map.of()));
        Map<String, Point.Listing> listings = new TreeMap<>();
        StoreSnapshot.Account mailbox = store.account(user);
        for (StoreSnapshot.Folder folder : mailbox.folders()) {
            for (StoreSnapshot.Page page : folder.pages()) {
                String key = Point.Account.key(folder, page);
                if (continued && changed.containsKey(key) && current(changed.get(key), page)) {
                    listings.put(key, changed.remove(key));
                }
            }
        }
        boolean fits = changed.values().stream()
                        .mapToLong(listing -> listing.page().messages())
                        .sum()
                <= KNOWN_BODIES_MAX;
        for (Point.Listing listing : changed.values()) {
            learn(listing);
        }
        for (StoreSnapshot.Folder folder : mailbox.folders()) {
            for (StoreSnapshot.Page page : folder.pages()) {
                String key = Point.Account.key(folder, page);
                if (!fits && changed.containsKey(key)) {
                    learn(changed.get(key));
                }
                Point.Listing listing = listings.containsKey(key) ? listings.get(key) : listing(folder, page);
                listings.put(key, listing);
                run.use(listing.items());
                listing.bodies().forEach(run::use);
                run.report.count(
                        page.messages(), listing.bodies().values().stream().reduce(0L, Long::sum));
            }
        }
        earlier.clear();
        Point.Account account = new Point.Account(mailbox, listings);
        return before.equals(Optional.of(account)) && run.reusable(ref.get().pack())
                ? ref.get()
                : run.index.add(group + "/accounts/" + Sha256.of(user).substring(0, 16) + ".json", account);
    }

    private boolean current(Point.Listing listing, StoreSnapshot.Page page) {
        return listing.page().equals(page)
                && run.reusable(listing.items().pack())
                && listing.bodies().keySet().stream().allMatch(run::reusable);
    }

    private void learn(Point.Listing listing) throws IOException {
        for (Point.Item item :
                run.reader.tryRead(listing.items(), Point.Item[].class).orElse(new Point.Item[0])) {
            if (run.reusable(item.eml().pack())) {
                earlier.put(item.message().body(), item.eml());
            }
        }
    }

    private Point.Listing listing(StoreSnapshot.Folder folder, StoreSnapshot.Page page) throws IOException {
        List<StoreSnapshot.Message> messages = store.messages(folder.id(), page.firstUid());
        Map<Long, Point.Ref> refs = new HashMap<>();
        for (StoreSnapshot.Message message : messages) {
            earlier.get(message.body())
                    .or(() -> shared.get(message.body()))
                    .ifPresent(ref -> refs.put(message.body().bodyId(), ref));
        }
        refs.putAll(
                bodies(messages.stream().map(message -> message.body().bodyId()).filter(id -> !refs.containsKey(id))));
        List<Point.Item> items = new ArrayList<>();
        Map<String, Long> bytes = new TreeMap<>();
        for (StoreSnapshot.Message message : messages) {
            Point.Ref ref = refs.get(message.body().bodyId());
            if (ref.crc32c() != message.body().crc32c()
                    || ref.size() != message.body().length()) {
                throw new IOException(ref.file() + " does not have the checksum that the store knows");
            }
            if (message.shared()) {
                shared.put(message.body(), ref);
            }
            items.add(new Point.Item(message, ref));
            bytes.merge(ref.pack(), ref.size(), Long::sum);
        }
        return new Point.Listing(
                page, run.index.add(group + "/listings/" + Point.Account.key(folder, page) + ".json", items), bytes);
    }

    private Map<Long, Point.Ref> bodies(Stream<Long> ids) throws IOException {
        Map<Long, Point.Ref> refs = new HashMap<>();
        store.bodies(
                ids.distinct().toList(),
                (id, length, bytes) -> refs.put(id, run.mail.add(group + "/mail/" + id + ".eml", length, bytes)));
        return refs;
    }

    private List<Point.Memos> memos(List<Point.Memos> before) throws IOException {
        Map<StoreSnapshot.MemoPage, Point.Ref> known = before.stream()
                .filter(memos -> run.reusable(memos.texts().pack()))
                .collect(Collectors.toMap(Point.Memos::page, Point.Memos::texts));
        List<Point.Memos> all = new ArrayList<>();
        for (StoreSnapshot.MemoPage page : store.memoPages()) {
            if (page.table().equals(OVERVIEW)) {
                continue;
            }
            all.add(new Point.Memos(
                    page,
                    run.use(
                            known.containsKey(page)
                                    ? known.get(page)
                                    : run.index.add(
                                            group + "/memos/" + Long.toHexString(page.hash()) + ".json",
                                            new Point.Texts(store.memos(page))))));
        }
        return all;
    }

    private List<Point.Ref> queue() throws IOException {
        List<Point.Ref> files = new ArrayList<>();
        for (List<Queued> some = store.queued(0);
                !some.isEmpty();
                some = store.queued(some.getLast().number())) {
            Map<Long, Point.Ref> refs = bodies(some.stream().map(Queued::bodyId));
            refs.values().forEach(run::use);
            files.add(run.use(run.index.add(
                    group + "/queue/" + some.getFirst().number() + ".json",
                    some.stream()
                            .map(each -> new Point.Waiting(each, refs.get(each.bodyId())))
                            .toList())));
        }
        return files;
    }
}
