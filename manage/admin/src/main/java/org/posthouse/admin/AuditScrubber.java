package org.posthouse.admin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.posthouse.files.damage.DamageLog;
import org.posthouse.link.Link;

/// Reads the audit log's segments in turn, and replaces a damaged one by another node's copy.
final class AuditScrubber {
    private static final long ROUND_BYTES = 1 << 20;

    /// Replaces the first byte of a line whose loss has been reported. The rest stays for people to read.
    private static final byte REPORTED = '#';

    private final AuditFiles files;
    private String last = "";

    AuditScrubber(AuditFiles files) {
        this.files = files;
    }

    /// Checks the next segments. What the other nodes have more must have been fetched.
    synchronized void round(List<Link> nodes, long now) throws IOException {
        for (var before : files.takeShrunk(now).entrySet()) {
            Path file = files.file(before.getKey());
            if (files.length(before.getKey()) >= before.getValue()) {
                DamageLog.repaired(file, "It was cut short or deleted, and was fetched from another node.");
            } else {
                DamageLog.lost(file, "It was cut short or deleted. Audit entries of that day are missing.");
            }
        }
        long read = 0;
        for (String name : files.lengths().tailMap(last, false).keySet()) {
            if (read >= ROUND_BYTES) {
                return;
            }
            last = name;
            read += files.length(name);
            check(name, nodes);
        }
        last = "";
    }

    synchronized void check(String name, List<Link> nodes) throws IOException {
        byte[] own = files.read(name, 0);
        List<Integer> damaged = AuditLines.damaged(own);
        if (damaged.isEmpty()) {
            return;
        }
        for (Link node : nodes) {
            byte[] theirs = AuditCopies.read(node, name);
            if (theirs.length >= own.length && AuditLines.damaged(theirs).isEmpty()) {
                if (files.replace(name, theirs)) {
                    DamageLog.repaired(files.file(name), "It was fetched from another node.");
                }
                return;
            }
        }
        if (damaged.stream().anyMatch(start -> own[start] != REPORTED)) {
            damaged.forEach(start -> own[start] = REPORTED);
            if (files.replace(name, own)) {
                DamageLog.lost(files.file(name), "The audit entries in its lines that begin with # are left out.");
            }
        }
    }
}
