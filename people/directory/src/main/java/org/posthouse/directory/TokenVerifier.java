package org.posthouse.directory;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import org.posthouse.cluster.directory.DirectoryImage.User;

/// Knows whose an OAuth 2 access token is.
@FunctionalInterface
public interface TokenVerifier {
    /// Takes no token at all.
    TokenVerifier NONE = _ -> Optional.empty();

    /// The name of the user for whom a token was issued, if it is genuine, for this service, and valid now.
    Optional<String> user(String token);

    /// Whether the holder of a token that [#user] has accepted is the person who has this mailbox.
    ///
    /// @throws IOException if that cannot be decided now
    default boolean admits(User user, String token, Optional<InetAddress> client) throws IOException {
        return true;
    }
}
