package org.posthouse.operations.rescue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.posthouse.agent.codec.Json;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.StoredItem;
import org.posthouse.calendars.UserCollections;
import org.posthouse.calendars.format.CalendarItems;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Registry;
import org.posthouse.cluster.accounts.ScimTables;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.DirectoryTransition;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.Domain;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.Tenant;
import org.posthouse.cluster.tables.ErasedUsers;
import org.posthouse.delivery.rules.SieveScripts;
import org.posthouse.mail.Flags;
import org.posthouse.mail.Rights;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.Annotation;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.encoding.Hashes;
import org.posthouse.mailstore.erased.Tombstone;
import org.posthouse.mailstore.erased.Tombstones;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.mailstore.replica.Gate;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.replica.StoreSettings;
import org.posthouse.mailstore.service.StoreService;
import org.posthouse.replication.Manifest;
import org.posthouse.replication.Position;
import org.posthouse.replication.ReplicatedLog;
import org.posthouse.replication.ReplicatedState;
import org.posthouse.testkit.Wait;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.CompressionType;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/// Makes a node's folder as a kill leaves it. Messages named `old` are in the snapshot, whose log is purged; `flushed`
/// ones are in the live index; `late` ones only in the log and the open segment.
final class KilledNode implements ReplicatedLog {
    static final String HASH = "{SSHA}lsJkNWBbcAM3MPMOCyrNPdjLB8HGj5Nb";
    private static final String ANN = "ann@example.org#2";
    private static final String BOSS = "boss@acme.example#3";
    private static final String CARL = "carl@example.org#4";
    private static final Action.Stamp DATE = new Action.Stamp(1_700_000_000, 0);

    /// By subject.
    final Map<String, byte[]> messages = new TreeMap<>();

    private final Path node;
    private final boolean erases;
    private final Random random = new Random(1);
    private final List<byte[]> entries = new ArrayList<>(List.of(new byte[0])); // Entry 0 is Raft's own.
    private final StorageGroup group;
    private final StoreService store;

    KilledNode(Path node, Path scratch) throws IOException {
        this(node, scratch, false);
    }

    /// @param erases whether its ledger names `old0` and the user of `oldRemoved`
    KilledNode(Path node, Path scratch, boolean erases) throws IOException {
        this.erases = erases;
        this.node = node;
        try (StoreMemory memory = new StoreMemory()) {
            group = new StorageGroup(scratch, memory, StoreSettings.defaults(), new Gate("n1.1"));
            group.open();
            store = StoreService.openAlone(group, this);
            oldMail();
            int purged = entries.size();
            group.closeSegment();
            flush();
            copy(scratch.resolve("segments"), node.resolve("store/vs1/segments"));
            copy(node.resolve("store/vs1"), snapshot("vs1", purged - 1));
            newMail();
            copy(scratch.resolve("segments"), node.resolve("store/vs1/segments"));
            group.close();
            log("vs1", purged, entries.subList(purged, entries.size()));
        }
        directory();
    }

    private void oldMail() throws IOException {
        for (int i = 0; i < 150; i++) {
            deliver(i % 2 == 0 ? ANN : BOSS, "INBOX", "old" + i, 100);
        }
        deliver(ANN, "INBOX", "oldLarge", 600_000);
        act(new Action.Create(Mailbox.PUBLIC, "News", ""));
        deliver(Mailbox.PUBLIC, "News", "oldPublic", 100);
        deliver("quarantine", "INBOX", "oldVirus", 100);
        deliver("ann@example.org#1", "INBOX", "oldRemoved", 100);
        var outside = new Action.Onward("eve@far.example", "eve@far.example");
        act(new Action.Enqueue(new Action.Deliver("q", List.of(), body("oldQueued", 100), DATE), "", List.of(outside)));
        long inbox = store.mailbox(ANN, "INBOX").orElseThrow().id();
        act(new Action.Annotate(inbox, ANN, List.of(new Annotation("/shared/comment", "mine"))));
        act(new Action.Annotate(0, ANN, List.of(new Annotation("/private/vendor/posthouse/labels", "{}"))));
        SieveScripts.change(store, ANN, scripts -> scripts.activate(scripts.put("..", "keep;".getBytes(UTF_8), 1), 1));
        String event =
                "BEGIN:VCALENDAR|VERSION:2.0|BEGIN:VEVENT|UID:lunch|DTSTART:20270101T120000Z|END:VEVENT|END:VCALENDAR|"
                        .replace("|", "\r\n");
        int _ = UserCollections.open(store, ANN, InstantSource.system()).change("c", change -> {
            change.put(
                    CollectionId.Type.CALENDAR.first(),
                    "a.ics",
                    StoredItem.of(event, CalendarItems.check(event), Instant.EPOCH));
            return 0;
        });
    }

    private void newMail() throws IOException {
        act(new Action.SetHold(BOSS, true));
        act(new Action.Remove(store.mailboxes(BOSS).getFirst().id(), UidSet.of(1)));
        long inbox = deliver(ANN, "INBOX", "flushed", 9000).mailboxId();
        deliver(ANN, "INBOX", "flushedLarge", 300_000);
        flush();
        long first = act(new Action.Create(ANN, "../Plans", "")).mailboxId();
        long secret = act(new Action.Create(BOSS, "Secret/Plans", "")).mailboxId();
        act(new Action.Move(inbox, UidSet.of(2), first));
        deliver(ANN, "../Plans", "latePlan", 100);
        long deleted = deliver(ANN, "INBOX", "lateDeleted", 9000).uid();
        deliver(ANN, "INBOX", "lateKept", 9000);
        act(new Action.Remove(inbox, UidSet.of(deleted)));
        act(new Action.StoreFlags(
                inbox, UidSet.of(1), Action.Change.ADD, new Flags(Flags.SEEN, List.of("work")), OptionalLong.empty()));
        act(new Action.SetAcl(secret, CARL, Action.Change.ADD, Rights.ALL));
        deliver(CARL, "INBOX", "lateLarge", 300_000);
        deliver(CARL, "INBOX", "lateLast", 9000);
        if (erases) { // The node is killed before the mail has gone.
            MessageRow row = store.messages(inbox, UidSet.of(1)).getFirst();
            String print = Tombstone.print(store, row.bodyId(), DATE.seconds()).orElseThrow();
            Tombstone.record(store, Tombstone.Kind.MAIL, row.savedSeconds() * 1000, Map.of(ANN, List.of(print)));
            Tombstone.ALL.in(store).put("user", Tombstones.user(ErasedUsers.key("ann@example.org#1"), "1"));
        }
    }

    /// Writes the changed rows as one table. The store's own index compacts its tables at unpredictable times.
    private void flush() throws IOException {
        Map<ByteBuffer, byte[]> rows = new HashMap<>();
        group.index().scan(new byte[0], new byte[0], (key, value) -> rows.put(ByteBuffer.wrap(key), value) == null);
        Path index = Files.createDirectories(node.resolve("store/vs1/index"));
        try (Options options = new Options()
                        .setCreateIfMissing(true)
                        .setDisableAutoCompactions(true)
                        .setCompressionType(CompressionType.LZ4_COMPRESSION)
                        .setTableFormatConfig(
                                new BlockBasedTableConfig().setFormatVersion(5).setBlockSize(16 << 10));
                WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
                RocksDB db = RocksDB.open(options, index.toString());
                RocksIterator old = db.newIterator()) {
            for (old.seekToFirst(); old.isValid(); old.next()) {
                if (!rows.containsKey(ByteBuffer.wrap(old.key()))) {
                    db.delete(unlogged, old.key());
                }
            }
            for (var row : rows.entrySet()) {
                if (!Arrays.equals(db.get(row.getKey().array()), row.getValue())) {
                    db.put(unlogged, row.getKey().array(), row.getValue());
                }
            }
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    private <R> R act(Action<R> action) {
        return store.execute(CommandId.NONE, action, Wait.PATIENCE);
    }

    private Action.Placed deliver(String user, String folder, String subject, int size) throws IOException {
        var targets = List.of(new Action.Target(user, folder, Flags.NONE));
        return act(new Action.Deliver(subject.repeat(8), targets, body(subject, size), DATE))
                .placed()
                .getFirst();
    }

    /// Small ones are compressed. The others are random, so that their subjects can be found in the segments.
    private NewBody body(String subject, int size) throws IOException {
        byte[] bytes = new byte[size];
        if (size > 100) {
            random.nextBytes(bytes);
        }
        ByteBuffer.wrap(bytes).put(("Subject: " + subject + "\r\n\r\n").getBytes(UTF_8));
        messages.put(subject, bytes);
        try (var upload = store.upload()) {
            upload.write(bytes);
            return upload.finish();
        }
    }

    private void directory() throws IOException {
        DirectoryImage directory = DirectoryTransition.after(
                        DirectoryImage.EMPTY.tenants(new TreeMap<>(Map.of("acme", new Tenant("acme")))),
                        new Event.DomainAdded(new Domain("example.org")),
                        new Event.DomainAdded(new Domain("acme.example").withTenant("acme")),
                        user(ANN),
                        user(BOSS))
                .aliases(new TreeMap<>(Map.of(
                        "sales@example.org",
                        new DirectoryImage.Alias("sales@example.org", List.of("ann@example.org")))))
                .removed(new TreeMap<>(Map.of(
                        "ann@example.org#1",
                        new DirectoryImage.Removed(user("ann@example.org#1").user(), 1, 0, false, ""))));
        var provisioned = new TreeMap<>(Map.of(BOSS, new Registry.Entry("{}", "", 3)));
        Registry registry = new Registry(new TreeMap<>(Map.of(ScimTables.USERS, provisioned)));
        byte[] image = Json.bytes(
                ClusterImage.EMPTY.registry(registry).directory(directory).version(3));
        Path snapshot = snapshot("cluster", 9);
        Files.write(snapshot.resolve("image.json"), image);
        Files.write(snapshot.resolve("image.copy.json"), image);
        var file = new ReplicatedState.CheckpointFile("image.json", image.length, Hashes.crc32c(image));
        Files.write(snapshot.resolve(Manifest.NAME), new Manifest(new Position(1, 9), List.of(file)).encode());
        log(
                "cluster",
                10,
                List.of(change(3, CARL), change(4, "dora@example.org#5"), change(4, "rejected@example.org#5")));
    }

    private static byte[] change(long base, String user) {
        return Json.bytes(new Change(base, 0, List.of(user(user))));
    }

    private static Event.UserPut user(String stored) {
        return new Event.UserPut(new User(stored.split("#")[0], HASH, "vs1", true, 0, stored));
    }

    private Path snapshot(String name, long index) throws IOException {
        return Files.createDirectories(node.resolve("raft/%s/snapshots/%019d-1".formatted(name, index)));
    }

    /// Ends with a commit record and padding.
    private void log(String name, long first, List<byte[]> contents) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes("RaftLog1".getBytes(UTF_8));
        for (int i = 0; i <= contents.size(); i++) {
            var entry = LogEntryProto.newBuilder().setTerm(1).setIndex(first + i);
            if (i < contents.size()) {
                entry.getStateMachineLogEntryBuilder()
                        .setClientId(ByteString.copyFrom(new byte[16]))
                        .setLogData(ByteString.copyFrom(contents.get(i)));
            } else {
                entry.getMetadataEntryBuilder().setCommitIndex(first + i - 1);
            }
            ByteArrayOutputStream one = new ByteArrayOutputStream();
            entry.build().writeDelimitedTo(one);
            one.writeTo(file);
            new DataOutputStream(file).writeInt(Hashes.crc32c(one.toByteArray()));
        }
        file.writeBytes(new byte[4096]);
        Path current = Files.createDirectories(node.resolve("raft/" + name + "/" + new UUID(1, 1) + "/current"));
        Files.write(current.resolve("log_inprogress_" + first), file.toByteArray());
    }

    static void copy(Path from, Path to) throws IOException {
        for (String name : files(from)) {
            Files.createDirectories(to.resolve(name).getParent());
            Files.write(to.resolve(name), Files.readAllBytes(from.resolve(name)));
        }
    }

    static List<String> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    @Override
    public CompletableFuture<byte[]> propose(byte[] entry) {
        entries.add(entry);
        return CompletableFuture.completedFuture(
                group.apply(new Position(1, entries.size() - 1), ByteBuffer.wrap(entry)));
    }

    @Override
    public CompletableFuture<Void> confirmLeadership() {
        return CompletableFuture.completedFuture(null);
    }
}
