package org.posthouse.sharing.moves;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.posthouse.cluster.recovery.MailCopy;
import org.posthouse.feature.DirectNodes;
import org.posthouse.feature.Feature;
import org.posthouse.link.Opening;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.mailstore.move.MailCopyCall;

/// Pins the released forms of the calls that a move makes.
class MoveCallsTest {
    @Test
    void aRequestForTheTargetNamesItsServerInTheHead() throws IOException {
        DirectNodes nodes = DirectNodes.withServers(2);
        nodes.serve("n2", new Feature() {
            @Override
            public List<Offer> calls() {
                return List.of(LinkCall.of("mail-move", RequestCodec.body(Codec.TEXT), Codec.TEXT)
                        .answeredBy((context, body) -> context.fields().get("virtual-server") + " " + body));
            }
        });
        assertThat(nodes.node("n1").calls().attempt(NodeMoves.CALL, new NodeMoves.Sent("vs2", "step".getBytes(UTF_8))))
                .asString(UTF_8)
                .isEqualTo("vs2 step");
        Opening released = new Opening("mail-move", new TreeMap<>(Map.of("virtual-server", "vs2")));
        assertThat(NodeMoves.CALL.request().decode(released, new byte[0]).server())
                .isEqualTo("vs2");
    }

    @Test
    void aQuestionAboutCopiesNamesItsGroupInTheHead() throws IOException {
        var question = new MailCopyCall.Question("vs2", List.of(new MailCopy.Scope("ann", "")), true);
        RequestCodec.Encoded sent = MailCopyCall.CALL.request().encode(question);
        assertThat(sent.fields()).isEqualTo(Map.of("group", "vs2"));
        assertThat(sent.body())
                .asString(UTF_8)
                .isEqualTo("{\"scopes\":[{\"owner\":\"ann\",\"folder\":\"\"}],\"ofLeader\":true}");
    }
}
