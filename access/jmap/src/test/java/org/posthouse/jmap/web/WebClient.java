package org.posthouse.jmap.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.posthouse.testkit.Wait;

/// A client of the shared [WebFixture]. JSON is written with `'` for `"`.
///
/// @param headers of each request: names and values in turn
record WebClient(HttpClient http, String user, List<String> headers) {
    static final WebFixture WEB = WebFixture.shared();
    static final String USING =
            "'using':['urn:ietf:params:jmap:core','urn:ietf:params:jmap:mail','urn:ietf:params:jmap:submission']";
    static final String ECHO = "{" + USING + ",'methodCalls':[['Core/echo',{'a':'ü'},'0']]}";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HERE = from(InetAddress.getLoopbackAddress());
    private static final HttpClient DOOMED = from(WebFixture.DOOMED_CLIENT);

    private static HttpClient from(InetAddress address) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .localAddress(address)
                .build();
    }

    /// Of a new user.
    static WebClient create() {
        return new WebClient(HERE, WEB.user(), List.of()).password(FixtureCluster.PASSWORD);
    }

    WebClient password(String password) {
        return only(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    WebClient only(String... these) {
        return new WebClient(http, user, List.of(these));
    }

    WebClient with(String... more) {
        return new WebClient(
                http, user, Stream.concat(headers.stream(), Stream.of(more)).toList());
    }

    /// One at whose next request the owner is lost.
    WebClient doomed(WebFixture.Loss loss, long afterBytes) {
        WEB.doom(loss, afterBytes);
        return new WebClient(DOOMED, user, headers);
    }

    HttpResponse<byte[]> get(String target) {
        return send(request(target), HttpResponse.BodyHandlers.ofByteArray());
    }

    HttpResponse<InputStream> open(String target) {
        return send(request(target), HttpResponse.BodyHandlers.ofInputStream());
    }

    HttpResponse<byte[]> post(String target, String type, HttpRequest.BodyPublisher body) {
        return send(request(target).header("Content-Type", type).POST(body), HttpResponse.BodyHandlers.ofByteArray());
    }

    HttpResponse<String> dav(String method, String target, String body) {
        return send(
                request(target).method(method, HttpRequest.BodyPublishers.ofString(body)),
                HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<byte[]> api(String request) {
        return post("/jmap/api", "application/json", HttpRequest.BodyPublishers.ofString(request.replace('\'', '"')));
    }

    /// The arguments of the answer to one call in the user's own account.
    JsonNode call(String method, String arguments) {
        return json(api("{%s,'methodCalls':[['%s',{'accountId':'%s',%s},'0']]}"
                        .formatted(USING, method, account(), arguments)))
                .at("/methodResponses/0/1");
    }

    String account() {
        return json(new WebClient(HERE, user, headers).get("/jmap/session"))
                .at("/primaryAccounts/urn:ietf:params:jmap:mail")
                .asText();
    }

    /// @return the blob's id
    String upload(byte[] bytes) {
        var answer = post("/jmap/upload/" + account(), "a/b", HttpRequest.BodyPublishers.ofByteArray(bytes));
        assertThat(answer.statusCode()).as(new String(answer.body(), UTF_8)).isEqualTo(201);
        return json(answer).path("blobId").asText();
    }

    static JsonNode json(HttpResponse<byte[]> response) {
        return json(new String(response.body(), UTF_8));
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpRequest.Builder request(String target) {
        HttpRequest.Builder request = HttpRequest.newBuilder(WEB.uri(target)).timeout(Wait.PATIENCE);
        return headers.isEmpty() ? request : request.headers(headers.toArray(String[]::new));
    }

    private <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        return http.sendAsync(request.build(), body).join();
    }
}
