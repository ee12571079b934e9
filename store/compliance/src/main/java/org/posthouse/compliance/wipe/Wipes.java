package org.posthouse.compliance.wipe;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.Capability;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry.Write;
import org.posthouse.cluster.tables.TableKind;
import org.posthouse.cluster.tables.TableKind.Restore;
import org.posthouse.feature.WipeStep.Remainder;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.LinkCall;

/// Asks all nodes to wipe their files, and learns how far they are. The request is in the registry, so a node that
/// is away finds it later.
public final class Wipes implements TableKind.Declarations {
    public static final TableKind REQUESTS = TableKind.ofCluster("wipe", Restore.NEVER);

    /// Asks each node about a request, by its [#ticket].
    public static final LinkCall<Long, Progress> PROGRESS = LinkCall.json("wipe", Long.class, Progress.class)
            .from(LinkServices::nodesAndFullOperators)
            .sinceLevel(Capability.ERASURE.level())
            .toAllNodes()
            .mayRepeat();

    private static final String NEWEST = "newest";

    /// How far a node is with a request.
    ///
    /// @param finished when the node ended a wipe that began after the request
    /// @param wiped what that wipe has cleaned, such as `vs1` and `full text`
    /// @param waitsFor why it has not finished, or `""`
    public record Progress(Optional<Instant> finished, List<String> wiped, List<Remainder> remains, String waitsFor) {}

    /// Returns the write that asks for a wipe of all that is deleted before it.
    public static Write request(Instant now) {
        return Write.put(REQUESTS.name(), NEWEST, now.toString());
    }

    /// Returns the number of the newest request, or 0. A wipe also serves all requests with lower numbers.
    public static long ticket(ClusterImage image) {
        return image.registry().version(REQUESTS.name(), NEWEST);
    }
}
