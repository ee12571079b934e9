package org.posthouse.smtp;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.posthouse.cluster.ResourceType;
import org.posthouse.cluster.ResourceTypeFacts;
import org.posthouse.cluster.ServicePorts;
import org.posthouse.cluster.Setting;
import org.posthouse.cluster.offers.ClientProtocol;
import org.posthouse.delivery.AddressBook;
import org.posthouse.delivery.Quotas;
import org.posthouse.delivery.intake.DeliverService;
import org.posthouse.delivery.intake.DeliverySteps;
import org.posthouse.delivery.scanning.ServerScanner;
import org.posthouse.feature.Feature;
import org.posthouse.feature.ServiceContext;
import org.posthouse.link.Link;
import org.posthouse.login.AccessFile;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.session.ClientAccess;
import org.posthouse.session.ListeningResource;
import org.posthouse.wire.Duplex;
import org.posthouse.wire.tls.TlsProfile;

/// The resource type `smtp`: receiving and submission.
public final class SmtpType implements Feature, ResourceType<ServiceContext> {
    private static final String DOMAIN = "|[A-Za-z0-9.-]{1,253}";

    public static final Setting<String> HOST_NAME = Setting.ofResource(
                    "host-name", "how it greets; the virtual server's name if not set", "", DOMAIN)
            .live();

    /// The property that says whose postmaster is meant by `postmaster` alone.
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

    private static final ResourceTypeFacts FACTS = ResourceTypeFacts.of(
            ClientProtocol.SMTP.resourceType(),
            "SMTP: receiving and submission, on ports of its own and for front ends.",
            true,
            false,
            List.of(
                    ServicePorts.setting(ServicePorts.PORT, "a port to receive mail on; none to serve front ends only"),
                    ServicePorts.setting(ServicePorts.SUBMISSION_PORT, "a port for users' own mail"),
                    HOST_NAME,
                    POSTMASTER,
                    CLIENT_REPEATS));

    private final ClientAccess access;
    private final AccessFile limits;
    private final AddressBook addresses;
    private final Quotas quotas;
    private final IncomingChecks incoming;
    private final DeliverySteps steps;
    private final BiFunction<String, MailStore, ServerScanner> scanners;
    private final Map<String, SmtpResource> opened = new ConcurrentHashMap<>();

    /// @param limits this node's `access.json`
    /// @param scanners returns what a virtual server scans with
    public SmtpType(
            ClientAccess access,
            AccessFile limits,
            AddressBook addresses,
            Quotas quotas,
            IncomingChecks incoming,
            DeliverySteps steps,
            BiFunction<String, MailStore, ServerScanner> scanners) {
        this.access = access;
        this.limits = limits;
        this.addresses = addresses;
        this.quotas = quotas;
        this.incoming = incoming;
        this.steps = steps;
        this.scanners = scanners;
    }

    @Override
    public List<ResourceType<ServiceContext>> resourceTypes() {
        return List.of(this);
    }

    @Override
    public ResourceTypeFacts facts() {
        return FACTS;
    }

    @Override
    public Resource open(ServiceContext context) throws IOException {
        SmtpResource resource = new SmtpResource(context);
        opened.put(context.virtualServer(), resource);
        return resource;
    }

    /// Returns a virtual server whose SMTP is online here, for the mail that front ends deliver.
    ///
    /// @param onward whether it has a transport
    public Optional<DeliverService.Served> store(String virtualServer, boolean onward) {
        return Optional.ofNullable(opened.get(virtualServer))
                .filter(SmtpResource::looksAlive)
                .map(resource -> new DeliverService.Served(
                        resource.context.store(), resource.context.get(CLIENT_REPEATS), onward, resource::scanner));
    }

    /// Returns submission for web clients; empty for a virtual server without SMTP.
    ///
    /// @throws StoreException `NOT_OPEN` while its SMTP is not online here
    public Optional<Submitter> submitter(String virtualServer, Function<String, Optional<Link>> owners) {
        return Optional.ofNullable(opened.get(virtualServer)).map(resource -> {
            if (!resource.looksAlive()) {
                throw new StoreException(
                        StoreException.Kind.NOT_OPEN, "the SMTP of " + virtualServer + " is not online");
            }
            var intake = new Submitter.Intake(
                    virtualServer, resource.context.store(), quotas, steps, resource::scanner, owners);
            return new Submitter(resource.options(), access.rules().throttle(), addresses, intake).checks(incoming);
        });
    }

    /// The SMTP and submission service of one virtual server.
    private final class SmtpResource extends ListeningResource {
        private final ServiceContext context;
        private final SmtpServer.Surroundings surroundings = SmtpServer.Surroundings.real();
        private final StoreReception reception;

        SmtpResource(ServiceContext context) throws IOException {
            super(context, ClientProtocol.SMTP, access);
            this.context = context;
            reception = new StoreReception(
                    context.virtualServer(),
                    context.store(),
                    addresses,
                    quotas,
                    steps,
                    () -> context.get(CLIENT_REPEATS),
                    this::scanner);
            listen(
                    ServicePorts.PORT,
                    TlsProfile.Use.SERVERS,
                    SmtpServer::farewell,
                    client -> serve(client, SmtpRole.RECEIVING));
            listen(
                    ServicePorts.SUBMISSION_PORT,
                    TlsProfile.Use.SUBMISSION,
                    SmtpServer::farewell,
                    client -> serve(client, SmtpRole.SUBMISSION));
        }

        SmtpOptions options() {
            String host = context.get(HOST_NAME);
            return SmtpOptions.of(host.isEmpty() ? context.virtualServer() : host, context.get(POSTMASTER))
                    .authInClear(access.rules().plainTextLogin())
                    .limitedBy(limits);
        }

        private void serve(Duplex client, SmtpRole role) throws IOException {
            SmtpServer server = new SmtpServer(
                    options(),
                    access.rules().throttle(),
                    surroundings,
                    access.rules().sasl());
            server.checks(incoming);
            server.serve(client, role, reception);
        }

        Optional<ServerScanner> scanner() {
            return Optional.of(scanners.apply(context.virtualServer(), context.store()));
        }

        @Override
        public void close() {
            opened.remove(context.virtualServer(), this);
            super.close();
            reception.close();
        }
    }
}
