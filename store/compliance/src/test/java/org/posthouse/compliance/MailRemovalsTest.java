package org.posthouse.compliance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.posthouse.compliance.TestHost.ANN;
import static org.posthouse.compliance.TestHost.BOB;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.cluster.MailMove;
import org.posthouse.cluster.tables.ErasedUsers;
import org.posthouse.feature.DirectMoves;
import org.posthouse.mail.Hashing;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.MoveScope;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.erased.Tombstone;

final class MailRemovalsTest extends WithHost {
    private MailRemovals start(String id) {
        var query = new MailQuery(
                "",
                List.of(new MailQuery.Field(List.of("Subject"), "GRÜN")),
                List.of("prize"),
                0,
                Long.MAX_VALUE,
                0,
                Set.of());
        MailRemovals removals = new MailRemovals(host.server());
        removals.start(new MailRemoval.Order(id, "me", host.seconds(), UserSet.of("example.org"), query, true));
        return removals;
    }

    private static List<MailSearch.Hit> search(TestHost at, String... ids) throws IOException {
        return new ComplianceRequest.SearchMail(
                        UserSet.of(ANN.storedAs()), MailQuery.ofIds(Set.of(ids)), true, false, 0, ScanPosition.START)
                .run(at.jobs())
                .hits();
    }

    private static void remove(TestHost at, String id) throws IOException {
        new ComplianceRequest.StartRemoval("a1", "me", UserSet.of(ANN.storedAs()), MailQuery.ofIds(Set.of(id)), true)
                .run(at.jobs());
    }

    @Test
    void anIdNamesTheSameMessageAfterAMoveOrIsRefused(@TempDir Path folder) throws IOException {
        host.add(BOB, "INBOX", 1, mail("his"));
        String released = host.add(ANN, "INBOX", 1, mail("meant")) + "-1";
        IntStream.range(0, 8).forEach(n -> host.add(ANN, "Other" + n, 1, mail("other")));
        String id = search(host, released).getFirst().id();
        try (TestHost target = new TestHost(folder)) {
            DirectMoves.move(host.store(), target.store(), MoveScope.ofUser(ANN.storedAs()), () -> {});
            assertThat(search(target, id))
                    .map(hit -> hit.folder() + " " + hit.id())
                    .containsExactly("INBOX " + id);
            assertThatThrownBy(() -> search(target, released)).hasMessageContaining("before the user's move");
            assertThatThrownBy(() -> remove(target, released)).hasMessageContaining("before the user's move");
            remove(target, id);
            assertThat(target.folders(ANN.storedAs())).hasSize(8).allMatch(name -> name.startsWith("Other"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            From | ann@far.example  | From: Ann <ANN@Far.Example>            | true
            From | ann@far.example  | From: "ann"@far.example (Ann)          | true
            From | ann@far.example  | From: joann@far.example                | false
            From | ann@far.example  | From: jo=ann@far.example               | false
            From | ann@far.example  | From: ann@far.example.net              | false
            From | ann@far.example  | From: "ann@far.example" <e@x.example>  | false
            To   | ann@far.example  | To: joann@far.example, ann@far.example | true
            To   | ann@far.example  | To: team: ann@far.example;             | true
            From | @far.example     | From: joann@far.example                | true
            From | @far.example     | From: ann@far.example.net              | false
            From | ann@             | From: joann@far.example                | true
            From | far.example      | From: ann@sofar.example                | true
            X-To | ann@far.example  | X-To: <ann@far.example>                | true
            X-To | ann@far.example  | X-To: mary-ann@far.example             | false
            ``   | ann@far.example  | ~Write to ann@far.example.             | true
            ``   | ann@far.example  | ~ann@far.example                       | true
            ``   | ann@far.example  | ~joann@far.example, 'ann@far.example'  | true
            ``   | ann@far.example  | ~It is ann@far.example's               | true
            ``   | ann@far.example  | ~mailto:ann@far.example?subject=x      | true
            ``   | ann@far.example  | Cc: ann@far.example                    | true
            ``   | ann@far.example  | ~jo.ann@far.example o'ann@far.example  | false
            ``   | ann@far.example  | ~ann@far.examples ann@far.example.net  | false
            """)
    void aWholeAddressMeansThatAddress(String field, String text, String message, boolean removed) throws IOException {
        host.add(ANN, "INBOX", 1, message.startsWith("~") ? mail(message.substring(1)) : message + "\r\n" + mail(""));
        var query = new MailQuery(
                "",
                field.isEmpty() ? List.of() : List.of(new MailQuery.Field(List.of(field), text)),
                field.isEmpty() ? List.of(text) : List.of(),
                0,
                Long.MAX_VALUE,
                0,
                Set.of());
        new ComplianceRequest.StartRemoval("a1", "me", UserSet.of(ANN.storedAs()), query, true).run(host.jobs());
        assertThat(search(host)).hasSize(removed ? 0 : 1);
    }

    private static String mail(String body) {
        return "Subject: =?iso-8859-1?q?gr=FCn?=\r\n\r\n" + body;
    }

    @Test
    void eachMessageIsRemovedAndCountedOnceThoughEveryStepLosesItsOwner() {
        long inbox = host.add(ANN, "INBOX", 3, mail("lunch"));
        long lists = host.add(ANN, "Lists", 2000, mail("prize"));
        host.add(BOB, "INBOX", 1, mail("prize"));
        start("a1").advance("a1");
        host.passDays(1);
        host.run(new Action.Move(lists, UidSet.of(1, 2000), inbox)); // behind the scan
        host.add(ANN, "Later", 1, mail("prize"));
        runLosingEveryOtherCheckpoint();

        assertThat(start("a1").summaries()[0])
                .extracting("phase", "removed")
                .containsExactly(MailRemoval.Phase.DONE, 2000L);
        assertThat(host.folders(ANN.storedAs())).containsExactly("INBOX 3", "Later 1");
        assertThat(host.folders(BOB.storedAs())).containsExactly("INBOX 1");
        assertThat(host.store().users().deleted(ANN.storedAs(), Long.MAX_VALUE, 0, 1))
                .isEmpty();
    }

    @Test
    void aPermanentRemovalErasesWhatUsersHadDeletedAndCountsItOnce() {
        host.add(ANN, "INBOX", 1, mail("lunch"));
        host.run(new Action.Remove(host.add(ANN, "INBOX", 3, mail("prize")), UidSet.range(1, 3), true));
        host.add(ANN, "Old", 1200, mail("prize"));
        host.run(new Action.Delete(ANN.storedAs(), "Old"));
        host.run(new Action.Remove(host.add(BOB, "INBOX", 1, mail("prize")), UidSet.of(1), true));
        start("a1");
        runLosingEveryOtherCheckpoint();

        assertThat(start("a1").summaries()[0])
                .extracting("phase", "removed")
                .containsExactly(MailRemoval.Phase.DONE, 1203L);
        assertThat(host.store().users().deleted(ANN.storedAs(), Long.MAX_VALUE, 0, 9))
                .map(row -> row.folder() + " " + row.uid())
                .containsExactly("INBOX 1");
        assertThat(host.store().users().deleted(BOB.storedAs(), Long.MAX_VALUE, 0, 9))
                .hasSize(1);
    }

    private List<String> barred() {
        return Tombstone.ALL
                .in(host.store())
                .all()
                .map(Tombstone::account)
                .distinct()
                .toList();
    }

    @Test
    void aPermanentRemovalTellsRestoresOfPresentAndDeletedMail() {
        host.add(ANN, "INBOX", 1, mail("prize"));
        host.add(ANN, "INBOX", 1, mail("lunch"));
        host.run(new Action.Remove(host.add(ANN, "INBOX", 1, mail("another prize")), UidSet.of(3), true));
        host.add(BOB, "INBOX", 1, mail("prize"));
        start("a1");
        runLosingEveryOtherCheckpoint();
        assertThat(barred()).containsExactly(ErasedUsers.key(ANN.storedAs()));
        String prints =
                Tombstone.ALL.in(host.store()).all().map(Tombstone::prints).collect(Collectors.joining());
        assertThat(prints)
                .contains(digest(mail("prize")), digest(mail("another prize")))
                .doesNotContain(digest(mail("lunch")));
    }

    private static String digest(String text) {
        return HexFormat.of().formatHex(Hashing.sha256().digest(text.getBytes(StandardCharsets.UTF_8)), 0, 16);
    }

    @Test
    void aMessageIsBarredOnlyWithItsAccountsLastCopy() throws IOException {
        String first = host.add(ANN, "INBOX", 1, mail("prize")) + "-1";
        String second = host.add(ANN, "Archive", 1, mail("prize")) + "-1";
        remove(host, first);
        assertThat(barred()).isEmpty();
        new ComplianceRequest.StartRemoval(
                        "a2", "me", UserSet.of(ANN.storedAs()), MailQuery.ofIds(Set.of(second)), true)
                .run(host.jobs());
        assertThat(barred()).hasSize(1);
    }

    @Test
    void aRemovalHoldsBackTheMovesOfItsUsersUntilItEnds() {
        var feature = new ComplianceFeature(host, _ -> Optional.empty(), List::of);
        MailMove ann = MailMove.waiting(ANN.storedAs(), "", ANN.address(), "vs1", "vs2", 0);
        MailMove bob = MailMove.waiting(BOB.storedAs(), "", BOB.address(), "vs1", "vs2", 0);
        MailRemovals removals = start("a1");
        assertThat(feature.jobBefore(ann, host.store())).contains("removal a1");
        assertThat(feature.jobBefore(bob, host.store())).isEmpty();
        removals.run();
        assertThat(feature.jobBefore(ann, host.store())).isEmpty();
    }

    @Test
    void aCancelledRemovalStopsAndOnlyTenRun() {
        host.add(ANN, "INBOX", 1, mail("prize"));
        MailRemovals removals = start("a1");
        removals.advance("a1");
        removals.cancel("a1");
        removals.run();
        assertThat(host.folders(ANN.storedAs())).containsExactly("INBOX 1");

        IntStream.range(0, 10).forEach(i -> start("b" + i));
        assertThatThrownBy(() -> start("c")).hasMessageContaining("10 removals are running");
    }

    private void runLosingEveryOtherCheckpoint() {
        int[] checkpoints = {0};
        host.beforeAction = action -> {
            if (action instanceof Action.Remember memos
                    && !memos.table().equals(Tombstone.TABLE)
                    && checkpoints[0]++ % 2 == 0) {
                throw new StoreException(StoreException.Kind.NOT_OPEN, "lost");
            }
        };
        for (int step = 0; step < 20 && start("a1").summaries()[0].phase() == MailRemoval.Phase.RUNNING; step++) {
            assertThatThrownBy(() -> start("a1").advance("a1")).hasMessageContaining("lost");
            start("a1").advance("a1");
        }
    }
}
