package org.posthouse.operations.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.HistoryEntry;
import org.posthouse.cluster.VirtualServer;

/// Follows an accepted move until the virtual server is online on its target. Fails, with the reason, as soon as it is
/// no longer on its way there: the move was given up, or a failover has followed it.
record MoveOutcome(String server, String target, Images images) implements ClusterControl.Condition {
    /// Reads the newest image.
    interface Images {
        ClusterImage newest() throws IOException;
    }

    @Override
    public boolean holds(JsonNode status) throws IOException {
        JsonNode shown = ClusterControl.virtualServer(status, server);
        if (StatusQuery.is(shown, "owner", target)) {
            return StatusQuery.is(shown, "state", "online");
        }
        // A status may be older than the move, so only the image can prove that the move is over.
        Optional<String> failure =
                StatusQuery.is(shown, "move", target) ? Optional.empty() : image().flatMap(this::failure);
        if (failure.isPresent()) {
            throw new IOException(failure.get());
        }
        return false;
    }

    private Optional<ClusterImage> image() {
        try {
            return Optional.of(images.newest());
        } catch (IOException _) {
            return Optional.empty(); // A coordinator may be being elected; the deadline bounds the wait.
        }
    }

    private Optional<String> failure(ClusterImage image) {
        return Optional.ofNullable(image.virtualServers().get(server))
                .filter(now -> !now.permission().owner().equals(target))
                .filter(now -> !now.move().map(VirtualServer.Move::target).equals(Optional.of(target)))
                .map(_ -> server + " is not on " + target + ", and is no longer being moved there:\n  "
                        + String.join("\n  ", story(image.history())));
    }

    /// What has happened to the virtual server since the move began.
    private List<String> story(List<HistoryEntry> history) {
        return history.reversed().stream()
                .map(HistoryEntry::text)
                .takeWhile(text -> !text.startsWith(server + " is to move to " + target + ":"))
                .filter(text -> text.startsWith(server + " ") || text.startsWith(server + ":"))
                .toList()
                .reversed();
    }
}
