package org.posthouse.transport;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.MailStore;

/// Texts by key that outlive this process and its node. Each method may throw [StoreException].
interface MemoTable {
    /// Those whose keys have a prefix, from a key on.
    SortedMap<String, String> read(String prefix, String from, int max);

    /// All or none; `""` removes one.
    void write(Map<String, String> memos);

    default Optional<String> get(String key) {
        return Optional.ofNullable(read(key, key, 1).get(key));
    }

    /// One of a virtual server's store.
    record Stored(MailStore store, String table) implements MemoTable {
        private static final Duration DEADLINE = Duration.ofSeconds(10);

        @Override
        public SortedMap<String, String> read(String prefix, String from, int max) {
            return store.memos().read(table, prefix, from, max);
        }

        @Override
        public void write(Map<String, String> memos) {
            Action.Done _ = store.execute(CommandId.NONE, new Action.Remember(table, new TreeMap<>(memos)), DEADLINE);
        }
    }
}
