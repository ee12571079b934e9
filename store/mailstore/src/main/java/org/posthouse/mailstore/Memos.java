package org.posthouse.mailstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.mailstore.apply.Work;
import org.posthouse.mailstore.index.ByteReader;
import org.posthouse.mailstore.index.ByteWriter;
import org.posthouse.mailstore.index.Index;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.remote.StoreCall;

/// Tables of small texts that services keep with the mail, so that they outlive the owner. The store does not look
/// into them. Features use them through the package `records`.
public class Memos {
    /// The order of the index: by code point.
    public static final Comparator<String> KEY_ORDER = (one, other) -> {
        for (int i = 0; i < one.length() && i < other.length(); i++) {
            if (one.charAt(i) != other.charAt(i)) {
                return Integer.compare(one.codePointAt(i), other.codePointAt(i));
            }
        }
        return Integer.compare(one.length(), other.length());
    };

    /// Part of the stored format, although the table holds all of a user's records.
    private static final String USER_TABLE = "import ";

    /// No less, or [UserMail#memos] would take a short page for the last.
    private static final int PAGE_BYTES = StoreCall.PAGE_BYTES;

    private final StoreSource source;

    public Memos(StoreSource source) {
        this.source = source;
    }

    /// What a service keeps in a table ([Action.Remember]), by key.
    ///
    /// @param prefix with which the keys begin
    /// @param from the first key that is wanted, not before `prefix`
    /// @param max how many at most
    public SortedMap<String, String> read(String table, String prefix, String from, int max) {
        return source.read(index -> read(index, table, prefix, from, max));
    }

    public static SortedMap<String, String> read(Index index, String table, String prefix, String from, int max) {
        SortedMap<String, String> found = new TreeMap<>(KEY_ORDER);
        scan(index, table, prefix, from, max, Long.MAX_VALUE).forEach(row -> found.put(row.getKey(), row.getValue()));
        return found;
    }

    /// The same, but it ends early after about a megabyte.
    public List<Map.Entry<String, String>> page(String table, String prefix, String from, int max) {
        return source.read(index -> scan(index, table, prefix, from, max, PAGE_BYTES));
    }

    private static List<Map.Entry<String, String>> scan(
            Index index, String table, String prefix, String from, int max, long bytesMax) {
        List<Map.Entry<String, String>> found = new ArrayList<>();
        int begin = Keys.named(Keys.MEMO, table, "").length;
        long[] bytes = {0};
        index.scan(Keys.named(Keys.MEMO, table, prefix), Keys.named(Keys.MEMO, table, from), (key, value) -> {
            found.add(Map.entry(new String(key, begin, key.length - begin, UTF_8), new String(value, UTF_8)));
            bytes[0] += value.length;
            return found.size() < max && bytes[0] < bytesMax;
        });
        return found;
    }

    /// One of them.
    public Optional<String> get(String table, String key) {
        return Optional.ofNullable(source.read(index -> index.get(Keys.named(Keys.MEMO, table, key))))
                .map(text -> new String(text, UTF_8));
    }

    /// The table that is a user's own: [Action.Import] changes it, and it goes with the user.
    public String tableOf(String user) {
        return userTable(source.stored(user));
    }

    public static String userTable(String storedAs) {
        return USER_TABLE + storedAs;
    }

    /// The stored name of the user whose table it is.
    public static Optional<String> userOf(String table) {
        return isUserTable(table) ? Optional.of(table.substring(USER_TABLE.length())) : Optional.empty();
    }

    public static boolean isUserTable(String table) {
        return table.startsWith(USER_TABLE);
    }

    public static Action.Done apply(Work work, Action.Remember action) {
        action.expected().forEach((key, text) -> {
            byte[] stored = work.rows.get(Keys.named(Keys.MEMO, action.table(), key));
            if (!text.equals(stored == null ? "" : new String(stored, UTF_8))) {
                throw new StoreException(StoreException.Kind.GONE, "the record was changed concurrently");
            }
        });
        action.memos()
                .forEach((key, text) -> work.rows.put(
                        Keys.named(Keys.MEMO, action.table(), key), text.isEmpty() ? null : text.getBytes(UTF_8)));
        return new Action.Done();
    }

    public static void encode(Action.Remember action, ByteWriter out) {
        encode(action.memos(), out.text(action.table()));
        if (!action.expected().isEmpty()) {
            encode(action.expected(), out);
        }
    }

    private static void encode(SortedMap<String, String> texts, ByteWriter out) {
        out.number(texts.size());
        texts.forEach((key, text) -> out.text(key).text(text));
    }

    public static Action.Remember decode(ByteReader in) {
        return new Action.Remember(in.text(), texts(in));
    }

    public static SortedMap<String, String> texts(ByteReader in) {
        SortedMap<String, String> memos = new TreeMap<>();
        for (int left = in.smallNumber(); left > 0; left--) {
            memos.put(in.text(), in.text());
        }
        return memos;
    }
}
