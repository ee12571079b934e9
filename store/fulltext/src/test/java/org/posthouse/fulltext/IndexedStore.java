package org.posthouse.fulltext;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.apache.lucene.util.BytesRef;
import org.posthouse.mail.Flags;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.OpenMessage;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.mailstore.replica.Gate;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.replica.StoreSettings;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.mailstore.service.StoreService;
import org.posthouse.replication.LocalLog;

/// A real store, to be searched with an index and without.
final class IndexedStore implements AutoCloseable {
    static final Duration SOON = Duration.ofSeconds(60);
    static final IndexSpace ROOMY = new IndexSpace(() -> Long.MAX_VALUE, 0);
    private static final String USER = "user@example.org";

    private final StoreMemory memory = new StoreMemory();
    private final StorageGroup group;
    final StoreService store;

    IndexedStore(Path folder) {
        this(folder, StoreSettings.defaults());
    }

    IndexedStore(Path folder, StoreSettings settings) {
        group = new StorageGroup(folder, memory, settings, new Gate("n1.1"));
        store = StoreService.openAlone(group, new LocalLog(group));
    }

    static TextIndex open(Path folder) throws IOException {
        return TextIndex.open(folder, TextIndex.FORMAT, ROOMY);
    }

    static Matches find(TextIndex index, TextQuery query, Runnable check) {
        var blocks = new BlockSearch(query, rows(index.blockCursor()), "", index.vocabulary(), check);
        return new Matches(query, rows(index.cursor()), blocks, index.vocabulary(), check);
    }

    static LongFunction<BytesRef> rows(RecordTable.Cursor cursor) {
        return key -> {
            try {
                return cursor.get(key);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    /// Flips a bit wherever the files of an index have this text.
    static void damage(Path folder, String text) throws IOException {
        int damaged = 0;
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                byte[] bytes = Files.readAllBytes(file);
                int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
                if (at >= 0) {
                    bytes[at] ^= 1;
                    Files.write(file, bytes);
                    damaged++;
                }
            }
        }
        assertThat(damaged).isPositive();
    }

    /// An index of it, kept from now on.
    FullText keep(Path folder) {
        FullText index = new FullText("test", folder, store, Duration.ZERO, Duration.ZERO);
        index.begin();
        return index;
    }

    static void awaitCaughtUp(FullText index) throws InterruptedException {
        assertThat(index.awaitCaughtUp(SOON)).as("caught up in time").isTrue();
    }

    /// @return its body's number
    long append(byte[] message) throws IOException {
        return append(upload(message));
    }

    NewBody upload(byte[] message) throws IOException {
        try (MailStore.Upload upload = store.upload()) {
            upload.write(message);
            return upload.finish();
        }
    }

    long append(NewBody body) {
        Action.Appended appended = store.execute(
                CommandId.NONE,
                new Action.Append(
                        USER, "INBOX", List.of(new Action.NewMessage(body, Flags.NONE, new Action.Stamp(1_000, 0)))),
                SOON);
        UidSet uids = appended.uids();
        return store.message(appended.mailboxId(), uids.first(0)).orElseThrow().bodyId();
    }

    long append(String message) throws IOException {
        return append(message.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    /// Removes messages for good, from a store in which each body was appended once, so that its id is its UID.
    void expunge(UidSet bodies) {
        long inbox = store.mailbox(USER, "INBOX").orElseThrow().id();
        var _ = store.execute(CommandId.NONE, new Action.Remove(inbox, bodies, false), SOON);
        boolean _ = store.expire(store.enter(), 0, SOON, Duration.ZERO, SOON, 1_000, SOON);
    }

    List<Long> bodies() {
        return store.bodies().kept(0, 10_000).stream().map(KeptBody::bodyId).toList();
    }

    /// By reading the message.
    int read(Needle needle, Where where, long body) throws IOException {
        try (OpenMessage message = new OpenMessage(store.bodies()::open, body)) {
            return TextSearch.in(message, where, needle);
        }
    }

    /// As a search does with an index.
    int search(Optional<FullText> index, Needle needle, Where where, long body) throws IOException {
        try (OpenMessage message = new OpenMessage(store.bodies()::open, body)) {
            return new SoughtText(needle, index, () -> {}).relevance(where, body, () -> message);
        }
    }

    /// All bodies, each way, by every needle.
    void agrees(FullText index, String... looked) throws IOException {
        for (String text : looked) {
            for (boolean fuzzy : new boolean[] {false, true}) {
                Needle needle = new Needle(text, fuzzy);
                for (Where where : Where.values()) {
                    for (long body : bodies()) {
                        assertThat(search(Optional.of(index), needle, where, body))
                                .as("'%s' in %s of body %d%s", text, where, body, fuzzy ? ", fuzzily" : "")
                                .isEqualTo(read(needle, where, body));
                    }
                }
            }
        }
    }

    @Override
    public void close() {
        group.close();
        memory.close();
    }
}
