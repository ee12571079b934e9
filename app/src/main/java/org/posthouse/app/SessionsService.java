package org.posthouse.app;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;
import org.posthouse.cluster.Outsider;
import org.posthouse.session.SessionServer;
import org.posthouse.wire.Link;
import org.posthouse.wire.LinkService;
import org.posthouse.wire.Opening;

/// Tells operators who is logged in over IMAP, POP3 and NNTP on this node: a call with the field `user` (`""` for all),
/// answered by JSON.
final class SessionsService implements LinkService {
    static final String KIND = "sessions";

    /// A field of the call: who asks can read [Row#protocol], which earlier releases cannot.
    static final String PROTOCOLS = "protocols";

    /// So many fit into one answer.
    static final int LISTED_MAX = 10_000;

    static final ObjectMapper JSON = new ObjectMapper();

    private final String node;
    private final Supplier<List<SessionServer.Listed>> sessions;

    /// A session.
    ///
    /// @param frontEnd `""` if the client is connected to the node
    /// @param since when it came to that node, ISO 8601
    record Row(String user, String client, String frontEnd, String node, String since, String protocol) {
        Row {
            protocol = protocol == null ? "imap" : protocol;
        }
    }

    SessionsService(String node, Supplier<List<SessionServer.Listed>> sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        String user = head.field("user");
        return JSON.writeValueAsBytes(sessions.get().stream()
                .filter(one -> user.isEmpty() || one.user().equals(user))
                .limit(LISTED_MAX)
                .map(one -> new Row(
                        one.user(),
                        one.client(),
                        one.frontEnd().replace(Outsider.FRONT_END, ""),
                        node,
                        one.since().truncatedTo(ChronoUnit.SECONDS).toString(),
                        one.protocol()))
                .map(row -> JSON.<ObjectNode>valueToTree(row)
                        .remove(head.fields().containsKey(PROTOCOLS) ? List.of() : List.of("protocol")))
                .toList());
    }
}
