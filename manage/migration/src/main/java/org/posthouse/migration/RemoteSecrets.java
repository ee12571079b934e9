package org.posthouse.migration;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Registry;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.directory.OAuthClient;
import org.posthouse.directory.OAuthCredentials;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.secrets.RotatingSecret;
import org.posthouse.link.call.Codec;

/// The stored credentials for old servers. Keeps each server's OAuth client, which caches its tokens.
final class RemoteSecrets {
    private final LocalNode node;
    private final Codec.Conversion<String, String> sealer;
    private final Codec.Conversion<String, String> opener;
    private final InstantSource clock;
    private final Map<String, OAuthClient> clients = new ConcurrentHashMap<>(); // by sealed credentials

    RemoteSecrets(
            LocalNode node,
            Codec.Conversion<String, String> sealer,
            Codec.Conversion<String, String> opener,
            InstantSource clock) {
        this.node = node;
        this.sealer = sealer;
        this.opener = opener;
        this.clock = clock;
    }

    /// Encrypts a password for the registry.
    String seal(String password) throws IOException {
        return sealer.apply(password);
    }

    /// Those that open every account, or else the user's own.
    Optional<RemoteCredentials> credentials(User user, ImportAccount account) throws IOException {
        ClusterImage image = node.image();
        String sealed = ImportAccount.servers(account.server()).secret(image, account.server());
        if (sealed.isEmpty()) {
            return own(user, account);
        }
        RemoteServer server = ImportAccount.server(image, account.server());
        // The host may have lent its credentials after the login was chosen.
        LentCredentials.checkLogin(image, server, user, account.login(), account.byTenant());
        return Optional.of(open(server, account.login(), sealed));
    }

    /// @param sealed the server's secret
    RemoteCredentials open(RemoteServer server, String login, String sealed) throws IOException {
        return server.oauth()
                ? new RemoteCredentials("", login, "", Optional.of(client(node.image(), sealed)))
                : server.asMaster(login, opener.apply(sealed));
    }

    /// @param sealed a user's own password, or `""`
    Optional<RemoteCredentials> open(String login, String sealed) throws IOException {
        return sealed.isEmpty()
                ? Optional.empty()
                : Optional.of(new RemoteCredentials("", login, opener.apply(sealed)));
    }

    Optional<RemoteCredentials> own(User user, ImportAccount account) throws IOException {
        ClusterImage image = node.image();
        String sealed = ImportAccount.of(image, user)
                .filter(stored -> stored.server().equals(account.server()))
                .map(_ -> ImportAccount.TABLE.secret(image, user.storedAs()))
                .orElse("");
        return open(account.login(), sealed);
    }

    private OAuthClient client(ClusterImage image, String sealed) throws IOException {
        Stream<String> stored = Stream.of(ImportAccount.SERVERS, ImportAccount.TENANT_SERVERS)
                .flatMap(table -> image.registry().table(table.name()).values().stream())
                .map(Registry.Entry::secret);
        clients.keySet().retainAll(Stream.concat(stored, Stream.of(sealed)).toList()); // a preview's are not stored
        OAuthCredentials credentials = OAuthCredentials.parse(opener.apply(sealed));
        return clients.computeIfAbsent(
                sealed, _ -> new OAuthClient(credentials, new RotatingSecret(node, sealed, sealer, opener), clock));
    }
}
