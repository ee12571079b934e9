package org.posthouse.operations.client;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.posthouse.calls.CallRoutes;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.link.Link;

/// How a command reaches the nodes, from the command line or from inside a node that serves the API.
///
/// @param using is told of each link before a call is made over it
record OperatorRoutes(ClusterControl control, UnaryOperator<Link> using) implements CallRoutes {
    @Override
    public ClusterImage image() throws IOException {
        return control.image();
    }

    @Override
    public Optional<Link> link(String node) {
        return control.standing().stream()
                .filter(link -> link.peer().equals("node:" + node))
                .findFirst()
                .map(using);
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
