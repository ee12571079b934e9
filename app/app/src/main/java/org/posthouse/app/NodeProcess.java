package org.posthouse.app;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.posthouse.admin.Access;
import org.posthouse.admin.AuditService;
import org.posthouse.admin.NodeAccess;
import org.posthouse.agent.AgentNode;
import org.posthouse.agent.NodeAgent;
import org.posthouse.agent.NodeSettings;
import org.posthouse.agent.OwnershipAuthority;
import org.posthouse.backup.BackupFeature;
import org.posthouse.backup.RestoreGate;
import org.posthouse.certificates.NodeCertificates;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.ResourceType;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.compliance.ComplianceFeature;
import org.posthouse.delivery.AddressBook;
import org.posthouse.delivery.ClusterOutgoing;
import org.posthouse.delivery.DeliveryFeature;
import org.posthouse.delivery.NodeAddressBook;
import org.posthouse.delivery.SpoolSpace;
import org.posthouse.delivery.UserUpkeep;
import org.posthouse.delivery.engines.ContentScanners;
import org.posthouse.delivery.intake.DeliverService;
import org.posthouse.delivery.intake.DeliverySteps;
import org.posthouse.delivery.rules.ScriptCalls;
import org.posthouse.delivery.rules.SieveRules;
import org.posthouse.delivery.rules.VacationReplies;
import org.posthouse.delivery.trace.TraceKeeper;
import org.posthouse.delivery.trace.TraceService;
import org.posthouse.directory.Directory;
import org.posthouse.directory.DirectoryService;
import org.posthouse.directory.KeyFileTokens;
import org.posthouse.directory.LoginGuard;
import org.posthouse.directory.NodeProviders;
import org.posthouse.directory.PasswordService;
import org.posthouse.directory.PasswordVerifier;
import org.posthouse.directory.Redirects;
import org.posthouse.directory.UsageService;
import org.posthouse.dns.MailDns;
import org.posthouse.feature.Feature;
import org.posthouse.feature.Features;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.ServiceContext;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.http.WebAccess;
import org.posthouse.imap.Capabilities;
import org.posthouse.imap.ImapAccess;
import org.posthouse.imap.ImapLimits;
import org.posthouse.imap.ImapSettings;
import org.posthouse.imap.ImapType;
import org.posthouse.imap.Sharing;
import org.posthouse.jmap.web.WebSending;
import org.posthouse.jmap.web.WebType;
import org.posthouse.link.ClockKeeper;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkSettings;
import org.posthouse.link.PeerIdentity;
import org.posthouse.link.Renewal;
import org.posthouse.login.AccessFile;
import org.posthouse.login.LoginSuccess;
import org.posthouse.login.LoginThrottle;
import org.posthouse.mailstore.MailStore;
import org.posthouse.managesieve.ManageSieveType;
import org.posthouse.migration.ImportCalls;
import org.posthouse.migration.NodeImports;
import org.posthouse.migration.OldServers;
import org.posthouse.migration.RemoteLogins;
import org.posthouse.nntp.NewsType;
import org.posthouse.nntp.NodeFeeds;
import org.posthouse.pop3.Pop3Type;
import org.posthouse.quarantine.Quarantines;
import org.posthouse.quarantine.learning.JunkMoves;
import org.posthouse.quarantine.learning.SpamLearning;
import org.posthouse.resources.GenericService;
import org.posthouse.resources.IpAddress;
import org.posthouse.resources.SystemAttendant;
import org.posthouse.scheduling.IncomingInvitations;
import org.posthouse.services.ServingNode;
import org.posthouse.services.UpgradeService;
import org.posthouse.services.checks.ProbeCall;
import org.posthouse.services.checks.SendingAddresses;
import org.posthouse.services.health.AlertChannels;
import org.posthouse.services.health.NodeMonitoring;
import org.posthouse.services.health.Readings;
import org.posthouse.services.machine.NodeSetup;
import org.posthouse.services.machine.SameMachine;
import org.posthouse.services.machine.SystemdNotify;
import org.posthouse.session.ClientAccess;
import org.posthouse.session.CurrentOffer;
import org.posthouse.session.MailboxLogin;
import org.posthouse.session.SessionServer;
import org.posthouse.session.SessionType;
import org.posthouse.session.SessionsService;
import org.posthouse.sharing.ClusterStores;
import org.posthouse.sharing.FolderCalls;
import org.posthouse.sharing.MailTransfers;
import org.posthouse.sharing.ServerMap;
import org.posthouse.sharing.moves.NodeMoves;
import org.posthouse.smtp.IncomingChecks;
import org.posthouse.smtp.IncomingService;
import org.posthouse.smtp.SmtpType;
import org.posthouse.transport.Probe;
import org.posthouse.transport.Ways;
import org.posthouse.transport.node.NameServers;
import org.posthouse.transport.node.NodeEgress;
import org.posthouse.transport.node.NodeWays;
import org.posthouse.transport.node.OutgoingWay;
import org.posthouse.transport.node.TransportType;
import org.posthouse.transport.signing.DkimKeys;
import org.posthouse.transport.signing.SigningKeys;
import org.posthouse.webmail.Webmail;
import org.posthouse.wire.TlsIdentity;
import org.posthouse.wire.TrustedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A process that is a node: the agent, and the mail services that it brings online.
public final class NodeProcess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
    private static final Duration NEWEST_IMAGE_WITHIN = Duration.ofSeconds(5);
    private static final int EXIT_HALTED = 75;

    private final NodeSetup setup;
    private final Optional<Outside> outside;
    private final CompletableFuture<NodeAgent> agent = new CompletableFuture<>();
    private final CompletableFuture<TransportType> transports = new CompletableFuture<>();

    private final DeliverySteps steps;
    private final TraceService trace;

    private final LinkServices services = new LinkServices();
    private final AgentNode node;
    private final Features features;
    private final ClusterStores stores;
    private final ClockKeeper clock;
    private NodeCertificates certificates; // once it has started
    private UsageService users;
    private ImapType imap;
    private Pop3Type pop3;
    private SmtpType smtp;
    private Quarantines quarantines;
    private ContentScanners scanners;
    private NodeMonitoring monitoring; // the same

    /// What differs under a third-party cluster service.
    ///
    /// @param ownershipAuthority its word, as far as this process hears it
    /// @param listen address on which mail clients are listened for
    public record Outside(OwnershipAuthority ownershipAuthority, String listen) {}

    private NodeProcess(NodeSetup setup, Optional<Outside> outside) {
        this.setup = setup;
        this.trace = new TraceService(setup.folder());
        this.outside = outside;
        this.node = new AgentNode(setup.name(), setup.folder(), agent, services);
        this.features = new Features(node);
        this.steps = new DeliverySteps(
                new ClusterOutgoing(node, name -> transports.join().serves(name)),
                () -> features.ofType(DeliveryFeature.class));
        this.clock = new ClockKeeper(TrustedClock.system(), setup.folder());
        this.stores = features.add(new ClusterStores(
                new ServerMap(node, store -> new JunkMoves(store, () -> SpamLearning.enabled(image())))));
    }

    /// Runs until the process is told to end.
    public static void run(NodeSetup setup, Consumer<NodeAgent> begun) throws IOException, InterruptedException {
        NodeAgent agent = new NodeProcess(setup, Optional.empty()).startAsProcess();
        begun.accept(agent);
        awaitEnd(setup, agent, () -> {});
    }

    /// The same, started by a third-party cluster service.
    ///
    /// @param begun called with the node; what it returns is called when the node has ended
    public static void run(NodeSetup setup, Outside outside, Function<NodeAgent, Runnable> begun)
            throws IOException, InterruptedException {
        NodeAgent agent = new NodeProcess(setup, Optional.of(outside)).startAsProcess();
        awaitEnd(setup, agent, begun.apply(agent));
    }

    private static void awaitEnd(NodeSetup setup, NodeAgent agent, Runnable afterwards) throws InterruptedException {
        WarmUp.later(setup, agent::image);
        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            agent.close();
                            afterwards.run();
                            ended.countDown();
                        },
                        "end-node"));
        SystemdNotify.ready();
        ended.await();
    }

    /// Starts the node in this process.
    public static NodeAgent start(NodeSetup setup) throws IOException {
        return start(setup, _ -> List.of());
    }

    /// Starts the node in this process with further features, which start after the node's own.
    public static NodeAgent start(NodeSetup setup, Function<LocalNode, List<Feature>> more) throws IOException {
        return new NodeProcess(setup, Optional.empty()).start(more);
    }

    /// With what a process has one of.
    private NodeAgent startAsProcess() throws IOException {
        clock.resume();
        NodeAgent started = start(_ -> List.of());
        clock.start(started.links()::standing);
        certificates.startUpkeep(listen(), started::owned);
        monitoring.startRounds();
        new TraceKeeper(setup.name(), Optional.of(trace), node::peers, node.background(), node.random()).start();
        return started;
    }

    private NodeAgent start(Function<LocalNode, List<Feature>> more) throws IOException {
        Path tls = setup.tls();
        Path own = setup.folder();
        Renewal.beforeStart(tls, setup.authority());
        AccessFile access = AccessFile.ofNode(own);
        Secrets secrets = features.add(new Secrets(node));
        NodeEgress egress = features.add(
                new NodeEgress(node, secrets, setup.trial(), () -> agent.join().exits()));
        OutgoingWay way = egress.way();
        PasswordVerifier hashes = new PasswordVerifier(System::nanoTime, new SecureRandom());
        NodeProviders providers = features.add(new NodeProviders(node, secrets, hashes, KeyFileTokens.of(access, own)));
        NodeImports imports = features.add(new NodeImports(node, secrets, hashes, this::hasSessions));
        features.add(new ImportCalls(node));
        features.add(new MailTransfers(node));
        features.add(new NodeMoves(node));
        features.add(new FolderCalls(node, stores));
        features.add(new ScriptCalls(node));
        Directory directory = directory(hashes, providers, imports.logins(), redirects(secrets, way, egress));
        IncomingService incoming = features.add(new IncomingService(
                node, setup.trial().isPresent(), image -> NameServers.setting(image, setup.trial()), row -> transports
                        .join()
                        .countDmarc(row.virtualServer(), row.domain(), row.row())));
        TlsIdentity shown = TlsIdentity.in(tls);
        SpoolSpace spools = new SpoolSpace(own.resolve("spool"), SpoolSpace.Limits.DEFAULT);
        LoginGuard guard = mailLogins(directory, access);
        AddressBook book = new NodeAddressBook(directory, guard);
        quarantines = features.add(new Quarantines(node, book, spools));
        scanners = features.add(quarantines.scanners());
        features.add(new SpamLearning(node));
        IncomingChecks checks = incoming.checks(spools);
        ClientAccess clients = protocols(access, shown, directory, guard, imports.logins());
        smtp = features.add(new SmtpType(
                clients,
                options -> options.limitedBy(access),
                book,
                this::quota,
                checks,
                steps,
                scanners::forDelivery));
        DkimKeys keys = features.add(new DkimKeys(own.resolve("dkim"), node::peers));
        SigningKeys signing = new SigningKeys(node, secrets, keys);
        TransportType transport = features.add(
                new TransportType(node, book, directory.redirects(), ways(), egress, signing, quarantines::takeReply));
        transports.complete(transport);
        features.add(new SieveRules(node, steps.outgoing(), book));
        features.add(new VacationReplies(node, steps.outgoing()));
        features.add(new DeliverService(name -> smtp.store(name, transport.serves(name)), this::quota, steps));
        PeerIdentity identity = PeerIdentity.load(tls);
        NodeFeeds feeds = new NodeFeeds(node, secrets, egress.hosts(), scanners);
        features.add(new NewsType(node, clients, book, stores, feeds));
        AuditService audit = features.add(new AuditService(node));
        NodeAccess signIns = features.add(new NodeAccess(node, audit.audit(), directory, secrets, access));
        WebType web = web(clients, signIns.access().web());
        services(directory, guard);

        features.add(new ProbeCall(node, setup, listen(), egress, signing));
        certificates = features.add(new NodeCertificates(
                node,
                secrets,
                identity,
                setup.authority(),
                shown,
                egress.hosts().dns(),
                egress.hosts()::connect));
        Readings readings = new Readings(node, quarantines, () -> sessions().size(), feeds::failing, checks);
        AlertChannels channels = new AlertChannels(
                node,
                secrets,
                transport.direct(AlertChannels.orDirect(egress)),
                () -> SendingAddresses.helo(agent.join()));
        monitoring =
                features.add(new NodeMonitoring(node, () -> agent.join().status(), readings, certificates, channels));
        features.add(new UpgradeService(node, () -> agent.join().formatHold()));
        more.apply(node).forEach(features::add);
        features.add(new ComplianceFeature(node, imap::texts));
        features.add(new BackupFeature(node, secrets, keys::allKeys, keys::keep));
        features.offerCalls(services);
        NodeAgent started = NodeAgent.start(settings(identity, services), types());
        agent.complete(started);
        started.surround(audit);
        started.beforeLeaving(features::beforeLeaving);
        started.testScanningBy(scanners::validate);
        started.testCertificatesBy(certificates::checks);
        serveHttp(services, identity, web, signIns);
        features.start();
        Renewal _ = Renewal.start(identity, setup.authority(), started.links()::standing);
        return started;
    }

    private WebType web(ClientAccess clients, WebAccess browsers) {
        WebSending sending = new WebSending(node, smtp, ways()::owner);
        MailDns dns = NodeHttp.dns(node, setup.trial());
        WebType web = features.add(new WebType(
                node, clients, imap, sending, stores, browsers, dns, () -> Webmail.ownerRoutes(node, browsers, dns)));
        features.add(new IncomingInvitations(web.scheduler().filer()));
        return web;
    }

    private ClientAccess protocols(
            AccessFile access, TlsIdentity shown, Directory directory, LoginGuard guard, RemoteLogins remote) {
        ImapSettings usual = new ImapSettings(
                        setup.name(),
                        setup.loginInClear(),
                        ImapLimits.DEFAULT,
                        this::quota,
                        Sharing.UNCHECKED,
                        new LoginThrottle(access.logins(), System::nanoTime),
                        ImapAccess.of(access).sasl(access.sasl(new CurrentOffer(this::image))))
                .capabilities(Capabilities.of(access));
        UnaryOperator<MailStore> learning = store -> new JunkMoves(store, () -> SpamLearning.enabled(image()));
        ClientAccess clients = new ClientAccess(
                listen(),
                shown,
                access.listener(),
                usual.rules(),
                guard,
                context -> new MailboxLogin(context, directory, guard, this::image, remote, learning));
        imap = features.add(new ImapType(node, clients, usual, directory, stores));
        pop3 = features.add(new Pop3Type(node, clients));
        features.add(new ManageSieveType(node, clients));
        return clients;
    }

    private List<SessionServer.Listed> sessions() {
        return features.ofType(SessionType.class).stream()
                .flatMap(SessionType::sessions)
                .toList();
    }

    private LoginGuard mailLogins(Directory directory, AccessFile access) {
        return new LoginGuard(
                directory.withAppPasswords(() -> image().registry()), access.logins(), System::nanoTime, this::tell);
    }

    private void serveHttp(LinkServices services, PeerIdentity identity, WebType web, NodeAccess access)
            throws IOException {
        ServingNode node = new ServingNode(setup, agent.join(), identity, monitoring::status);
        Access started = access.access();
        started.web().onSignIn(users::signedIn);
        new NodeHttp(node, started, monitoring.monitor(), web.scheduler().links()).register(services);
    }

    private List<ResourceType<ServiceContext>> types() {
        Path own = setup.folder();
        List<ResourceType<ServiceContext>> types = new ArrayList<>(List.of(
                new SystemAttendant(), new GenericService(own.resolve("log"), own.resolve("run")), new IpAddress()));
        types.addAll(features.resourceTypes());
        return types;
    }

    private Directory directory(
            PasswordVerifier hashes, NodeProviders providers, RemoteLogins remote, Redirects redirects) {
        return new Directory(
                () -> RestoreGate.directory(image()),
                this::newestDirectory,
                hashes,
                this::clusterId,
                providers.tokens(),
                remote.or(providers.passwords()),
                redirects);
    }

    private boolean hasSessions(String user) {
        return Stream.concat(imap.sessions(), pop3.sessions())
                .anyMatch(session -> session.user().equals(user));
    }

    private String listen() {
        return outside.map(Outside::listen).orElse(setup.address());
    }

    private Redirects redirects(Secrets secrets, OutgoingWay way, NodeEgress egress) {
        OldServers old = new OldServers(
                address -> Probe.unknown(egress, way.get(), setup.name(), address),
                OldServers.PATIENCE,
                node.clock(),
                node.background());
        return new Redirects(this::image, this::newestDirectory, secrets::srsKey, TrustedClock.system(), old::lack);
    }

    private DirectoryImage newestDirectory() throws IOException {
        return RestoreGate.require(agent().linearizableImage(NEWEST_IMAGE_WITHIN))
                .directory();
    }

    private void tell(LoginSuccess success) {
        Optional.ofNullable(agent.getNow(null)).ifPresent(started -> started.tell(success));
    }

    private ClusterImage image() {
        return node.image();
    }

    private Ways ways() {
        return new NodeWays(
                node, name -> smtp.store(name, false).map(DeliverService.Served::store), scanners::forDelivery, steps);
    }

    private void services(Directory directory, LoginGuard guard) {
        features.add(new DirectoryService(directory, guard));
        features.add(new PasswordService(node, guard));
        features.add(new UserUpkeep(node));
        users = features.add(new UsageService(node, guard));
        features.add(trace);
        clock.register(services);

        features.add(new SessionsService(setup.name(), this::sessions));
        SameMachine.offer().register(services);
    }

    private NodeSettings settings(PeerIdentity identity, LinkServices services) throws IOException {
        Optional<NodeSettings.Forming> forming =
                setup.planned().map(image -> new NodeSettings.Forming(image, this::formed));
        return new NodeSettings(
                setup.clusterId(),
                setup.name(),
                setup.folder(),
                setup.address(),
                setup.replicationPort(),
                setup.linkPort(),
                identity,
                services,
                LinkSettings.DEFAULT,
                setup.peers(),
                forming,
                NodeTuning.limits(),
                NodeTuning.storeSettings(),
                NodeProcess::halt,
                outside.map(Outside::ownershipAuthority));
    }

    private void formed() {
        try {
            setup.formed();
        } catch (IOException e) {
            LOG.error(
                    "{} has formed its groups but cannot delete {}; delete it by hand",
                    setup.name(),
                    setup.folder().resolve(NodeSetup.FORMING),
                    e);
        }
    }

    private long quota(String user) {
        DirectoryImage directory = image().directory();
        User known = directory.users().get(directory.currentAddress(user));
        return known == null ? 0 : known.quotaBytes();
    }

    /// As the image has it, and so as `user password` knows it.
    private String clusterId() {
        NodeAgent started = agent.getNow(null);
        return started == null ? "" : started.image().id();
    }

    private NodeAgent agent() throws IOException {
        NodeAgent started = agent.getNow(null);
        if (started == null) {
            throw new IOException(setup.name() + " is still starting");
        }
        return started;
    }

    /// Ends the process at once, shutdown hooks and all left out: what hangs would hang them too.
    public static void halt(String reason) {
        LOG.error("Halting this process: {}", reason);
        Runtime.getRuntime().halt(EXIT_HALTED);
    }
}
