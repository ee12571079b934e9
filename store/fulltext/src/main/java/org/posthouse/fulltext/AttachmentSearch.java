package org.posthouse.fulltext;

import java.util.List;
import java.util.Optional;
import org.posthouse.budget.Budget;

/// Says which of many messages have a text in an attached document. It asks only the index, and never parses a file.
/// For one search on one thread.
public final class AttachmentSearch {
    private static final int WINDOW_CHARS = 16_000;
    /// Longer than a term and the excerpt around it.
    private static final int OVERLAP_CHARS = 1_500;

    private static final long SNIPPET_STEPS_PER_CHAR = 5;

    private final Needle needle;
    private final Runnable check;
    private final IndexLookup lookup; // null without an index
    private final Matches matches;

    public enum Answer {
        FOUND,
        ABSENT,
        /// The message is not indexed, so a later search may find it.
        PENDING
    }

    /// @param check called now and then; what it throws ends the search
    public AttachmentSearch(Needle needle, Optional<FullText> texts, Runnable check) {
        this.needle = needle;
        this.check = check;
        this.lookup = lookup(texts).orElse(null);
        this.matches = lookup == null ? null : lookup.matches(needle.query(), check);
    }

    private static Optional<IndexLookup> lookup(Optional<FullText> texts) {
        return texts.flatMap(FullText::attachments).flatMap(FullText::lookup);
    }

    /// Whether attachments can be searched now. If not, every answer is [Answer#ABSENT].
    public boolean available() {
        return lookup != null;
    }

    public Answer in(long bodyId) {
        int known = lookup == null ? 0 : matches.relevance(Where.BODY, bodyId);
        if (known == 0) {
            return Answer.ABSENT;
        }
        if (known > 0 && needle.query().decides()) {
            return Answer.FOUND;
        }
        if (lookup.apply(bodyId) == null) {
            return Answer.PENDING;
        }
        check.run();
        try (Budget.Scope _ = Budget.scope()) {
            boolean found = lookup.documents(bodyId).stream().anyMatch(text -> TextSearch.in(text, needle) > 0);
            return found ? Answer.FOUND : Answer.ABSENT;
        }
    }

    /// Returns the first stretch of a message's documents that has one of the terms.
    public static Optional<Snippet> snippet(Optional<FullText> texts, long bodyId, List<String> terms) {
        try (Budget.Scope _ = Budget.scope()) {
            for (String text :
                    lookup(texts).map(index -> index.documents(bodyId)).orElse(List.of())) {
                for (int from = 0; from < text.length(); from += WINDOW_CHARS) {
                    String window = text.substring(
                            Math.max(0, from - OVERLAP_CHARS),
                            Math.min(text.length(), from + WINDOW_CHARS + OVERLAP_CHARS));
                    Budget.count(SNIPPET_STEPS_PER_CHAR * window.length());
                    Snippet snippet = new Snippet(window, terms);
                    // A match near the end is taken from the next window, which has what follows it.
                    boolean last = from + WINDOW_CHARS >= text.length();
                    if (snippet.found() && (last || snippet.start() < window.length() - OVERLAP_CHARS)) {
                        return Optional.of(snippet);
                    }
                }
            }
            return Optional.empty();
        }
    }
}
