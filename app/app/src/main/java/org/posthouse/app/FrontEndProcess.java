package org.posthouse.app;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.posthouse.activesync.server.ActiveSyncRoute;
import org.posthouse.admin.syslog.LoginFeed;
import org.posthouse.clock.TrustedClock;
import org.posthouse.dav.DavRoute;
import org.posthouse.delivery.trace.TraceKeeper;
import org.posthouse.frontend.FrontEnd;
import org.posthouse.frontend.FrontEndSettings;
import org.posthouse.frontend.WebProtocol;
import org.posthouse.imap.Capabilities;
import org.posthouse.imap.ImapAccess;
import org.posthouse.imap.ImapLimits;
import org.posthouse.imap.ImapSettings;
import org.posthouse.imap.Sharing;
import org.posthouse.jmap.web.JmapRoutes;
import org.posthouse.jobs.Background;
import org.posthouse.languages.TextSet;
import org.posthouse.link.PeerIdentity;
import org.posthouse.link.upkeep.ClockKeeper;
import org.posthouse.link.upkeep.Renewal;
import org.posthouse.link.upkeep.TrustService;
import org.posthouse.login.AccessFile;
import org.posthouse.login.LoginThrottle;
import org.posthouse.services.health.Readings;
import org.posthouse.services.machine.FrontEndSetup;
import org.posthouse.services.machine.SameMachine;
import org.posthouse.smtp.SmtpOptions;
import org.posthouse.wire.CipherSpeed;
import org.posthouse.wire.tls.TlsIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A process that is a front end.
public final class FrontEndProcess {
    /// The protocols over HTTP that go to the owner of a user's mail.
    private static final List<WebProtocol> WEB_PROTOCOLS =
            List.of(JmapRoutes.PROTOCOL, DavRoute.PROTOCOL, ActiveSyncRoute.PROTOCOL);

    private static final Logger LOG = LoggerFactory.getLogger(FrontEndProcess.class);

    private FrontEndProcess() {}

    /// Runs until the process is told to end.
    ///
    /// @param besideNode whether it may run on the machine of a node
    /// @throws IOException if it cannot, or must not, run here
    public static void run(FrontEndSetup setup, boolean besideNode, Consumer<FrontEnd> begun)
            throws IOException, InterruptedException {
        if (!besideNode) {
            Optional<String> refusal = SameMachine.byAddress(setup.nodes());
            if (refusal.isPresent()) {
                throw new IOException(refusal.get());
            }
        }
        SmallFiles files = SmallFiles.open(setup);
        TextSet.readAlsoFrom(setup.folder());
        ClockKeeper clock = new ClockKeeper(TrustedClock.system(), setup.folder());
        clock.resume();
        FrontEnd frontEnd = serve(setup);
        files.watch();
        Thread.ofPlatform().daemon().name("warm-up").start(CipherSpeed::warmUp);
        clock.start(frontEnd::nodes);
        FrontEndCertificates.start(setup, frontEnd);
        LogExpiry.start();
        new TraceKeeper(setup.name(), Optional.empty(), frontEnd::nodes, Background.system(), new Random()).start();
        LoginFeed logins = LoginFeed.ofFrontEnd(setup.name(), frontEnd::nodes);
        logins.start(Background.system());
        if (besideNode) {
            LOG.info("This front end may share a node's machine; its clients reconnect if that machine is lost.");
        } else {
            SameMachine.watch(frontEnd::nodes, FrontEndProcess::refuse);
        }
        begun.accept(frontEnd);
        NodeProcess.awaitEnd("end-front-end", () -> {
            logins.flush();
            frontEnd.close();
        });
    }

    private static void refuse(String why) {
        LOG.error("Stopping this front end: {}", why);
        System.err.println("posthouse: " + why);
        System.exit(1);
    }

    /// Starts the front end in this process.
    public static FrontEnd start(FrontEndSetup setup) throws IOException {
        SmallFiles _ = SmallFiles.open(setup);
        return serve(setup);
    }

    private static FrontEnd serve(FrontEndSetup setup) throws IOException {
        Path tls = setup.tls();
        Renewal.beforeStart(tls, setup.authority());
        PeerIdentity identity = PeerIdentity.load(tls);
        AccessFile access = AccessFile.atStart(setup.folder());
        CompletableFuture<FrontEnd> running = new CompletableFuture<>();
        // The owner knows the quotas and who shares; a front end counts nothing.
        ImapSettings imap = new ImapSettings(
                setup.name(),
                setup.loginInClear(),
                ImapLimits.DEFAULT,
                _ -> 0,
                Sharing.UNCHECKED,
                new LoginThrottle(access.logins(), System::nanoTime),
                ImapAccess.of(access).sasl(access.sasl(() -> running.join().loginOffer())),
                Optional.empty(),
                Capabilities.of(access));
        FrontEnd started = FrontEnd.start(
                FrontEndSettings.of(
                                setup.name(),
                                setup.nodes(),
                                setup.listeners(),
                                TlsIdentity.in(tls),
                                setup.folder().resolve("spool"),
                                SmtpOptions.of(setup.hostName(), setup.domain())
                                        .authInClear(setup.loginInClear())
                                        .limitedBy(access),
                                imap)
                        .clients(access.listener(), access.through(), access.webProxies()),
                identity,
                WEB_PROTOCOLS,
                setup.folder());
        running.complete(started);

        started.rememberNodesIn(setup.folder().resolve(FrontEndSetup.KNOWN_NODES));
        StartFiles files = StartFiles.of(setup, started.settings().tls());
        Readings.offer(
                setup.name(),
                setup.folder(),
                started.services(),
                started.incoming(),
                () -> Stream.concat(started.proxies().problems().stream(), files.problems().stream())
                        .toList());
        TrustService.ofFrontEnd(started.services(), identity);
        Renewal _ = Renewal.start(identity, setup.authority(), started::nodes);
        return started;
    }
}
