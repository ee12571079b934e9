package org.posthouse.frontend;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.posthouse.clock.TrustedClock;
import org.posthouse.cluster.offers.ClientProtocol.Port;
import org.posthouse.cluster.offers.LoginOffer;
import org.posthouse.delivery.SpoolSpace;
import org.posthouse.dns.RouteSources;
import org.posthouse.imap.server.ImapServer;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Links;
import org.posthouse.link.PeerIdentity;
import org.posthouse.link.Tunnel;
import org.posthouse.link.upkeep.FrontEndHeartbeat;
import org.posthouse.login.LoginFailure;
import org.posthouse.managesieve.ManageSieveServer;
import org.posthouse.nntp.server.NewsServer;
import org.posthouse.pop3.Pop3Server;
import org.posthouse.session.SessionServer;
import org.posthouse.smtp.DmarcRow;
import org.posthouse.smtp.IncomingChecks;
import org.posthouse.smtp.RelayAccess;
import org.posthouse.smtp.RemoteReception;
import org.posthouse.smtp.SmtpRole;
import org.posthouse.smtp.SmtpServer;
import org.posthouse.wire.Duplex;
import org.posthouse.wire.Listener;
import org.posthouse.wire.ServiceGate;
import org.posthouse.wire.tls.TlsProfile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A front end: listeners for mail clients, a standing link to every node, and the table of who owns what. It
/// holds no state worth saving; any number of front ends run, each able to serve any user.
public final class FrontEnd implements AutoCloseable {
    /// Another front end has the address already.
    private static final Duration LEAVE_DEADLINE = Duration.ofMillis(300);

    private static final Duration CLOSE_DEADLINE = Duration.ofSeconds(2);
    private static final Logger log = LoggerFactory.getLogger(FrontEnd.class);

    private final FrontEndSettings settings;
    private final RouteSources sources = new RouteSources();
    private final LinkServices services = new LinkServices();
    private final Links links;
    private final Routes routes;
    private final KnownNodes nodes;
    private final RouteFeed feed;
    private final Locator locator;
    private final SmtpServer smtp;
    private final IncomingChecks incoming;
    private final RemoteReception reception;
    private final SpoolSpace spools;
    private final AtomicLong numbers = new AtomicLong();
    private final ImapServer imap;
    private final Pop3Server pop3;
    private final NewsServer news;
    private final ManageSieveServer sieve;
    private final OfferedPorts offered;
    private final KnownTlsProfile tlsProfile;
    private final Doors doors;
    private final HttpsPort https;
    private final HttpRelay http;
    private final WebProxies proxies;
    private final Drain drain;
    private final HeldAddresses addresses;
    private final Tunnels tunnels = new Tunnels();
    private final Set<SessionRelay> relays = ConcurrentHashMap.newKeySet();
    private final ResumeQueue resumes = new ResumeQueue();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Map<String, String> justTold = Map.of(); // empty after a heartbeat that was left out

    private FrontEnd(FrontEndSettings settings, PeerIdentity identity, List<WebProtocol> protocols, Path folder)
            throws IOException {
        this.settings = settings;
        this.tlsProfile = new KnownTlsProfile(folder);
        services.register(Tunnel.KIND, LinkServices::nodes, tunnels);
        this.links = new Links(identity, services, settings.links());
        this.routes = new Routes(links::link);
        this.nodes = new KnownNodes(
                settings.nodes(), links::seek, peer -> links.link(peer).isPresent());
        RefusedNodes refused = new RefusedNodes(
                identity.revocation()::refuse,
                () -> TrustedClock.system().earliest().toEpochMilli());
        SortedMap<Port, InetSocketAddress> mailPorts = new TreeMap<>(settings.listeners());
        this.https = new HttpsPort(Optional.ofNullable(mailPorts.remove(Port.HTTPS)), this::listen);
        this.doors = new Doors(mailPorts, this::listen);
        this.locator = new Locator(links::standing, Locator.Limits.DEFAULT, System::nanoTime);

        IncomingClient policies = new IncomingClient(locator);
        this.proxies = new WebProxies(settings.proxies(), System::nanoTime);
        this.http = HttpRelay.ofFrontEnd(links::standing, doors::areShut)
                .with(new OwnerRelay(
                                protocols,
                                links::standing,
                                routes,
                                settings.imap().throttle(),
                                settings.spoolFolder(),
                                OwnerRelay.Timeouts.DEFAULT)
                        .messageBytesMax(() -> policies.policyOrNone().messageBytesMax(0)));
        this.offered = new OfferedPorts(doors);
        this.drain = new Drain(settings.name(), new Draining());
        this.addresses = HeldAddresses.real(settings.name(), new Visitors());
        this.feed = new RouteFeed(
                routes,
                nodes::take,
                refused::take,
                drain::take,
                addresses::take,
                offered,
                tlsProfile,
                this::learn,
                success -> settings.imap().throttle().succeeded(success.address(), success.user()));
        this.smtp = new SmtpServer(
                settings.smtp(),
                settings.imap().throttle(),
                SmtpServer.Surroundings.real(),
                settings.imap().access().sasl());
        this.spools = new SpoolSpace(settings.spoolFolder(), SpoolSpace.Limits.DEFAULT);
        this.incoming = IncomingChecks.ofFrontEnd(
                policies,
                links::standing,
                row -> routes.owner(row.virtualServer()).ifPresent(owner -> DmarcRow.NOTICE.send(owner, row)),
                spools,
                TrustedClock.system());
        smtp.checks(incoming);
        smtp.relayAccess(RelayAccess.behind(settings.balancers()));
        this.reception = new RemoteReception(locator, routes, spools, settings.smtpPatience());
        this.imap = new ImapServer(settings.imap());
        this.pop3 = new Pop3Server(settings.imap().rules(), offered::policy);
        this.news = new NewsServer(settings.imap().rules(), offered::clearLogins);
        this.sieve = new ManageSieveServer(settings.imap().rules());
    }

    /// Binds all listeners and begins to make links. Clients that come before there are routes wait for them.
    ///
    /// @param identity the name must be `front-end:` and the settings' name
    /// @param protocols those that it brings to owners
    /// @param folder where it keeps the TLS profile
    /// @throws IOException if a port cannot be bound or the spool folder not be made; nothing is left running then
    public static FrontEnd start(
            FrontEndSettings settings, PeerIdentity identity, List<WebProtocol> protocols, Path folder)
            throws IOException {
        if (!identity.name().equals("front-end:" + settings.name())) {
            throw new IOException("the certificate in " + identity.folder() + " is that of " + identity.name()
                    + ", not of front-end:" + settings.name());
        }
        FrontEnd frontEnd = new FrontEnd(settings, identity, protocols, folder);
        try {
            frontEnd.doors.open();
            frontEnd.https.open();
        } catch (IOException | RuntimeException e) {
            frontEnd.close();
            throw e;
        }
        frontEnd.links.listen(frontEnd.feed);
        frontEnd.links.listen(frontEnd.nodes);
        settings.imap().throttle().listen(frontEnd::tellFailure);
        frontEnd.nodes.begin();
        Thread.ofPlatform().daemon().name("heartbeat").start(frontEnd::beat);
        log.info("Front end {} listens: {}", settings.name(), frontEnd.status().ports());
        return frontEnd;
    }

    /// Keeps the list of nodes in a file, so that a restart finds them after all have been replaced or moved.
    public void rememberNodesIn(Path file) {
        nodes.rememberIn(file);
    }

    /// The reverse proxies in front of its web port.
    public WebProxies proxies() {
        return proxies;
    }

    /// Which log-in mechanisms the cluster wants offered.
    public LoginOffer loginOffer() {
        return feed.loginOffer();
    }

    /// What becomes of clients when an operator drains this front end: SMTP ends before its next message, IMAP with a
    /// BYE when its time is over.
    private final class Draining implements Drain.Actions {
        @Override
        public void shut() {
            smtp.leaving(true);
            doors.shut();
        }

        @Override
        public void sendAway() {
            endRelays("This server takes no more clients at present, connect again");
            doors.sendAway(CLOSE_DEADLINE);
        }

        @Override
        public void open() throws IOException {
            smtp.leaving(false);
            doors.open();
        }
    }

    /// Clients who come by a public address.
    private final class Visitors implements HeldAddresses.Clients {
        @Override
        public void arrive(InetAddress address) throws IOException {
            doors.add(address);
            https.add(address);
        }

        @Override
        public void leave(InetAddress address) {
            Set<InetSocketAddress> concerned = doors.clients(address);
            List<SessionRelay> theirs = relays.stream()
                    .filter(relay -> concerned.contains(relay.remote()))
                    .toList();
            endRelays(theirs, "This server's address moves to another machine, connect again", LEAVE_DEADLINE);
            doors.remove(address, LEAVE_DEADLINE);
            https.remove(address);
            tunnels.end(address::equals, LEAVE_DEADLINE);
        }
    }

    private Listener listen(Port port, InetSocketAddress address) throws IOException {
        TlsProfile.Use use = switch (port) {
            case SMTP -> TlsProfile.Use.SERVERS;
            case SUBMISSION, SUBMISSIONS -> TlsProfile.Use.SUBMISSION;
            case IMAP, IMAPS, POP3, POP3S, NNTP, NNTPS, SIEVE, HTTPS -> TlsProfile.Use.CLIENTS;
        };
        Listener.Plan plan = new Listener.Plan(
                settings.name() + " " + port.word(),
                address,
                settings.limits(),
                Optional.of(settings.tls().following(tlsProfile::get).usedFor(use)),
                port.implicitTls(),
                ServiceGate.alwaysOpen(),
                switch (port) {
                    case SMTP, SUBMISSION, SUBMISSIONS -> SmtpServer::farewell;
                    case IMAP, IMAPS, HTTPS -> ImapServer::farewell;
                    case POP3, POP3S -> Pop3Server::farewell;
                    case NNTP, NNTPS -> NewsServer::farewell;
                    case SIEVE -> ManageSieveServer::farewell;
                },
                settings.balancers());
        return Listener.open(
                plan,
                switch (port) {
                    case SMTP -> client -> smtp.serve(client, SmtpRole.RECEIVING, reception);
                    case SUBMISSION, SUBMISSIONS -> client -> smtp.serve(client, SmtpRole.SUBMISSION, reception);
                    case IMAP, IMAPS -> client -> serve(imap, client);
                    case POP3, POP3S -> client -> serve(pop3, client);
                    case NNTP, NNTPS -> client -> serve(news, client);
                    case SIEVE -> client -> serve(sieve, client);
                    case HTTPS -> client -> http.serve(client, proxies);
                });
    }

    private void serve(SessionServer server, Duplex client) throws IOException {
        OwnerLogin login = new OwnerLogin(server.protocol(), locator, routes, settings.loginPatience());
        Optional<SessionServer.Relay> handedOver = server.serve(client, login);
        if (handedOver.isEmpty()) {
            return;
        }
        SessionRelay relay = new SessionRelay(
                server.protocol(),
                handedOver.get(),
                login.route(),
                routes,
                login.home(),
                new Retained(spools, "session-" + numbers.incrementAndGet()),
                resumes.place());
        relays.add(relay);
        try {
            if (closed.getCount() == 0) {
                relay.end("This server is going down, connect again");
            }
            relay.run();
        } finally {
            relays.remove(relay);
            server.ended(handedOver.get());
        }
    }

    /// Tells one node, which tells the other front ends, of a failed log-in here.
    private void tellFailure(InetAddress address, String user) {
        LoginFailure failure = new LoginFailure(settings.name(), address, user);
        links.standing().stream().findFirst().ifPresent(node -> {
            if (!LoginFailure.NOTICE.send(node, failure)) {
                log.debug("Failed to report a failed login to {}", node.peer());
            }
        });
    }

    private void learn(LoginFailure failure) {
        if (!failure.frontEnd().equals(settings.name())) {
            Duration _ = settings.imap().throttle().learned(failure.address(), failure.user());
        }
    }

    private void beat() {
        try {
            do {
                offered.adjust();
                tellNodes();
            } while (!closed.await(settings.heartbeatPause().toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // nobody interrupts this thread but the end of the process
        }
    }

    private void tellNodes() {
        FrontEndStatus now = status();
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("name", now.name());
        fields.put("pid", Long.toString(now.pid()));
        fields.put("address", now.address());
        now.ports().forEach((word, port) -> fields.put(word, Integer.toString(port)));
        fields.put("sessions", Integer.toString(now.sessions()));
        fields.put("connections", Integer.toString(now.connections()));
        fields.put("shut", Boolean.toString(doors.areShut()));
        routes.usable().ifPresent(usable -> fields.put("routes", usable));
        fields.put("helo", closed.getCount() == 0 ? "" : settings.smtp().hostName());
        boolean sample = now.address().startsWith("127."); // Its machine's addresses are not meant for mail.
        fields.put("sources", sample ? "" : String.join(",", sources.addresses()));
        HeldAddresses.Report has = addresses.report();
        fields.put("holds", String.join(",", has.held()));
        fields.put("unable", String.join(",", has.unable()));
        fields.put("trouble", has.trouble());
        fields.put(
                "certificate-ends", Long.toString(links.certificate().expires().toEpochMilli()));
        // Only public addresses need every heartbeat.
        if (fields.equals(justTold) && !addresses.anyInCluster()) {
            justTold = Map.of();
            return;
        }
        justTold = fields;
        for (Link link : links.standing()) {
            if (!FrontEndHeartbeat.NOTICE.send(link, fields)) {
                log.debug("A heartbeat to {} was dropped.", link.peer());
            }
        }
    }

    /// How it is now.
    public FrontEndStatus status() {
        SortedMap<String, Boolean> linked = new TreeMap<>();
        nodes.names()
                .forEach(node ->
                        linked.put(node, links.link(KnownNodes.PEER + node).isPresent()));
        SortedMap<String, Integer> ports = doors.ports();
        https.address().ifPresent(at -> ports.put(Port.HTTPS.word(), at.getPort()));
        return new FrontEndStatus(
                settings.name(),
                ProcessHandle.current().pid(),
                doors.host(),
                ports,
                relays.size(),
                doors.connections(),
                linked,
                routes.all());
    }

    /// As it was started.
    public FrontEndSettings settings() {
        return settings;
    }

    /// What it does for nodes; more may be added.
    public LinkServices services() {
        return services;
    }

    /// Its checks of mail from other servers.
    public IncomingChecks incoming() {
        return incoming;
    }

    /// Whether it lets no client in now.
    public boolean shut() {
        return doors.areShut();
    }

    /// Those that it holds.
    public Set<String> publicAddresses() {
        return addresses.report().held();
    }

    /// The links to nodes that stand.
    public List<Link> nodes() {
        return links.standing();
    }

    /// Where it listens for something, with the port that was bound.
    public Optional<InetSocketAddress> address(Port port) {
        return port == Port.HTTPS ? https.address() : doors.address(port);
    }

    /// Sends all clients away, each at the end of a response, and ends the links.
    @Override
    public void close() {
        closed.countDown();
        addresses.leaving();
        tellNodes();
        drain.close();
        endRelays("This server is going down, connect again");
        doors.shut();
        doors.sendAway(CLOSE_DEADLINE);
        https.close(LEAVE_DEADLINE);
        tunnels.end(_ -> true, CLOSE_DEADLINE);
        locator.close();
        reception.close();
        addresses.close();
        feed.close();
        links.close();
    }

    /// Before the listeners close: they say farewell to whoever waits for input, which a relay always does, also in
    /// the middle of a response.
    private void endRelays(String why) {
        endRelays(List.copyOf(relays), why, CLOSE_DEADLINE);
    }

    private static void endRelays(List<SessionRelay> all, String why, Duration deadline) {
        all.forEach(relay -> relay.end(why));
        long until = System.nanoTime() + deadline.toNanos();
        try {
            for (SessionRelay relay : all) {
                relay.awaitEnd(Duration.ofNanos(Math.max(0, until - System.nanoTime())));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // whoever closes is in a hurry: the listeners cut what is left
        }
    }
}
