package org.posthouse.fulltext;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexFileNames;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.ReaderManager;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.store.LockObtainFailedException;
import org.apache.lucene.store.MMapDirectory;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.IOUtils;
import org.posthouse.files.AtomicFiles;
import org.posthouse.files.damage.DamageLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The index of one virtual server. One thread writes; any may search at the same time. What was written is found after
/// [#refresh], and survives the process after [#commit].
///
/// A failure to read or write is an [IOException], or what Lucene throws unchecked; the index is to be closed then, and
/// made anew ([#delete]).
final class TextIndex implements AutoCloseable {
    /// Changes when documents are made in another way: what was made before is made anew.
    static final String FORMAT = "3";

    /// The same for the index of attachments, which also changes when more text is got out of them.
    static final String ATTACHMENTS_FORMAT = "4";

    /// For operators.
    private static final String PROGRESS = "progress";

    /// An empty file that tells a lost commit from a crash before the first.
    private static final String COMMITTED = "committed";

    private static final String FORMAT_KEY = "format";
    private static final String VOCABULARY = "vocabulary";
    private static final String WIPED = "wiped";
    private static final String TEXTS = "text";
    private static final String BLOCKS = "block";
    private static final int BUFFER_MB = 4;
    private static final int SEGMENT_MB_MAX = 512;
    /// Lucene rewrites segments below this size eagerly, and a trickle of mail makes many.
    private static final int SEGMENT_MB_FLOOR = 1;

    private static final Logger LOG = LoggerFactory.getLogger(TextIndex.class);
    /// Held so that its level stays. By itself Lucene says on standard error that an incubating module would make
    /// vectors faster, of which there are none here.
    private static final java.util.logging.Logger LUCENE = java.util.logging.Logger.getLogger("org.apache.lucene");

    static {
        LUCENE.setLevel(java.util.logging.Level.SEVERE);
    }

    private final String format;
    private final MMapDirectory directory;
    private final IndexWriter writer;
    private final ReaderManager readers;
    private final RecordTable records; // by body id
    private final RecordTable texts; // by body id, in the index of attachments
    private final RecordTable words; // what each commit added to the vocabulary, by its first number
    private final RecordTable blocks; // the rows of each PostingBlock
    private final Vocabulary vocabulary = new Vocabulary();
    private Map<String, String> committed = new TreeMap<>();
    private int wordsSaved;
    private int wordRows;
    private volatile int wordRowsShown; // as of the last refresh
    private long removals; // since it was opened
    private long removalsWiped; // -1 if it was opened with traces of removed bodies
    private Set<String> committedFiles = Set.of();

    /// The index is another release's, which is no damage.
    private static final class OtherFormatException extends IOException {
        OtherFormatException(String found, String wanted) {
            super("it has the format " + found + ", not " + wanted);
        }
    }

    /// The index is open already: whoever has it is about to close it.
    static final class InUseException extends IOException {
        private InUseException(LockObtainFailedException cause) {
            super("the text index is open already", cause);
        }
    }

    private TextIndex(String format, MMapDirectory directory, IndexWriter writer) throws IOException {
        this.format = format;
        this.directory = directory;
        this.writer = writer;
        if (writer.getLiveCommitData() != null) {
            writer.getLiveCommitData().forEach(entry -> committed.put(entry.getKey(), entry.getValue()));
        }
        if (!committed.isEmpty() && !format.equals(committed.get(FORMAT_KEY))) {
            throw new OtherFormatException(committed.get(FORMAT_KEY), format);
        }
        if (!committed.isEmpty()) {
            listCommit();
        } else if (Files.exists(directory.getDirectory().resolve(COMMITTED))) {
            throw new IOException("its commit is missing");
        }
        this.removalsWiped = committed.isEmpty() || committed.containsKey(WIPED) ? 0 : -1;
        this.readers = new ReaderManager(writer);
        this.records = new RecordTable("record", writer, readers);
        this.texts = new RecordTable(TEXTS, writer, readers);
        this.words = new RecordTable(VOCABULARY, writer, readers);
        this.blocks = new RecordTable(BLOCKS, writer, readers);
    }

    private void loadVocabulary() throws IOException {
        words.scan(0, Long.MAX_VALUE, (_, some) -> {
            vocabulary.load(some);
            wordRowsShown = ++wordRows;
            return true;
        });
        wordsSaved = committed(VOCABULARY).map(Integer::parseInt).orElse(0);
        if (vocabulary.size() != wordsSaved) {
            throw new IOException("its vocabulary has " + vocabulary.size() + " words, expected " + wordsSaved);
        }
        vocabulary.publish();
    }

    /// Opens what is in a folder, or makes it. What is damaged, or of another release, is deleted first, and the log
    /// says so. Damage to a record shows when it is read.
    ///
    /// @throws InUseException if somebody else in this process has it open
    /// @throws IOException if it cannot be made either
    static TextIndex open(Path folder, String format, IndexSpace space) throws IOException {
        try {
            return tryOpen(folder, format, space);
        } catch (LockObtainFailedException e) {
            throw new InUseException(e);
        } catch (IOException | RuntimeException e) {
            LOG.warn("The text index in {} cannot be used, rebuilding it: {}", folder, e.toString());
            delete(folder);
            TextIndex empty = tryOpen(folder, format, space);
            if (!(e instanceof OtherFormatException)) {
                reportRebuild(folder);
            }
            return empty;
        }
    }

    static void reportRebuild(Path folder) {
        DamageLog.repaired(folder, "This search index was deleted, and is rebuilt from the mail.");
    }

    private static TextIndex tryOpen(Path folder, String format, IndexSpace space) throws IOException {
        Files.createDirectories(folder);
        MMapDirectory directory = new MMapDirectory(folder) {
            @Override
            public void syncMetaData() throws IOException { // Lucene's own ignores a failure.
                try (FileChannel names = FileChannel.open(folder)) {
                    names.force(true);
                }
            }
        };
        IndexWriter writer = null;
        TextIndex index = null;
        boolean opened = false;
        try {
            writer = new IndexWriter(directory, config(space));
            index = new TextIndex(format, directory, writer);
            index.loadVocabulary();
            opened = true;
            return index;
        } finally {
            if (!opened) {
                IOUtils.closeWhileHandlingException(index == null ? null : index.readers, writer, directory);
            }
        }
    }

    private static IndexWriterConfig config(IndexSpace space) {
        TieredMergePolicy merges = new TieredMergePolicy();
        merges.setMaxMergedSegmentMB(SEGMENT_MB_MAX);
        merges.setFloorSegmentMB(SEGMENT_MB_FLOOR);
        ConcurrentMergeScheduler scheduler = new ConcurrentMergeScheduler();
        scheduler.setMaxMergesAndThreads(2, 1); // one thread: it is never in a hurry
        return new IndexWriterConfig()
                .setMaxFullFlushMergeWaitMillis(0)
                .setRAMBufferSizeMB(BUFFER_MB)
                .setMergePolicy(new DeletedRecords.Policy(space.limit(merges)))
                .setMergeScheduler(scheduler)
                .setCommitOnClose(false);
    }

    /// Deletes an index that nobody has open; also what is left of one.
    static void delete(Path folder) throws IOException {
        if (Files.notExists(folder)) {
            return;
        }
        // In this order, what a crash leaves does not look damaged.
        Files.deleteIfExists(folder.resolve(PROGRESS));
        Comparator<Path> commitsFirst =
                Comparator.comparing(file -> !file.getFileName().toString().startsWith(IndexFileNames.SEGMENTS));
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted(commitsFirst).toList()) {
                Files.deleteIfExists(file);
            }
        }
        Files.deleteIfExists(folder);
    }

    // ---- writing

    /// Adds or replaces a body.
    ///
    /// @param mark of its content: two bodies that may have the same number in two lineages have different ones
    /// @param header words of its header
    /// @param rest words of everything else
    void add(long body, long mark, Tokens header, Tokens rest) throws IOException {
        if (header.tooMany() || rest.tooMany()) {
            addUnsure(body, mark);
        } else {
            records.put(body, WordRecord.encode(mark, vocabulary, rest, header));
        }
    }

    /// Adds or replaces a body's attachments.
    ///
    /// @param text an [AttachmentText]
    void addWithText(long body, long mark, Tokens found, BytesRef text) throws IOException {
        BytesRef record = found.tooMany()
                ? WordRecord.encode(mark, vocabulary)
                : WordRecord.encode(mark, vocabulary, found, new Tokens());
        records.put(body, record, texts, text);
    }

    /// Adds a body of which nothing is known but that it is there: it has to be read whenever it is asked for.
    void addUnsure(long body, long mark) throws IOException {
        records.put(body, WordRecord.encode(mark, vocabulary));
    }

    void remove(long body) throws IOException {
        records.remove(body);
        removals++;
    }

    long removals() {
        return removals;
    }

    /// Whether the files have nothing of any body that was removed.
    boolean wiped() {
        return removalsWiped == removals;
    }

    /// Notes that the files have nothing of the first so many [#removals].
    void wipedUpTo(long count) {
        removalsWiped = count;
    }

    /// Does [Vocabulary#forgetUnused], and replaces the rows that had those words. The index must be refreshed since
    /// the last commit.
    void forgetUnusedWords() throws IOException {
        BitSet forgotten = vocabulary.forgetUnused();
        int end = wordsSaved;
        for (long first : words.keys(0, Long.MAX_VALUE, Integer.MAX_VALUE).reversed()) {
            if (!forgotten.get((int) first, end).isEmpty()) {
                words.put(first, vocabulary.encode((int) first, end));
            }
            end = (int) first;
        }
    }

    /// The segments that have deleted records as of the last commit.
    DeletedRecords deletedRecords() throws IOException {
        return new DeletedRecords(writer, readers, SegmentInfos.readLatestCommit(directory).counter);
    }

    void putBlock(long block, List<BytesRef> rows) throws IOException {
        blocks.put(PostingBlock.key(block), rows);
    }

    void removeBlock(long block) throws IOException {
        if (blocks.cursor().get(PostingBlock.key(block)) != null) {
            blocks.remove(PostingBlock.key(block));
        }
    }

    /// Lets what was written be found.
    void refresh() throws IOException {
        vocabulary.publish();
        readers.maybeRefreshBlocking();
        wordRowsShown = wordRows;
    }

    /// Brings everything to disk, atomically with the caller's state. Writes nothing if nothing changed.
    void commit(Map<String, String> state) throws IOException {
        if (vocabulary.size() > wordsSaved) {
            words.put(wordsSaved, vocabulary.encode(wordsSaved, vocabulary.size()));
            wordRows++;
            wordsSaved = vocabulary.size();
        }
        Map<String, String> data = new TreeMap<>(state);
        data.put(FORMAT_KEY, format);
        data.put(VOCABULARY, Integer.toString(wordsSaved));
        if (wiped()) {
            data.put(WIPED, "");
        }
        writer.setLiveCommitData(data.entrySet(), !data.equals(committed));
        writer.commit();
        committed = data;
        listCommit();
    }

    private void listCommit() throws IOException {
        committedFiles = Set.copyOf(SegmentInfos.readLatestCommit(directory).files(true));
        Files.write(directory.getDirectory().resolve(COMMITTED), new byte[0]);
    }

    /// The files of the last commit, which stay until the next.
    Set<String> committedFiles() {
        return committedFiles;
    }

    /// Updates the file `progress`.
    void showProgress(long pending) throws IOException {
        Path file = directory.getDirectory().resolve(PROGRESS);
        String now = "indexed " + size() + "\npending " + pending + "\n";
        if (!now.equals(readProgress())) {
            AtomicFiles.write(file, now.getBytes(UTF_8), AtomicFiles.Sync.NONE);
        }
    }

    private String readProgress() {
        try {
            return Files.readString(directory.getDirectory().resolve(PROGRESS));
        } catch (IOException _) {
            return "";
        }
    }

    /// A part of the state of the last commit.
    Optional<String> committed(String key) {
        return Optional.ofNullable(committed.get(key));
    }

    /// Closes it, without what was not committed. A merge under way is given up.
    @Override
    public void close() throws IOException {
        readers.close();
        writer.rollback();
        directory.close();
    }

    // ---- reading

    /// How many bodies are in it.
    int size() throws IOException {
        DirectoryReader reader = readers.acquire();
        try {
            return reader.numDocs() - wordRowsShown - blocks.groups(reader);
        } finally {
            readers.release(reader);
        }
    }

    /// Visits the records of a [PostingBlock]'s ids, each with its place there.
    void scanBlock(long block, BlockVisitor visitor) throws IOException {
        long first = block * PostingBlock.IDS;
        records.scan(first, first + PostingBlock.IDS - 1, (body, record) -> {
            visitor.visit((int) (body - first), record);
            return true;
        });
    }

    @FunctionalInterface
    interface BlockVisitor {
        void visit(int place, BytesRef record);
    }

    /// The first block from one on that exists or has records; a huge number if there is none.
    long firstBlockFrom(long block) throws IOException {
        return Math.min(
                records.ceiling(block * PostingBlock.IDS) / PostingBlock.IDS,
                PostingBlock.blockOfKey(blocks.ceiling(PostingBlock.key(block))));
    }

    /// Looks up the rows of [PostingBlock]s.
    RecordTable.Cursor blockCursor() {
        return blocks.cursor();
    }

    /// The marks of the bodies from `first` to `last`, the lowest `max` of them.
    SortedMap<Long, Long> marks(long first, long last, int max) throws IOException {
        SortedMap<Long, Long> marks = new TreeMap<>();
        records.scan(first, last, (body, record) -> {
            marks.put(body, WordRecord.mark(record));
            return marks.size() < max;
        });
        return marks;
    }

    /// The ids of the bodies from one on, the lowest `max` of them. It reads no records.
    List<Long> bodiesFrom(long first, int max) throws IOException {
        return records.keys(first, Long.MAX_VALUE, max);
    }

    /// Looks up [WordRecord]s by body id.
    RecordTable.Cursor cursor() {
        return records.cursor();
    }

    /// Looks up [AttachmentText]s by body id.
    RecordTable.Cursor textCursor() {
        return texts.cursor();
    }

    Vocabulary vocabulary() {
        return vocabulary;
    }
}
