package org.posthouse.mailstore.derived;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.posthouse.budget.crash.GuardedWork;
import org.posthouse.budget.crash.SetAsideException;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.derived.AccountIndexer.Step;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.service.AccountRows;
import org.posthouse.mailstore.service.StoreService;
import org.posthouse.replication.ReplicatedLog;

/// Leaves no live [AccountRows] of deleted mail, cards or users on a replica. [AccountIndexing] gets there too, but at
/// no stated time.
public final class AccountWipe {
    private AccountWipe() {}

    /// An indexer runs on any replica, and so has no log.
    private static final class NoLog implements ReplicatedLog {
        @Override
        public CompletableFuture<byte[]> propose(byte[] entry) {
            throw new IllegalStateException("an indexer must not write to the log");
        }

        @Override
        public CompletableFuture<Void> confirmLeadership() {
            throw new IllegalStateException("an indexer must not need the owner");
        }
    }

    /// Brings each user's rows up to date. Those that cannot be, or whose user is gone, are deleted.
    ///
    /// @throws IOException if the replica closes, its disk is full, or a user is in the middle of a move
    public static void run(StorageGroup group, AccountIndexer indexer) throws IOException {
        var store =
                new StoreService(group, new NoLog(), group.settings().runtime().clock(), () -> 1);
        try {
            for (String user : indexedUsers(store)) {
                if (store.accountRows().read(user, AccountRows.Snapshot::inFlux)) {
                    throw new IOException(user + " is being moved to another virtual server");
                }
                if (!catchUp(store, indexer, user)) {
                    clear(store.accountRows(), user);
                    clear(store.accountRows().ofCards(), user);
                } else if (store.accountRows()
                        .read(user, snapshot -> snapshot.mailboxes().isEmpty())) {
                    clear(store.accountRows(), user); // It would remember the deleted mailboxes for a while.
                }
            }
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static SortedSet<String> indexedUsers(StoreService store) {
        return store.source().read(index -> {
            SortedSet<String> users = new TreeSet<>();
            for (byte[] table : new byte[][] {{AccountRows.HEADERS}, {AccountRows.CARD_HEADERS}}) {
                index.forEach(table, (key, _) -> users.add(new String(key, 1, key.length - 1, UTF_8)));
            }
            return users;
        });
    }

    private static boolean catchUp(StoreService store, AccountIndexer indexer, String user) throws IOException {
        GuardedWork work = GuardedWork.of("JMAP indexing", user, user);
        Step step = Step.MORE;
        try {
            while (step == Step.MORE) {
                step = store.source().runtime().crashes().run(work, () -> indexer.step(store, user));
            }
        } catch (SetAsideException _) {
            return false;
        }
        return step == Step.DONE;
    }

    private static void clear(AccountRows rows, String user) throws IOException {
        boolean _ = rows.update(user, snapshot -> {
            if (snapshot.header() != null) {
                snapshot.write(null, List.of(new byte[0]), Collections.emptySortedMap());
            }
            return true;
        });
    }
}
