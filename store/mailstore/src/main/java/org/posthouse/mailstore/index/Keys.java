package org.posthouse.mailstore.index;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import org.posthouse.mailstore.encoding.ByteWriter;

/// The keys of the index, one column family; the first byte says which table. Numbers are big-endian, so that
/// keys sort as their numbers do. Those called local are each replica's own and stand outside the digest.
///
/// | | key | value |
/// |---|---|---|
/// | `1` | number | the id of a mailbox that came from another store ([ObjectNumbers]) |
/// | `2` | number | the same for a body |
/// | `3` | owner, 0, folder, 0 | [MoveMark] |
/// | `3` | owner, 0, folder, 0, mailbox | the mailbox belongs to that move |
/// | `4` | index of an `Open` | the state in which that owner found the store ([Ancestry]) |
/// | `A` | | [Meta], in part local |
/// | `B` | body | [Rows.BodyRow] |
/// | `C` | mailbox, mod-sequence, uid | of an expunged message: the mod-sequence at which it came |
/// | `D` | mailbox, delivery id | [DeliveryLedger]; with mailbox 0 the queue's record |
/// | `E` | mailbox (0: the server), user (none: shared), 0, entry | metadata: its value |
/// | `F` | segment | [Rows.SegmentRow], local |
/// | `G` | mailbox, uid | message row, expunged, with its last flags |
/// | `H` | body | its summary, opaque here, local ([Summaries]) |
/// | `K` | mailbox, user | the user's access key for URLs into the mailbox (RFC 4467) |
/// | `I` | identifier, 0, mailbox | nothing: the access control list grants it something |
/// | `J` | user, 0 | [Deletion.Total] |
/// | `L` | body, offset in it | [Rows.Place], local |
/// | `M` | mailbox | [MailboxRow] |
/// | `N` | user, 0, name | mailbox id |
/// | `Q` | kind, elapsed time, entry, ordinal | what expires ([Expiry]) |
/// | `O` | hash of sender, mailbox and content | deliveries that are alike and unheard ([RetryDetection]) |
/// | `P` | mailbox, uid without its last eight bits | flags and mod-sequences ([FlagPage]) |
/// | `R` | mailbox, uid | message row: what never changes of it |
/// | `S` | session | its exactly-once records |
/// | `T` | number | what waits to be delivered onward ([TransportQueue]) |
/// | `U` | user | usage |
/// | `V` | user, 0, inverted number in hex | [Deletion] |
/// | `W` | table, 0, key | a text that a service keeps ([Memos]) |
/// | `X` | mailbox, reader, 0 | the mod-sequence of the reader's latest mark in a public folder ([ReadMarks]) |
/// | `X` | mailbox, reader, 0, uid without its last eight bits | the marks, as a [FlagPage] |
/// | `Y` | user, 0, name | a subscription |
/// | `Z` | staged id | [Rows.StagedRow] |
/// | `j` | user, 0, key | a row of the user's JMAP index ([AccountRows]), local |
/// | `k` | user | that index' header, local |
/// | `p`, `q` | as `j` and `k` | the index of the user's contacts, local |
/// | `u` | | how far the last copy has come ([CopyBookmark]), local |
/// | `v` | body | its [Rows.BodyRow]: a copy has yet to fetch it ([MissingBodies]), local |
/// | `w` | body | nothing: a copy could not get it ([MissingBodies]), local |
/// | `x` | segment | its row as it was when it was last wiped, local |
/// | `z` | log index | the keys that the entry changed ([KeyJournal]), local |
public final class Keys {
    public static final byte MAILBOX_NUMBER = '1';
    public static final byte BODY_NUMBER = '2';
    public static final byte MOVE = '3';
    public static final byte ANCESTRY = '4';
    private static final byte META = 'A';
    public static final byte BODY = 'B';
    public static final byte CHANGE = 'C';
    public static final byte DELIVERY = 'D';
    public static final byte ANNOTATION = 'E';
    public static final byte SEGMENT = 'F';
    public static final byte GONE = 'G';
    static final byte SUMMARY = 'H';
    public static final byte URL_KEY = 'K';
    public static final byte GRANT = 'I';
    public static final byte DELETED_TOTAL = 'J';
    public static final byte PLACE = 'L';
    public static final byte MAILBOX = 'M';
    public static final byte NAME = 'N';
    public static final byte UNHEARD = 'O';
    public static final byte FLAGS = 'P';
    public static final byte QUEUE = 'Q';
    public static final byte MESSAGE = 'R';
    public static final byte SESSION = 'S';
    public static final byte TRANSPORT = 'T';
    public static final byte USER = 'U';
    public static final byte DELETION = 'V';
    public static final byte MEMO = 'W';
    public static final byte MARKS = 'X';
    public static final byte SUBSCRIPTION = 'Y';
    public static final byte STAGED = 'Z';
    public static final byte BOOKMARK = 'u';
    public static final byte WANTED = 'v';
    public static final byte MISSING = 'w';
    public static final byte WIPED = 'x';
    public static final byte JOURNAL = 'z';

    private Keys() {}

    /// Whether a table is each replica's own. New local tables take a lower-case letter.
    public static boolean isLocal(byte table) {
        return table == META || table == SEGMENT || table == SUMMARY || table == PLACE || table >= 'a';
    }

    public static byte[] wanted(long body) {
        return longKey(WANTED, body);
    }

    public static byte[] missing(long body) {
        return longKey(MISSING, body);
    }

    public static byte[] body(long body) {
        return longKey(BODY, body);
    }

    public static long bodyOf(byte[] key) {
        return ByteBuffer.wrap(key).getLong(1);
    }

    public static byte[] summary(long body) {
        return longKey(SUMMARY, body);
    }

    public static byte[] urlKey(long mailbox, String user) {
        return join(ofMailbox(URL_KEY, mailbox), user.getBytes(StandardCharsets.UTF_8));
    }

    public static byte[] staged(long id) {
        return longKey(STAGED, id);
    }

    public static byte[] place(long body, long offset) {
        return ByteBuffer.allocate(17).put(PLACE).putLong(body).putLong(offset).array();
    }

    public static byte[] places(long body) {
        return longKey(PLACE, body);
    }

    public static byte[] segment(int number) {
        return ByteBuffer.allocate(5).put(SEGMENT).putInt(number).array();
    }

    public static byte[] wiped(int segment) {
        return ByteBuffer.allocate(5).put(WIPED).putInt(segment).array();
    }

    public static int segmentOf(byte[] key) {
        return ByteBuffer.wrap(key).getInt(1);
    }

    /// Of [#MAILBOX], or the beginning of all rows of a mailbox in another table.
    public static byte[] ofMailbox(byte table, long mailbox) {
        return ByteBuffer.allocate(5).put(table).putInt((int) mailbox).array();
    }

    /// Of [#MESSAGE] and [#GONE].
    public static byte[] message(byte table, long mailbox, long uid) {
        return ByteBuffer.allocate(9)
                .put(table)
                .putInt((int) mailbox)
                .putInt((int) uid)
                .array();
    }

    public static long mailboxOfMessage(byte[] key) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(key).getInt(1));
    }

    public static long uidOfMessage(byte[] key) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(key).getInt(5));
    }

    public static byte[] flags(long mailbox, long page) {
        return message(FLAGS, mailbox, page);
    }

    public static long pageOfFlags(byte[] key) {
        return uidOfMessage(key);
    }

    public static byte[] change(long mailbox, long modSeq, long uid) {
        return ByteBuffer.allocate(17)
                .put(CHANGE)
                .putInt((int) mailbox)
                .putLong(modSeq)
                .putInt((int) uid)
                .array();
    }

    public static long modSeqOfChange(byte[] key) {
        return ByteBuffer.wrap(key).getLong(5);
    }

    public static long uidOfChange(byte[] key) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(key).getInt(13));
    }

    public static byte[] delivery(long mailbox, String deliveryId) {
        return join(ofMailbox(DELIVERY, mailbox), deliveryId.getBytes(StandardCharsets.UTF_8));
    }

    public static String deliveryIdOf(byte[] key) {
        return new String(key, 5, key.length - 5, StandardCharsets.UTF_8);
    }

    public static byte[] session(UUID session) {
        return uuidKey(SESSION, session);
    }

    public static byte[] transport(long number) {
        return longKey(TRANSPORT, number);
    }

    public static long numberOfTransport(byte[] key) {
        return ByteBuffer.wrap(key).getLong(1);
    }

    public static byte[] unheard(UUID likeness) {
        return uuidKey(UNHEARD, likeness);
    }

    private static byte[] uuidKey(byte table, UUID id) {
        return ByteBuffer.allocate(17)
                .put(table)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    public static byte[] user(String user) {
        return join(new byte[] {USER}, user.getBytes(StandardCharsets.UTF_8));
    }

    /// Of [#NAME], [#SUBSCRIPTION] and, without a name, [#GRANT]; with an empty name the beginning of all of a user's.
    public static byte[] named(byte table, String user, String name) {
        byte[] userBytes = user.getBytes(StandardCharsets.UTF_8);
        byte[] nameBytes = name.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 + userBytes.length + nameBytes.length)
                .put(table)
                .put(userBytes)
                .put((byte) 0)
                .put(nameBytes)
                .array();
    }

    public static String nameOf(byte[] key, String user) {
        int from = 2 + user.getBytes(StandardCharsets.UTF_8).length;
        return new String(key, from, key.length - from, StandardCharsets.UTF_8);
    }

    /// Of [#ANNOTATION]; with an empty entry the beginning of all of a user's, with an empty user the shared ones'.
    public static byte[] annotation(long mailbox, String user, String entry) {
        return ofUser(ANNOTATION, mailbox, user, entry.getBytes(StandardCharsets.UTF_8));
    }

    /// Of [#MARKS]; also the beginning of the reader's pages.
    public static byte[] marks(long mailbox, String reader) {
        return ofUser(MARKS, mailbox, reader, new byte[0]);
    }

    public static byte[] marks(long mailbox, String reader, long page) {
        return join(marks(mailbox, reader), page);
    }

    public static long pageOfMarks(byte[] key) {
        return ByteBuffer.wrap(key).getInt(key.length - 4);
    }

    private static byte[] ofUser(byte table, long mailbox, String user, byte[] rest) {
        return join(join(ofMailbox(table, mailbox), (user + '\0').getBytes(StandardCharsets.UTF_8)), rest);
    }

    public static byte[] grant(String identifier, long mailbox) {
        return join(named(GRANT, identifier, ""), mailbox);
    }

    public static long mailboxOfGrant(byte[] key) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(key).getInt(key.length - 4));
    }

    public static byte[] queue(int kind, long elapsedMillis, long index, int ordinal) {
        return ByteBuffer.allocate(22)
                .put(QUEUE)
                .put((byte) kind)
                .putLong(elapsedMillis)
                .putLong(index)
                .putInt(ordinal)
                .array();
    }

    public static byte[] queueOf(int kind) {
        return new byte[] {QUEUE, (byte) kind};
    }

    public static long elapsedOfQueue(byte[] key) {
        return ByteBuffer.wrap(key).getLong(2);
    }

    public static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    public static byte[] join(byte[] prefix, byte[] rest) {
        return new ByteWriter(prefix.length + rest.length).raw(prefix).raw(rest).done();
    }

    /// Appends a number of 32 bits.
    static byte[] join(byte[] prefix, long number) {
        return join(prefix, ByteBuffer.allocate(4).putInt((int) number).array());
    }

    public static byte[] longKey(byte table, long number) {
        return ByteBuffer.allocate(9).put(table).putLong(number).array();
    }

    public static byte[] meta() {
        return new byte[] {META};
    }

    /// The first key after all that have a prefix, or after all tables.
    public static byte[] after(byte[] prefix) {
        int last = prefix.length - 1;
        while (last >= 0 && prefix[last] == (byte) 0xff) {
            last--;
        }
        if (last < 0) {
            return new byte[] {(byte) 0xff};
        }
        byte[] end = Arrays.copyOf(prefix, last + 1);
        end[last]++;
        return end;
    }

    /// The name of a metadata entry, from its key.
    public static String entryOf(byte[] key, byte[] prefix) {
        return new String(key, prefix.length, key.length - prefix.length, StandardCharsets.UTF_8);
    }

    /// Sorts after every key.
    public static byte[] end() {
        return new byte[] {(byte) 0xff};
    }
}
