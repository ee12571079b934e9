package org.posthouse.migration;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// How the last request for an account stands.
///
/// @param request see [ImportAccount#request]
/// @param total messages at the old server; 0 before that is known
/// @param done of those
/// @param copied here, with `bytes`; this and what follows count from when this node took the work up
/// @param sent to the old server
/// @param reason why it has failed or waits, else `""`
/// @param problems what was left out
public record ImportReport(
        long request,
        State state,
        long total,
        long done,
        long copied,
        long bytes,
        long flagged,
        long removed,
        long sent,
        long millis,
        String reason,
        List<String> problems,
        List<String> notes) {
    /// Where the work is.
    public enum State {
        QUEUED,
        RUNNING,
        DONE,
        /// Done but for the problems.
        INCOMPLETE,
        FAILED;

        /// Whether nothing more happens by itself.
        public boolean over() {
            return this != QUEUED && this != RUNNING;
        }

        @JsonValue
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// With nothing counted.
    public static ImportReport of(long request, State state, String reason) {
        return new ImportReport(request, state, 0, 0, 0, 0, 0, 0, 0, 0, reason, List.of(), List.of());
    }

    ImportReport withNote(String note) {
        return new ImportReport(
                request,
                state,
                total,
                done,
                copied,
                bytes,
                flagged,
                removed,
                sent,
                millis,
                reason,
                problems,
                Stream.concat(notes.stream(), Stream.of(note)).toList());
    }
}
