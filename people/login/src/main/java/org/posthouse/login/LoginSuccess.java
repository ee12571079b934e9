package org.posthouse.login;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.LinkNotice;
import org.posthouse.link.call.RequestCodec;

/// A user gave the right password from an address, as the node that checked it tells other nodes and front ends
/// ([LoginThrottle#succeeded]).
public record LoginSuccess(InetAddress address, String user) {
    /// Kind of the notice to nodes, and first word of the line.
    public static final String WORD = "login-succeeded";

    public static final LinkNotice<LoginSuccess> NOTICE = new LinkNotice<>(
            WORD, RequestCodec.field("line", LoginSuccess::line, LoginSuccess::parse), LinkServices::nodes);

    /// As one line, without its end.
    public String line() {
        return String.join(
                " ",
                WORD,
                LoginFailure.text(address),
                Base64.getUrlEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)));
    }

    /// The inverse of [#line].
    ///
    /// @throws IllegalArgumentException if it is no such line
    public static LoginSuccess parse(String line) {
        String[] words = line.split(" ");
        if (words.length != 3 || !words[0].equals(WORD)) {
            throw new IllegalArgumentException("not a log-in (login-succeeded address user): '" + line + "'");
        }
        return new LoginSuccess(
                InetAddress.ofLiteral(words[1]),
                new String(Base64.getUrlDecoder().decode(words[2]), StandardCharsets.UTF_8));
    }
}
