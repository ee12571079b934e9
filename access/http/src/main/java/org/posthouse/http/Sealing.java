package org.posthouse.http;

import java.io.IOException;

/// Encrypts secrets for the registry, so that only nodes can read them.
public interface Sealing {
    /// What a secret is. It opens as nothing else.
    enum Kind {
        /// The key of a second factor.
        TOTP,
        /// [WebAccess#signingKey]
        SESSION,
        /// The secret of the [OpenIdClient].
        OIDC
    }

    String seal(Kind kind, String secret) throws IOException;

    String open(Kind kind, String sealed) throws IOException;
}
