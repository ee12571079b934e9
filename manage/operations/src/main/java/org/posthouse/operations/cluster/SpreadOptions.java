package org.posthouse.operations.cluster;

import java.util.Optional;
import org.posthouse.cluster.ByteSize;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Waiting;

/// What the commands that move many users have in common.
public record SpreadOptions(
        @Arg(value = "--dry-run", help = "Show what would change, without changing it.")
        boolean dryRun,

        @Arg(value = "--limit SIZE", help = "Copy each user's mail at most this fast, per second, such as 5MB.")
        Optional<ByteSize> limit,

        Waiting waiting) {
    long bytesPerSecond() {
        return limit.map(ByteSize::bytes).orElse(0L);
    }
}
