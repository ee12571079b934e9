package org.posthouse.fulltext;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PayloadAttribute;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiBits;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.ReaderManager;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;

/// A sorted map from numbers to bytes in one field of a Lucene index. The key is a term and the value its payload,
/// which unlike doc values can be read in any order. Each value has its own checksum, so opening verifies no file.
final class RecordTable {
    /// A cursor does not keep the buffer of a larger value: one search may have a thousand cursors.
    private static final int BUFFER_BYTES_MAX = 16 << 10;

    private static final String GROUP = "group";
    private static final FieldType TYPE = new FieldType();

    static {
        TYPE.setIndexOptions(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS);
        TYPE.setOmitNorms(true);
        TYPE.freeze();
    }

    private final String field;
    private final IndexWriter writer;
    private final ReaderManager readers;
    private final Entries entries = new Entries();

    @FunctionalInterface
    interface Visitor {
        /// @return whether to go on
        boolean visit(long key, BytesRef value) throws IOException;
    }

    private record Segment(Terms terms, Bits live, long min, long max) {}

    RecordTable(String field, IndexWriter writer, ReaderManager readers) {
        this.field = field;
        this.writer = writer;
        this.readers = readers;
    }

    void put(long key, BytesRef value) throws IOException {
        writer.updateDocument(new Term(field, term(key)), List.of(entries(key, List.of(value))));
    }

    /// Gives values to consecutive keys, which are replaced and removed together with the first.
    void put(long first, List<BytesRef> values) throws IOException {
        Field group = new StringField(GROUP, field, Field.Store.NO);
        writer.updateDocument(new Term(field, term(first)), List.of(entries(first, values), group));
    }

    /// How many such groups of keys there are.
    int groups(DirectoryReader reader) throws IOException {
        IndexSearcher searcher = new IndexSearcher(reader);
        searcher.setQueryCache(null);
        return searcher.count(new TermQuery(new Term(GROUP, field)));
    }

    /// Also gives the key a value in another table, which is replaced and removed with this one.
    void put(long key, BytesRef value, RecordTable other, BytesRef otherValue) throws IOException {
        writer.updateDocument(
                new Term(field, term(key)),
                List.of(entries(key, List.of(value)), other.entries(key, List.of(otherValue))));
    }

    private Field entries(long first, List<BytesRef> values) {
        entries.key = first;
        entries.values = values.iterator();
        return new Field(field, entries, TYPE);
    }

    void remove(long key) throws IOException {
        writer.deleteDocuments(new Term(field, term(key)));
    }

    /// Visits the keys from `first` to `last` in ascending order.
    void scan(long first, long last, Visitor visitor) throws IOException {
        scan(first, last, PostingsEnum.PAYLOADS, visitor);
    }

    /// The keys from `first` to `last`, the lowest `max` of them. It reads no values.
    List<Long> keys(long first, long last, int max) throws IOException {
        List<Long> keys = new ArrayList<>();
        scan(first, last, PostingsEnum.NONE, (key, _) -> keys.add(key) && keys.size() < max);
        return keys;
    }

    private void scan(long first, long last, int wanted, Visitor visitor) throws IOException {
        DirectoryReader reader = readers.acquire();
        try {
            Terms terms = MultiTerms.getTerms(reader, field);
            TermsEnum keys = terms == null ? TermsEnum.EMPTY : terms.iterator();
            Bits live = MultiBits.getLiveDocs(reader);
            PostingsEnum postings = null;
            BytesRef term = keys.seekCeil(term(first)) == TermsEnum.SeekStatus.END ? null : keys.term();
            for (; term != null && key(term) <= last; term = keys.next()) {
                postings = keys.postings(postings, wanted);
                if (toLive(postings, live)
                        && !visitor.visit(key(term), wanted == PostingsEnum.NONE ? null : value(term, postings))) {
                    return;
                }
            }
        } finally {
            readers.release(reader);
        }
    }

    /// The lowest key from one on, or [Long#MAX_VALUE].
    long ceiling(long first) throws IOException {
        long[] found = {Long.MAX_VALUE};
        scan(first, Long.MAX_VALUE, (key, _) -> {
            found[0] = key;
            return false;
        });
        return found[0];
    }

    Cursor cursor() {
        return new Cursor();
    }

    /// Looks up keys for one thread, fastest if they are close together. Holds no file open between calls.
    final class Cursor {
        private final List<Segment> segments = new ArrayList<>();
        private DirectoryReader listed;
        private Segment current;
        private TermsEnum keys;
        private PostingsEnum postings;

        /// @return valid until the next call; null if the key is absent
        BytesRef get(long key) throws IOException {
            DirectoryReader reader = readers.acquire();
            try {
                if (!reader.equals(listed)) {
                    list(reader);
                }
                BytesRef value = current == null ? null : get(current, key);
                for (int i = 0; i < segments.size() && value == null; i++) {
                    value = get(segments.get(i), key);
                }
                return value;
            } finally {
                readers.release(reader);
            }
        }

        private BytesRef get(Segment segment, long key) throws IOException {
            if (key < segment.min || key > segment.max) {
                return null;
            }
            if (!segment.equals(current)) {
                current = segment;
                keys = segment.terms.iterator();
            }
            BytesRef term = term(key);
            if (!keys.seekExact(term)) {
                return null;
            }
            postings = keys.postings(postings, PostingsEnum.PAYLOADS);
            BytesRef value = toLive(postings, segment.live) ? value(term, postings) : null;
            if (value != null && value.length > BUFFER_BYTES_MAX) {
                postings = null;
            }
            return value;
        }

        private void list(DirectoryReader reader) throws IOException {
            segments.clear();
            for (LeafReaderContext leaf : reader.leaves()) {
                Terms terms = leaf.reader().terms(field);
                if (terms != null) {
                    segments.add(
                            new Segment(terms, leaf.reader().getLiveDocs(), key(terms.getMin()), key(terms.getMax())));
                }
            }
            // Where ranges overlap, the narrowest is the most likely to hold a key.
            segments.sort(Comparator.comparingLong(segment -> segment.max - segment.min));
            current = null;
            listed = reader;
        }
    }

    /// Moves to the document that is not deleted, if there is one.
    private static boolean toLive(PostingsEnum postings, Bits live) throws IOException {
        for (int doc = postings.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = postings.nextDoc()) {
            if (live == null || live.get(doc)) {
                return true;
            }
        }
        return false;
    }

    private BytesRef value(BytesRef term, PostingsEnum postings) throws IOException {
        postings.nextPosition();
        BytesRef stored = postings.getPayload();
        var value = new BytesRef(stored.bytes, stored.offset + Integer.BYTES, stored.length - Integer.BYTES);
        if (ByteBuffer.wrap(stored.bytes).getInt(stored.offset) != checksum(term, value)) {
            throw new IOException("checksum mismatch in " + field + " " + key(term));
        }
        return value;
    }

    private static int checksum(BytesRef term, BytesRef value) {
        CRC32C crc = new CRC32C();
        crc.update(term.bytes, term.offset, term.length);
        crc.update(value.bytes, value.offset, value.length);
        return (int) crc.getValue();
    }

    private static BytesRef term(long key) {
        return new BytesRef(ByteBuffer.allocate(Long.BYTES).putLong(key).array());
    }

    private static long key(BytesRef term) {
        return ByteBuffer.wrap(term.bytes).getLong(term.offset);
    }

    private static final class Entries extends TokenStream {
        private final BytesTermAttribute term = addAttribute(BytesTermAttribute.class);
        private final PayloadAttribute payload = addAttribute(PayloadAttribute.class);
        private long key;
        private Iterator<BytesRef> values;

        @Override
        public boolean incrementToken() {
            clearAttributes();
            if (!values.hasNext()) {
                values = Collections.emptyIterator();
                return false;
            }
            BytesRef name = term(key++);
            BytesRef value = values.next();
            term.setBytesRef(name);
            payload.setPayload(new BytesRef(ByteBuffer.allocate(Integer.BYTES + value.length)
                    .putInt(checksum(name, value))
                    .put(value.bytes, value.offset, value.length)
                    .array()));
            return true;
        }
    }
}
