package org.posthouse.fulltext;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.jobs.Background;
import org.posthouse.mail.UidSet;
import org.posthouse.replication.Durable;

/// After a wipe, no file of an index has a word that only removed bodies had.
class IndexWipeTest {
    /// The first gets a number, since it recurs; the second is spelled out.
    private static final String SECRET = "Subject: zebrafinch\n\nfox zebrafinch kq7xw93\n";

    private static final String[] LOOKED = {"zebrafinch", "kq7xw93", "fox", "dog", "0", "newt"};

    private Path texts;
    private IndexedStore at;
    private long freeBytes = Long.MAX_VALUE;
    private final IndexSpace space = new IndexSpace(() -> freeBytes, 2);
    private TextIndex index;
    private TextKeeper keeper;
    private final List<Long> read = new ArrayList<>();

    static List<Path> filesWith(Path folder, String word) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path file : Durable.list(folder)) {
            if (Files.readString(file, ISO_8859_1).toLowerCase(Locale.ROOT).contains(word)) {
                found.add(file);
            }
        }
        return found;
    }

    @BeforeEach
    void fill(@TempDir Path folder) throws IOException {
        texts = folder.resolve("fulltext");
        at = new IndexedStore(folder.resolve("store"));
        at.append(SECRET);
        for (int i = 0; i < 40; i++) {
            at.append("Subject: dog\n\nfox dog " + i + "\n");
        }
        open();
        keeper.poll();
        while (keeper.hasWork()) {
            keeper.step();
        }
        index.refresh();
        index.putBlock(0, PostingBlock.make(index, 0, keeper.backlog().lineage()));
        keeper.commit();
        read.clear();
        assertThat(filesWith(texts, "zebrafinch")).isNotEmpty();
        assertThat(filesWith(texts, "kq7xw93")).isNotEmpty();
    }

    private void open() throws IOException {
        index = TextIndex.open(texts, TextIndex.FORMAT, space);
        var indexer = new BodyIndexer(at.store.bodies(), index, new DerivedCache(), () -> {
            read.add(0L);
            return 0;
        });
        var pace = new IndexPace(IndexPace.threadTime(), _ -> {}, () -> false);
        keeper = new TextKeeper(at.store.bodies(), index, indexer, pace, () -> {});
    }

    /// Loses what was not committed, as a kill does.
    private void closeIndex() throws IOException {
        keeper.close();
        index.close();
    }

    @AfterEach
    void close() throws IOException {
        closeIndex();
        at.close();
    }

    private CompletableFuture<String> wipe(int stepsMax) throws IOException {
        var done = new CompletableFuture<String>();
        var wipe = new IndexWipe(at.store.bodies(), index, keeper, space, new ArrayDeque<>(List.of(done)));
        for (int step = 0; step < stepsMax && wipe.wanted(); step++) {
            boolean _ = wipe.step();
        }
        return done;
    }

    private void assertClean() throws IOException {
        assertThat(filesWith(texts, "zebrafinch")).isEmpty();
        assertThat(filesWith(texts, "kq7xw93")).isEmpty();
        var head = PostingBlock.Head.decode(
                index.blockCursor().get(0), keeper.backlog().lineage());
        assertThat(head == null || !head.recorded().get(1)).isTrue();
        assertThat(index.size()).isEqualTo(40);
        assertThat(read).as("bodies read").isEmpty();
    }

    private int found(String word, long body) {
        return IndexedStore.find(index, new Needle(word).query(), () -> {}).relevance(Where.TEXT, body);
    }

    @Test
    void recordsBlocksAndVocabularyLoseTheWordsAndASecondWipeWritesNothing() throws IOException {
        at.expunge(UidSet.of(1));

        assertThat(wipe(100)).isCompletedWithValue("");

        assertClean();
        assertThat(index.blockCursor().get(0)).isNotNull();
        List<Path> files = Durable.list(texts);
        closeIndex();
        open();
        assertThat(wipe(3)).isCompletedWithValue("");
        assertThat(Durable.list(texts)).isEqualTo(files);
    }

    @Test
    void aRemovalThatTheFeedMissedIsWipedWhereverKillsInterrupt() throws IOException {
        closeIndex();
        at.expunge(UidSet.of(1));
        open();
        int steps = 1;
        for (; steps < 100 && !wipe(steps).isDone(); steps++) {
            closeIndex();
            open();
            assertThat(List.of(found("fox", 2), found("dog", 41), found("zebrafinch", 2)))
                    .containsExactly(100, 100, 0);
        }
        assertThat(steps).isBetween(5, 99);
        assertClean();
    }

    @Test
    void aWordThatNewMailBringsDuringTheCensusKeepsItsNumber() throws IOException {
        at.expunge(UidSet.of(1));
        var done = new CompletableFuture<String>();
        var wipe = new IndexWipe(at.store.bodies(), index, keeper, space, new ArrayDeque<>(List.of(done)));
        for (int step = 0; step < 4; step++) { // up to the last block
            boolean _ = wipe.step();
        }
        long later = at.append("Subject: newt\n\nzebrafinch\n");
        keeper.poll();
        keeper.step();
        for (int step = 0; step < 100 && wipe.wanted(); step++) {
            boolean _ = wipe.step();
        }

        assertThat(done).isCompletedWithValue("");
        assertThat(found("zebrafinch", later)).isEqualTo(100);
        assertThat(filesWith(texts, "kq7xw93")).isEmpty();
    }

    @Test
    void withoutRoomItSaysSoAndALaterWipeEndsTheWork() throws IOException {
        at.expunge(UidSet.of(1));
        freeBytes = 1;
        assertThat(wipe(100)).isCompletedWithValue("the disk has no room to rewrite 1 MB of it");

        freeBytes = Long.MAX_VALUE;
        assertThat(wipe(100)).isCompletedWithValue("");
        assertClean();
    }

    @Test
    void aClosedIndexIsRefusedAndOneThatIsOpeningIsWaitedFor() throws Exception {
        closeIndex();
        at.expunge(UidSet.of(1));
        FullText closed = new FullText("vs1", texts, at.store, Duration.ZERO, Duration.ZERO);
        closed.close();
        assertThatThrownBy(closed::wipe).hasMessage("the text index of vs1 cannot be wiped: it is not open");

        try (var late = new FullText("vs1", texts, at.store, Duration.ZERO, Duration.ofHours(1))) {
            late.begin();
            late.wipe();
            assertThat(filesWith(texts, "zebrafinch")).isEmpty();
            at.append(SECRET);
            IndexedStore.awaitCaughtUp(late);
            at.agrees(late, LOOKED);
        }
        try (var off = new FullText(
                "vs1",
                texts,
                at.store.bodies(),
                Background.system(),
                () -> true,
                space,
                Duration.ZERO,
                Duration.ZERO)) {
            off.begin();
            off.wipe();
            assertThat(texts).doesNotExist();
        }
        open();
    }
}
