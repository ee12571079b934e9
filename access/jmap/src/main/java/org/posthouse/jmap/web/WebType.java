package org.posthouse.jmap.web;

import org.posthouse.services.protocol.WarmUp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.ClusterSettings;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.ResourceType;
import org.posthouse.cluster.ResourceTypeFacts;
import org.posthouse.cluster.Setting;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.WebResource;
import org.posthouse.dav.Dav;
import org.posthouse.feature.ServiceContext;
import org.posthouse.imap.ImapType;
import org.posthouse.jmap.Colleagues;
import org.posthouse.jmap.Jmap;
import org.posthouse.jmap.contacts.JmapContacts;
import org.posthouse.jmap.index.EmailIndexes;
import org.posthouse.jmap.protocol.SizeLimits;
import org.posthouse.jmap.push.PushGateway;
import org.posthouse.jmap.push.Pusher;
import org.posthouse.jmap.sending.ScheduledMail;
import org.posthouse.jmap.sending.Sending;
import org.posthouse.jmap.server.JmapMethods;
import org.posthouse.jmap.server.Writing;
import org.posthouse.jobs.JobRunner;
import org.posthouse.mailstore.StoreException;
import org.posthouse.scheduling.CalendarScheduler;
import org.posthouse.scheduling.ServerCalls;
import org.posthouse.scheduling.share.CalendarLinks;
import org.posthouse.services.machine.NodeSetup;
import org.posthouse.session.ClientAccess;
import org.posthouse.sharing.ClusterStores;
import org.posthouse.jmap.web.JmapService.Served;
import org.posthouse.wire.TrustedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The resource type `web`. It has no port: front ends bring its requests. Its log-ins are those of IMAP.
public final class WebType implements ResourceType<ServiceContext>, JmapService.Servers {
    private static final Logger LOG = LoggerFactory.getLogger(WebType.class);
    private static final Duration UPKEEP_EVERY = Duration.ofMinutes(5);
    private static final Duration SWEEP_EVERY = Duration.ofSeconds(2);
    private static final Duration SENDING_EVERY = Duration.ofMillis(250);
    private static final Setting<Boolean> OUTSIDE_IMAGES = Setting.ofResource(
                    "outside-images",
                    "whether the owner goes to other sites for a reader: for images, and to unsubscribe (on, off)",
                    "on",
                    "on|off")
            .as("on"::equals)
            .live();

    private static final ResourceTypeFacts FACTS = ResourceTypeFacts.of(
            WebResource.TYPE,
            "Webmail, JMAP and DAV, on the HTTPS port of the front ends.",
            true,
            false,
            List.of(OUTSIDE_IMAGES));
    private static final ScheduledExecutorService REVIEWS = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("review-web").factory());

    private final NodeSetup setup;
    private final AtomicBoolean loaded = new AtomicBoolean();
    private final AtomicBoolean warm = new AtomicBoolean();
    private final ClientAccess access;
    private final ImapType imap;
    private final WebSending sending;
    private final ToLongFunction<String> quotas;
    private final Supplier<ClusterImage> image;
    private final ClusterStores stores;
    private final Colleagues colleagues;
    private final CalendarScheduler scheduler;
    private final Dav dav;
    private final CompletableFuture<PushGateway> pushGateway = new CompletableFuture<>();
    private final Map<String, Served> online = new ConcurrentHashMap<>();

    /// @param quotas of users, in bytes
    public WebType(
            NodeSetup setup,
            ClientAccess access,
            ImapType imap,
            WebSending sending,
            ToLongFunction<String> quotas,
            Supplier<ClusterImage> image,
            ClusterStores stores,
            CalendarScheduler scheduler) {
        this.setup = setup;
        this.access = access;
        this.imap = imap;
        this.sending = sending;
        this.quotas = quotas;
        this.image = image;
        this.stores = stores;
        this.scheduler = scheduler;
        this.dav = new Dav(quotas, scheduler);
        this.colleagues = new Colleagues(
                () -> image.get().directory(), () -> image.get().settings().get(MailSettings.DIRECTORY_SEARCH));
    }

    @Override
    public ResourceTypeFacts facts() {
        return FACTS;
    }

    public CalendarLinks calendarLinks() {
        return scheduler.links();
    }

    /// Lets it push; called once.
    public void pushThrough(PushGateway gateway) {
        pushGateway.complete(gateway);
    }

    /// Has it answer the JMAP of other virtual servers.
    public void serveOtherServers() {
        WebCluster.serve(stores, name -> served(name).map(Served::jmap));
    }

    @Override
    public Resource open(ServiceContext context) {
        if (!loaded.getAndSet(true)) {
            Thread.ofPlatform().daemon().name("load-jmap").start(this::loadEngine);
        }
        return new Web(context);
    }

    /// The first engine of a process is slow to build, and a new owner is announced only when it has one.
    private void loadEngine() {
        Writing writing = new Writing(
                new Sending(List::of, Optional::empty), TrustedClock.system().stamps());
        try (Jmap jmap = JmapMethods.engine(quotas, Optional::empty, writing)) {
            jmap.add(JmapContacts.of(writing.blobs(), image));
        }
    }

    @Override
    public boolean offered(String virtualServer) {
        VirtualServer known = image.get().virtualServers().get(virtualServer);
        return known == null || WebResource.of(known);
    }

    @Override
    public Optional<Served> served(String virtualServer) {
        return Optional.ofNullable(online.get(virtualServer));
    }

    @Override
    public void inUse(JmapService service) {
        boolean heir = image.get().virtualServers().values().stream()
                .filter(WebResource::of)
                .anyMatch(server -> server.permission().heir().equals(Optional.of(setup.name())));
        if (heir && !warm.getAndSet(true)) {
            WarmUp.web(setup, service);
        }
    }

    private SizeLimits sizes() {
        ClusterSettings settings = image.get().settings();
        return settings.mail().containsKey(MailSettings.MESSAGE_SIZE_MAX.name())
                ? SizeLimits.of(settings.get(MailSettings.MESSAGE_SIZE_MAX))
                : SizeLimits.DEFAULT;
    }

    /// JMAP of one virtual server. Each ownership has an engine of its own, so no cache outlives it.
    private final class Web implements Resource {
        private final ServiceContext context;
        private Served served; // under this, as the next; null while it is offline
        private final JobRunner jobs = new JobRunner("scheduled-mail", Thread::startVirtualThread);
        private Future<?> upkeep;
        private Pusher pusher;
        private Future<?> ticks;
        private Future<?> sweeps;

        Web(ServiceContext context) {
            this.context = context;
        }

        @Override
        public synchronized void online() {
            String name = context.virtualServer();
            Writing writing =
                    new Writing(sending.of(name), TrustedClock.system().stamps(), () -> image.get()
                            .featureLevel());
            writing.blobs().sizes(WebType.this::sizes);
            served = new Served(
                    access.login(context),
                    JmapMethods.engine(
                            quotas,
                            () -> imap.texts(name),
                            writing,
                            EmailIndexes.SHARED,
                            new WebCluster(name, stores, image, colleagues)),
                    writing.blobs(),
                    dav,
                    () -> context.get(OUTSIDE_IMAGES));
            served.jmap().add(JmapContacts.of(writing.blobs(), image));
            long seconds = UPKEEP_EVERY.toSeconds();
            upkeep = REVIEWS.scheduleWithFixedDelay(
                    () -> Thread.startVirtualThread(() -> expire(writing)), seconds, seconds, TimeUnit.SECONDS);
            Jmap jmap = served.jmap();
            long millis = SENDING_EVERY.toMillis();
            ticks = REVIEWS.scheduleWithFixedDelay(
                    () -> sendDue(writing.scheduled(), jmap), millis, millis, TimeUnit.MILLISECONDS);
            sweeps = REVIEWS.scheduleWithFixedDelay(
                    this::sweepOutboxes, 0, SWEEP_EVERY.toMillis(), TimeUnit.MILLISECONDS);
            pusher = Pusher.start(served.jmap(), context.store(), pushGateway, TrustedClock.system());
            online.put(name, served);
        }

        private void sendDue(ScheduledMail scheduled, Jmap jmap) {
            if (scheduled.isDue()) {
                jobs.offer(context.virtualServer(), () -> {
                    scheduled.sendDue(jmap, context.store(), context.virtualServer());
                    return Duration.ZERO;
                });
            }
        }

        private void sweepOutboxes() {
            Thread.startVirtualThread(() -> {
                try {
                    scheduler.dispatcher().sweep(new ServerCalls.Server(context.virtualServer(), context.store()));
                } catch (StoreException e) {
                    LOG.debug(
                            "{}: failed to look for invitations, will retry: {}",
                            context.virtualServer(),
                            e.getMessage());
                }
            });
        }

        private void expire(Writing writing) {
            try {
                writing.blobs().expire(context.store());
            } catch (StoreException e) {
                LOG.info("{}: failed to delete old uploads, will retry: {}", context.virtualServer(), e.getMessage());
            }
        }

        @Override
        public synchronized void offline() {
            if (served != null) {
                online.remove(context.virtualServer(), served);
                upkeep.cancel(false);
                pusher.close();
                ticks.cancel(false);
                sweeps.cancel(false);
                served.jmap().close();
                served = null;
            }
        }

        @Override
        public void terminate() {
            offline();
        }

        @Override
        public boolean looksAlive() {
            return online.containsKey(context.virtualServer());
        }

        @Override
        public boolean isAlive() {
            return looksAlive();
        }

        @Override
        public void close() {
            offline();
        }
    }
}
