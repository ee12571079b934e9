package org.posthouse.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/// A log-in at an old server.
///
/// @param actingFor whose account a master user wants, else `""`
record RemoteCredentials(String actingFor, String name, String password) {
    /// RFC 4616, in base64.
    String plain() {
        return Base64.getEncoder().encodeToString((actingFor + '\0' + name + '\0' + password).getBytes(UTF_8));
    }

    /// Refuses what would be read as more than one field or command.
    void check() throws RemoteRefusal {
        if (password.isEmpty()
                || (actingFor + name + password).chars().anyMatch(c -> c == 0 || c == '\r' || c == '\n')) {
            throw new RemoteRefusal("the password is empty or holds a line end");
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
