package org.posthouse.admin;

import com.fasterxml.jackson.core.type.TypeReference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.posthouse.http.Peers;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Opening;
import org.posthouse.wire.JsonMappers;

/// Keeps the whole audit log on every node: a writer pushes each entry, and a node that was away fetches what it lacks.
record AuditCopies(AuditFiles files) implements LinkService {
    static final String KIND = "audit-copies";

    private static final byte[] NOTHING = new byte[0];

    /// @return whether the node has the line now
    boolean push(Link node, String name, long offset, byte[] line) throws IOException {
        long theirs = write(node, name, offset, line);
        if (theirs < offset) {
            write(node, name, theirs, files.read(name, theirs));
            theirs = write(node, name, offset, line);
        }
        return theirs > offset;
    }

    /// @return the length of the node's copy
    private static long write(Link node, String name, long offset, byte[] bytes) throws IOException {
        return Long.parseLong(new String(ask(node, "write", name, offset, bytes), StandardCharsets.US_ASCII));
    }

    void fetch(Link node, long now) throws IOException {
        Map<String, Long> theirs = JsonMappers.DATA.readValue(
                ask(node, "list", digest(), 0, NOTHING), new TypeReference<Map<String, Long>>() {});
        for (String name : theirs.isEmpty() ? Set.<String>of() : files.worthKeeping(theirs, now)) {
            long ours = files.length(name);
            if (theirs.getOrDefault(name, 0L) > ours) {
                files.write(name, ours, ask(node, "read", name, ours, NOTHING));
            }
        }
    }

    private String digest() {
        return UUID.nameUUIDFromBytes(files.lengths().toString().getBytes(StandardCharsets.US_ASCII))
                .toString();
    }

    private static byte[] ask(Link node, String what, String name, long offset, byte[] bytes) throws IOException {
        var fields = new TreeMap<>(Map.of("do", what, "name", name, "offset", Long.toString(offset)));
        return node.call(new Opening(KIND, fields), bytes, Peers.DEADLINE);
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        String name = head.field("name");
        long offset = Long.parseLong(head.field("offset"));
        return switch (head.field("do")) {
            case "list" -> JsonMappers.DATA.writeValueAsBytes(name.equals(digest()) ? Map.of() : files.lengths());
            case "read" -> files.read(name, offset);
            case "write" -> {
                files.write(name, offset, request);
                yield Long.toString(files.length(name)).getBytes(StandardCharsets.US_ASCII);
            }
            default -> throw new IOException("unknown audit request '" + head.field("do") + "'");
        };
    }
}
