package org.posthouse.services.store;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Registry;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.TransferRequests;
import org.posthouse.mailstore.UserMail;

/// Carries [UserMail]'s requests over links to the owner, for nodes and full operators: a call with the fields
/// `virtual-server` and `version`, that of the caller's image.
public record TransferService(NodeAgent agent) implements LinkService {
    static final String KIND = "transfer";
    public static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);
    public static final Duration OWNER_WITHIN = Duration.ofSeconds(90);

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        if (agent.image().version() < Long.parseLong(head.field("version"))) {
            var _ = agent.linearizableImage(ANSWER_WITHIN); // The user may have been added this moment.
        }
        String server = head.field("virtual-server"); // Operators know a renamed one by its new name.
        return answer(LinkServices.nodes(from.peer()) ? server : agent.image().storageGroup(server), request);
    }

    /// Answers if this node is the owner.
    byte[] answer(String server, byte[] request) throws IOException {
        if (TransferRequests.writes(request) && agent.image().featureLevel() < Registry.LEVEL) {
            return refusal("mail can be imported after 'posthouse upgrade --finish'");
        }
        return TransferRequests.answer(agent.ownedStore(server).orElseThrow(() -> noOwner(server)), request);
    }

    /// A user's mail, from any node.
    public static UserMail of(NodeAgent agent, User user) {
        String server = user.virtualServer();
        UserMail.Owner owner = new UserMail.Owner() {
            @Override
            public byte[] call(byte[] request, boolean again) throws IOException {
                if (agent.ownedStore(server).isPresent()) {
                    return new TransferService(agent).answer(server, request);
                }
                ClusterImage image = agent.image();
                Link link = agent.links().link("node:" + node(image, server)).orElseThrow(() -> noOwner(server));
                return link.call(head(image, server), request, ANSWER_WITHIN);
            }

            @Override
            public byte[] execute(CommandId id, Action<?> action, boolean again) throws IOException {
                var here = agent.ownedStore(server);
                return action instanceof Action.Restore && here.isPresent() // This spares copies of its bytes.
                        ? new UserMail.Local(here.get(), () -> true).execute(id, action, again)
                        : UserMail.Owner.super.execute(id, action, again);
            }
        };
        return new UserMail(owner, user.address(), user.storedAs(), OWNER_WITHIN);
    }

    /// The node that owns a virtual server.
    public static String node(ClusterImage image, String server) throws IOException {
        return Optional.ofNullable(image.virtualServers().get(server))
                .flatMap(VirtualServer::opened)
                .orElseThrow(() -> noOwner(server))
                .node();
    }

    public static Opening head(ClusterImage image, String server) {
        return new Opening(
                KIND, new TreeMap<>(Map.of("virtual-server", server, "version", Long.toString(image.version()))));
    }

    public static byte[] refusal(String why) {
        return TransferRequests.refusal(new StoreException(StoreException.Kind.REFUSED, why));
    }

    private static IOException noOwner(String server) {
        return new IOException(server + " is not online; see `posthouse status`");
    }
}
