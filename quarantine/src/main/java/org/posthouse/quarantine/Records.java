package org.posthouse.quarantine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.MailStore;

/// Records of one type, as JSON in the memos of a store. All types share one table, so that one entry can change
/// several of them.
///
/// @param prefix of their keys
record Records<T>(MailStore store, String prefix, Class<T> type) {
    static final Duration DEADLINE = Duration.ofSeconds(10);
    static final int PAGE = 500;
    private static final String TABLE = "quarantine";
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /// A part of a key by which higher numbers come first.
    static String descending(long number) {
        return HexFormat.of().toHexDigits(~number, 10);
    }

    Optional<T> get(String key) {
        String whole = prefix + key;
        return Optional.ofNullable(store.memos().read(TABLE, whole, whole, 1).get(whole))
                .map(this::decode);
    }

    /// In the order of their keys, read page by page.
    Stream<T> all() {
        return rows("").map(row -> decode(row.getValue()));
    }

    Stream<String> keys(String from) {
        return rows(from).map(row -> row.getKey().substring(prefix.length()));
    }

    private Stream<Map.Entry<String, String>> rows(String from) {
        return Stream.iterate(
                        store.memos().read(TABLE, prefix, prefix + from, PAGE),
                        page -> !page.isEmpty(),
                        page -> store.memos().read(TABLE, prefix, page.lastKey() + "\0", PAGE))
                .flatMap(page -> page.entrySet().stream());
    }

    void put(String key, T value) {
        write(putting(key, value));
    }

    void remove(Stream<String> keys) {
        keys.gather(Gatherers.windowFixed(PAGE))
                .forEach(page -> write(page.stream().collect(Collectors.toMap(key -> prefix + key, _ -> ""))));
    }

    /// A change for [#write].
    Map<String, String> putting(String key, T value) {
        try {
            return Map.of(prefix + key, JSON.writeValueAsString(value));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Makes changes of any types, all or none.
    void write(Map<String, String> changes) {
        if (!changes.isEmpty()) {
            Action.Done _ = store.execute(CommandId.NONE, new Action.Remember(TABLE, new TreeMap<>(changes)), DEADLINE);
        }
    }

    private T decode(String text) {
        try {
            return JSON.readValue(text, type);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
