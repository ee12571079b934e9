package org.posthouse.fulltext;

import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.store.ByteArrayDataInput;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.service.Bodies;

/// Takes all that removed bodies have left out of the files of an index, in bounded steps between which mail is
/// indexed. It reads no body. After a crash it begins again. Used by the one thread that writes the index.
final class IndexWipe {
    private static final int BODIES_AT_ONCE = 4_096;

    private final Bodies bodies;
    private final TextIndex index;
    private final TextKeeper keeper;
    private final IndexSpace space;
    private final Queue<CompletableFuture<String>> requests;
    private List<CompletableFuture<String>> served = List.of();
    private Stage stage = Stage.IDLE;
    private long next; // a body id, or a block
    private long removals; // of the index, as the census began
    private DeletedRecords deleted;

    private enum Stage {
        IDLE,
        /// Finds the removals that the feed has missed.
        COMPARING,
        /// Finds the words that are still in use, and takes removed bodies out of the blocks.
        CENSUS,
        REWRITING
    }

    /// @param requests each is completed with why it has failed, or with `""`
    IndexWipe(
            Bodies bodies,
            TextIndex index,
            TextKeeper keeper,
            IndexSpace space,
            Queue<CompletableFuture<String>> requests) {
        this.bodies = bodies;
        this.index = index;
        this.keeper = keeper;
        this.space = space;
        this.requests = requests;
    }

    boolean wanted() {
        return stage != Stage.IDLE || requests.stream().anyMatch(request -> !request.isDone());
    }

    /// @return false if it waits for a merge
    boolean step() throws IOException {
        switch (stage) {
            case IDLE -> begin();
            case COMPARING -> compare();
            case CENSUS -> count();
            case REWRITING -> {
                return rewrite();
            }
        }
        return true;
    }

    private void begin() throws IOException {
        served = List.copyOf(requests);
        keeper.poll();
        index.refresh();
        next = 0;
        stage = Stage.COMPARING;
    }

    private void compare() throws IOException {
        List<Long> indexed = index.bodiesFrom(next, BODIES_AT_ONCE);
        if (indexed.isEmpty()) {
            beginCensus();
            return;
        }
        // The index of a replica that is catching up may lack many bodies in between.
        List<KeptBody> kept = bodies.kept(indexed.getFirst() - 1, indexed.getLast(), BODIES_AT_ONCE);
        long last = kept.size() == BODIES_AT_ONCE ? kept.getLast().bodyId() : indexed.getLast();
        Map<Long, Long> marks = new HashMap<>();
        kept.forEach(body -> marks.put(body.bodyId(), WordRecord.mark(body)));
        long trustedUpTo = keeper.backlog().comparedUpTo();
        RecordTable.Cursor records = index.cursor();
        for (long body : indexed.stream().filter(id -> id <= last).toList()) {
            Long mark = marks.get(body);
            if (mark == null || (body > trustedUpTo && mark != WordRecord.mark(records.get(body)))) {
                index.remove(body);
            }
        }
        next = last + 1;
    }

    private void beginCensus() throws IOException {
        if (index.wiped()) {
            end("");
            return;
        }
        index.refresh();
        index.vocabulary().beginCensus();
        removals = index.removals();
        next = 0;
        stage = Stage.CENSUS;
    }

    private void count() throws IOException {
        long block = index.firstBlockFrom(next);
        if (block == Long.MAX_VALUE / PostingBlock.IDS) {
            endCensus();
            return;
        }
        BitSet places = new BitSet();
        index.scanBlock(block, (place, record) -> {
            places.set(place);
            for (ByteArrayDataInput lists = WordRecord.lists(record); !lists.eof(); ) {
                WordRecord.readList(record, lists, index.vocabulary()::used, _ -> {});
            }
        });
        String lineage = keeper.backlog().lineage();
        var head = PostingBlock.Head.decode(index.blockCursor().get(PostingBlock.key(block)), lineage);
        if (head == null || head.recorded().stream().anyMatch(place -> !places.get(place))) {
            if (head != null && !places.isEmpty() && space.mayGrow()) {
                index.putBlock(block, PostingBlock.make(index, block, lineage));
            } else {
                index.removeBlock(block); // The BlockKeeper makes it again.
            }
        }
        next = block + 1;
    }

    private void endCensus() throws IOException {
        index.refresh();
        index.forgetUnusedWords();
        keeper.commit();
        deleted = index.deletedRecords();
        stage = Stage.REWRITING;
    }

    private boolean rewrite() throws IOException {
        index.refresh();
        Optional<SegmentCommitInfo> segment = deleted.next();
        if (segment.isEmpty()) {
            index.wipedUpTo(removals);
            keeper.commit();
            end("");
        } else if (!space.mayMerge(segment.get().sizeInBytes())) {
            end("the disk has no room to rewrite " + Math.ceilDiv(segment.get().sizeInBytes(), 1 << 20) + " MB of it");
        } else if (deleted.rewrite(segment.get())) {
            keeper.commit(); // frees the old segment
        } else {
            return false;
        }
        return true;
    }

    private void end(String failure) {
        served.forEach(request -> request.complete(failure));
        stage = Stage.IDLE;
    }
}
