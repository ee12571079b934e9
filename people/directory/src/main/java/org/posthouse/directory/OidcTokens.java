package org.posthouse.directory;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.posthouse.cluster.change.ProviderCommand;
import org.posthouse.cluster.directory.OidcProvider;
import org.posthouse.cluster.directory.Providers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies tokens by the cluster's OpenID provider. Its keys are in the image, so a node that starts while the
/// provider is away has them too.
public final class OidcTokens implements TokenVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(OidcTokens.class);

    /// Between two fetches for tokens with unknown keys, which anybody can send.
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private final ProviderContext cluster;
    private final TokenVerifier otherwise;
    private final InstantSource clock;
    private final Duration timeout;
    private Instant fetched = Instant.EPOCH;

    /// @param otherwise while the cluster has no provider
    /// @param timeout for each answer of the provider
    OidcTokens(ProviderContext cluster, TokenVerifier otherwise, InstantSource clock, Duration timeout) {
        this.cluster = cluster;
        this.otherwise = otherwise;
        this.clock = clock;
        this.timeout = timeout;
    }

    @Override
    public Optional<String> user(String token) {
        if (verifier().filter(known -> known.lacksKeyOf(token)).isPresent()) {
            refreshForToken();
        }
        return verifier().<TokenVerifier>map(known -> known).orElse(otherwise).user(token);
    }

    private Optional<JwtVerifier> verifier() {
        return cluster.providers()
                .oidc()
                .map(provider -> new JwtVerifier(
                        provider.keys(),
                        new JwtVerifier.Expected(
                                provider.issuer(),
                                provider.audience(),
                                AddressClaim.of(provider, cluster.node().image(), cluster.scope())),
                        clock));
    }

    private synchronized void refreshForToken() {
        if (Duration.between(fetched, clock.instant()).abs().compareTo(PAUSE) >= 0) {
            try {
                refresh();
            } catch (IOException e) {
                LOG.info("Cannot refresh the OpenID provider's keys, keeping the current ones: {}", e.getMessage());
            }
            fetched = clock.instant();
        }
    }

    /// Loads the keys anew for all nodes; if that fails, the old ones stay and `status` says so.
    ///
    /// @throws IOException if the cluster cannot be told
    public void refresh() throws IOException {
        Providers providers = cluster.providers();
        Optional<OidcProvider> provider =
                providers.oidc().filter(one -> !one.keysFrom().equals(OidcProvider.FILE));
        if (provider.isEmpty()) {
            return;
        }
        List<OidcProvider.Key> keys;
        try {
            keys = OidcKeys.fetch(provider.get(), timeout);
        } catch (IOException e) {
            cluster.note(providers.revision(), Providers.Kind.OIDC_AWAY, e.getMessage());
            return;
        }
        if (!Set.copyOf(keys).equals(Set.copyOf(provider.get().keys()))) {
            cluster.submit(new ProviderCommand.NoteOidcKeys(providers.revision(), keys));
        }
        cluster.note(providers.revision(), Providers.Kind.OIDC_AWAY, "");
    }
}
