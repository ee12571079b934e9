package org.posthouse.jmap.index;

import java.io.IOException;
import java.util.Optional;
import org.posthouse.jmap.MailAccount;
import org.posthouse.jmap.MailboxTree;
import org.posthouse.jmap.MethodException;
import org.posthouse.jmap.index.DiskIndex.Catalog;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.derived.AccountIndexer.Step;
import org.posthouse.mailstore.derived.AccountRows;
import org.posthouse.wire.Computing;

/// One request's access to a user's index on disk. It first indexes what housekeeping has not yet.
public final class DiskAccount {
    /// How often the mailboxes may change between listing and indexing them.
    private static final int ATTEMPTS_MAX = 4;

    private final MailAccount account;
    private final MailStore store;
    private Catalog catalog; // null unless the index was complete when it was last read
    private boolean current;
    private boolean unusable;

    public DiskAccount(MailAccount account) {
        this.account = account;
        this.store = account.store();
    }

    /// The next read looks at the store again.
    public void invalidate() {
        current = false;
    }

    /// Where the index has stopped, if it cannot be used. Clients may have seen the emails of that state.
    public Optional<ModSeqs> stoppedAt() {
        return Optional.ofNullable(unusable ? catalog : null).map(Catalog::modSeqs);
    }

    /// Empty if the index in memory has to answer.
    public <T> Optional<T> read(MailAccount.Reading<AccountIndex, T> reading) throws IOException {
        if (unusable || account.communal() || !store.accountRows().available()) {
            return Optional.empty();
        }
        try {
            for (int attempt = 0; attempt < ATTEMPTS_MAX && !unusable; attempt++) {
                MailboxTree tree = current ? catalog.tree() : account.readTree();
                Optional<T> result = readIfCurrent(tree, reading);
                if (result.isEmpty()) {
                    unusable = !catchUp();
                    result = readIfCurrent(tree, reading);
                }
                if (result.isPresent()) {
                    return result;
                }
            }
            unusable = true;
            return Optional.empty();
        } catch (DiskIndex.NeedsWholeAccount _) {
            return Optional.empty();
        }
    }

    private <T> Optional<T> readIfCurrent(MailboxTree tree, MailAccount.Reading<AccountIndex, T> reading)
            throws IOException {
        return store.accountRows()
                .read(
                        account.owner(),
                        snapshot -> isCurrent(snapshot, tree)
                                ? Optional.of(reading.from(new DiskIndex(account, snapshot, catalog)))
                                : Optional.empty());
    }

    private boolean isCurrent(AccountRows.Snapshot snapshot, MailboxTree tree) {
        if (!current || !catalog.header().equals(DiskRows.Header.decode(snapshot.header()))) {
            catalog = Catalog.read(snapshot, tree, IdCollisions.recorded(store, account.owner()), account.personal())
                    .orElse(null);
            current = catalog != null && catalog.current();
        }
        return current;
    }

    /// @return false if it is blocked
    private boolean catchUp() throws IOException {
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < MailAccount.INDEX_WAIT_MAX.toNanos()) {
            Step step = DiskUpdate.step(store, account.owner(), DiskUpdate.MESSAGES_MAX);
            if (step != Step.MORE) {
                return step == Step.DONE;
            }
            Computing.giveWay();
        }
        throw new MethodException("serverUnavailable", "this account is still being indexed; try again");
    }
}
