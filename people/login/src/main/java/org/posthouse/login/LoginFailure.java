package org.posthouse.login;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.LinkNotice;
import org.posthouse.link.call.RequestCodec;

/// A failed log-in at one front end, as the others are told of it so that all count alike.
///
/// @param frontEnd that counted it
/// @param user as the client said it; `""` if nobody has said
public record LoginFailure(String frontEnd, InetAddress address, String user) {
    /// Kind of the notice with which a front end tells a node; with this word the line begins with which the node
    /// tells the others.
    public static final String WORD = "login-failed";

    public static final LinkNotice<LoginFailure> NOTICE = new LinkNotice<>(
            WORD, RequestCodec.field("line", LoginFailure::line, LoginFailure::parse), LinkServices::nodesAndFrontEnds);

    private static final int USER_BYTES_MAX = 320;
    private static final String ADDRESS = "[0-9a-fA-F:.]{2,45}";
    private static final String LINE = WORD + " [a-z0-9-]{1,63} " + ADDRESS + "( [A-Za-z0-9_-]*)?";

    /// Cuts a user's name that is longer than any.
    public LoginFailure {
        user = user.substring(0, Math.min(user.length(), USER_BYTES_MAX));
    }

    /// As one line, without its end.
    public String line() {
        String name = Base64.getUrlEncoder().withoutPadding().encodeToString(user.getBytes(StandardCharsets.UTF_8));
        return String.join(" ", WORD, frontEnd, text(address), name);
    }

    /// An address without its zone, which means nothing elsewhere.
    static String text(InetAddress address) {
        String host = address.getHostAddress();
        int zone = host.indexOf('%');
        return zone < 0 ? host : host.substring(0, zone);
    }

    /// The inverse of [#line].
    ///
    /// @throws IllegalArgumentException if it is no such line
    public static LoginFailure parse(String line) {
        if (!line.matches(LINE)) {
            throw new IllegalArgumentException(
                    "not a failed log-in (login-failed front-end address user): '" + line + "'");
        }
        String[] words = (line + " ").split(" ", -1); // without a user, a stripped line has three words
        try {
            // No name is looked up: it is an address, of digits, or none.
            InetAddress address = InetAddress.ofLiteral(words[2]);
            return new LoginFailure(
                    words[1], address, new String(Base64.getUrlDecoder().decode(words[3]), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("not a failed log-in: '" + line + "'", e);
        }
    }
}
