package org.posthouse.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;

/// Tests a password for an administrator.
public record PasswordService(LocalNode node, LoginGuard guard) implements Feature {
    /// Goes to the owner of the user's mail, which counts the failed logins of IMAP too.
    public static final LinkCall<Trial, PasswordCheck> CALL = LinkCall.of(
                    "test-password",
                    new RequestCodec<Trial>(
                            trial -> new RequestCodec.Encoded(
                                    Map.of("user", trial.user()),
                                    trial.password().getBytes(UTF_8)),
                            (head, body) -> new Trial(head.field("user"), new String(body, UTF_8))),
                    Codec.json(PasswordCheck.class))
            .from(LinkServices::nodesAndFullOperators)
            .toUser(Trial::user);

    /// A password to test for the user with this address.
    public record Trial(String user, String password) {
        @Override
        public String toString() {
            return "a password of " + user;
        }
    }

    @Override
    public List<Offer> calls() {
        return List.of(CALL.answeredBy((_, trial) -> test(trial)));
    }

    private PasswordCheck test(Trial trial) throws IOException {
        // The password may have been changed this moment.
        User user = node.newestImage(CALL.timeout()).directory().users().get(trial.user());
        if (user == null) {
            throw new CallRefusedException(CallRefusedException.Reason.NOT_FOUND, "no user " + trial.user());
        }
        return user.enabled() ? guard.test(user.address(), trial.password()) : PasswordCheck.disabled(user);
    }
}
