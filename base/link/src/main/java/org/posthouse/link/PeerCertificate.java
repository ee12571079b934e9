package org.posthouse.link;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/// Which certificate a peer showed. One that was renewed counts as the first of its key: who was refused stays so, and
/// who was not is not taken for another.
///
/// @param fingerprint SHA-256 of the first, 64 hexadecimal digits
/// @param expires when this one is not good any more by itself
/// @param shown the certificate itself; a real link always has it
public record PeerCertificate(String fingerprint, Instant expires, Optional<X509Certificate> shown) {
    public PeerCertificate(String fingerprint, Instant expires) {
        this(fingerprint, expires, Optional.empty());
    }

    /// Of a certificate.
    public static PeerCertificate of(X509Certificate certificate) {
        return new PeerCertificate(
                PeerIdentity.uri(certificate, PeerIdentity.FIRST_PREFIX)
                        .orElseGet(() -> HexFormat.of().formatHex(JoinToken.fingerprint(certificate))),
                certificate.getNotAfter().toInstant(),
                Optional.of(certificate));
    }
}
