package org.posthouse.fulltext;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.posthouse.mail.UnicodeCasemap;

/// Where in a text the terms of a search are, in any case and with any accents, to show why a message was found.
public final class Snippet {
    private static final int CHARS_BEFORE = 40; // of the first match
    private static final int TERMS_MAX = 10; // that are marked

    private final String text;
    private final BitSet marks;

    public Snippet(String text, List<String> terms) {
        this.text = text;
        this.marks = marks(text, terms);
    }

    public String text() {
        return text;
    }

    /// Whether any term is in the text.
    public boolean found() {
        return !marks.isEmpty();
    }

    /// Whether the character at this place belongs to a match.
    public boolean marked(int at) {
        return marks.get(at);
    }

    /// Where an excerpt begins: at a word shortly before the first match.
    public int start() {
        int first = marks.nextSetBit(0);
        if (first <= CHARS_BEFORE) {
            return 0;
        }
        int blank = text.indexOf(' ', first - CHARS_BEFORE);
        return blank >= 0 && blank < first ? blank + 1 : first;
    }

    private static BitSet marks(String text, List<String> terms) {
        StringBuilder folded = new StringBuilder(text.length());
        IntStream.Builder origins = IntStream.builder(); // of each folded character
        char[] key = new char[UnicodeCasemap.CHARS_MAX];
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            int length = UnicodeCasemap.key(text.codePointAt(at), key, 0);
            int before = folded.length();
            if (length == 1 && Accents.replacement(key[0]) == null) {
                folded.append(key[0]);
            } else {
                folded.append(Accents.removed(new String(key, 0, length)));
            }
            for (int i = before; i < folded.length(); i++) {
                origins.add(at);
            }
        }
        int[] origin = origins.add(text.length()).build().toArray();
        BitSet marks = new BitSet();
        for (String given : terms.subList(0, Math.min(terms.size(), TERMS_MAX))) {
            String term = Accents.removed(UnicodeCasemap.key(given));
            if (term.isBlank()) {
                continue;
            }
            for (int at = folded.indexOf(term); at >= 0; at = folded.indexOf(term, at + term.length())) {
                int end = at + term.length(); // Accents that follow the last letter belong to it.
                marks.set(origin[at], Math.max(origin[end], text.offsetByCodePoints(origin[end - 1], 1)));
            }
        }
        return marks;
    }
}
