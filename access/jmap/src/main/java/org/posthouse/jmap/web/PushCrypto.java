package org.posthouse.jmap.web;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.posthouse.jmap.push.PushSubscription;

/// The cryptography of Web Push: encryption (RFC 8291) and VAPID tokens (RFC 8292), both on the curve P-256.
final class PushCrypto {
    private static final ECParameterSpec CURVE = curve();
    private static final int COORDINATE_BYTES = 32;
    private static final int POINT_BYTES = 1 + 2 * COORDINATE_BYTES;
    private static final int SECRET_BYTES = 16;
    private static final int RECORD_BYTES = 4096;
    private static final SecureRandom RANDOM = new SecureRandom();

    private PushCrypto() {}

    private static ECParameterSpec curve() {
        try {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec("secp256r1"));
            return parameters.getParameterSpec(ECParameterSpec.class);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("P-256 is not available", e);
        }
    }

    static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(CURVE, RANDOM);
        return generator.generateKeyPair();
    }

    static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /// Decodes base64url. Some clients write plain base64.
    static byte[] bytes(String text) {
        return Base64.getUrlDecoder().decode(text.replace('+', '-').replace('/', '_'));
    }

    /// The uncompressed point, with which a key's X.509 form ends.
    static byte[] point(KeyPair keys) {
        byte[] encoded = keys.getPublic().getEncoded();
        return Arrays.copyOfRange(encoded, encoded.length - POINT_BYTES, encoded.length);
    }

    static ECPublicKey publicKey(byte[] point) throws GeneralSecurityException {
        if (point.length != POINT_BYTES || point[0] != 4) {
            throw new GeneralSecurityException("p256dh is an uncompressed point of " + POINT_BYTES + " bytes");
        }
        var at = new ECPoint(
                new BigInteger(1, point, 1, COORDINATE_BYTES),
                new BigInteger(1, point, 1 + COORDINATE_BYTES, COORDINATE_BYTES));
        return (ECPublicKey) KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(at, CURVE));
    }

    static byte[] encrypt(byte[] message, PushSubscription.Keys client) throws GeneralSecurityException {
        byte[] salt = new byte[SECRET_BYTES];
        RANDOM.nextBytes(salt);
        return encrypt(message, client, newKeys(), salt);
    }

    /// Encrypts a message as one record of `aes128gcm` (RFC 8188). The key agreement refuses a point that is not on the
    /// curve.
    static byte[] encrypt(byte[] message, PushSubscription.Keys client, KeyPair own, byte[] salt)
            throws GeneralSecurityException {
        byte[] clientPoint = bytes(client.p256dh());
        byte[] auth = bytes(client.auth());
        if (auth.length != SECRET_BYTES) {
            throw new GeneralSecurityException("auth has " + SECRET_BYTES + " bytes");
        }
        KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
        agreement.init(own.getPrivate());
        agreement.doPhase(publicKey(clientPoint), true);
        byte[] label = "WebPush: info\0".getBytes(US_ASCII);
        byte[] info = ByteBuffer.allocate(label.length + 2 * POINT_BYTES)
                .put(label)
                .put(clientPoint)
                .put(point(own))
                .array();
        byte[] secret = derive(auth, agreement.generateSecret(), info, 32);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                Cipher.ENCRYPT_MODE,
                new SecretKeySpec(derive(salt, secret, "Content-Encoding: aes128gcm\0".getBytes(US_ASCII), 16), "AES"),
                new GCMParameterSpec(128, derive(salt, secret, "Content-Encoding: nonce\0".getBytes(US_ASCII), 12)));
        byte[] record = Arrays.copyOf(message, message.length + 1);
        record[message.length] = 2; // marks the last record
        byte[] sealed = cipher.doFinal(record);
        return ByteBuffer.allocate(salt.length + 5 + POINT_BYTES + sealed.length)
                .put(salt)
                .putInt(Math.max(RECORD_BYTES, sealed.length + 1))
                .put((byte) POINT_BYTES)
                .put(point(own))
                .put(sealed)
                .array();
    }

    private static byte[] derive(byte[] salt, byte[] secret, byte[] info, int bytes) throws GeneralSecurityException {
        return KDF.getInstance("HKDF-SHA256")
                .deriveData(HKDFParameterSpec.ofExtract()
                        .addSalt(salt)
                        .addIKM(secret)
                        .thenExpand(info, bytes));
    }

    /// Returns a JWT, signed with ES256.
    ///
    /// @param privateKey in PKCS #8
    static String token(byte[] privateKey, JsonNode claims) throws GeneralSecurityException {
        String signed = text("{\"typ\":\"JWT\",\"alg\":\"ES256\"}".getBytes(US_ASCII)) + "."
                + text(claims.toString().getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
        signature.initSign(KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(privateKey)));
        signature.update(signed.getBytes(US_ASCII));
        return signed + "." + text(signature.sign());
    }
}
