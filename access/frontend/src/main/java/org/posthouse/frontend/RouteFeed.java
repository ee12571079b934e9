package org.posthouse.frontend;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.posthouse.cluster.Certificates;
import org.posthouse.cluster.FrontEnds;
import org.posthouse.cluster.NodeAddresses;
import org.posthouse.cluster.PublicAddresses;
import org.posthouse.cluster.Route;
import org.posthouse.cluster.offers.LoginOffer;
import org.posthouse.cluster.offers.NewsOffer;
import org.posthouse.cluster.offers.Pop3Offer;
import org.posthouse.cluster.offers.SieveOffer;
import org.posthouse.cluster.offers.TlsOffer;
import org.posthouse.formats.LogText;
import org.posthouse.link.Link;
import org.posthouse.link.LinkListener;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.login.LoginFailure;
import org.posthouse.login.LoginSuccess;
import org.posthouse.wire.WireReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Listens to every node's routes: one stream of kind [#KIND] on each link, on which the node writes a line
/// (`virtual-server epoch node`, ended by LF) for each route that it knows, and then for each new one as soon as
/// it has opened. So the news of a failover takes one way over a connection that stands already. A line
/// `nodes version name=host:port ...` tells where the nodes are, at the start and when some join or leave; one
/// `revoked ...` ([Certificates.Revoked#line]) which certificate is refused from now on, one `front-ends ...`
/// ([FrontEnds.Told#line]) what operators want of front ends, and one `public-addresses ...`
/// ([PublicAddresses.Told#line]) which front end holds which.
final class RouteFeed implements LinkListener, AutoCloseable {
    static final String KIND = "routes";
    private static final SortedMap<String, String> ASKING = new TreeMap<>(Map.of(
            "revoked",
            "yes",
            "front-ends",
            "yes",
            "public-addresses",
            "yes",
            "login-failures",
            "yes",
            Pop3Offer.WORD,
            "yes",
            NewsOffer.WORD,
            "yes",
            SieveOffer.WORD,
            "yes",
            LoginOffer.WORD,
            "yes",
            TlsOffer.WORD,
            "yes",
            LoginSuccess.WORD,
            "yes"));

    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Logger log = LoggerFactory.getLogger(RouteFeed.class);

    private final Routes routes;
    private final Consumer<NodeAddresses> nodes;
    private final Consumer<Certificates.Revoked> refused;
    private final Consumer<FrontEnds.Told> orders;
    private final Consumer<PublicAddresses.Told> addresses;
    private final OfferedPorts ports;
    private final KnownTlsProfile tls;
    private final Consumer<LoginFailure> failures;
    private final Consumer<LoginSuccess> successes;
    private final KnownOffer offer = new KnownOffer();
    private final CountDownLatch closed = new CountDownLatch(1);

    /// @param nodes takes each list of nodes, of any node and any age
    /// @param refused takes each certificate that is refused, as often as it is told
    /// @param orders takes what operators want of front ends, of any node and any age
    /// @param addresses takes who holds which public address, of any node and any age
    /// @param ports takes what is offered of POP3, news and ManageSieve, of any node and any age
    /// @param failures takes each log-in that failed at a front end, this one's own too
    /// @param successes takes from where users have logged in
    RouteFeed(
            Routes routes,
            Consumer<NodeAddresses> nodes,
            Consumer<Certificates.Revoked> refused,
            Consumer<FrontEnds.Told> orders,
            Consumer<PublicAddresses.Told> addresses,
            OfferedPorts ports,
            KnownTlsProfile tls,
            Consumer<LoginFailure> failures,
            Consumer<LoginSuccess> successes) {
        this.routes = routes;
        this.nodes = nodes;
        this.refused = refused;
        this.orders = orders;
        this.addresses = addresses;
        this.ports = ports;
        this.tls = tls;
        this.failures = failures;
        this.successes = successes;
    }

    LoginOffer loginOffer() {
        return offer.get();
    }

    @Override
    public void up(Link link) {
        Thread.ofPlatform().daemon().name("routes of " + link.peer()).start(() -> follow(link));
        routes.linksChanged();
    }

    @Override
    public void down(Link link, String reason) {
        routes.linksChanged();
    }

    private void follow(Link link) {
        String lastFailure = "";
        try {
            do {
                try (LinkStream stream = link.open(new Opening(KIND, ASKING))) {
                    read(stream);
                    log.info("Route stream from {} ended; reconnecting.", link.peer());
                } catch (IOException e) {
                    String failure = String.valueOf(e.getMessage());
                    // Once for each reason: this is asked twice a second.
                    if (link.up() && !failure.equals(lastFailure)) {
                        log.warn("Failed to read routes from {}, will retry: {}", link.peer(), failure);
                        lastFailure = failure;
                    }
                }
            } while (link.up() && !closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // nobody interrupts this thread but the end of the process
        }
    }

    /// Without a read timeout: a node may have nothing to tell for months, and the link finds out if it is dead.
    private void read(LinkStream stream) throws IOException {
        WireReader reader = new WireReader(stream.input());
        StringBuilder line = new StringBuilder();
        for (int octet = reader.read(); octet >= 0; octet = reader.read()) {
            if (octet == '\n') {
                take(line.toString().strip());
                line.setLength(0);
            } else if (line.length() >= NodeAddresses.LINE_BYTES_MAX) {
                throw new IOException("a line longer than " + NodeAddresses.LINE_BYTES_MAX + " bytes");
            } else {
                line.append((char) octet);
            }
        }
    }

    private void take(String line) throws IOException {
        try {
            switch (line.substring(0, Math.max(0, line.indexOf(' ')))) {
                case NodeAddresses.WORD -> {
                    nodes.accept(NodeAddresses.parse(line));
                    offer.take(LoginOffer.STANDARD); // an offer comes before this line, if the node has one
                }
                case LoginOffer.WORD -> offer.take(LoginOffer.parse(line));
                case Certificates.Revoked.WORD -> refused.accept(Certificates.Revoked.parse(line));
                case FrontEnds.WORD -> orders.accept(FrontEnds.Told.parse(line));
                case PublicAddresses.WORD -> addresses.accept(PublicAddresses.Told.parse(line));
                case Pop3Offer.WORD -> ports.take(Pop3Offer.parse(line));
                case NewsOffer.WORD -> ports.take(NewsOffer.parse(line));
                case SieveOffer.WORD -> ports.take(SieveOffer.parse(line));
                case TlsOffer.WORD -> tls.take(TlsOffer.parse(line));
                case LoginFailure.WORD, LoginSuccess.WORD -> takeLogin(line);
                default -> routes.take(Route.parse(line));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "neither a route nor a list of nodes: "
                            + new String(line.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8),
                    e);
        }
    }

    /// These lines carry clients' text, so a bad one must not end the stream.
    private void takeLogin(String line) {
        try {
            if (line.startsWith(LoginFailure.WORD)) {
                failures.accept(LoginFailure.parse(line));
            } else {
                successes.accept(LoginSuccess.parse(line));
            }
        } catch (IllegalArgumentException _) {
            log.warn("Ignored a malformed login report: {}", LogText.quoted(line));
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
