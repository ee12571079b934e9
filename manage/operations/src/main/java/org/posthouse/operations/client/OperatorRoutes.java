package org.posthouse.operations.client;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.posthouse.calls.CallRoutes;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.link.Link;

/// How a command reaches the nodes, from the command line or from inside a node that serves the API.
record OperatorRoutes(ClusterControl control) implements CallRoutes {
    @Override
    public ClusterImage image() throws IOException {
        return control.image();
    }

    @Override
    public Optional<Link> link(String node) {
        return control.standing().stream()
                .filter(link -> link.peer().equals("node:" + node))
                .findFirst()
                .map(control::audited);
    }

    @Override
    public List<Link> nodes() throws IOException {
        return control.inOrderOfAsking();
    }

    @Override
    public IOException unanswered(IOException last, List<String> timedOut) {
        return ClusterControl.unanswered(last, timedOut);
    }

    @Override
    public Optional<Link> awaitLink(String node) throws IOException {
        return Optional.of(control.own(node));
    }

    @Override
    public boolean usesOperatorNames() {
        return true;
    }
}
