package org.posthouse.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Links;
import org.posthouse.link.Opening;
import org.posthouse.link.UnknownKindException;
import org.posthouse.mailstore.StorageGroup;
import org.posthouse.mailstore.salvage.Ancestry;

/// Gets the [Ancestry] of another node's replica: calls of kind `ancestry`, with the fields `cluster` and `group`.
///
/// @param cluster its id; a node that a recovery has left behind has another, and is refused
record Ancestries(String cluster, Links links, Function<String, Optional<StorageGroup>> replicas)
        implements LinkService {
    static final String KIND = "ancestry";

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        String group = head.field("group");
        return Json.bytes(replicas.apply(group)
                .filter(_ -> cluster.equals(head.field(Heartbeats.CLUSTER_FIELD)))
                .map(Ancestry::of)
                .orElseThrow(() -> new IOException("no replica of " + group + " here")));
    }

    /// @return empty if the node runs an earlier release
    Optional<Ancestry> of(String node, String group) throws IOException {
        var head = new Opening(KIND, new TreeMap<>(Map.of(Heartbeats.CLUSTER_FIELD, cluster, "group", group)));
        try {
            Link link = links.await("node:" + node, Duration.ZERO);
            return Optional.of(Json.read(link.call(head, new byte[0], CALL_TIMEOUT), Ancestry.class));
        } catch (UnknownKindException _) {
            return Optional.empty();
        }
    }
}
