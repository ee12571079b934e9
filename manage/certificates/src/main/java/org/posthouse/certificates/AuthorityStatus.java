package org.posthouse.certificates;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.posthouse.link.Authority;
import org.posthouse.monitoring.Trouble;

/// A certificate authority that the cluster's machines trust.
///
/// @param fingerprint SHA-256 of its certificate
/// @param ends milliseconds since 1970
public record AuthorityStatus(String fingerprint, long ends) {
    private static final long WARNING_MILLIS = Duration.ofDays(365).toMillis();
    private static final long CRITICAL_MILLIS = Duration.ofDays(30).toMillis();

    static List<AuthorityStatus> of(List<X509Certificate> trusted) {
        return trusted.stream()
                .map(each -> new AuthorityStatus(
                        Authority.fingerprint(each),
                        each.getNotAfter().toInstant().toEpochMilli()))
                .toList();
    }

    /// @param trusted the oldest first
    static List<Trouble> troubles(List<AuthorityStatus> trusted, long now) {
        long left = trusted.isEmpty() ? Long.MAX_VALUE : trusted.getFirst().ends() - now;
        Trouble.Severity severity = left < CRITICAL_MILLIS ? Trouble.Severity.CRITICAL : Trouble.Severity.WARNING;
        if (trusted.size() > 1) {
            return List.of(new Trouble(
                    "authority",
                    severity,
                    "The replacement of the cluster's CA is not finished",
                    0,
                    "The old CA is still trusted, and no machine can join.",
                    "Repeat 'posthouse cluster replace-ca' where it was begun. If nobody began it, treat the CA as"
                            + " stolen."));
        }
        if (left >= WARNING_MILLIS) {
            return List.of();
        }
        return List.of(new Trouble(
                "authority",
                severity,
                "The cluster's CA expires "
                        + CertificateReport.time(trusted.getFirst().ends()),
                0,
                "After that, the machines cannot connect to each other, and mail stops.",
                "Replace it while mail flows: 'posthouse cluster replace-ca'."));
    }
}
