package org.posthouse.certificates;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import org.posthouse.cluster.Acme;
import org.posthouse.wire.tls.TlsProfile;
import org.shredzone.acme4j.util.KeyPairUtils;

/// Keys as the image has them. RSA, since there are still mail servers that know nothing else.
public interface CertificateKeys {
    /// Encrypts a secret for the image.
    String seal(String secret) throws IOException;

    /// Decrypts one.
    String open(String sealed) throws IOException;

    /// Makes a key.
    default Acme.Key create() throws IOException {
        KeyPair pair = KeyPairUtils.createKeyPair(TlsProfile.RSA_BITS);
        Base64.Encoder base64 = Base64.getEncoder();
        return new Acme.Key(
                base64.encodeToString(pair.getPublic().getEncoded()),
                seal(base64.encodeToString(pair.getPrivate().getEncoded())));
    }

    /// Decrypts a key.
    default KeyPair pair(Acme.Key key) throws IOException {
        Base64.Decoder base64 = Base64.getDecoder();
        try {
            KeyFactory rsa = KeyFactory.getInstance("RSA");
            return new KeyPair(
                    rsa.generatePublic(new X509EncodedKeySpec(base64.decode(key.publicKey()))),
                    rsa.generatePrivate(new PKCS8EncodedKeySpec(base64.decode(open(key.privateKey())))));
        } catch (GeneralSecurityException e) {
            throw new IOException("a key cannot be read", e);
        }
    }
}
