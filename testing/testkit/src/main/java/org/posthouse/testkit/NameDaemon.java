package org.posthouse.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A real name server on loopback that contacts nobody. Needs root.
public final class NameDaemon implements AutoCloseable {
    private final Host host = Host.loopback(Path.of("/tmp"));
    private final InetSocketAddress address;

    private NameDaemon(String program, String settings, String zone) throws IOException {
        this(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), FreePorts.one()), program, settings, zone);
    }

    private NameDaemon(InetSocketAddress address, String program, String settings, String zone) throws IOException {
        this.address = address;
        int port = address.getPort();
        try {
            host.write("zone", zone);
            host.write("conf", """
        server:
          interface: %s@%d
          username: ""
          chroot: ""
          pidfile: ""
        %s
        remote-control:
          control-enable: no
        """.formatted(
                            address.getHostString(),
                            port,
                            settings.replace("FOLDER", host.folder().toString())));
            host.serve(port, program, "-d", "-c", "conf");
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// NSD, as the authority for `example.` with these lines of a zone file.
    public static NameDaemon nsd(String records) throws IOException {
        return new NameDaemon(
                "/usr/sbin/nsd",
                """
          zonesdir: FOLDER
          zonelistfile: FOLDER/zone.list
          xfrdfile: FOLDER/xfrd.state
          xfrdir: FOLDER
        zone:
          name: example
          zonefile: zone
        """,
                "$ORIGIN example.\n$TTL 300\n@ SOA ns hostmaster 1 3600 600 86400 300\n@ NS ns\n" + records);
    }

    /// Unbound, with an access list that leaves its clients out.
    public static NameDaemon refusingUnbound() throws IOException {
        return new NameDaemon("/usr/sbin/unbound", """
          directory: FOLDER
          use-syslog: no
          local-zone: "." static
          access-control: 127.0.0.0/8 refuse
        """, "");
    }

    /// Unbound, as a resolver that knows only these records. It takes port 53 of a random loopback address, since
    /// `resolv.conf` cannot name a port.
    public static NameDaemon resolver(String... records) throws IOException {
        InetAddress address =
                InetAddress.ofLiteral("127.53.0." + ThreadLocalRandom.current().nextInt(1, 255));
        String data = Stream.of(records)
                .map(record -> "local-data: '" + record + "'\n")
                .collect(Collectors.joining());
        return new NameDaemon(new InetSocketAddress(address, 53), "/usr/sbin/unbound", """
                directory: FOLDER
                use-syslog: no
                local-zone: "." static
                local-data: ". SOA ns. hostmaster.ns. 1 3600 600 86400 300"
                """ + data, "");
    }

    public InetSocketAddress address() {
        return address;
    }

    @Override
    public void close() throws IOException {
        host.close();
    }
}
