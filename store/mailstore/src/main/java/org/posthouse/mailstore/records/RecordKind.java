package org.posthouse.mailstore.records;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Memos;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreSnapshot;
import org.posthouse.mailstore.UserMail;

/// Declares a kind of record, as a constant in the module that uses it. Its name and lifetime are part of the stored
/// format.
public final class RecordKind<T> {
    private static final String PER_USER = Memos.userTable("");

    private final String table;
    final String prefix;
    final RecordCodec<T> codec;
    private final int charsMax;

    private RecordKind(String table, String prefix, RecordCodec<T> codec, int charsMax) {
        this.table = table;
        this.prefix = prefix;
        this.codec = codec;
        this.charsMax = charsMax;
    }

    /// Records of a virtual server. Kinds that share a table can be changed atomically.
    ///
    /// @param name `TABLE`, or `TABLE/PREFIX`
    public static <T> RecordKind<T> ofServer(String name, RecordCodec<T> codec, RecordLifetime lifetime) {
        String[] parts = name.split("/", 2);
        return declare(parts[0], parts.length == 1 ? "" : parts[1], codec, lifetime);
    }

    /// Records that are removed with their user. All kinds of a user share a table.
    ///
    /// @param name the prefix of its keys, such as `sieve/`
    public static <T> RecordKind<T> ofUser(String name, RecordCodec<T> codec, RecordLifetime lifetime) {
        return declare(PER_USER, name, codec, lifetime);
    }

    private static <T> RecordKind<T> declare(String table, String name, RecordCodec<T> codec, RecordLifetime lifetime) {
        RecordLifetime implied = RecordLifetime.of(table, name);
        if (implied != lifetime && implied != RecordLifetime.PERMANENT) {
            throw new IllegalArgumentException(table + "/" + name + " is reserved for " + implied + " records");
        }
        return new RecordKind<>(table, implied == lifetime ? name : lifetime.marker + name, codec, Integer.MAX_VALUE);
    }

    /// Rejects records whose stored text is longer, with `LIMIT`.
    public RecordKind<T> limit(int chars) {
        return new RecordKind<>(table, prefix, codec, chars);
    }

    /// Whether a key of one kind could be read as a key of the other.
    public boolean overlaps(RecordKind<?> other) {
        return table.equals(other.table) && (prefix.startsWith(other.prefix) || other.prefix.startsWith(prefix));
    }

    @Override
    public String toString() {
        return table + "/" + prefix;
    }

    public Records<T> in(MailStore store) {
        return new Records<>(store, serverTable(), this);
    }

    public Records<T> in(MailStore store, String user) {
        return inTable(store, store.memos().tableOf(user));
    }

    /// The same for a caller that has the user's table already.
    public Records<T> inTable(MailStore store, String userTable) {
        requirePerUser();
        return new Records<>(store, userTable, this);
    }

    /// Reads a user's records whose keys have a prefix, in key order, from any process.
    public void forEach(UserMail mail, String keyPrefix, BiConsumer<String, T> each) throws IOException {
        requirePerUser();
        mail.memos(
                prefix + keyPrefix,
                (key, text) -> each.accept(
                        key.substring(prefix.length()), codec.decoder().apply(text)));
    }

    /// A virtual server's records in a snapshot, by key.
    public Map<String, T> read(StoreSnapshot snapshot) throws IOException {
        Map<String, T> all = new TreeMap<>();
        for (StoreSnapshot.MemoPage page : snapshot.memoPages()) {
            if (page.table().equals(serverTable())) {
                all.putAll(decode(snapshot.memos(page)));
            }
        }
        return all;
    }

    /// The records of this kind among some memos of its table.
    public Map<String, T> decode(Map<String, String> memos) {
        Map<String, T> all = new TreeMap<>();
        memos.forEach((key, text) -> {
            if (key.startsWith(prefix)) {
                all.put(key.substring(prefix.length()), codec.decoder().apply(text));
            }
        });
        return all;
    }

    /// The record that a stored text holds; empty for `""`.
    public Optional<T> parse(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(codec.decoder().apply(text));
    }

    /// The stored key, for actions that write the record themselves.
    public String storedKey(String key) {
        return prefix + key;
    }

    private String serverTable() {
        if (table.equals(PER_USER)) {
            throw new IllegalStateException(prefix + " needs a user");
        }
        return table;
    }

    private void requirePerUser() {
        if (!table.equals(PER_USER)) {
            throw new IllegalStateException(table + " is not stored per user");
        }
    }

    /// A change for [Records#write].
    public Map<String, String> putting(String key, T value) {
        String text = codec.encoder().apply(value);
        if (text.length() > charsMax) {
            throw new StoreException(StoreException.Kind.LIMIT, "the record exceeds " + charsMax + " characters");
        }
        return Map.of(prefix + key, text);
    }

    /// A change for [Records#write].
    public Map<String, String> removing(String key) {
        return Map.of(prefix + key, "");
    }
}
