package org.posthouse.mailstore.derived;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.posthouse.mailstore.StoreFixture.USER;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MailboxStatus;
import org.posthouse.mailstore.MemoTables;
import org.posthouse.mailstore.StoreFixture;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.derived.AccountIndexer.Step;
import org.posthouse.mailstore.index.Digest;
import org.posthouse.mailstore.index.Meta;
import org.posthouse.mailstore.replica.StoreSettings;
import org.posthouse.mailstore.service.AccountRows;
import org.posthouse.mailstore.service.MailStore;

/// For whom an [AccountIndexer] is called, and what it can read and write.
class AccountIndexingTest {
    private static final String OTHER = "other@example.org";

    @TempDir
    Path folder;

    private final List<String> called = new ArrayList<>();
    private Step outcome = Step.DONE;

    private AccountIndexing indexing(StoreFixture at) {
        return new AccountIndexing(at.store, (_, user) -> {
            called.add(user);
            return outcome;
        });
    }

    private List<String> calls(AccountIndexing indexing) {
        called.clear();
        boolean more = true;
        for (int round = 0; more && round < 10; round++) {
            more = indexing.run();
        }
        return called;
    }

    private static void writeHeader(StoreFixture at, String user) throws IOException {
        at.store.accountRows().update(user, snapshot -> {
            snapshot.write(new byte[] {1}, List.of(), Collections.emptySortedMap());
            return true;
        });
    }

    @Test
    void aWipeDeletesTheRowsThatCannotBeBroughtUpToDate() throws IOException {
        try (StoreFixture at = new StoreFixture(folder)) {
            at.deliver("one");
            writeHeader(at, USER);
            AccountWipe.run(at.store.group(), (_, _) -> Step.DONE);
            assertThat(at.store.accountRows().read(USER, AccountRows.Snapshot::header))
                    .isNotNull();

            AccountWipe.run(at.store.group(), (_, _) -> Step.BLOCKED);
            assertThat(at.store.accountRows().read(USER, AccountRows.Snapshot::header))
                    .isNull();
        }
    }

    @Test
    void alsoAfterAChangeOfRecordsAndOfTheIndexer() {
        int[] version = {0};
        try (StoreFixture at = new StoreFixture(folder)) {
            at.deliver("one");
            AccountIndexing indexing = new AccountIndexing(at.store, new AccountIndexer() {
                @Override
                public Step step(MailStore store, String user) {
                    called.add(user);
                    return Step.DONE;
                }

                @Override
                public int version() {
                    return version[0];
                }
            });
            assertThat(calls(indexing)).containsExactly(USER);
            at.run(new Action.Remember(MemoTables.userTable(OTHER), new TreeMap<>(Map.of("a", "b"))));
            assertThat(calls(indexing)).containsExactly(OTHER);
            at.run(new Action.DropUser(OTHER));
            assertThat(calls(indexing)).containsExactly(OTHER);
            version[0]++;
            assertThat(calls(indexing)).containsExactly(USER);
        }
    }

    @Test
    void everybodyAfterAStartAndThenOnlyThoseWhoseMailChanged() throws IOException {
        try (StoreFixture at = new StoreFixture(folder)) {
            at.deliver("one");
            at.run(new Action.Create(OTHER, "A", ""));
            at.run(new Action.Create(Mailbox.SHARED, "A", ""));
            List<Digest> digests = at.group.digests();
            writeHeader(at, "removed@example.org");
            assertThat(at.group.digests()).isEqualTo(digests);
        }
        try (StoreFixture at = new StoreFixture(folder)) {
            AccountIndexing indexing = indexing(at);
            assertThat(calls(indexing)).containsExactlyInAnyOrder(USER, OTHER, "removed@example.org");
            assertThat(calls(indexing)).isEmpty();
            at.store(at.inbox().id(), UidSet.of(1), Action.Change.ADD, "\\Seen");
            assertThat(calls(indexing)).containsExactly(USER);
            at.run(new Action.DropUser(OTHER));
            assertThat(calls(indexing)).containsExactly(OTHER);
        }
    }

    @Test
    void nobodyBeforeTheLevelIsRaisedAndABlockedUserAgainLater() {
        try (StoreFixture at = StoreFixture.byFormerRules(folder)) {
            at.store.raise(Meta.LEVEL_OF_UNDELETE).join();
            at.deliver("one");
            AccountIndexing indexing = indexing(at);
            assertThat(calls(indexing)).isEmpty();
            at.store.raise().join();
            outcome = Step.BLOCKED;
            for (int round = 0; round < AccountIndexing.RETRY_ROUNDS * 3 / 2; round++) {
                indexing.run();
            }
            assertThat(called).containsExactly(USER, USER);
        }
    }

    @Test
    void nothingIsWrittenIntoTheReserve() {
        try (StoreFixture at = new StoreFixture(folder, StoreSettings.defaults().withReserveBytes(1L << 60))) {
            assertThatThrownBy(() -> writeHeader(at, USER)).hasMessageContaining("no disk space");
        }
    }

    @Test
    void olderMessagesAreLookedAtOnlyAfterAChangeOfFlags() throws IOException {
        try (StoreFixture at = new StoreFixture(folder)) {
            at.deliver("one");
            at.deliver("two");
            long inbox = at.inbox().id();
            MailboxStatus known = at.store.status(inbox);
            AccountRows.Use<Long> firstChanged =
                    snapshot -> snapshot.mailboxes().getFirst().firstChanged(known.highestModSeq(), known.uidNext());
            at.deliver("three");
            at.deliver("four");
            at.run(new Action.Remove(inbox, UidSet.of(2, 3)));
            assertThat(at.store.accountRows().read(USER, firstChanged)).isEqualTo(3);
            at.store(inbox, UidSet.of(1), Action.Change.ADD, "\\Seen");
            assertThat(at.store.accountRows().read(USER, firstChanged)).isOne();
        }
    }
}
