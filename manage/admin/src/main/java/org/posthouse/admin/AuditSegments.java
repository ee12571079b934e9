package org.posthouse.admin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.posthouse.feature.SavedLog;
import org.posthouse.http.Peers;
import org.posthouse.link.Link;

/// The audit log as backups and the stream to syslog read it. Damage is repaired first, if another node can.
public final class AuditSegments implements SavedLog {
    private final AuditFiles files;
    private final AuditCopies copies;
    private final AuditScrubber scrubber;
    private final Supplier<List<Link>> nodes;
    private final InstantSource clock;

    /// @param start and `end`: offsets in its segment
    /// @param json empty if it is damaged
    public record Line(long start, long end, Optional<String> json) {}

    AuditSegments(
            AuditFiles files,
            AuditCopies copies,
            AuditScrubber scrubber,
            Supplier<List<Link>> nodes,
            InstantSource clock) {
        this.files = files;
        this.copies = copies;
        this.scrubber = scrubber;
        this.nodes = nodes;
        this.clock = clock;
    }

    /// Whether a segment has logins in place of entries.
    public static boolean hasLogins(String name) {
        return AuditFiles.shelf(name).equals(AuditFiles.LOGINS);
    }

    /// Fetches what other nodes have more.
    public void fetch() {
        Peers.each(nodes.get(), node -> copies.fetch(node, clock.millis()));
    }

    /// Returns this node's segments, oldest first.
    public SortedMap<String, Long> lengths() {
        return files.lengths();
    }

    /// Returns the whole lines of a segment from an offset on.
    public List<Line> lines(String name, long offset) throws IOException {
        byte[] bytes = read(name, offset);
        List<Line> lines = new ArrayList<>();
        for (int start = 0, end = 0; end < bytes.length; end++) {
            if (bytes[end] == '\n') {
                String text = new String(bytes, start, end - start, StandardCharsets.UTF_8);
                lines.add(new Line(
                        offset + start, offset + end + 1, Optional.of(text).filter(AuditLines::intact)));
                start = end + 1;
            }
        }
        return lines;
    }

    @Override
    public SortedMap<String, Long> files() {
        fetch();
        SortedMap<String, Long> all = lengths();
        all.keySet().removeIf(AuditSegments::hasLogins);
        return all;
    }

    @Override
    public byte[] read(String name) throws IOException {
        return read(name, 0);
    }

    private byte[] read(String name, long offset) throws IOException {
        byte[] bytes = files.read(name, offset);
        if (AuditLines.damaged(bytes).isEmpty()) {
            return bytes;
        }
        scrubber.check(name, nodes.get());
        return files.read(name, offset);
    }

    @Override
    public void restore(String name, byte[] content) throws IOException {
        files.write(name, 0, content);
        Peers.each(nodes.get(), node -> copies.push(node, name, 0, content));
    }
}
