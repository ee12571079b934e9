/// The directory: who is behind an address, which virtual server holds the mailbox, and whether a password is
/// right. Its records live in the cluster's image
/// ([org.posthouse.cluster.directory.DirectoryImage]) and so on every node; it has no files of its own.
///
/// Promises: a negative answer (unknown, disabled, wrong password) is given only from an image that was the
/// newest at some instant after the question; where that cannot be had, the answer is *unavailable*, so that a
/// user created a moment ago is never bounced. Passwords are kept as Argon2id hashes (RFC 9106) in the PHC
/// string form; a password that was right a moment ago is recognised without hashing again.
///
/// Users of an LDAP directory are copied into the image ([LdapSync]) and log in by a bind ([LdapPasswords]); the keys
/// of an OpenID provider are copied too ([OidcTokens]). So the loss of either stops no mail.
///
/// Its features are [DirectoryService] (what front ends ask), [NodeProviders], [PasswordService] and [UsageService],
/// which keeps the records `last-logins` in each virtual server's store.
///
/// Read first: [Directory], then [PasswordHash].
package org.posthouse.directory;
