package org.posthouse.http;

import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.change.UpdateRegistry.Write;
import org.posthouse.cluster.directory.OidcProvider;
import org.posthouse.feature.RegistryTable;

/// Webmail's registration at the cluster's OpenID provider. It counts only for the issuer that it was made for, so
/// that no other is sent its secret.
///
/// @param sealedSecret sealed as [Sealing.Kind#OIDC]; `""` for a public client
public record OpenIdClient(OidcProvider provider, String id, String sealedSecret) {
    private static final RegistryTable<Stored> TABLE = new RegistryTable<>("openid-client", Stored.class);

    record Stored(String issuer, String id) {}

    /// Returns the registration; empty while webmail offers no single sign-on.
    public static Optional<OpenIdClient> of(ClusterImage image) {
        return image.directory().providers().oidc().flatMap(provider -> TABLE.get(image, RegistryTable.NOBODY)
                .filter(stored -> stored.issuer().equals(provider.issuer()))
                .map(stored -> new OpenIdClient(provider, stored.id(), TABLE.secret(image, RegistryTable.NOBODY))));
    }

    /// Returns the command that stores the registration.
    public UpdateRegistry set() {
        Write write = TABLE.put(RegistryTable.NOBODY, new Stored(provider.issuer(), id));
        return UpdateRegistry.of("webmail signs in at the OpenID provider as " + id, write.withSecret(sealedSecret));
    }

    /// Returns the command that removes the registration, if there is one for any issuer.
    public static Optional<UpdateRegistry> remove(ClusterImage image) {
        return TABLE.get(image, RegistryTable.NOBODY)
                .map(_ -> UpdateRegistry.of(
                        "webmail no longer offers single sign-on", TABLE.remove(RegistryTable.NOBODY)));
    }
}
