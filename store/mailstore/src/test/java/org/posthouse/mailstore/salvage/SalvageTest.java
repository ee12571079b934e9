package org.posthouse.mailstore.salvage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.mailstore.StoreFixture.USER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.cluster.tables.ErasedUsers;
import org.posthouse.mail.Flags;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.Limits;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MoveScope;
import org.posthouse.mailstore.StoreFixture;
import org.posthouse.mailstore.StoreRuntime;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.actions.Queued;
import org.posthouse.mailstore.apply.Ancestry;
import org.posthouse.mailstore.erased.Tombstone;
import org.posthouse.mailstore.erased.Tombstones;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.remote.StoreAnswers;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.mailstore.views.MailboxView;

/// Two stores with a common past. The one that is `present` has opened again without the later entries of `lost`.
class SalvageTest {
    private static final String LARGE = "Subject: large\r\n\r\n" + "x".repeat(2 * Limits.INLINE_BYTES_MAX);
    private static final String GONE_USER = "gone@example.org";

    @TempDir
    private Path dir;

    private StoreFixture lost;
    private StoreFixture present;
    private final Tombstones ledger = new Tombstones();
    private final AtomicInteger requestsLeft = new AtomicInteger(Integer.MAX_VALUE);

    @BeforeEach
    void commonPast() {
        lost = new StoreFixture(dir.resolve("lost"));
        lost.deliver("old");
        lost.create("Work");
    }

    private void fork() throws IOException {
        lost.group.linkInto(Files.createDirectory(dir.resolve("present")));
        present = new StoreFixture(dir.resolve("present"));
    }

    @AfterEach
    void close() {
        lost.close();
        present.close();
    }

    private Salvage.Result salvage() throws IOException {
        Ancestry.Start fork =
                lost.group.ancestry().forkFrom(present.group.ancestry()).orElseThrow();
        UserMail.Owner owner = request -> {
            byte[] answer = StoreAnswers.answer(present.store, request);
            if (requestsLeft.decrementAndGet() < 0) {
                throw new IOException("the answer is lost");
            }
            return answer;
        };
        Salvage.Homes homes = account -> Optional.of(account.owner())
                .filter(name -> !name.equals(GONE_USER))
                .map(name ->
                        new Salvage.Home("vs1", new UserMail(owner, name, name, Duration.ZERO, StoreRuntime.system())));
        Salvage.Homes knowing = new Salvage.Homes() {
            @Override
            public Optional<Salvage.Home> of(MoveScope account) throws IOException {
                return homes.of(account);
            }

            @Override
            public Tombstones erased() {
                return ledger;
            }
        };
        return new Salvage(lost.group, fork, knowing, Files.createDirectories(dir.resolve("aside"))).run(List.of());
    }

    private List<String> texts(String folder) {
        long id = present.store.mailbox(USER, folder).orElseThrow().id();
        MailboxView view = present.store.view(id);
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < view.size(); i++) {
            texts.add(present.text(id, view.uid(i)));
        }
        return texts;
    }

    private void enqueue(String id, NewBody body) {
        var onward = new Action.Onward("far@example.net", "far@example.net");
        lost.run(new Action.Enqueue(
                new Action.Deliver(id, List.of(), body, StoreFixture.stamp(1)), USER, List.of(onward)));
    }

    private NewBody upload(String text) throws IOException {
        try (MailStore.Upload upload = lost.store.upload()) {
            upload.write(text.getBytes(UTF_8));
            return upload.finish();
        }
    }

    @Test
    void erasedMailAndUsersAreNeitherDeliveredNorKept() throws IOException {
        fork();
        long uid = lost.deliver("phishing");
        lost.deliver("lunch");
        lost.run(new Action.Deliver(
                "gone",
                List.of(new Action.Target(GONE_USER, "INBOX", Flags.NONE)),
                upload("hers"),
                StoreFixture.stamp(1)));
        MessageRow row = lost.store.messages(lost.inbox().id(), UidSet.of(uid)).getFirst();
        String print = Tombstone.print(lost.store, row.bodyId(), row.internalDateSeconds())
                .orElseThrow();
        ledger.add(new Tombstone(Tombstone.Kind.MAIL, ErasedUsers.key(USER), row.savedSeconds() * 1000, print));
        ledger.add(Tombstones.user(ErasedUsers.key(GONE_USER), "1"));
        assertThat(salvage()).isEqualTo(new Salvage.Result(1, 0));
        assertThat(texts("INBOX")).containsExactly("old", "lunch");
    }

    @Test
    void aReplicaThatIsOnlyBehindOrAheadHasNotForked() throws IOException {
        fork();
        present.deliver("new");
        assertThat(lost.group.ancestry().forkFrom(present.group.ancestry())).isEmpty();
        assertThat(present.group.ancestry().forkFrom(lost.group.ancestry())).isEmpty();
    }

    @Test
    void onlyWhatTheOtherBranchNeverHadComesBackAndOnlyItsFoldersAreRenumbered() throws IOException {
        lost.create("Quiet");
        fork();
        Mailbox inbox = present.inbox();
        Mailbox quiet = present.store.mailbox(USER, "Quiet").orElseThrow();
        long flagged = lost.deliver("flagged");
        lost.store(inbox.id(), UidSet.of(flagged), Action.Change.ADD, "\\Flagged");
        lost.run(new Action.Remove(inbox.id(), UidSet.of(lost.deliver("downloaded"))));
        lost.run(StoreFixture.delivery("filed", "filed", "Work"));
        lost.run(StoreFixture.delivery("twice", "repeated", "INBOX"));
        present.run(new Action.Remove(inbox.id(), UidSet.of(1)));
        present.purge();
        present.run(new Action.Rename(USER, "Work", "Jobs"));
        present.run(StoreFixture.delivery("twice", "repeated", "INBOX"));

        assertThat(salvage()).isEqualTo(new Salvage.Result(2, 0));

        assertThat(texts("INBOX")).containsExactly("repeated", "flagged");
        assertThat(present.store.view(inbox.id()).flags(1).has(Flags.FLAGGED)).isTrue();
        assertThat(texts("Jobs")).containsExactly("filed");
        assertThat(present.inbox().uidValidity()).isGreaterThan(inbox.uidValidity());
        assertThat(present.store.mailbox(quiet.id()).orElseThrow().uidValidity())
                .isEqualTo(quiet.uidValidity());
    }

    @Test
    void aMessageThatWasBeingReceivedAtTheForkComesBack() throws IOException {
        NewBody body = upload(LARGE);
        lost.deliver("between");
        fork();
        lost.run(new Action.Deliver(
                "large", List.of(new Action.Target(USER, "INBOX", Flags.NONE)), body, StoreFixture.stamp(1)));
        salvage();
        assertThat(texts("INBOX")).containsExactly("old", "between", LARGE);
    }

    @Test
    void mailWithoutAMailboxIsKeptAsAFile() throws IOException {
        fork();
        lost.run(new Action.Deliver(
                "d1",
                List.of(new Action.Target(GONE_USER, "INBOX", Flags.NONE)),
                StoreFixture.inline("orphan"),
                StoreFixture.stamp(1)));
        assertThat(salvage()).isEqualTo(new Salvage.Result(0, 1));
        try (Stream<Path> files = Files.list(dir.resolve("aside/undelivered/gone@example.org%2FINBOX"))) {
            assertThat(files).singleElement().satisfies(file -> assertThat(file).hasContent("orphan"));
        }
    }

    @Test
    void interruptedAnywhereItDeliversAndQueuesEachMessageOnce() throws IOException {
        enqueue("before", StoreFixture.inline("queued before"));
        fork();
        lost.deliver("one");
        lost.run(StoreFixture.delivery("two", "two", "Work"));
        enqueue("small", StoreFixture.inline("queued"));
        enqueue("large", upload(LARGE));
        present.run(StoreFixture.delivery("new", "new", "INBOX"));

        Optional<Salvage.Result> result = Optional.empty();
        int requests = 0;
        for (; result.isEmpty() && requests < 100; requests++) {
            requestsLeft.set(requests);
            try {
                result = Optional.of(salvage());
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("the answer is lost");
            }
        }
        assertThat(requests).isGreaterThan(10);
        assertThat(result).contains(new Salvage.Result(4, 0));

        assertThat(texts("INBOX")).containsExactly("old", "new", "one");
        assertThat(texts("Work")).containsExactly("two");
        List<Queued> queue = present.store.deliveries().queued(0, 10);
        assertThat(queue).extracting(Queued::deliveryId).containsExactly("before", "small", "large");
        assertThat(new String(present.bytes(queue.getLast().bodyId()), UTF_8)).isEqualTo(LARGE);
    }
}
