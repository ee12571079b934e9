package org.posthouse.migration;

import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.posthouse.testkit.RsaKey;

/// Self-signed certificates for [RsaKey] as old servers have them: signed with SHA-1, often with a common name only.
final class OldCertificate {
    private OldCertificate() {}

    static X509Certificate of(String commonName, GeneralName... alternatives) throws Exception {
        X500Name name = new X500Name("CN=" + commonName);
        var builder = new JcaX509v3CertificateBuilder(
                name,
                BigInteger.ONE,
                Date.from(Instant.EPOCH),
                Date.from(Instant.parse("2099-01-01T00:00:00Z")),
                name,
                RsaKey.PAIR.getPublic());
        if (alternatives.length > 0) {
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives));
        }
        return new JcaX509CertificateConverter()
                .getCertificate(
                        builder.build(new JcaContentSignerBuilder("SHA1withRSA").build(RsaKey.PAIR.getPrivate())));
    }

    static String base64(String commonName) throws Exception {
        return Base64.getEncoder().encodeToString(of(commonName).getEncoded());
    }
}
