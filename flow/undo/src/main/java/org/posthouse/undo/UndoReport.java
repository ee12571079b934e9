package org.posthouse.undo;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// What an undo takes back, and what it cannot.
public record UndoReport(List<Finding> changes, List<Finding> conflicts) {
    /// @param noun what is counted, in the singular
    /// @param subjects of the first few messages, events or contacts, if they were asked for
    public record Finding(long count, String noun, String text, List<String> subjects) {
        public String sentence() {
            return count + " " + noun + (count == 1 ? ": " : "s: ") + text;
        }
    }

    /// Counts findings that read alike.
    static final class Tally {
        private static final int LINES_MAX = 300;
        private static final int SUBJECTS_MAX = 10;

        private final Map<String, Finding> findings = new LinkedHashMap<>();
        private final boolean subjects;

        Tally(boolean subjects) {
            this.subjects = subjects;
        }

        void add(String noun, String text) {
            add(noun, text, Optional::empty);
        }

        void add(String noun, String text, Supplier<Optional<String>> subject) {
            String shown = findings.size() < LINES_MAX || findings.containsKey(noun + text) ? text : "more of the kind";
            findings.compute(noun + shown, (_, known) -> {
                List<String> names = known == null ? new ArrayList<>() : known.subjects;
                if (subjects && names.size() < SUBJECTS_MAX) {
                    subject.get().ifPresent(names::add);
                }
                return new Finding(known == null ? 1 : known.count + 1, noun, shown, names);
            });
        }

        List<Finding> list() {
            return List.copyOf(findings.values());
        }
    }
}
