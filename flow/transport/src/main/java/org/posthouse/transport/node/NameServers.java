package org.posthouse.transport.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.dns.DnsClient;

/// The name servers that a cluster's processes and commands ask: its property `name-servers`.
public final class NameServers {
    private NameServers() {}

    /// Returns the property's value, or this cluster's default.
    ///
    /// @param trial the file that says where the mail of a sample cluster goes ([OutgoingWay])
    public static String setting(ClusterImage image, Optional<Path> trial) throws IOException {
        String set = image.settings().get(MailSettings.NAME_SERVERS);
        if (!set.isEmpty()) {
            return set;
        }
        return trial.isEmpty() || OutgoingWay.trial(trial.get()).to().isEmpty() ? "system" : "none";
    }

    /// Returns the name servers; empty if none may be asked.
    public static List<InetSocketAddress> of(ClusterImage image, Optional<Path> trial) throws IOException {
        return DnsClient.servers(setting(image, trial));
    }
}
