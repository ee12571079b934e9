package org.posthouse.fuzz;

import java.math.BigInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1EncodableVector;
import org.bouncycastle.asn1.ASN1Set;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.DLSet;
import org.bouncycastle.asn1.cms.CMSObjectIdentifiers;
import org.bouncycastle.asn1.cms.ContentInfo;
import org.bouncycastle.asn1.cms.EnvelopedData;
import org.bouncycastle.asn1.cms.IssuerAndSerialNumber;
import org.bouncycastle.asn1.cms.KeyTransRecipientInfo;
import org.bouncycastle.asn1.cms.RecipientIdentifier;
import org.bouncycastle.asn1.cms.RecipientInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cms.CMSAlgorithm;
import org.bouncycastle.cms.CMSEnvelopedDataGenerator;
import org.bouncycastle.cms.CMSProcessableByteArray;
import org.bouncycastle.cms.jcajce.JceCMSContentEncryptorBuilder;
import org.bouncycastle.cms.jcajce.JceKeyTransRecipientInfoGenerator;
import org.bouncycastle.pkcs.PKCS12PfxPduBuilder;
import org.bouncycastle.pkcs.PKCS12SafeBagBuilder;
import org.junit.jupiter.api.Test;
import org.posthouse.account.smime.keys.Pkcs12File;
import org.posthouse.testkit.MailCertificates;
import org.posthouse.testkit.RsaKey;
import org.posthouse.testkit.growth.Growth;

/// What repeats in encrypted mail and in files with keys.
class KeyGrowthTest {
    @Test
    void encryptedMail() {
        Growth<byte[]> mail = Growth.of(EncryptedMailTarget::decrypt);
        mail.linear("bytes", 100_000, (n, _) -> encrypted(n, 1, k -> other(name(1, 0), k)));
        mail.linear("recipients", 300, (n, _) -> encrypted(1, n, k -> other(name(1, 0), k)));
        mail.linear(
                "recipients whose serial numbers have one hash code",
                1_000,
                (n, _) -> encrypted(1, n, k -> other(name(1, 0), ((k + 1L) << 32) + (1 << 30) - 31L * k)));
        mail.linear("parts of two issuers' names", 200, (n, _) -> encrypted(1, 2, k -> other(name(n, k * n / 2), 1)));
    }

    /// The user comes after the others.
    private static byte[] encrypted(int bytes, int others, IntFunction<ASN1Encodable> other) throws Exception {
        var generator = new CMSEnvelopedDataGenerator();
        generator.addRecipientInfoGenerator(
                new JceKeyTransRecipientInfoGenerator(EncryptedMailTarget.RSA.certificate()));
        var cipher = new JceCMSContentEncryptorBuilder(CMSAlgorithm.AES256_CBC).build();
        var own = EnvelopedData.getInstance(generator
                .generate(new CMSProcessableByteArray(new byte[bytes]), cipher)
                .toASN1Structure()
                .getContent());
        var recipients = new ASN1EncodableVector();
        IntStream.range(0, others).mapToObj(other).forEach(recipients::add);
        recipients.addAll(own.getRecipientInfos().toArray());
        var all = new EnvelopedData(null, new DLSet(recipients), own.getEncryptedContentInfo(), (ASN1Set) null);
        return new ContentInfo(CMSObjectIdentifiers.envelopedData, all).getEncoded();
    }

    private static ASN1Encodable other(X500Name issuer, long serial) {
        return new RecipientInfo(new KeyTransRecipientInfo(
                new RecipientIdentifier(new IssuerAndSerialNumber(issuer, BigInteger.valueOf(serial))),
                new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption),
                new DEROctetString(new byte[1])));
    }

    /// Names of one length differ only in the order of their parts, which is the costliest to compare.
    private static X500Name name(int parts, int first) {
        return new X500Name(IntStream.range(0, parts)
                .mapToObj(k -> new RDN(BCStyle.CN, new DERUTF8String("n" + (first + k) % parts)))
                .toArray(RDN[]::new));
    }

    /// Its issuers all have one name and key, so each of them continues the chain of every other.
    @Test
    void fileWithKeys() {
        Growth<byte[]> files = Growth.of((byte[] file) -> Pkcs12File.read(file, ""));
        files.linear("issuers", 12, (n, _) -> file(1, n));
        files.linear("certificates and issuers", 6, (n, _) -> file(n, n));
    }

    private static byte[] file(int certificates, int issuers) throws Exception {
        var file = new PKCS12PfxPduBuilder();
        var key = PrivateKeyInfo.getInstance(RsaKey.PAIR.getPrivate().getEncoded());
        file.addData(new PKCS12SafeBagBuilder(key).build());
        for (int k = 0; k < certificates + issuers; k++) {
            MailCertificates.Holder held = k < issuers
                    ? MailCertificates.authority("Test Mail Issuer", 263).issuedBy(MailCertificates.ROOT)
                    : MailCertificates.request("ann@example.org")
                            .keys(RsaKey.PAIR)
                            .issuedBy(MailCertificates.INTERMEDIATE);
            file.addData(new PKCS12SafeBagBuilder(new JcaX509CertificateHolder(held.certificate())).build());
        }
        return file.build(null, null).getEncoded();
    }
}
