package org.posthouse.cluster.change;

import java.util.List;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;

/// A node says that it listens at another address than the image has. Another node's recorded address is no obstacle:
/// that one may have moved too, and not said so yet.
public record ReportAddress(String node, String host) implements Command.Family {

    @Override
    public Command.Origin givenBy() {
        return Command.Origin.NODE;
    }

    @Override
    public Decision decide(ClusterImage image, long now) {
        Node known = image.nodes().get(node);
        if (known == null) {
            return new Decision(List.of(), Reply.refused("there is no node '" + node + "'"));
        }
        if (!host.matches("[^\\s=]{1,255}")) {
            return new Decision(List.of(), Reply.refused("'" + host + "' is neither an IP address nor a DNS name"));
        }
        return new Decision(
                known.host().equals(host) ? List.of() : List.of(new NodeAddressChanged(node, host, known.host())),
                Reply.done(node + " is at " + host));
    }
}
