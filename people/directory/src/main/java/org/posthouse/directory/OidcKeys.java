package org.posthouse.directory;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.posthouse.cluster.directory.OidcProvider;
import org.posthouse.wire.JsonMappers;
import org.posthouse.wire.LogText;

/// Fetches the keys of an OpenID provider.
public final class OidcKeys {
    private OidcKeys() {}

    /// From its JWK set, which its configuration names unless an operator has.
    ///
    /// @param timeout for each of the two documents
    /// @throws IOException if they cannot be had, or hold no usable key
    public static List<OidcProvider.Key> fetch(OidcProvider provider, Duration timeout) throws IOException {
        HttpClient client = HttpClient.newBuilder()
                .sslContext(ProviderTls.context(provider.authorities()))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        try {
            String url = provider.keysFrom();
            if (url.equals(OidcProvider.DISCOVERY)) {
                JsonNode configuration = JsonMappers.DATA.readTree(get(client, provider.discovery(), timeout));
                String issuer = configuration.path("issuer").asText();
                if (!issuer.equals(provider.issuer())) { // OpenID Connect Discovery section 4.3
                    throw new IOException("the provider says that its issuer is " + LogText.quoted(issuer));
                }
                url = configuration.path("jwks_uri").asText();
            }
            return JwtVerifier.keys(get(client, url, timeout), url);
        } catch (JsonProcessingException e) {
            throw new IOException(provider.discovery() + " is not valid JSON", e);
        } finally {
            client.shutdownNow();
        }
    }

    private static String get(HttpClient client, String url, Duration timeout) throws IOException {
        if (!url.matches("https://[!-~]{1,2000}")) {
            throw new IOException("keys are fetched by https only, not from " + LogText.quoted(url));
        }
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
            HttpResponse<String> response = client.sendAsync(
                            request,
                            HttpResponse.BodyHandlers.limiting(
                                    HttpResponse.BodyHandlers.ofString(), JwtVerifier.KEYS_BYTES_MAX))
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() != 200) {
                throw new IOException(url + ": HTTP status " + response.statusCode());
            }
            return response.body();
        } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
            throw new IOException(url + ": " + LogText.escaped(ProviderTls.reason(e)), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
