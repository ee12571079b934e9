package org.posthouse.services.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.link.Authority;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServer;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkSettings;
import org.posthouse.link.Links;
import org.posthouse.link.PeerIdentity;
import org.posthouse.mail.Flags;
import org.posthouse.mail.Rights;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.ForwardingStore;
import org.posthouse.mailstore.Gate;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MoveScope;
import org.posthouse.mailstore.NewBody;
import org.posthouse.mailstore.StorageGroup;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreService;
import org.posthouse.mailstore.StoreSettings;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.mailstore.move.MoveStep;
import org.posthouse.replication.LocalLog;
import org.posthouse.sharing.ClusterStores;
import org.posthouse.sharing.MessageTransfer;
import org.posthouse.sharing.ServerMap;
import org.posthouse.testkit.Wait;

/// Node n1 owns vs1, and reaches vs2 over real links to n2 and n3. Both can serve its store, so a failover is a change
/// of [#ownerOfSecond].
class SharingOverLinksTest {
    private static final String ANN = "ann@example.org";
    private static final String BOB = "bob@example.org";
    private static final LinkSettings PATIENT = LinkSettings.DEFAULT.withLiveness(Wait.PATIENCE);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private volatile boolean over;
    private volatile String ownerOfSecond = "n2";
    private volatile boolean freezeAfterChange;
    private StoreService first;
    private StoreService second;
    private Links links;
    private ClusterStores stores;
    private MailStore view;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        StoreMemory memory = open(new StoreMemory());
        first = store(folder.resolve("vs1"), memory);
        second = store(folder.resolve("vs2"), memory);
        Authority authority = Authority.create(folder.resolve("ca"), "test");
        Map<String, InetSocketAddress> peers = new HashMap<>();
        for (String node : List.of("n3", "n2")) {
            ClusterStores other = open(new ClusterStores(new Node(node)));
            LinkServices services = new LinkServices();
            services.register(ClusterStores.KIND, LinkServices::nodes, other.service());
            var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            peers.put(
                    "node:" + node,
                    open(LinkServer.start(any, identity(authority, folder, node), services, PATIENT))
                            .address());
        }
        links = open(new Links(identity(authority, folder, "n1"), new LinkServices(), PATIENT));
        links.peers(peers);
        stores = open(new ClusterStores(new Node("n1")));
        stores.follow();
        view = stores.view("vs1", first).of(ANN);
        change(new Action.SetAcl(
                second.mailbox(BOB, "INBOX").orElseThrow().id(), ANN, Action.Change.REPLACE, Rights.ALL));
        Wait.until("Bob's inbox is listed", () -> view.grantedTo(ANN).size() == 1);
    }

    @AfterEach
    void stop() throws Exception {
        over = true;
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.push(resource);
        return resource;
    }

    private StoreService store(Path folder, StoreMemory memory) throws IOException {
        StorageGroup group = new StorageGroup(folder, memory, StoreSettings.defaults(), new Gate("test"));
        opened.push(group);
        return StoreService.openAlone(group, new LocalLog(group));
    }

    private static PeerIdentity identity(Authority authority, Path folder, String node) throws IOException {
        authority.issuePeer("node:" + node, List.of("127.0.0.1"), folder.resolve(node));
        return PeerIdentity.load(folder.resolve(node));
    }

    private <R> R change(Action<R> action) {
        return second.execute(CommandId.NONE, action, Wait.PATIENCE);
    }

    private static Action.Append append(NewBody body) {
        return new Action.Append(
                BOB, "INBOX", List.of(new Action.NewMessage(body, Flags.NONE, new Action.Stamp(0, 0))));
    }

    private void failOver() {
        ownerOfSecond = "n3";
        stores.follow();
    }

    private Mailbox inbox() {
        return view.mailbox(BOB, "INBOX").orElseThrow();
    }

    @Test
    void aLargeMessageTravelsBothWays() throws IOException {
        byte[] bytes = new byte[5 << 20];
        new Random(1).nextBytes(bytes);
        try (MailStore.Upload upload = MessageTransfer.upload(view, inbox())) {
            upload.write(bytes);
            view.execute(CommandId.NONE, append(upload.finish()), Wait.PATIENCE);
        }
        long bodyId = view.message(inbox().id(), 1).orElseThrow().bodyId();
        try (MailStore.Body body = view.bodies().open(bodyId)) {
            assertThat(Arrays.mismatch(body.stream(0, body.length()).readAllBytes(), bytes))
                    .isEqualTo(-1);
        }
        assertThat(view.numbers().bodyId(0, view.numbers().ofBody(bodyId))).isEqualTo(bodyId);
    }

    @Test
    void aChangeHappensOnceIfItsOwnerFreezesBeforeItAnswers() {
        freezeAfterChange = true;
        Action.Appended appended =
                view.execute(CommandId.NONE, append(new NewBody.Inline(new byte[] {'x'})), Wait.PATIENCE);
        assertThat(ownerOfSecond).isEqualTo("n3");
        assertThat(appended.uids()).isEqualTo(UidSet.of(1));
        assertThat(view.status(inbox().id()).messages()).isEqualTo(1);
    }

    @Test
    void watchersHearOfChangesFromTheNextOwner() {
        AtomicBoolean heard = new AtomicBoolean();
        long id = inbox().id();
        open(view.watches()
                .mailbox(
                        id,
                        () -> heard.set(
                                second.status(ClusterStores.nativeId(id)).messages() == 1)));
        failOver();
        change(append(new NewBody.Inline(new byte[] {'x'})));
        Wait.until("the watcher is woken", heard::get);
    }

    @Test
    void aFolderStaysListedAndIsWaitedForWhileItMoves() {
        long id = change(new Action.Create(Mailbox.PUBLIC, "Leads", "")).mailboxId();
        long number = second.mailbox(id).orElseThrow().number();
        Wait.until("it is listed", () -> view.mailboxes(Mailbox.PUBLIC).size() == 1);
        change(new Action.MoveMail(new MoveScope(Mailbox.PUBLIC, "Leads"), 1, MoveStep.Signal.FREEZE));
        Wait.until(
                "its server has dropped it", () -> isMoving(() -> view.numbers().mailboxId(number)));
        assertThat(view.mailboxes(Mailbox.PUBLIC)).extracting(Mailbox::name).containsExactly("Leads");
        assertThat(view.metadata().ofPublicFolders().named("Leads")).isPresent();
        assertThatThrownBy(() -> view.mailbox(Mailbox.PUBLIC, "Leads"))
                .hasMessage(StoreException.moving().getMessage());

        change(new Action.MoveMail(new MoveScope(Mailbox.PUBLIC, "Leads"), 2, MoveStep.Signal.THAW));
        Wait.until("it is back", () -> !isMoving(() -> view.mailbox(Mailbox.PUBLIC, "Leads")));
        assertThat(view.mailboxes(Mailbox.PUBLIC)).extracting(Mailbox::number).containsExactly(number);
    }

    private static boolean isMoving(Supplier<?> read) {
        try {
            var _ = read.get();
            return false;
        } catch (StoreException e) {
            return e.isMoving();
        }
    }

    private final class Node implements ServerMap {
        private final String name;

        Node(String name) {
            this.name = name;
        }

        @Override
        public SortedSet<String> names() {
            return new TreeSet<>(List.of("vs1", "vs2"));
        }

        @Override
        public Optional<String> serverOf(String user) {
            return Optional.of(user.equals(BOB) ? "vs2" : "vs1");
        }

        /// A deposed owner does not know that it is.
        @Override
        public Optional<MailStore> owned(String server) {
            if (name.equals("n1") != server.equals("vs1")) {
                return Optional.empty();
            }
            return Optional.of(
                    name.equals("n1")
                            ? first
                            : new ForwardingStore(second) {
                                @Override
                                public <R> R execute(CommandId command, Action<R> action, Duration deadline) {
                                    R result = super.execute(command, action, deadline);
                                    if (freezeAfterChange && name.equals("n2")) {
                                        failOver();
                                        Wait.until("the end of the test", () -> over);
                                    }
                                    return result;
                                }
                            });
        }

        @Override
        public Optional<Link> owner(String server) {
            return links.link("node:" + ownerOfSecond);
        }

        @Override
        public boolean grantsReachCluster() {
            return true;
        }

        @Override
        public List<String> administered(String user) {
            return List.of();
        }

        @Override
        public List<String> teams(String server) {
            return List.of();
        }

        @Override
        public Object directoryVersion() {
            return this;
        }
    }
}
