package org.posthouse.fulltext;

import java.util.BitSet;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefBuilder;

/// Numbers for the frequent words of an index. It is only a means of compression: a word without a number is spelled
/// out in each [WordRecord]. Bounded, and no number is given twice. One thread writes; others use [#published].
final class Vocabulary {
    static final int WORDS_MAX = 1 << 17;

    private static final int WORD_BYTES_MAX = 32;
    private static final int SIGHTINGS_MIN = 2;
    /// A word needs one more sighting for each so many words admitted, which saves room for later mail.
    private static final int WORDS_PER_SIGHTING = WORDS_MAX / 8;

    private static final int CANDIDATES = 1 << 17;
    private static final int COUNT_MASK = 0xf;

    /// Begins what stands for a forgotten word. No word has a blank.
    private static final char FORGOTTEN = ' ';

    private final BitSet used = new BitSet();
    private WordSet words = new WordSet();
    /// By hash: 12 more bits of the hash, and a count. A collision evicts, so only words that recur soon count up.
    private final char[] candidates = new char[CANDIDATES];

    private volatile WordSet.Snapshot published = words.snapshot();
    private volatile int publishedSize;

    /// Counts a sighting of a word.
    ///
    /// @return its number, or -1 if it has none
    int number(BytesRef word) {
        int number = findOrAdmit(word);
        if (number >= 0) {
            used(number);
        }
        return number;
    }

    private int findOrAdmit(BytesRef word) {
        if (word.length > WORD_BYTES_MAX) {
            return -1;
        }
        int number = words.find(word);
        if (number >= 0 || words.size() == WORDS_MAX) {
            return number;
        }
        int hash = WordSet.hash(word);
        int slot = hash & (CANDIDATES - 1);
        int tag = hash >>> 16 & ~COUNT_MASK;
        int sightings = (candidates[slot] & ~COUNT_MASK) == tag ? (candidates[slot] & COUNT_MASK) + 1 : 1;
        if (sightings >= sightingsNeeded(word)) {
            candidates[slot] = 0;
            return words.add(word);
        }
        candidates[slot] = (char) (tag | sightings);
        return -1;
    }

    /// A word with a digit is mostly an id, which recurs in one thread and never again.
    private int sightingsNeeded(BytesRef word) {
        for (int at = word.offset; at < word.offset + word.length; at++) {
            if (word.bytes[at] >= '0' && word.bytes[at] <= '9') {
                return COUNT_MASK + 1;
            }
        }
        return SIGHTINGS_MIN + words.size() / WORDS_PER_SIGHTING;
    }

    int size() {
        return words.size();
    }

    /// Begins to note which words are in use: those that get into a new record, and those named to [#used].
    void beginCensus() {
        used.clear();
    }

    void used(int number) {
        used.set(number);
    }

    /// Forgets the words that were not used since [#beginCensus].
    ///
    /// @return their numbers
    BitSet forgetUnused() {
        BitSet forgotten = new BitSet();
        WordSet kept = new WordSet();
        BytesRef word = new BytesRef();
        for (int number = 0; number < words.size(); number++) {
            words.get(number, word);
            forgotten.set(number, !used.get(number) && word.bytes[word.offset] != FORGOTTEN);
            kept.add(forgotten.get(number) ? new BytesRef(FORGOTTEN + Integer.toString(number)) : word);
        }
        words = kept;
        return forgotten;
    }

    /// Shows the words so far to other threads.
    void publish() {
        published = words.snapshot();
        publishedSize = words.size();
    }

    /// How many words a later [#published] has at least.
    int publishedSize() {
        return publishedSize;
    }

    WordSet.Snapshot published() {
        return published;
    }

    /// The words from one number to before another, each behind its length.
    BytesRef encode(int from, int to) {
        BytesRefBuilder out = new BytesRefBuilder();
        BytesRef word = new BytesRef();
        for (int number = from; number < to; number++) {
            out.append((byte) words.get(number, word).length);
            out.append(word);
        }
        return out.get();
    }

    /// Appends what [#encode] returned.
    void load(BytesRef encoded) {
        int at = encoded.offset;
        while (at < encoded.offset + encoded.length) {
            int length = encoded.bytes[at++];
            words.add(new BytesRef(encoded.bytes, at, length));
            at += length;
        }
    }
}
