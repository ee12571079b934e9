package org.posthouse.http;

import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.directory.RandomSecrets;

/// Tells whether a user's password has changed since a credential was made. Whoever stole the old one may have made it.
final class PasswordStamp {
    private static final int CHARS = 16;

    private PasswordStamp() {}

    /// A change in LDAP cannot be seen here.
    static String of(User user) {
        return user.ldap().isPresent()
                ? ""
                : RandomSecrets.hash(user.passwordHash()).substring(0, CHARS);
    }
}
