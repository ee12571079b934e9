package org.posthouse.mailstore.records;

import java.util.function.Predicate;

/// How the records of a [valued][RecordRole.Valued] kind get into another account, by an export and its import.
@SuppressWarnings("UnusedTypeParameter") // Justification: it ties an importer to the records of its kind.
public sealed interface RecordTransfer<T> {
    /// The export has their stored texts.
    record Imported<T>(Importer<T> importer) implements RecordTransfer<T> {}

    /// The export has their stored texts, for the importer of another kind.
    record Along<T>() implements RecordTransfer<T> {}

    /// The export has them in a format that other programs read.
    record OwnFiles<T>() implements RecordTransfer<T> {}

    /// They are left behind, and the result says so.
    ///
    /// @param matters false for a record that only shows that something has ended
    record Stays<T>(String why, Predicate<T> matters) implements RecordTransfer<T> {
        public Stays(String why) {
            this(why, _ -> true);
        }
    }

    /// Takes one record of a file that anybody may have written. It checks it as the kind's other writers do, replaces
    /// nothing, and opens no way that leads to somebody else.
    interface Importer<T> {
        /// @throws IllegalArgumentException with the reason for an operator, if it is refused
        void take(RecordArrival arrival, String key, T value);
    }
}
