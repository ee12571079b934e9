package org.posthouse.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;

/// A browser and an authenticator with one P-256 credential, whose answers a test can spoil.
public final class SoftPasskey {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HexFormat HEX = HexFormat.of();
    private static final int PRESENT = 0x01;
    private static final int VERIFIED = 0x04;
    private static final int WITH_CREDENTIAL = 0x40;
    /// CBOR: `{"fmt": "none", "attStmt": {}, "authData":` and the start of a short byte string.
    private static final String ATTESTATION = "a363666d74646e6f6e656761747453746d74a068617574684461746158";

    public String origin;
    public boolean verifiesUser = true;
    public int counter;
    public String handle = "";
    public KeyPair keys;
    private final byte[] id = new byte[16];

    public SoftPasskey(String origin) {
        this.origin = origin;
        new SecureRandom().nextBytes(id);
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            keys = generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Answers the options of `navigator.credentials.create`.
    public String create(String json) throws IOException {
        JsonNode options = JSON.readTree(json);
        handle = options.at("/user/id").asText();
        var point = ((ECPublicKey) keys.getPublic()).getW();
        String coseKey = "a5010203262001215820%064x225820%064x".formatted(point.getAffineX(), point.getAffineY());
        String data = data(options.at("/rp/id").asText(), WITH_CREDENTIAL)
                + "00".repeat(16)
                + HEX.toHexDigits((short) id.length)
                + HEX.formatHex(id)
                + coseKey;
        byte[] attestation = HEX.parseHex(ATTESTATION + HEX.toHexDigits((byte) (data.length() / 2)) + data);
        return answer(Map.of(
                "clientDataJSON", encode(clientData("create", options)), "attestationObject", encode(attestation)));
    }

    /// Answers the options of `navigator.credentials.get`.
    public String get(String json) throws IOException {
        JsonNode options = JSON.readTree(json);
        byte[] client = clientData("get", options);
        byte[] data = HEX.parseHex(data(options.path("rpId").asText(), 0));
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(keys.getPrivate());
            signature.update(data);
            signature.update(sha256(client));
            return answer(Map.of(
                    "clientDataJSON",
                    encode(client),
                    "authenticatorData",
                    encode(data),
                    "signature",
                    encode(signature.sign()),
                    "userHandle",
                    handle));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private String data(String host, int flags) {
        return HEX.formatHex(sha256(host.getBytes(UTF_8)))
                + HEX.toHexDigits((byte) (flags | PRESENT | (verifiesUser ? VERIFIED : 0)))
                + HEX.toHexDigits(counter);
    }

    private byte[] clientData(String type, JsonNode options) throws IOException {
        return JSON.writeValueAsBytes(JSON.createObjectNode()
                .put("type", "webauthn." + type)
                .put("challenge", options.path("challenge").asText())
                .put("origin", origin));
    }

    private String answer(Map<String, String> response) throws IOException {
        return JSON.writeValueAsString(Map.of(
                "id",
                encode(id),
                "rawId",
                encode(id),
                "type",
                "public-key",
                "response",
                response,
                "clientExtensionResults",
                Map.of()));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
