package org.posthouse.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.cluster.change.ProviderCommand;
import org.posthouse.cluster.directory.OidcProvider;
import org.posthouse.cluster.directory.Providers;
import org.posthouse.testkit.RsaKey;
import org.posthouse.testkit.Wait;

class JwtVerifierTest {
    private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
    private static final JwtVerifier.Expected EXPECTED =
            new JwtVerifier.Expected("https://id.example.org", "mail", "email");

    @TempDir
    Path folder;

    private static KeyPair rsa;
    private static KeyPair ec;

    @BeforeAll
    static void keys() throws GeneralSecurityException {
        rsa = RsaKey.PAIR;
        KeyPairGenerator curve = KeyPairGenerator.getInstance("EC");
        curve.initialize(new ECGenParameterSpec("secp256r1"));
        ec = curve.generateKeyPair();
    }

    private static KeyPair rsa(int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    private JwtVerifier verifier(String keys) throws IOException {
        Path file = folder.resolve("keys");
        Files.writeString(file, keys);
        return JwtVerifier.load(file, EXPECTED, InstantSource.fixed(NOW));
    }

    private static String pem(KeyPair pair) {
        return "-----BEGIN PUBLIC KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(pair.getPublic().getEncoded())
                + "\n-----END PUBLIC KEY-----\n";
    }

    private String jwks() {
        RSAPublicKey first = (RSAPublicKey) rsa.getPublic();
        ECPublicKey second = (ECPublicKey) ec.getPublic();
        return """
                {"keys": [
                  {"kty": "oct", "k": "AAAA"},
                  {"kty": "RSA", "kid": "one", "use": "sig", "n": "%s", "e": "%s"},
                  {"kty": "EC", "crv": "P-256", "kid": "two", "x": "%s", "y": "%s"}]}
                """.formatted(
                        base64(unsigned(first.getModulus().toByteArray())),
                        base64(unsigned(first.getPublicExponent().toByteArray())),
                        base64(unsigned(second.getW().getAffineX().toByteArray())),
                        base64(unsigned(second.getW().getAffineY().toByteArray())));
    }

    private static byte[] unsigned(byte[] number) {
        return number[0] == 0 ? Arrays.copyOfRange(number, 1, number.length) : number;
    }

    private static String base64(byte[] octets) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(octets);
    }

    private static String claims(String others) {
        return "{\"iss\":\"https://id.example.org\",\"email\":\"u@example.org\"" + others + "}";
    }

    private static String valid() {
        return claims(",\"aud\":[\"other\",\"mail\"],\"exp\":" + (NOW.getEpochSecond() + 60));
    }

    private static String unsigned(String header, String claims) {
        return base64(header.getBytes(StandardCharsets.UTF_8)) + "." + base64(claims.getBytes(StandardCharsets.UTF_8));
    }

    private static String signed(String header, String claims, KeyPair pair, String algorithm)
            throws GeneralSecurityException {
        String text = unsigned(header, claims);
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(pair.getPrivate());
        signature.update(text.getBytes(StandardCharsets.US_ASCII));
        return text + "." + base64(signature.sign());
    }

    private String byRsa(String claims) throws GeneralSecurityException {
        return signed("{\"alg\":\"RS256\",\"kid\":\"one\"}", claims, rsa, "SHA256withRSA");
    }

    @Test
    void tokensOfBothAlgorithmsAreTaken() throws Exception {
        String byEc = signed("{\"alg\":\"ES256\",\"kid\":\"two\"}", valid(), ec, "SHA256withECDSAinP1363Format");
        JwtVerifier set = verifier(jwks());
        assertThat(set.user(byRsa(valid()))).contains("u@example.org");
        assertThat(set.user(byEc)).contains("u@example.org");
        JwtVerifier plain = verifier(pem(rsa) + pem(ec));
        assertThat(plain.user(byRsa(valid()))).contains("u@example.org");
        assertThat(plain.user(byEc)).contains("u@example.org");
    }

    @Test
    void nobodyElseSigns() throws Exception {
        JwtVerifier verifier = verifier(jwks());
        String good = byRsa(valid());
        int lastDot = good.lastIndexOf('.');
        assertThat(verifier.user(unsigned("{\"alg\":\"none\"}", valid()) + ".")).isEmpty();
        assertThat(verifier.user(good.substring(0, lastDot + 1))).isEmpty();
        assertThat(verifier.user(
                        unsigned("{\"alg\":\"RS256\"}", valid().replace("u@", "v@")) + good.substring(lastDot)))
                .isEmpty();
        assertThat(verifier.user(signed("{\"alg\":\"RS256\"}", valid(), rsa(2048), "SHA256withRSA")))
                .isEmpty();
        assertThat(verifier.user(signed("{\"alg\":\"RS256\",\"crit\":[\"b64\"]}", valid(), rsa, "SHA256withRSA")))
                .isEmpty();
        // The public key taken for a secret.
        String text = unsigned("{\"alg\":\"HS256\"}", valid());
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(rsa.getPublic().getEncoded(), "HmacSHA256"));
        assertThat(verifier.user(text + "." + base64(mac.doFinal(text.getBytes(StandardCharsets.US_ASCII)))))
                .isEmpty();
        for (String nonsense : new String[] {"", "a", "a.b.c", "...", "{}.{}.{}", "x".repeat(100_000)}) {
            assertThat(verifier.user(nonsense)).isEmpty();
        }
    }

    @Test
    void onlyForThisServiceAndInItsTime() throws Exception {
        JwtVerifier verifier = verifier(jwks());
        long now = NOW.getEpochSecond();
        String forUs = ",\"aud\":\"mail\",\"exp\":";
        assertThat(verifier.user(byRsa(claims(forUs + (now + 1))))).isPresent();
        assertThat(verifier.user(byRsa(claims(forUs + (now - 3600))))).isEmpty();
        assertThat(verifier.user(byRsa(claims(forUs + (now + 60) + ",\"email_verified\":false"))))
                .isEmpty();
        assertThat(verifier.user(byRsa(claims(forUs + (now + 60) + ",\"email_verified\":true"))))
                .isPresent();
        assertThat(verifier.user(byRsa(claims(",\"aud\":\"mail\"")))).isEmpty();
        assertThat(verifier.user(byRsa(claims(",\"aud\":\"web\",\"exp\":" + (now + 60)))))
                .isEmpty();
        assertThat(verifier.user(byRsa(claims(",\"exp\":" + (now + 60))))).isEmpty();
        assertThat(verifier.user(byRsa(claims(forUs + (now + 60) + ",\"nbf\":" + (now + 3600)))))
                .isEmpty();
        assertThat(verifier.user(byRsa(valid().replace("https://id", "https://evil"))))
                .isEmpty();
        assertThat(verifier.user(byRsa(valid().replace("\"email\"", "\"mail\""))))
                .isEmpty();
    }

    @Test
    void keysThatAreNoneAreRefused() throws Exception {
        assertThatThrownBy(() -> verifier(pem(rsa(1024)))).hasMessageContaining("2048");
        assertThatThrownBy(() -> verifier("{\"keys\":[]}")).hasMessageContaining("no RSA key");
        assertThatThrownBy(() -> verifier("nonsense")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> verifier("{\"keys\":[{\"kty\":\"RSA\",\"n\":\"!!\",\"e\":\"AQAB\"}]}"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("keys");
    }

    @Test
    void anAddressIsVerifiedOnlyWhereThatIsTrue() throws Exception {
        JwtVerifier verifier = verifier(jwks());
        String good = ",\"aud\":\"mail\",\"exp\":" + (NOW.getEpochSecond() + 60) + ",\"email_verified\":";
        for (String not : List.of("\"false\"", "\"False\"", "0", "null", "\"\"", "[true]")) {
            assertThat(verifier.user(byRsa(claims(good + not)))).as(not).isEmpty();
        }
        assertThat(verifier.user(byRsa(claims(good + "\"true\"")))).isPresent();
    }

    @Test
    void aKeyFileCountsAsSoonAsItIsWhole() throws Exception {
        Path file = Files.writeString(folder.resolve("keys"), pem(ec));
        TokenVerifier tokens = new KeyFileTokens(file, EXPECTED, InstantSource.fixed(NOW));
        assertThat(tokens.user(byRsa(valid()))).isEmpty();
        Files.writeString(file, jwks());
        assertThat(tokens.user(byRsa(valid()))).isPresent();
        Files.writeString(file, "{");
        assertThat(tokens.user(byRsa(valid()))).isPresent();
    }

    @Test
    void aProvidersKeysAreFetchedWhenTheyChangeAndOutlastItsLoss() throws Exception {
        var certificate = ServerCertificate.of(folder, "127.0.0.1");
        Map<String, String> pages = new ConcurrentHashMap<>();
        HttpsServer web = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        web.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
        web.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write(pages.get(exchange.getRequestURI().getPath()).getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        web.start();
        try (AutoCloseable _ = () -> web.stop(0)) {
            String issuer = "https://127.0.0.1:" + web.getAddress().getPort();
            String token = byRsa(valid().replace(EXPECTED.issuer(), issuer));
            String configuration = "{\"issuer\":\"%s\",\"jwks_uri\":\"" + issuer + "/keys\"}";
            var provider = new OidcProvider(
                    issuer, "mail", "email", OidcProvider.DISCOVERY, certificate.authorities(), List.of());
            pages.put("/.well-known/openid-configuration", configuration.formatted("another"));
            assertThatThrownBy(() -> OidcKeys.fetch(provider, Wait.PATIENCE)).hasMessageContaining("its issuer is");
            pages.put("/.well-known/openid-configuration", configuration.formatted(issuer));
            FakeCluster cluster = new FakeCluster();
            cluster.run(new ProviderCommand.SetOidc(Optional.of(provider)));
            var node = new OidcTokens(cluster.context(), TokenVerifier.NONE, cluster, Wait.PATIENCE);

            pages.put("/keys", pem(ec));
            assertThat(node.user(token)).isEmpty();
            pages.put("/keys", jwks());
            assertThat(node.user(token)).as("not fetched for each token").isEmpty();
            cluster.now = NOW.plusSeconds(30);
            assertThat(node.user(token)).isPresent();

            pages.put("/keys", "<html>");
            node.refresh();
            assertThat(cluster.providers().problem(Providers.Kind.OIDC_AWAY)).isPresent();
            assertThat(new OidcTokens(cluster.context(), TokenVerifier.NONE, cluster, Wait.PATIENCE).user(token))
                    .isPresent();

            pages.put("/keys", pem(ec));
            node.refresh();
            assertThat(node.user(token)).as("withdrawn").isEmpty();
            assertThat(cluster.providers().problems()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # issuer                         | claims                                 | by default | if lenient
            login.microsoftonline.com/t/v2.0 | "xms_edov":false                       | false      | false
            login.microsoftonline.com/t/v2.0 | "xms_edov":"0","email_verified":true   | false      | false
            login.microsoftonline.com/t/v2.0 | "acct":1                               | false      | false
            sts.windows.net/t/               | "idp":"https://sts.windows.net/other/" | false      | false
            accounts.google.com              | "email_verified":true                  | false      | false
            accounts.google.com              | "hd":"foreign.example"                 | false      | false
            authentik.example                | "email_verified":false                 | false      | true
            login.microsoftonline.com/t/v2.0 | "acct":1,"xms_edov":true               | true       | true
            login.microsoftonline.com/t/v2.0 | "acct":0                               | true       | true
            sts.windows.net/t/               | "idp":"https://sts.windows.net/t/"     | true       | true
            accounts.google.com              | "hd":"Example.org"                     | true       | true
            accounts.google.com              | "hd":"xn--bcher-kva.example"           | true       | true
            okta.example                     | "idp":"0oa1"                           | true       | true
            """)
    void theIssuerMustVouchForTheAddress(String issuer, String more, boolean byDefault, boolean ifLenient)
            throws Exception {
        String token = byRsa(valid().replace("id.example.org", issuer).replace("}", ",\"tid\":\"t\"," + more + "}"));
        FakeCluster cluster = new FakeCluster();
        var node = new OidcTokens(cluster.context(), TokenVerifier.NONE, cluster, Wait.PATIENCE);
        var keys = JwtVerifier.keys(jwks(), "test");
        for (boolean lenient : List.of(false, true)) {
            var provider =
                    new OidcProvider("https://" + issuer, "mail", "email", OidcProvider.FILE, List.of(), keys, lenient);
            cluster.run(new ProviderCommand.SetOidc(Optional.of(provider)));
            assertThat(node.user(token).isPresent()).isEqualTo(lenient ? ifLenient : byDefault);
        }
    }

    @Test
    void valuesOfTheWrongTypeAreRefused() throws Exception {
        JwtVerifier verifier = verifier(jwks());
        for (String more : List.of("\"kid\":[]", "\"cty\":1", "\"b64\":7", "\"alg\":\"RS256\"")) {
            assertThat(verifier.user(unsigned("{\"alg\":\"RS256\"," + more + "}", valid()) + ".AAAA"))
                    .isEmpty();
        }
        assertThat(verifier.user(unsigned("{\"alg\":\"ES256\"}", valid()) + ".A"))
                .isEmpty();
        for (String claims : List.of("[]", "null", claims(",\"aud\":1,\"exp\":\"x\""))) {
            assertThat(verifier.user(byRsa(claims))).isEmpty();
        }
        for (String keys : List.of("", "null", "[]", "{}", "{\"keys\":1}", "{\"keys\":[1,null]}")) {
            assertThatThrownBy(() -> verifier(keys)).as(keys).isInstanceOf(IOException.class);
        }
    }
}
