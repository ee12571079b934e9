package org.posthouse.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/// The name servers of a `resolv.conf`. DHCP and administrators change the file at any time, so it is read again when
/// the last reading is a second old. May be used by many threads.
final class ResolvConf {
    static final Duration AGE_MAX = Duration.ofSeconds(1);

    private static final int PORT = 53;
    private static final int SERVERS_MAX = 3; // MAXNS in resolv.conf(5)
    private static final List<InetSocketAddress> LOCAL =
            List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT));

    private final Path file;
    private final LongSupplier nanos;
    private volatile Reading last;

    private record Reading(List<InetSocketAddress> servers, long at) {}

    ResolvConf(Path file, LongSupplier nanos) {
        this.file = file;
        this.nanos = nanos;
    }

    /// This machine itself if the file names none, as in resolv.conf(5).
    List<InetSocketAddress> servers() {
        Reading known = last;
        long now = nanos.getAsLong();
        if (known == null || now - known.at() >= AGE_MAX.toNanos()) {
            known = new Reading(read(), now);
            last = known;
        }
        return known.servers();
    }

    private List<InetSocketAddress> read() {
        List<String> lines;
        try {
            lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return LOCAL;
        }
        List<InetSocketAddress> servers = new ArrayList<>();
        for (String line : lines) {
            String[] words = line.strip().split("[\\s#;]+", 3);
            if (words.length > 1 && words[0].equals("nameserver") && servers.size() < SERVERS_MAX) {
                try {
                    servers.add(new InetSocketAddress(InetAddress.ofLiteral(words[1]), PORT));
                } catch (IllegalArgumentException _) {
                    // The C library skips such a line too.
                }
            }
        }
        return servers.isEmpty() ? LOCAL : List.copyOf(servers);
    }
}
