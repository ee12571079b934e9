package org.posthouse.fulltext;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.lucene.store.AlreadyClosedException;
import org.apache.lucene.util.BytesRef;
import org.posthouse.mailstore.service.Bodies;

/// The records that one search may rely on.
final class IndexLookup implements LongFunction<BytesRef> {
    private final Bodies bodies;
    private final Consumer<Throwable> damaged;
    private final String lineage;
    private final long trustedUpTo;
    private final TextIndex index;
    private final RecordTable.Cursor texts;
    private RecordTable.Cursor cursor; // null after a failure

    /// An index that may be asked.
    ///
    /// @param comparedUpTo the records up to this id are known to be of that lineage
    record Asked(TextIndex index, String lineage, long comparedUpTo) {}

    IndexLookup(Asked now, Bodies bodies, Consumer<Throwable> damaged) {
        this.bodies = bodies;
        this.damaged = damaged;
        lineage = bodies.lineage();
        trustedUpTo = lineage.equals(now.lineage) ? now.comparedUpTo : 0;
        index = now.index;
        cursor = index.cursor();
        texts = index.textCursor();
    }

    Matches matches(TextQuery query, Runnable check) {
        RecordTable.Cursor rows = index.blockCursor();
        var blocks = new BlockSearch(query, key -> read(rows, key), lineage, index.vocabulary(), check);
        return new Matches(query, this, blocks, index.vocabulary(), check);
    }

    /// Returns the text of each attached document, as [AttachmentText#decode] does.
    List<String> documents(long body) {
        BytesRef stored = apply(body) == null ? null : read(texts, body);
        return stored == null ? List.of() : AttachmentText.decode(stored);
    }

    @Override
    public BytesRef apply(long body) {
        BytesRef record = cursor == null ? null : read(cursor, body);
        if (record == null || body <= trustedUpTo) {
            return record;
        }
        Optional<Long> stored = bodies.find(body).map(WordRecord::mark);
        return stored.isPresent() && stored.get() == WordRecord.mark(record) ? record : null;
    }

    private BytesRef read(RecordTable.Cursor table, long body) {
        try {
            return table.get(body);
        } catch (IOException | RuntimeException e) {
            if (!(e instanceof AlreadyClosedException)) {
                damaged.accept(e);
            }
        } catch (InternalError | AssertionError e) { // a file that became shorter; damage that Lucene noticed
            damaged.accept(e);
        }
        cursor = null;
        return null;
    }
}
