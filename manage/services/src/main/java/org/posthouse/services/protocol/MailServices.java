package org.posthouse.services.protocol;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.cluster.ClientProtocol;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan.PlannedResource;
import org.posthouse.cluster.FirstPlan.PlannedServer;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.ResourceType;
import org.posthouse.cluster.ResourceTypeFacts;
import org.posthouse.cluster.Setting;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.delivery.AddressBook;
import org.posthouse.delivery.DeliverService;
import org.posthouse.delivery.Outgoing;
import org.posthouse.delivery.Quotas;
import org.posthouse.delivery.RecipientPlace;
import org.posthouse.delivery.ServerScanner;
import org.posthouse.directory.Delegates;
import org.posthouse.directory.Directory;
import org.posthouse.directory.Directory.LogIn;
import org.posthouse.directory.LoginGuard;
import org.posthouse.feature.ServiceContext;
import org.posthouse.fulltext.FullText;
import org.posthouse.imap.Capabilities;
import org.posthouse.imap.ImapLimits;
import org.posthouse.imap.ImapServer;
import org.posthouse.imap.ImapSettings;
import org.posthouse.imap.Sharing;
import org.posthouse.link.Link;
import org.posthouse.login.LoginThrottle;
import org.posthouse.login.Sasl.Credentials;
import org.posthouse.login.SaslExchange.Mechanisms;
import org.posthouse.login.ScramSalt;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreException.Kind;
import org.posthouse.migration.RemoteLogins;
import org.posthouse.resources.IpAddress;
import org.posthouse.resources.SystemAttendant;
import org.posthouse.services.AccessFile;
import org.posthouse.services.machine.SampleCluster;
import org.posthouse.services.scanning.ContentScanners;
import org.posthouse.session.Login;
import org.posthouse.session.SessionServer;
import org.posthouse.session.SessionService;
import org.posthouse.sharing.ClusterStores;
import org.posthouse.smtp.IncomingChecks;
import org.posthouse.smtp.SmtpOptions;
import org.posthouse.smtp.SmtpRole;
import org.posthouse.smtp.SmtpServer;
import org.posthouse.smtp.StoreReception;
import org.posthouse.smtp.Submitter;
import org.posthouse.wire.Duplex;
import org.posthouse.wire.Listener;
import org.posthouse.wire.TlsIdentity;

/// The mail services of the virtual servers on one node, as resources: `imap` and `smtp`. Listeners are bound when a
/// resource is opened, whoever owns the virtual server, and hold their clients until it is online here.
public final class MailServices {
    static final String DOMAIN = "|[A-Za-z0-9.-]{1,253}";

    /// Property of `imap` and `smtp`: listen there, with STARTTLS.
    public static final String PORT = "port";

    /// Property of `imap`: listen there, in TLS from the first byte.
    public static final String TLS_PORT = "tls-port";
    private static final Setting<Boolean> FULL_TEXT = Setting.ofResource(
                    "full-text",
                    "whether each replica keeps an index of the words in messages, so that searches for text need"
                            + " not read them (on, off)",
                    "on",
                    "on|off")
            .as("on"::equals)
            .live();

    private static final Setting<String> CAPABILITIES = Setting.ofResource(
                    "capabilities",
                    "what clients are offered beside the usual, with a blank between (UIDONLY), and, with '-'"
                            + " before it, what they are not (-NOTIFY)",
                    "",
                    Capabilities.FORM)
            .live();

    /// Property of `smtp`: listen there for users' own mail.
    public static final String SUBMISSION_PORT = "submission-port";

    private static final Setting<String> HOST_NAME = Setting.ofResource(
                    "host-name", "how it greets; the virtual server's name if not set", "", DOMAIN)
            .live();

    /// Property of `smtp`: whose postmaster is meant by `postmaster` alone.
    public static final String POSTMASTER_DOMAIN = "postmaster-domain";

    private static final Setting<String> POSTMASTER = Setting.ofResource(
                    POSTMASTER_DOMAIN, "whose postmaster is meant by 'postmaster' alone", "localhost", DOMAIN)
            .live();

    private static final Setting<Duration> CLIENT_REPEATS = Setting.ofResource(
                    "client-repeats",
                    "for how many hours a client that cannot have heard the answer to a message may send it again"
                            + " and have it delivered once (0 for not at all, to 999)",
                    "4",
                    "0|[1-9]\\d{0,2}")
            .as(hours -> Duration.ofHours(Long.parseLong(hours)))
            .live();

    /// Each of these is a port that every node listens on.
    public static final List<String> PORTS = List.of(PORT, TLS_PORT, SUBMISSION_PORT);

    public static final int PORT_MAX = 65_535;
    static final String ANY_PORT = "|[1-9]\\d{0,4}";
    static final ScheduledExecutorService REVIEWS = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("review-sessions").factory());

    private final String address;
    private final boolean loginInClear;
    private final TlsIdentity tls;
    private final Directory directory;
    private final LoginGuard guard;
    private final RemoteLogins remote;
    private final Supplier<ClusterImage> image;
    private final Quotas quotas;
    private final AccessFile access;
    private final Mechanisms sasl;
    private final Path texts;
    private final IncomingChecks incoming;
    private final Outgoing outgoing;
    private final ContentScanners scanners;
    private final ImapSharing sharing;
    private final LoginThrottle throttle;
    private final Map<String, ImapResource> imap = new ConcurrentHashMap<>();
    private final Map<String, SmtpResource> smtp = new ConcurrentHashMap<>();

    /// @param address on which to listen
    /// @param loginInClear whether passwords may be sent without TLS
    /// @param quotas of users, in bytes
    /// @param access limits on clients, and whether tokens are taken
    /// @param texts folder of text indexes, one for each virtual server
    /// @param outgoing whether virtual servers take mail for other domains
    public MailServices(
            String address,
            boolean loginInClear,
            TlsIdentity tls,
            Directory directory,
            LoginGuard guard,
            RemoteLogins remote,
            Supplier<ClusterImage> image,
            Quotas quotas,
            AccessFile access,
            Path texts,
            IncomingChecks incoming,
            Outgoing outgoing,
            ContentScanners scanners,
            ClusterStores stores) {
        this.sharing = new ImapSharing(
                stores, directory, name -> Optional.ofNullable(imap.get(name)).map(resource -> resource.settings));
        this.scanners = scanners;
        this.outgoing = outgoing;
        this.access = access;
        this.sasl = access.sasl(new CurrentOffer(image));
        this.throttle = new LoginThrottle(access.logins(), System::nanoTime);
        this.texts = texts;
        this.incoming = incoming;
        this.address = address;
        this.loginInClear = loginInClear;
        this.tls = tls;
        this.directory = directory;
        this.guard = guard;
        this.remote = remote;
        this.image = image;
        this.quotas = quotas;
    }

    public IncomingChecks incoming() {
        return incoming;
    }

    /// A virtual server as it is planned: its storage group, the address that moves with it if it has one, a system
    /// attendant on these, and IMAP, SMTP and the transport above, side by side.
    ///
    /// @param ports on which it is served by its owner itself, 0 for none; without, by front ends only
    /// @param address properties of its address; empty for none
    /// @param storage of its storage group; empty for replicas
    public static PlannedServer planned(
            String name,
            String domain,
            Optional<SampleCluster.ClientPorts> ports,
            SortedMap<String, String> address,
            SortedMap<String, String> storage) {
        SortedMap<String, String> imap = new TreeMap<>();
        SortedMap<String, String> smtp = new TreeMap<>();
        smtp.put(HOST_NAME.name(), name + "." + domain);
        smtp.put(POSTMASTER_DOMAIN, domain);
        ports.ifPresent(some -> {
            put(imap, PORT, some.imap());
            put(imap, TLS_PORT, some.imaps());
            put(smtp, PORT, some.smtp());
            put(smtp, SUBMISSION_PORT, some.submission());
        });
        List<PlannedResource> resources = new ArrayList<>();
        resources.add(new PlannedResource("storage", "storage-group", storage, List.of()));
        if (!address.isEmpty()) {
            resources.add(new PlannedResource("address", IpAddress.TYPE, address, List.of()));
        }
        List<String> below = resources.stream().map(PlannedResource::name).toList();
        resources.add(new PlannedResource("attendant", SystemAttendant.TYPE, new TreeMap<>(), below));
        resources.add(new PlannedResource("imap", "imap", imap, List.of("attendant")));
        resources.add(new PlannedResource("smtp", "smtp", smtp, List.of("attendant")));
        SortedMap<String, String> transport = new TreeMap<>();
        transport.put(TransportType.HOST_NAME, name + "." + domain);
        resources.add(new PlannedResource("transport", TransportType.TYPE, transport, List.of("attendant")));
        return new PlannedServer(name, resources);
    }

    private static void put(SortedMap<String, String> properties, String property, int port) {
        if (port > 0) {
            properties.put(property, Integer.toString(port));
        }
    }

    /// The type `imap`.
    public ResourceType<ServiceContext> imapType() {
        List<Setting<?>> properties = List.of(
                port(PORT, "a port to listen on, with STARTTLS; none to serve front ends only"),
                port(TLS_PORT, "a port to listen on in TLS from the first byte"),
                ImapSharing.ADMINISTRATORS,
                FULL_TEXT,
                CAPABILITIES);
        return new Type("imap", "IMAP for clients, on ports of its own and for what front ends bring.", properties) {
            @Override
            public Resource open(ServiceContext context) throws IOException {
                ImapResource resource = new ImapResource(context);
                imap.put(context.virtualServer(), resource);
                return resource;
            }
        };
    }

    /// The type `smtp`: receiving and submission.
    public ResourceType<ServiceContext> smtpType() {
        List<Setting<?>> properties = List.of(
                port(PORT, "a port to receive mail on; none to serve front ends only"),
                port(SUBMISSION_PORT, "a port for users' own mail"),
                HOST_NAME,
                POSTMASTER,
                CLIENT_REPEATS);
        return new Type("smtp", "SMTP: receiving and submission, on ports of its own and for front ends.", properties) {
            @Override
            public Resource open(ServiceContext context) throws IOException {
                SmtpResource resource = new SmtpResource(context);
                smtp.put(context.virtualServer(), resource);
                return resource;
            }
        };
    }

    /// A virtual server whose SMTP is online here, for what front ends deliver.
    ///
    /// @param onward whether it has a transport
    public Optional<DeliverService.Served> store(String virtualServer, boolean onward) {
        return Optional.ofNullable(smtp.get(virtualServer))
                .filter(SmtpResource::looksAlive)
                .map(resource -> new DeliverService.Served(
                        resource.context.store(), resource.context.get(CLIENT_REPEATS), onward, resource::scanner));
    }

    /// Submission for those who logged in by the web; empty for a virtual server without SMTP.
    ///
    /// @throws StoreException `NOT_OPEN` while its SMTP is not online here
    Optional<Submitter> submitter(String virtualServer, Function<String, Optional<Link>> owners) {
        return Optional.ofNullable(smtp.get(virtualServer)).map(resource -> {
            if (!resource.looksAlive()) {
                throw new StoreException(Kind.NOT_OPEN, "the SMTP of " + virtualServer + " is not online");
            }
            var intake = new Submitter.Intake(
                    virtualServer, resource.context.store(), quotas, outgoing, resource::scanner, owners);
            return new Submitter(resource.options(), throttle, addresses(), intake).checks(incoming);
        });
    }

    /// Serves the IMAP clients that front ends bring for a virtual server; empty while it is not served here.
    public Optional<SessionService.Served> imap(String virtualServer) {
        return Optional.ofNullable(imap.get(virtualServer))
                .filter(ImapResource::looksAlive)
                .map(resource -> new SessionService.Served(resource.server, resource.login()));
    }

    /// Decides about log-ins to a virtual server.
    Login login(ServiceContext context) {
        return new MailboxLogin(context, directory, guard, image, remote);
    }

    /// The mail of a virtual server whose IMAP is online here.
    public Optional<MailStore> mailboxes(String virtualServer) {
        return Optional.ofNullable(imap.get(virtualServer))
                .filter(ImapResource::looksAlive)
                .map(resource -> resource.context.store());
    }

    /// The text index of a virtual server, which its IMAP keeps.
    public Optional<FullText> texts(String virtualServer) {
        return Optional.ofNullable(imap.get(virtualServer)).map(resource -> resource.texts);
    }

    /// By which all passwords are checked on this node.
    public LoginGuard guard() {
        return guard;
    }

    /// Who is logged in here, over IMAP or one of the other protocols.
    public List<SessionServer.Listed> sessions(List<SessionType> others) {
        return Stream.concat(
                        imap.values().stream().flatMap(resource -> resource.server.loggedIn().stream()),
                        others.stream().flatMap(SessionType::sessions))
                .toList();
    }

    /// The settings of an IMAP server of this process.
    public ImapSettings imapSettings(String name) {
        return imapSettings(name, Sharing.UNCHECKED);
    }

    private ImapSettings imapSettings(String name, Sharing sharing) {
        return new ImapSettings(
                        name,
                        loginInClear,
                        ImapLimits.DEFAULT,
                        quotas::bytesMax,
                        sharing,
                        throttle,
                        access.imap().sasl(sasl))
                .capabilities(access.offered());
    }

    ClusterStores stores() {
        return sharing.stores();
    }

    abstract static class Type implements ResourceType<ServiceContext> {
        private final ResourceTypeFacts facts;

        Type(String name, String what, List<Setting<?>> properties) {
            // One at most: front ends ask for a virtual server's IMAP, not for one of several.
            facts = ResourceTypeFacts.of(name, what, true, false, properties);
        }

        @Override
        public ResourceTypeFacts facts() {
            return facts;
        }
    }

    /// A service that listens as one of this process.
    abstract class Mail extends ListeningResource {
        Mail(ServiceContext context, ClientProtocol protocol) {
            super(
                    context.virtualServer() + " " + protocol.resourceType(),
                    protocol.greeting(),
                    address,
                    context.addresses());
        }

        @Override
        public final TlsIdentity tls() {
            return tls;
        }

        @Override
        final Listener.Limits limits() {
            return access.listener();
        }
    }

    /// Where to listen by one of a resource's properties; nowhere without it: front ends need no listener.
    static List<Integer> ports(ServiceContext context, String property) throws IOException {
        String port = context.properties().getOrDefault(property, "");
        if (port.isEmpty()) {
            return List.of();
        }
        int number = Integer.parseInt(port);
        if (number > PORT_MAX) {
            throw new IOException(property + " is not a port: " + port);
        }
        return List.of(number);
    }

    /// The text index of a virtual server; what is left of one is deleted if there is to be none.
    private FullText fullText(ServiceContext context, BooleanSupplier online) throws IOException {
        Path folder = texts.resolve(context.virtualServer());
        if (!context.get(FULL_TEXT)) {
            FullText.delete(folder);
        }
        return new FullText(
                context.virtualServer(),
                folder,
                context.store(),
                () -> !context.get(FULL_TEXT) || (!online.getAsBoolean() && replicaRemoved(context)));
    }

    private boolean replicaRemoved(ServiceContext context) {
        VirtualServer server = image.get().virtualServers().get(context.virtualServer());
        return server != null
                && server.shared().isEmpty()
                && !server.replicas().on(context.node())
                && Files.notExists(texts.resolveSibling("store").resolve(context.virtualServer()));
    }

    /// IMAP of one virtual server.
    private final class ImapResource extends Mail {
        private final ServiceContext context;
        private final FullText texts;
        private final ImapSettings settings;
        private final ImapServer server;
        private final Future<?> reviews;

        ImapResource(ServiceContext context) throws IOException {
            super(context, ClientProtocol.IMAP);
            this.context = context;
            texts = fullText(context, this::looksAlive);
            ImapSettings usual = imapSettings(context.virtualServer(), sharing.of(context));
            settings = usual.fullText(texts);
            server = new ImapServer(settings)
                    .appendBytesMax(() -> image.get().settings().get(MailSettings.MESSAGE_SIZE_MAX))
                    .offering(() -> usual.capabilities().with(context.get(CAPABILITIES)));
            for (int port : ports(context, PORT)) {
                listen(new Door(port, false, ImapServer::farewell, client -> server.serve(client, login())));
            }
            for (int port : ports(context, TLS_PORT)) {
                listen(new Door(port, true, ImapServer::farewell, client -> server.serve(client, login())));
            }
            reviews = REVIEWS.scheduleWithFixedDelay(server::review, 1, 1, TimeUnit.SECONDS);
            texts.begin();
        }

        Login login() {
            return MailServices.this.login(context);
        }

        /// Front ends' clients, too, which no listener here knows.
        @Override
        void dismiss() {
            server.dismiss(DISMISS_WITHIN);
        }

        @Override
        public void close() {
            imap.remove(context.virtualServer(), this);
            reviews.cancel(false);
            super.close();
            texts.close();
        }
    }

    /// SMTP and submission of one virtual server.
    private final class SmtpResource extends Mail {
        private final ServiceContext context;
        private final SmtpServer.Surroundings surroundings = SmtpServer.Surroundings.real();
        private final StoreReception reception;

        SmtpResource(ServiceContext context) throws IOException {
            super(context, ClientProtocol.SMTP);
            this.context = context;
            String name = context.virtualServer();
            reception = new StoreReception(
                    name,
                    context.store(),
                    addresses(),
                    quotas,
                    outgoing,
                    () -> context.get(CLIENT_REPEATS),
                    this::scanner);
            for (int port : ports(context, PORT)) {
                listen(new Door(port, false, SmtpServer::farewell, client -> serve(client, SmtpRole.RECEIVING)));
            }
            for (int port : ports(context, SUBMISSION_PORT)) {
                listen(new Door(port, false, SmtpServer::farewell, client -> serve(client, SmtpRole.SUBMISSION)));
            }
        }

        SmtpOptions options() {
            String host = context.get(HOST_NAME);
            return access.smtp(SmtpOptions.of(host.isEmpty() ? context.virtualServer() : host, context.get(POSTMASTER))
                    .authInClear(loginInClear));
        }

        private void serve(Duplex client, SmtpRole role) throws IOException {
            SmtpServer server = new SmtpServer(options(), throttle, surroundings, sasl);
            server.checks(incoming);
            server.serve(client, role, reception);
        }

        Optional<ServerScanner> scanner() {
            return Optional.of(scanners.forDelivery(context.virtualServer(), context.store()));
        }

        @Override
        public void close() {
            smtp.remove(context.virtualServer(), this);
            super.close();
            reception.close();
        }
    }

    /// The directory as SMTP asks it.
    public AddressBook addresses() {
        return new AddressBook() {
            @Override
            public RecipientPlace locate(String recipient) throws IOException {
                return RecipientPlace.of(directory.resolve(recipient));
            }

            @Override
            public Optional<Delegates.Access> delegated(String user, String address) throws IOException {
                return directory.delegated(user, address);
            }

            @Override
            public boolean mayPost(String list, String sender, String account) throws IOException {
                return directory.redirects().mayPost(list, sender, account);
            }

            @Override
            public Optional<Known> verify(Credentials credentials) throws IOException {
                LogIn outcome = guard.logIn(credentials);
                return outcome instanceof LogIn.Accepted(User user, String signature)
                        ? Optional.of(new Known(user.address(), signature, user.generation()))
                        : Optional.empty();
            }

            @Override
            public boolean signedIn(String user, long generation) throws IOException {
                return directory.signedIn(user, generation);
            }

            @Override
            public ScramSalt salt(String user) throws IOException {
                return directory.salt(user);
            }
        };
    }

    /// With one more resource, which depends on the attendant.
    static PlannedServer with(PlannedServer server, String name, String type, Map<String, String> properties) {
        List<PlannedResource> resources = new ArrayList<>(server.resources());
        resources.add(new PlannedResource(name, type, new TreeMap<>(properties), List.of("attendant")));
        return new PlannedServer(server.name(), resources);
    }

    static Setting<String> port(String name, String what) {
        return Setting.ofResource(name, what, "", ANY_PORT);
    }
}
