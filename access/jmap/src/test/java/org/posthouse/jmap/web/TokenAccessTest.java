package org.posthouse.jmap.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.jmap.web.SharedWeb.WEB;

import java.io.IOException;
import java.net.InetAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.posthouse.directory.AppPassword;
import org.posthouse.directory.RandomSecrets;

/// App passwords as bearer tokens, and what pages of other sites may do.
class TokenAccessTest {
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final String OTHER_SITE = "https://other.example";

    private final WebClient client = WebClient.of(WEB);
    private final FixtureCluster cluster = WEB.cluster;

    private WebClient withAppPassword(String name) {
        String password = RandomSecrets.typable();
        cluster.run(AppPassword.add(cluster.image(), cluster.user(client.user()), name, password, 0));
        return client.only("Authorization", "Bearer " + password);
    }

    @Test
    void aercGetsTheStatusThatItExpectsOfAnUpload() {
        WebClient aerc = withAppPassword("aerc").with("User-Agent", "Go-http-client/1.1");
        var uploaded = aerc.post(
                "/jmap/upload/" + aerc.account(),
                "application/json",
                HttpRequest.BodyPublishers.ofString("Subject: x"));
        assertThat(uploaded.statusCode()).isEqualTo(200);
        assertThat(WebClient.json(uploaded).path("size").asInt()).isEqualTo(10);
    }

    @Test
    void anAppPasswordIsATokenUntilItIsRevoked() {
        WebClient phone = withAppPassword("phone");
        WebClient laptop = withAppPassword("laptop");
        assertThat(WebClient.json(phone.get("/.well-known/jmap/"))
                        .path("username")
                        .asText())
                .isEqualTo(client.user());
        cluster.run(AppPassword.revoke(cluster.image().registry(), cluster.user(client.user()), "phone"));
        assertThat(phone.api(WebClient.ECHO).statusCode()).isEqualTo(401);
        assertThat(laptop.api(WebClient.ECHO).statusCode()).isEqualTo(200);
    }

    @Test
    void guessingTokensIsThrottledAndTheMainPasswordIsNone() {
        try (var http = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .localAddress(InetAddress.ofLiteral("127.0.0.52"))
                .build()) {
            var guesser = new WebClient(client.web(), http, client.user(), List.of());
            List<Integer> answers = Stream.of(
                            FixtureCluster.PASSWORD,
                            RandomSecrets.typable(),
                            RandomSecrets.typable(),
                            RandomSecrets.typable())
                    .map(guess -> guesser.only("Authorization", "Bearer " + guess)
                            .with("Origin", OTHER_SITE)
                            .get("/jmap/session"))
                    .filter(response ->
                            response.headers().firstValue(ALLOW_ORIGIN).isPresent())
                    .map(HttpResponse::statusCode)
                    .toList();
            assertThat(answers).containsExactly(401, 401, 401, 429);
        }
    }

    @Test
    void otherSitesMayUseTokensButNeverCookies() throws IOException, InterruptedException {
        HttpRequest preflight = HttpRequest.newBuilder(WEB.uri("/jmap/api"))
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
                .headers("Origin", OTHER_SITE, "Access-Control-Request-Method", "POST")
                .build();
        var allowed = client.http().send(preflight, HttpResponse.BodyHandlers.discarding());
        assertThat(allowed.statusCode()).isEqualTo(204);
        assertThat(allowed.headers().allValues("Access-Control-Allow-Headers")).containsExactly("Authorization, *");

        var byToken = withAppPassword("page")
                .with("Origin", OTHER_SITE, "Sec-Fetch-Site", "cross-site")
                .api(WebClient.ECHO);
        assertThat(byToken.statusCode()).isEqualTo(200);
        for (HttpResponse<?> response : List.of(allowed, byToken)) {
            assertThat(response.headers().allValues(ALLOW_ORIGIN)).containsExactly("*");
            assertThat(response.headers().firstValue("Access-Control-Allow-Credentials"))
                    .isEmpty();
        }

        for (WebClient remembered : List.of(client, client.only("Cookie", WEB.signIn(client.user())))) {
            var refused = remembered.with("Origin", OTHER_SITE).get("/jmap/session");
            assertThat(refused.statusCode()).isEqualTo(403);
            assertThat(refused.headers().firstValue(ALLOW_ORIGIN)).isEmpty();
        }
    }
}
