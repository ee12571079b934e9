package org.posthouse.mailstore.move;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.posthouse.cluster.recovery.MailCopy;
import org.posthouse.link.Opening;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.RequestCodec;

/// Asks a node what its replica has of moved mail, whether it is open or not. Nodes answer from feature level 23 on.
public final class MailCopyCall {
    private static final String GROUP = "group";
    private static final Codec<Body> BODY = Codec.json(Body.class);

    public static final LinkCall<Question, Answer> CALL = LinkCall.of(
                    "mail-copies",
                    new RequestCodec<>(MailCopyCall::encode, MailCopyCall::decode),
                    Codec.json(Answer.class))
            .within(Duration.ofSeconds(5));

    private MailCopyCall() {}

    /// @param ofLeader whether only the group's leader may answer
    public record Question(String group, List<MailCopy.Scope> scopes, boolean ofLeader) {}

    /// @param copies one for each scope
    public record Answer(List<MailCopy> copies) {}

    private record Body(List<MailCopy.Scope> scopes, boolean ofLeader) {}

    private static RequestCodec.Encoded encode(Question question) throws IOException {
        return new RequestCodec.Encoded(
                Map.of(GROUP, question.group), BODY.encode(new Body(question.scopes, question.ofLeader)));
    }

    private static Question decode(Opening head, byte[] bytes) throws IOException {
        Body body = BODY.decode(bytes);
        return new Question(head.field(GROUP), body.scopes, body.ofLeader);
    }
}
