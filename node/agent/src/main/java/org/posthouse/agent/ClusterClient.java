package org.posthouse.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.posthouse.agent.validation.NodeTest;
import org.posthouse.agent.validation.NodeTests;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Reply;
import org.posthouse.link.Link;
import org.posthouse.link.Opening;

/// The cluster service as the command line uses it: over a link to any node.
public final class ClusterClient {
    private static final Duration STATUS_MAX = Duration.ofSeconds(3);

    private final Link link;

    /// Over this link, which stays the caller's.
    public ClusterClient(Link link) {
        this.link = link;
    }

    /// Has the coordinator decide a command; the node that is asked keeps trying until the deadline.
    ///
    /// @return the answer, which may be a refusal
    /// @throws IOException if no coordinator answered in time; the command may have been carried out all the same
    public Reply submit(Command command, Duration deadline) throws IOException {
        return submit(command, Map.of(), deadline);
    }

    /// The same, with fields for [OperatorSubmissions].
    public Reply submit(Command command, Map<String, String> about, Duration deadline) throws IOException {
        TreeMap<String, String> fields = new TreeMap<>(about);
        fields.put(ControlServices.DEADLINE_FIELD, Long.toString(deadline.toMillis()));
        byte[] answer = link.call(
                new Opening(ClusterMember.SUBMIT, fields), Json.bytes(command), deadline.plus(Duration.ofSeconds(1)));
        return Json.read(answer, Reply.class);
    }

    /// The image, by a linearizable read.
    ///
    /// @throws IOException if the cluster group did not answer in time
    public ClusterImage image(Duration deadline) throws IOException {
        TreeMap<String, String> fields = new TreeMap<>();
        fields.put(ControlServices.DEADLINE_FIELD, Long.toString(deadline.toMillis()));
        byte[] answer =
                link.call(new Opening(ClusterMember.IMAGE, fields), new byte[0], deadline.plus(Duration.ofSeconds(1)));
        return Json.read(Compressed.unpack(answer), ClusterImage.class);
    }

    /// Has a node make a test of itself; the node of this link passes it on if it is another.
    ///
    /// @throws IOException if the node does not answer in time
    public byte[] validate(String node, NodeTest test) throws IOException {
        return NodeTests.ask(link, node, test);
    }

    /// How the cluster stands, as that node gathers it; also without a quorum.
    public StatusReport status() throws IOException {
        return StatusReport.parse(statusJson(STATUS_MAX));
    }

    /// The same, unparsed.
    public byte[] statusJson(Duration deadline) throws IOException {
        Opening request = new Opening(
                StatusGatherer.KIND,
                new TreeMap<>(Map.of(StatusGatherer.CONDITIONS_FIELD, "true", Hazards.FIELD, "true")));
        return Compressed.unpack(link.call(request, new byte[0], deadline));
    }
}
