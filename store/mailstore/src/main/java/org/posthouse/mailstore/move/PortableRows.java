package org.posthouse.mailstore.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.posthouse.mailstore.Deletion;
import org.posthouse.mailstore.DeliveryLedger;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Memos;
import org.posthouse.mailstore.MoveScope;
import org.posthouse.mailstore.ObjectNumbers;
import org.posthouse.mailstore.index.ByteReader;
import org.posthouse.mailstore.index.ByteWriter;
import org.posthouse.mailstore.index.Index;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.MailboxRow;
import org.posthouse.mailstore.index.Meta;
import org.posthouse.mailstore.index.PrefetchedRows;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.mailstore.records.RecordLifetime;

/// Reads a store's rows with numbers in the place of ids, so that they are the same wherever the mail lies.
public final class PortableRows {
    /// All tables whose keys begin with a mailbox. An expunged message comes first: it holds the body.
    static final byte[] MAILBOX_TABLES = {
        Keys.GONE, Keys.MESSAGE, Keys.FLAGS, Keys.CHANGE, Keys.DELIVERY, Keys.ANNOTATION, Keys.URL_KEY, Keys.MARKS
    };

    final Index.View view;
    final Meta meta;

    PortableRows(Index.View view) {
        this.view = view;
        this.meta = Meta.decode(view.get(Keys.meta()));
    }

    /// Runs a read on a store's rows as they are now.
    static <T> T of(MailStore store, Function<PortableRows, T> reading) {
        return store.source().readView(view -> reading.apply(new PortableRows(view)));
    }

    /// What users have apart from mailboxes and deletions: records, subscriptions, and metadata of the server.
    public static List<byte[]> userPrefixes(MoveScope scope) {
        return !scope.isUser()
                ? List.of()
                : scope.owners().stream()
                        .flatMap(owner -> Stream.of(
                                Keys.named(Keys.MEMO, Memos.userTable(owner), ""),
                                Keys.named(Keys.SUBSCRIPTION, owner, ""),
                                Keys.annotation(0, owner, "")))
                        .toList();
    }

    /// The ids of a scope's mailboxes, with those that are kept for their deleted mail.
    public static SortedSet<Long> mailboxIds(Index.View view, MoveScope scope) {
        SortedSet<Long> ids = new TreeSet<>();
        for (String owner : scope.owners()) {
            byte[] names = Keys.named(Keys.NAME, owner, scope.folder());
            view.scan(names, names, (_, id) -> {
                ids.add(new ByteReader(id).number());
                return true;
            });
            deletions(view, owner).forEach(deletion -> ids.add(deletion.mailboxId()));
        }
        ids.removeIf(id -> mailbox(view, id)
                .filter(row -> !row.moving && scope.covers(row))
                .isEmpty());
        return ids;
    }

    /// The newest first.
    public static List<Deletion> deletions(Index.View view, String owner) {
        List<Deletion> found = new ArrayList<>();
        byte[] prefix = Keys.named(Keys.DELETION, owner, "");
        view.scan(prefix, prefix, (_, value) -> found.add(Deletion.decode(value)));
        return found;
    }

    /// Also a deleted or hidden one.
    static Optional<MailboxRow> mailbox(Index.View view, long id) {
        return Optional.ofNullable(view.get(Keys.ofMailbox(Keys.MAILBOX, id))).map(MailboxRow::decode);
    }

    long mailboxNumber(long id) {
        return mailbox(view, id).map(row -> row.number(meta.origin)).orElse(0L);
    }

    long mailboxId(long number) {
        return ObjectNumbers.id(view::get, meta.origin, Keys.MAILBOX_NUMBER, number);
    }

    /// A mailbox's row as it is where the mail is served.
    byte[] portable(MailboxRow row) {
        row.firstNumber = row.number(meta.origin);
        row.id = 0;
        row.uidsSkipped = 0; // Freezing has made the row catch up.
        row.dead &= !row.moving;
        row.moving = false;
        return row.encode();
    }

    /// The rows of a range. If there are too many, the result ends earlier.
    Span read(Span range, long mailboxId, int rowsMax, int bytesMax) {
        List<Span.Row> rows = new ArrayList<>();
        byte[][] end = {range.to()};
        int[] bytes = {0};
        range.scan(view, mailboxId, (key, value) -> {
            if (rows.size() == rowsMax || bytes[0] > bytesMax) {
                end[0] = key;
                return false;
            }
            bytes[0] += key.length + value.length;
            return rows.add(new Span.Row(
                    key, value, range.hasBodies() ? Rows.Message.decode(value).bodyId() : 0));
        });
        if (range.hasBodies()) {
            PrefetchedRows bodies = new PrefetchedRows(
                    view, rows.stream().map(row -> Keys.body(row.bodyId())).toList());
            rows.replaceAll(row -> portableMessage(range.table(), row, bodies));
        } else if (range.table() == Keys.DELIVERY) {
            rows.replaceAll(
                    row -> new Span.Row(row.key(), DeliveryLedger.withMailbox(row.value(), this::mailboxNumber), 0));
        }
        return range.between(range.from(), end[0], rows);
    }

    private Span.Row portableMessage(byte table, Span.Row row, PrefetchedRows bodies) {
        ByteWriter out = body(Rows.Message.decode(row.value()), bodies).write(new ByteWriter(64));
        return new Span.Row(row.key(), out.blob(withBody(table, row.value(), 0)).done(), row.bodyId());
    }

    BodyRef body(Rows.Message message, PrefetchedRows bodies) {
        byte[] body = bodies.get(Keys.body(message.bodyId()));
        return body == null
                ? new BodyRef(0, message.size(), 0)
                : BodyRef.of(Rows.BodyRow.decode(body), meta.origin, message.bodyId());
    }

    /// A message's row of a [Span] as a store keeps it.
    public static byte[] localMessage(byte table, Span.Row row, long bodyId) {
        ByteReader in = new ByteReader(row.value());
        BodyRef _ = BodyRef.read(in);
        return withBody(table, in.blob(), bodyId);
    }

    private static byte[] withBody(byte table, byte[] value, long bodyId) {
        Rows.Message was = Rows.Message.decode(value);
        var now = new Rows.Message(
                was.savedModSeq(), was.dateSeconds(), was.zoneMinutes(), was.savedSeconds(), was.size(), bodyId);
        if (table == Keys.MESSAGE) {
            return now.encode();
        }
        Rows.GoneMessage gone = Rows.GoneMessage.decode(value);
        return new Rows.GoneMessage(now, gone.modSeq(), gone.expungedModSeq(), gone.flagWord()).encode();
    }

    /// A virtual server's records whose key is one of a user's names, with their keys in the index.
    List<Span.Row> serverRecords(List<String> names) {
        List<Span.Row> found = new ArrayList<>();
        for (String table = nextTable(""); table != null; ) {
            if (Memos.isUserTable(table)) {
                table = nextTable(Memos.userTable("").replace(' ', '!'));
                continue;
            }
            for (String name : names) {
                for (RecordLifetime lifetime : RecordLifetime.values()) {
                    byte[] key = Keys.named(Keys.MEMO, table, lifetime.marker + name);
                    Optional.ofNullable(view.get(key)).ifPresent(value -> found.add(new Span.Row(key, value, 0)));
                }
            }
            table = nextTable(table + "\1");
        }
        return found;
    }

    /// The first table of memos from a name on, or null.
    private String nextTable(String from) {
        String[] found = {null};
        view.scan(new byte[] {Keys.MEMO}, Span.join(new byte[] {Keys.MEMO}, from.getBytes(UTF_8)), (key, _) -> {
            found[0] = new String(key, 1, key.length - 1, UTF_8).split("\0", 2)[0];
            return false;
        });
        return found[0];
    }
}
