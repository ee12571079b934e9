package org.posthouse.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.posthouse.cluster.Outsider;
import org.posthouse.feature.Feature;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.wire.JsonMappers;

/// Tells operators who is logged in over IMAP, POP3 and NNTP on this node.
public record SessionsService(String node, Supplier<List<SessionServer.Listed>> sessions) implements Feature {
    /// A head field which says that the caller can read [Row#protocol].
    private static final String PROTOCOLS = "protocols";

    /// Lists the sessions of a user, or for `""` of all.
    public static final LinkCall<String, Row[]> CALL = LinkCall.of(
                    "sessions",
                    RequestCodec.<String>fields(
                            user -> Map.of("user", user, PROTOCOLS, "yes"), head -> head.field("user")),
                    Codec.json(Row[].class))
            .from(LinkServices::nodesAndOperators)
            .within(Duration.ofSeconds(5));

    /// The call as earlier releases make it. They reject a row that has a protocol.
    private static final LinkCall<String, JsonNode> WITHOUT_PROTOCOLS =
            LinkCall.of(CALL.name(), RequestCodec.field("user"), Codec.json(JsonNode.class));

    /// One answer has room for this many sessions.
    public static final int LISTED_MAX = 10_000;

    /// A session.
    ///
    /// @param frontEnd `""` if the client is connected to the node
    /// @param since when it came to that node, ISO 8601
    public record Row(String user, String client, String frontEnd, String node, String since, String protocol) {
        public Row {
            protocol = protocol == null ? "imap" : protocol;
        }
    }

    @Override
    public List<Offer> calls() {
        return List.of(CALL.answeredBy((_, user) -> rows(user))
                .or(head -> !head.containsKey(PROTOCOLS), WITHOUT_PROTOCOLS.answeredBy((_, user) -> {
                    JsonNode rows = JsonMappers.DATA.valueToTree(rows(user));
                    rows.forEach(row -> ((ObjectNode) row).remove("protocol"));
                    return rows;
                })));
    }

    private Row[] rows(String user) {
        return sessions.get().stream()
                .filter(one -> user.isEmpty() || one.user().equals(user))
                .limit(LISTED_MAX)
                .map(one -> new Row(
                        one.user(),
                        one.client(),
                        one.frontEnd().replace(Outsider.FRONT_END, ""),
                        node,
                        one.since().truncatedTo(ChronoUnit.SECONDS).toString(),
                        one.protocol()))
                .toArray(Row[]::new);
    }
}
