package org.posthouse.compliance.wipe;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.posthouse.feature.WipeStep.Remainder;
import org.posthouse.files.AtomicFiles;
import org.posthouse.formats.JsonMappers;

/// A node's last whole wipe, as its file `wipe.json` has it.
///
/// @param ticket of the newest request when it began
/// @param begun all that was deleted earlier is gone; before the first wipe, when the node began to count
/// @param replicas the incarnation of each group that it has wiped
record WipeNotes(
        long ticket,
        Instant begun,
        Optional<Instant> finished,
        Map<String, Integer> replicas,
        List<String> wiped,
        List<Remainder> remains) {
    private static final String FILE = "wipe.json";

    /// Begins anew if the file is missing or damaged.
    static WipeNotes load(Path folder, Instant now) throws IOException {
        try {
            WipeNotes read = JsonMappers.DATA.readValue(folder.resolve(FILE).toFile(), WipeNotes.class);
            if (read != null) {
                return read;
            }
        } catch (IOException _) {
            // A request is served once more, and the count starts again.
        }
        return new WipeNotes(0, now, Optional.empty(), Map.of(), List.of(), List.of()).save(folder);
    }

    WipeNotes {
        replicas = Map.copyOf(replicas);
        wiped = List.copyOf(wiped);
        remains = List.copyOf(remains);
        Objects.requireNonNull(begun);
    }

    WipeNotes save(Path folder) throws IOException {
        AtomicFiles.write(folder.resolve(FILE), JsonMappers.DATA.writeValueAsBytes(this));
        return this;
    }
}
