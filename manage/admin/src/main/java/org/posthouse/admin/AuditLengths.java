package org.posthouse.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.posthouse.files.AtomicFiles;
import org.posthouse.formats.JsonMappers;

/// A length for each segment of the audit log, in a file: how long it was at the last scrub, or how much of it has been
/// sent. The file is never synced, and is ignored unless its checksum is right.
public final class AuditLengths {
    private final Path file;
    private Map<String, Long> saved = Map.of();

    private record Stored(Map<String, Long> lengths) {}

    public AuditLengths(Path file) {
        this.file = file;
    }

    public Map<String, Long> read() {
        try {
            String line = Files.readString(file);
            saved = AuditLines.intact(line)
                    ? JsonMappers.DATA.readValue(line, Stored.class).lengths()
                    : Map.of();
            return saved;
        } catch (IOException _) {
            return Map.of();
        }
    }

    public void save(Map<String, Long> lengths) throws IOException {
        if (!lengths.equals(saved)) {
            String line = AuditLines.sealed(JsonMappers.DATA.writeValueAsString(new Stored(lengths)));
            AtomicFiles.write(file, line.getBytes(UTF_8), AtomicFiles.Sync.NONE);
            saved = lengths;
        }
    }
}
