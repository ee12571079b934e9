package org.posthouse.operations.client;

import java.io.IOException;
import java.time.Duration;
import java.util.TreeMap;
import org.posthouse.cluster.directory.Providers;
import org.posthouse.link.Opening;
import org.posthouse.services.NodeProviders;

/// Reaches LDAP and OpenID providers from the command line, through a node's [NodeProviders].
public final class ProviderClient {
    private static final Duration CALL_WITHIN = Duration.ofMinutes(10);

    private ProviderClient() {}

    /// Has a node ask a provider.
    ///
    /// @throws IOException with the reason if that fails
    public static NodeProviders.Answer ask(ClusterControl control, NodeProviders.Question question) throws IOException {
        Failures.requireLevel(control.image(), Providers.LEVEL, "LDAP or OpenID");
        byte[] request = NodeProviders.JSON.writeValueAsBytes(question);
        byte[] said =
                control.call(node -> node.call(new Opening(NodeProviders.KIND, new TreeMap<>()), request, CALL_WITHIN));
        NodeProviders.Answer answer = NodeProviders.JSON.readValue(said, NodeProviders.Answer.class);
        if (!answer.failure().isEmpty()) {
            throw new IOException(answer.failure());
        }
        return answer;
    }
}
