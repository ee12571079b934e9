package org.posthouse.operations.flow;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.dns.DnsClient;
import org.posthouse.dns.MailDns;
import org.posthouse.operations.Arg;
import org.posthouse.services.machine.Installation;
import org.posthouse.transport.node.NameServers;

/// `--name-server`, for commands that look at what DNS has of the cluster.
public record NameServerOption(
        @Arg(
                value = "--name-server ADDRESS[:PORT]",
                help = "The name server to query, or 'system'. With split-horizon DNS, use an external one"
                        + " (default: the cluster's name-servers).")
        Optional<String> given) {
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /// One that remembers nothing yet.
    ///
    /// @throws IOException if there is nobody to ask
    public MailDns client(Installation installation, ClusterImage image) throws IOException {
        List<InetSocketAddress> servers = given.isPresent()
                ? DnsClient.servers(MailSettings.NAME_SERVERS.parse(given.get()))
                : NameServers.of(image, installation.trial());
        if (servers.isEmpty()) {
            throw new IOException("this cluster asks no name server: name one with --name-server ADDRESS, or 'system'");
        }
        return new DnsClient(() -> servers, PATIENCE);
    }
}
