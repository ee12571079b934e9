package org.posthouse.fuzz;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.posthouse.account.smime.keys.Decryption;
import org.posthouse.account.smime.keys.SmimeKeys;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.RegistryUpdated;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.testkit.MailCertificates;
import org.posthouse.testkit.MailCertificates.Holder;
import org.posthouse.testkit.RsaKey;

/// Decrypts for a user with an RSA key and an elliptic one. The samples name them by their identifiers, since serial
/// numbers differ from run to run.
final class EncryptedMailTarget {
    private static final String ANN = "ann@example.org";

    static final Holder RSA = certified("rsa", RsaKey.PAIR);
    static final Holder ELLIPTIC = certified("elliptic", ellipticPair());

    private EncryptedMailTarget() {}

    static byte[] decrypt(byte[] enveloped) throws IOException {
        var user = new DirectoryImage.User(ANN, "", "vs1", true, 0, "");
        var directory = new DirectoryImage(new TreeMap<>(), new TreeMap<>(Map.of(ANN, user)), new TreeMap<>());
        var writes = List.of(
                SmimeKeys.put(user, RSA.keys().getPrivate(), RSA.chain(), text -> text),
                SmimeKeys.put(user, ELLIPTIC.keys().getPrivate(), ELLIPTIC.chain(), text -> text));
        ClusterImage image = new RegistryUpdated(writes, "").applyTo(ClusterImage.EMPTY.directory(directory), 1, 0);
        return new Decryption(new SmimeKeys(() -> image, text -> text), ANN).entity(enveloped);
    }

    private static Holder certified(String identifier, KeyPair keys) {
        return MailCertificates.request(ANN)
                .keys(keys)
                .with(Extension.subjectKeyIdentifier, new SubjectKeyIdentifier(identifier.getBytes(US_ASCII)))
                .issuedBy(MailCertificates.INTERMEDIATE);
    }

    private static KeyPair ellipticPair() {
        try {
            SecureRandom repeating = SecureRandom.getInstance("SHA1PRNG");
            repeating.setSeed(1);
            KeyPairGenerator pairs = KeyPairGenerator.getInstance("EC");
            pairs.initialize(256, repeating);
            return pairs.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
