package org.posthouse.mailstore.rescue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.posthouse.mail.Flags;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.MemoTables;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreLog;
import org.posthouse.mailstore.actions.Queued;
import org.posthouse.mailstore.apply.TransportQueue;
import org.posthouse.mailstore.encoding.ByteReader;
import org.posthouse.mailstore.encoding.ByteWriter;
import org.posthouse.mailstore.erased.ErasedMail;
import org.posthouse.mailstore.index.FlagPage;
import org.posthouse.mailstore.index.FlagWords;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.MailboxRow;
import org.posthouse.mailstore.index.Meta;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.mailstore.remains.BaseRows;
import org.posthouse.mailstore.remains.ScratchRows;
import org.posthouse.mailstore.remote.StoreAnswers;
import org.posthouse.mailstore.remote.StoreCall;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.replica.Gate;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.replica.StoreSettings;
import org.posthouse.mailstore.replica.StoreSource;
import org.posthouse.mailstore.service.Memos;
import org.posthouse.mailstore.service.Metadata;
import org.posthouse.replication.Durable;
import org.posthouse.replication.Position;
import org.posthouse.replication.RescueFindings;
import org.posthouse.replication.folder.GroupRemains;

/// All that can be read of a stopped replica: its [BaseRows] in a scratch folder, brought up to date by [LogReplay],
/// and the bodies that [BodyCatalog] finds. A [Taker]'s failure is thrown as an [UncheckedIOException].
public final class RescuedStore implements AutoCloseable {
    /// The account of folders whose owner and name are lost.
    public static final String NOBODY = "";

    /// In the catalog: account, 0, mailbox id.
    private static final byte FOLDER = 'f';

    private final Path scratch;
    private final StoreMemory memory = new StoreMemory(64 << 20, 32 << 20);
    private final ScratchRows catalog;
    private final StorageGroup group;
    private final Set<String> accounts = new TreeSet<>();
    private ScratchRows rows;
    private BodyCatalog bodies;
    private long firstOrphan;

    /// @param messages how many it should have; 0 if that is unknown
    public record Folder(long id, String name, boolean subscribed, long messages, List<String> keywords) {}

    /// @param flags empty if they are lost
    /// @param seconds the internal date
    public record Message(long uid, Optional<Flags> flags, long seconds, long saved, long size, long bodyId) {}

    /// @param file may be moved away; the next body overwrites it
    /// @param whole whether it is complete and verified; otherwise the file has its readable pieces, if any
    public record Body(long id, Path file, boolean whole) {}

    public interface Taker<T> {
        void take(T item) throws IOException;
    }

    /// @param scratch a new folder, which [#close] deletes
    public RescuedStore(Path scratch) throws IOException {
        this.scratch = scratch;
        catalog = new ScratchRows(scratch.resolve("catalog"), memory);
        var settings = StoreSettings.defaults().withFatal(cause -> StoreLog.LOG.warn("Cannot sync {}", scratch, cause));
        group = new StorageGroup(scratch.resolve("store"), memory, settings, new Gate("rescue"));
    }

    /// Comes before all other calls.
    ///
    /// @param live the replica's folder, if one belongs to this log
    public void load(Optional<Path> live, GroupRemains log, RescueFindings findings) throws IOException {
        List<Path> replicas =
                Stream.concat(live.stream(), log.snapshots().stream()).toList();
        bodies = new BodyCatalog(
                catalog, new LoggedBodies(() -> log, scratch.resolve("logged")), scratch.resolve("body"));
        replicas.reversed().forEach(replica -> bodies.scan(replica, findings));
        BaseRows base;
        try (ScratchRows merged = new ScratchRows(scratch.resolve("merged"), memory);
                ScratchRows index = new ScratchRows(group.folder().resolve("index"), memory)) {
            base = BaseRows.choose(replicas, log, merged, findings);
            copy(base, index);
        }
        if (!base.exact()) {
            findings.lost(
                    live.orElse(log.folder()),
                    "part of the index is lost; folders, flags, calendars, contacts and scripts"
                            + " may be missing or out of date, and deleted mail may be back");
        }
        if (group.open().index() != base.position()) {
            throw new IOException("cannot open the scratch index in " + scratch);
        }
        rows = new ScratchRows(group.index());
        firstOrphan = new LogReplay(group, log, bodies.highestId(), findings).run(base);
        bodies.scan(group.folder(), findings);
        findAccounts();
    }

    /// The scratch replica gets no segments, so that nothing it does can touch the node's files.
    private void copy(BaseRows base, ScratchRows index) throws IOException {
        index.put(Keys.meta(), new Meta().encode());
        base.source().forEach((key, value) -> {
            if (key[0] == Keys.PLACE) {
                catalog.put(key, value);
            } else if (!Keys.isLocal(key[0]) || Arrays.equals(key, Keys.meta())) {
                index.put(key, value);
            }
        });
        Meta meta = Meta.decode(index.get(Keys.meta()));
        meta.applied = new Position(0, base.position());
        meta.segmentOpen = 0;
        meta.segmentLength = 0;
        meta.segmentLive = 0;
        meta.segmentNext = Math.max(meta.segmentNext, bodies.nextSegment());
        if (!base.exact()) {
            replaceLostMailboxes(index, meta);
        }
        index.put(Keys.meta(), meta.encode());
    }

    /// Gives each name and message a mailbox, and raises the counters above all that is there.
    private static void replaceLostMailboxes(ScratchRows index, Meta meta) {
        index.forEach(Keys.NAME, (key, value) -> {
            String[] names = names(key);
            ensureMailbox(index, new ByteReader(value).number(), names[0], names[1], 0);
        });
        index.forEach(Keys.MESSAGE, (key, value) -> {
            long id = Keys.mailboxOfMessage(key);
            ensureMailbox(index, id, NOBODY, "folder-" + id, Keys.uidOfMessage(key));
            meta.bodyNext = Math.max(meta.bodyNext, Rows.Message.decode(value).bodyId() + 1);
        });
        index.forEach(Keys.MAILBOX, (_, value) -> {
            MailboxRow row = MailboxRow.decode(value);
            meta.mailboxNext = Math.max(meta.mailboxNext, row.id + 1);
            meta.uidsSkipped = Math.max(meta.uidsSkipped, row.uidsSkipped);
        });
    }

    private static void ensureMailbox(ScratchRows index, long id, String user, String name, long uid) {
        byte[] key = Keys.ofMailbox(Keys.MAILBOX, id);
        byte[] value = index.get(key);
        MailboxRow row = value == null ? new MailboxRow() : MailboxRow.decode(value);
        if (value == null) {
            row.id = id;
            row.user = user;
            row.name = name;
        }
        if (value == null || row.uidNext <= uid) {
            row.uidNext = uid + 1;
            index.put(key, row.encode());
        }
    }

    private static String[] names(byte[] key) {
        return new String(key, 1, key.length - 1, UTF_8).split("\0", 2);
    }

    private void findAccounts() {
        rows.forEach(Keys.MAILBOX, (_, value) -> {
            MailboxRow row = MailboxRow.decode(value);
            if (!row.dead || row.moving) {
                accounts.add(row.user);
                catalog.put(Keys.named(FOLDER, row.user, Long.toString(row.id)), value);
            }
        });
        rows.forEach(Keys.MEMO, (key, _) -> MemoTables.userOf(names(key)[0]).ifPresent(accounts::add));
    }

    /// By their names in the store.
    public Set<String> accounts() {
        return accounts;
    }

    /// After damage, two may have the same name.
    public void folders(String account, Taker<Folder> taker) {
        catalog.forEach(Keys.named(FOLDER, account, ""), (_, value) -> {
            MailboxRow row = MailboxRow.decode(value);
            boolean subscribed = rows.get(Keys.named(Keys.SUBSCRIPTION, account, row.name)) != null;
            taker.take(new Folder(row.id, row.name, subscribed, row.messages, row.keywords));
        });
    }

    /// Returns the ids of the folders in which others than their owner have rights.
    public Set<Long> granting() {
        return new Metadata(StoreSource.of(group)).granting();
    }

    public void messages(Folder folder, Taker<Message> taker) {
        rows.forEach(Keys.ofMailbox(Keys.MESSAGE, folder.id), (key, value) -> {
            long uid = Keys.uidOfMessage(key);
            Rows.Message row = Rows.Message.decode(value);
            FlagPage page = FlagPage.decode(FlagPage.of(uid), rows.get(Keys.flags(folder.id, FlagPage.of(uid))));
            int at = page.indexOf(uid);
            Optional<Flags> flags =
                    at < 0 ? Optional.empty() : Optional.of(FlagWords.flags(page.flagWord(at), folder.keywords));
            taker.take(new Message(uid, flags, row.dateSeconds(), row.savedSeconds(), row.size(), row.bodyId()));
        });
    }

    public void queued(Taker<Queued> taker) {
        rows.forEach(
                Keys.TRANSPORT, (key, value) -> taker.take(TransportQueue.decode(Keys.numberOfTransport(key), value)));
    }

    public Body body(long id, long length) throws IOException {
        return bodies.take(id, length, bodyRow(id));
    }

    /// Whether a message is among some erased ones.
    public boolean isIn(ErasedMail erased, Message message, Body body) throws IOException {
        Optional<KeptBody> kept = bodyRow(body.id).map(row -> row.kept(body.id));
        if (kept.isEmpty() || !body.whole) {
            return kept.filter(some -> erased.mayHave(message.seconds, some)).isPresent();
        }
        return erased.find(message.seconds, message.saved, kept.get(), () -> Files.newInputStream(body.file))
                .isPresent();
    }

    /// Visits the bodies whose messages may be lost. To be called after [#body] has been for all others.
    public void orphans(Taker<Body> taker) {
        bodies.orphans(firstOrphan, this::bodyRow, taker);
    }

    private Optional<Rows.BodyRow> bodyRow(long id) {
        return Optional.ofNullable(rows.get(Keys.body(id))).map(Rows.BodyRow::decode);
    }

    /// Returns an account of which only the records and the metadata can be read.
    public UserMail records(String account) {
        Memos memos = new Memos(StoreSource.of(group));
        UserMail.Owner owner = request -> {
            if (StoreCall.METADATA_PAGE.begins(request)) {
                return metadata(new ByteReader(ByteBuffer.wrap(request).position(1)));
            }
            if (!StoreCall.MEMO_PAGE.begins(request)) {
                return StoreAnswers.refusal(StoreException.Kind.REFUSED, "only records can be read");
            }
            ByteReader in = new ByteReader(ByteBuffer.wrap(request).position(1));
            ByteWriter out = new ByteWriter().flag(true);
            memos.page(in.text(), in.text(), in.text(), StoreCall.PAGE_ITEMS)
                    .forEach(memo -> out.text(memo.getKey()).text(memo.getValue()));
            return out.done();
        };
        return new UserMail(
                owner, account, account, Duration.ZERO, group.settings().runtime());
    }

    /// All entries are in the first page. The rescue itself says that rights in folders are lost.
    private byte[] metadata(ByteReader in) {
        String user = in.text();
        ByteWriter out = new ByteWriter().flag(true).flag(false).flag(false);
        new Metadata(StoreSource.of(group))
                .ofOwner(in.number(), user)
                .tailMap(in.text())
                .forEach((entry, value) -> out.text(entry).text(value));
        return out.done();
    }

    @Override
    public void close() throws IOException {
        try (memory;
                catalog) {
            group.close();
        }
        Durable.deleteTree(scratch);
    }
}
