package org.posthouse.webmail;

import org.posthouse.jmap.web.MailRoutes;
import org.posthouse.jmap.web.FixtureCluster;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.posthouse.dns.DnsClient;
import org.posthouse.testkit.Wait;

/// The [HtmlRoutes] of a [WebFixture]. They have no name server, and fetch images only from tests' own servers.
final class FixtureImages {
    static final Set<InetSocketAddress> SERVERS = ConcurrentHashMap.newKeySet();
    static final List<Certificate> AUTHORITIES = new CopyOnWriteArrayList<>();

    private FixtureImages() {}

    static List<MailRoutes> routes(FixtureCluster cluster) {
        var fetcher =
                new ImageFetcher(new DnsClient(List::of, Wait.PATIENCE), SERVERS::contains, AUTHORITIES, Wait.PATIENCE);
        return List.of(new HtmlRoutes(cluster.access::signingKey, fetcher));
    }
}
