package org.posthouse.directory;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Opening;
import org.posthouse.login.Sasl.Credentials;
import org.posthouse.login.ScramSalt;
import org.posthouse.login.Secret;

/// Answers front ends: call `locate` (field `address`), call `verify` (fields `user` and `kind`, the secret of
/// that kind as request), call `salt` (field `user`), and call `signed-in` (fields `user` and `generation`).
/// With the field `delegate`, `locate` tells instead whether that user may send from the address; a node of an
/// earlier release ignores the field, and so grants nothing.
/// With the field `client`, an address or `""`, `verify` also tells the generation of the user's sessions.
/// An answer that cannot be given now is an exception, which reaches the caller as
/// [org.posthouse.link.RemoteException]; [DirectoryClient] is the other side.
public final class DirectoryService implements LinkService {
    /// Kind of the call that finds the virtual server of an address.
    public static final String LOCATE = "locate";
    /// Kind of the call that checks a password.
    public static final String VERIFY = "verify";

    /// Kind of the call that gives the salt of a user for SCRAM.
    public static final String SALT = "salt";
    /// Kind of the call that says whether a `list` takes a message of a `sender` and an `account`: `true` or `false`.
    public static final String MAY_POST = "may-post";

    /// Kind of the call that asks whether a session goes on.
    public static final String SIGNED_IN = "signed-in";

    static final String CLIENT = "client";
    static final String DELEGATE = "delegate";
    static final String GRANTED = "granted";

    private final Directory directory;
    private final LoginGuard guard;

    /// Serves from this node's directory.
    public DirectoryService(Directory directory, LoginGuard guard) {
        this.guard = guard;
        this.directory = directory;
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        String answer =
                switch (head.kind()) {
                    case LOCATE ->
                        head.fields().containsKey(DELEGATE)
                                ? delegated(directory.delegated(head.field(DELEGATE), head.field("address")))
                                : located(directory.resolve(head.field("address")));
                    case VERIFY ->
                        verified(
                                guard.logIn(credentials(head, request)),
                                head.fields().containsKey(CLIENT));
                    case SIGNED_IN ->
                        Boolean.toString(
                                directory.signedIn(head.field("user"), Long.parseLong(head.field("generation"))));
                    case MAY_POST ->
                        Boolean.toString(directory
                                .redirects()
                                .mayPost(head.field("list"), head.field("sender"), head.field("account")));
                    case SALT -> salt(directory.salt(head.field("user")));
                    default -> throw new IOException("unsupported directory call '" + head.kind() + "'");
                };
        return answer.getBytes(StandardCharsets.UTF_8);
    }

    private static String located(Resolution resolution) {
        return switch (resolution) {
            case Resolution.Local local -> "local " + place(local);
            // A front end of an earlier release does not understand this, and has the client try again later.
            case Resolution.Several(var places) ->
                "several " + places.stream().map(DirectoryService::place).collect(Collectors.joining(";"));
            case Resolution.Unknown() -> "unknown";
            case Resolution.Foreign() -> "foreign";
            case Resolution.Disabled() -> "disabled";
            case Resolution.Malformed() -> "malformed";
        };
    }

    private static String delegated(Optional<Delegates.Access> grant) {
        return grant.map(access -> GRANTED + " " + access.send() + " " + access.member() + " " + access.principal())
                .orElse("none");
    }

    private static String place(Resolution.Local local) {
        return local.virtualServer() + " " + String.join(",", local.names());
    }

    private static Credentials credentials(Opening head, byte[] request) {
        return new Credentials(
                head.field("user"),
                Secret.of(head.field("kind"), new String(request, StandardCharsets.UTF_8)),
                Optional.ofNullable(head.fields().get(CLIENT))
                        .filter(text -> !text.isEmpty())
                        .map(InetAddress::ofLiteral));
    }

    private static String salt(ScramSalt salt) {
        return salt.salt() + " " + salt.iterations();
    }

    private static String verified(Directory.LogIn logIn, boolean withGeneration) {
        return switch (logIn) {
            case Directory.LogIn.Accepted(User user, String signature) ->
                "accepted " + user.virtualServer() + " " + user.address() + " " + signature
                        + (withGeneration ? " " + user.generation() : "");
            case Directory.LogIn.Refused() -> "refused";
        };
    }
}
