package org.posthouse.app;

import java.io.IOException;
import java.time.Duration;
import org.posthouse.agent.AgentNode;
import org.posthouse.backup.RestoreGate;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.delivery.AddressBook;
import org.posthouse.delivery.NodeAddressBook;
import org.posthouse.directory.Directory;
import org.posthouse.directory.LoginGuard;
import org.posthouse.directory.NodeProviders;
import org.posthouse.directory.PasswordVerifier;
import org.posthouse.directory.Redirects;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.login.AccessFile;
import org.posthouse.migration.OldServers;
import org.posthouse.migration.RemoteLogins;
import org.posthouse.transport.Probe;
import org.posthouse.transport.node.NodeEgress;

/// The directory as a node asks it: the image, with the identity providers and old servers behind it.
///
/// @param guard checks every password for mail on this node
record NodeDirectory(Directory directory, LoginGuard guard, RemoteLogins remote) {
    private static final Duration NEWEST_IMAGE_WITHIN = Duration.ofSeconds(5);

    static NodeDirectory of(
            AgentNode node,
            AccessFile access,
            PasswordVerifier hashes,
            NodeProviders providers,
            RemoteLogins remote,
            Secrets secrets,
            NodeEgress egress) {
        OldServers old = new OldServers(
                address -> Probe.unknown(egress, egress.way().get(), node.name(), address),
                OldServers.PATIENCE,
                node.clock(),
                node.background());
        Directory directory = new Directory(
                () -> RestoreGate.directory(node.image()),
                () -> newest(node),
                hashes,
                () -> node.image().id(),
                providers.tokens(),
                remote.or(providers.passwords()),
                new Redirects(node::image, () -> newest(node), secrets::srsKey, node.clock(), old::lack));
        LoginGuard guard = new LoginGuard(
                directory.withAppPasswords(() -> node.image().registry()),
                access.logins(),
                System::nanoTime,
                success -> node.agent().ifPresent(agent -> agent.tell(success)));
        return new NodeDirectory(directory, guard, remote);
    }

    private static DirectoryImage newest(LocalNode node) throws IOException {
        return RestoreGate.require(node.newestImage(NEWEST_IMAGE_WITHIN)).directory();
    }

    AddressBook addresses() {
        return new NodeAddressBook(directory, guard);
    }
}
