package org.posthouse.smtp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.ServicePorts;
import org.posthouse.dns.OwnNetwork;
import org.posthouse.wire.Balancers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides who may send anywhere without logging in. Hosts that strangers' mail or connections come through never
/// may, whatever `relay-networks` says: gateways, load balancers, and routers, which may translate addresses.
///
/// @param routeTables the folder of the kernel's `route` and `ipv6_route`
public record RelayAccess(Balancers balancers, Path routeTables) {
    private static final Logger LOG = LoggerFactory.getLogger(RelayAccess.class);

    public static RelayAccess behind(Balancers balancers) {
        return new RelayAccess(balancers, Path.of("/proc/self/net"));
    }

    boolean allows(IncomingPolicy policy, InetAddress client, String helo) throws IOException {
        List<String> matching = policy.get(MailSettings.RELAY_NETWORKS).stream()
                .filter(entry -> OwnNetwork.isIn(List.of(entry.replace("!", "")), client))
                .toList();
        if (matching.isEmpty()
                || matching.stream().anyMatch(entry -> entry.startsWith("!"))
                || helo.equals(ServicePorts.PROBE_HELO)
                || OwnNetwork.isIn(policy.get(MailSettings.TRUSTED_GATEWAYS), client)) {
            return false;
        }
        if (balancers.contain(client) || isRouter(client)) {
            LOG.info("{} is in relay-networks, but may not relay: it is a balancer or router", client.getHostAddress());
            return false;
        }
        return true;
    }

    private boolean isRouter(InetAddress client) throws IOException {
        boolean six = client instanceof Inet6Address;
        String hex = six
                ? HexFormat.of().formatHex(client.getAddress())
                : HexFormat.of()
                        .toHexDigits(ByteBuffer.wrap(client.getAddress())
                                .order(ByteOrder.nativeOrder())
                                .getInt());
        int nextHop = six ? 4 : 2;
        try {
            return Files.readAllLines(routeTables.resolve(six ? "ipv6_route" : "route"), ISO_8859_1).stream()
                    .map(line -> line.split("\\s+"))
                    .anyMatch(columns -> columns.length > nextHop && columns[nextHop].equalsIgnoreCase(hex));
        } catch (NoSuchFileException _) {
            return false;
        }
    }
}
