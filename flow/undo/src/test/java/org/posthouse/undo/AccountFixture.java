package org.posthouse.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.budget.Actor;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.mail.Flags;
import org.posthouse.mail.Rights;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.activity.ActivityLog;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.mailstore.records.RecordRole;
import org.posthouse.mailstore.records.StoreKinds;
import org.posthouse.mailstore.records.VersionedKind;
import org.posthouse.mailstore.replica.Gate;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.replica.StoreSettings;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.mailstore.service.StoreService;
import org.posthouse.replication.LocalLog;

/// Ann's account in a real store, with a laptop of hers and an intruder.
abstract class AccountFixture {
    static final VersionedKind<Named> IDENTITIES =
            new VersionedKind<>("jmap/identity/", Named.class, 10, 1000, RecordRole.bookkeeping());
    static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    String ann;
    Actor laptop;
    Actor intruder;
    StoreService store;
    private StoreMemory memory;
    private StorageGroup group;
    private int deliveries;

    record Named(String name) {}

    @BeforeEach
    void open(@TempDir Path folder) {
        memory = new StoreMemory();
        group = new StorageGroup(folder, memory, StoreSettings.defaults(), new Gate("n1.1"));
        store = StoreService.openAlone(group, new LocalLog(group));
        begin("ann@example.org");
    }

    @AfterEach
    void close() throws IOException {
        group.close();
        memory.close();
    }

    void begin(String user) {
        ann = user;
        laptop = new Actor(ann, "imap", "192.0.2.1", "");
        intruder = new Actor(ann, "imap", "203.0.113.9", "");
        run(new Action.Welcome(ann));
    }

    static void as(Actor actor, Runnable work) {
        var _ = actor.run(() -> {
            work.run();
            return work;
        });
    }

    void run(Action<?> action) {
        Object _ = store.execute(CommandId.NONE, action, Duration.ofSeconds(30));
    }

    static Action.NewMessage message(String subject) {
        return new Action.NewMessage(
                new NewBody.Inline(("Subject: " + subject + "\r\n\r\nHello\r\n").getBytes(UTF_8)),
                Flags.NONE,
                new Action.Stamp(1, 0));
    }

    void deliver(String folder, String... subjects) {
        for (String subject : subjects) {
            run(new Action.Deliver(
                    "d" + deliveries++,
                    List.of(new Action.Target(ann, folder, Flags.NONE)),
                    message(subject).body(),
                    new Action.Stamp(1, 0)));
        }
    }

    long id(String folder) {
        return store.mailbox(ann, folder).orElseThrow().id();
    }

    void create(String... folders) {
        Stream.of(folders).forEach(name -> run(new Action.Create(ann, name, "")));
    }

    void move(String from, String uids, String to) {
        run(new Action.Move(id(from), UidSet.parse(uids), id(to)));
    }

    void remove(String from, String uids) {
        run(new Action.Remove(id(from), UidSet.parse(uids), true));
    }

    void flag(String folder, String uids, Action.Change change, String... flags) {
        run(new Action.StoreFlags(
                id(folder), UidSet.parse(uids), change, Flags.ofNames(List.of(flags)), OptionalLong.empty()));
    }

    void share(String folder, String with, String rights) {
        run(new Action.SetAcl(id(folder), with, Action.Change.REPLACE, Rights.of(rights)));
    }

    OwnedAccount account(MailStore through, long quota) {
        return new OwnedAccount(
                through, new User(ann, "", "vs1", true, quota), DirectoryImage.EMPTY, InstantSource.fixed(NOW));
    }

    UndoReport undo(OwnedAccount account, Actor login, boolean carryOut) {
        var order = new UndoFeature.Order(
                ann, new LoginSelection(List.of(login.loginId()), 0), false, true, false, carryOut);
        return new AccountUndo(account, order, IDENTITIES).run(account.address(), new Random(1));
    }

    /// Undoes a login, checks the preview and a repeat, and returns the conflicts.
    List<String> undo(Actor login) {
        OwnedAccount account = account(store, 0);
        List<String> before = mail();
        UndoReport preview = undo(account, login, false);
        assertThat(mail()).isEqualTo(before);
        assertThat(undo(account, login, true)).isEqualTo(preview);
        assertThat(undo(account, login, false).changes())
                .as("what is left for %s", ann)
                .isEmpty();
        return preview.conflicts().stream()
                .map(each -> each.sentence() + (each.subjects().isEmpty() ? "" : " " + each.subjects()))
                .toList();
    }

    /// A line for each folder, with its grants, and its messages' subjects and flags.
    List<String> mail() {
        return store.mailboxes(ann).stream()
                .map(folder -> folder.name()
                        + (folder.acl().entries().isEmpty() ? "" : folder.acl().entries()) + ":"
                        + store.messages(folder.id(), UidSet.range(1, 1 << 30)).stream()
                                .map(row -> " "
                                        + account(store, 0)
                                                .subject(folder.number(), row.uid())
                                                .orElseThrow()
                                        + String.join("", row.flags().names()))
                                .sorted()
                                .collect(Collectors.joining()))
                .toList();
    }

    List<ActivityLog.Logged> history() {
        return StoreKinds.ACTIVITY.in(store, ann).all().toList();
    }
}
