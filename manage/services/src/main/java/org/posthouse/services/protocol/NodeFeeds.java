package org.posthouse.services.protocol;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Setting;
import org.posthouse.delivery.AddressBook;
import org.posthouse.delivery.engines.ContentScanners;
import org.posthouse.directory.ProviderTls;
import org.posthouse.dns.DnsClient;
import org.posthouse.feature.ServiceContext;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.StoreException;
import org.posthouse.nntp.ArticleScan;
import org.posthouse.nntp.FeedStatus;
import org.posthouse.nntp.Intake;
import org.posthouse.nntp.NewsSite;
import org.posthouse.nntp.Peer;
import org.posthouse.transport.Dialer;
import org.posthouse.transport.WayOut;
import org.posthouse.transport.node.HostDialer;
import org.posthouse.wire.TrustedClock;

/// Gives the news of each virtual server on this node its peers, its way out and its content scanner. Tells operators
/// how the feeds do: call `feeds` with the field `virtual-server`, answered by a list of [FeedStatus] in JSON.
/// Without that field it answers with [ClusterImage#names], which the image of an operator lacks.
public final class NodeFeeds implements LinkService {
    public static final String KIND = "feeds";

    static final Setting<Duration> CUT_OFF = Setting.ofResource(
                    "cut-off-days",
                    "articles older than this are refused, and Message-IDs are remembered as long (3 to 999)",
                    "10",
                    "[3-9]|[1-9]\\d\\d?")
            .as(days -> Duration.ofDays(Long.parseLong(days)))
            .live();
    static final Setting<Boolean> USER_CANCELS = Setting.ofResource(
                    "user-cancels", "whether users can cancel and supersede their articles (on, off)", "off", "on|off")
            .as("on"::equals)
            .live();

    private static final String SERVER = "virtual-server";
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final Supplier<ClusterImage> image;
    private final Secrets secrets;
    private final HostDialer dialer;
    private final ContentScanners scanners;
    private final Map<String, Intake> online = new ConcurrentHashMap<>();

    /// @param dialer from where mail leaves, so that a peer sees the addresses that it was given
    public NodeFeeds(
            Supplier<ClusterImage> image,
            Secrets secrets,
            Supplier<WayOut> way,
            Dialer dialer,
            ContentScanners scanners) {
        this.image = image;
        this.secrets = secrets;
        this.dialer = new HostDialer(new DnsClient(() -> way.get().nameServers(), DEADLINE), dialer);
        this.scanners = scanners;
    }

    /// For a resource `news`.
    Intake intake(ServiceContext context, AddressBook addresses) {
        var settings = new Intake.Settings(
                context.properties().get(NewsType.PATH_NAME),
                () -> context.get(CUT_OFF),
                () -> context.get(USER_CANCELS));
        return new Intake(
                context.store(),
                settings,
                new Site(context, addresses),
                TrustedClock.system().stamps());
    }

    /// Its resource begins to serve, or does not any more.
    void serving(String virtualServer, Intake intake, boolean now) {
        if (now) {
            intake.begin();
            online.put(virtualServer, intake);
        } else {
            online.remove(virtualServer, intake);
            intake.end();
        }
    }

    Optional<Intake> online(String virtualServer) {
        return Optional.ofNullable(online.get(virtualServer));
    }

    /// See [Intake#failing].
    public List<String> failing(String virtualServer) {
        Intake intake = online.get(virtualServer);
        return intake == null ? List.of() : intake.failing();
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        if (!head.fields().containsKey(SERVER)) {
            return FeedTable.JSON.writeValueAsBytes(image.get().names());
        }
        Intake intake = online.get(head.field(SERVER));
        if (intake == null) {
            throw new IOException("news is not online");
        }
        try {
            return FeedTable.JSON.writeValueAsBytes(intake.status());
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Asks any node what the virtual servers that were renamed are called, by their storage groups.
    public static Map<String, String> names(Link node) throws IOException {
        return FeedTable.JSON
                .readerForMapOf(String.class)
                .readValue(node.call(new Opening(KIND, new TreeMap<>()), new byte[0], DEADLINE));
    }

    /// Asks the owner of a virtual server.
    public static List<FeedStatus> status(Link owner, String virtualServer) throws IOException {
        byte[] answer =
                owner.call(new Opening(KIND, new TreeMap<>(Map.of(SERVER, virtualServer))), new byte[0], DEADLINE);
        return List.of(FeedTable.JSON.readValue(answer, FeedStatus[].class));
    }

    private final class Site implements NewsSite {
        private final ServiceContext context;
        private final AddressBook addresses;
        private long version = -1; // of the image
        private List<Peer> peers = List.of();

        Site(ServiceContext context, AddressBook addresses) {
            this.addresses = addresses;
            this.context = context;
        }

        @Override
        public synchronized List<Peer> peers() {
            ClusterImage now = image.get();
            if (now.version() != version) {
                peers = FeedTable.all(now).stream()
                        .filter(peer -> peer.virtualServer().equals(context.virtualServer()))
                        .toList();
                version = now.version();
            }
            return peers;
        }

        @Override
        public Socket connect(Peer.Outgoing to) throws IOException {
            return dialer.connect(to.host(), to.port());
        }

        @Override
        public SSLContext trust(Peer.Outgoing to) throws IOException {
            return ProviderTls.context(to.authorities());
        }

        /// Not that of a feed which has replaced this one, and may go to another host.
        @Override
        public String password(Peer peer) throws IOException {
            ClusterImage now = image.get();
            if (!FeedTable.all(now).contains(peer)) {
                throw new IOException("the feed was changed");
            }
            return secrets.open(
                    Keyring.Purpose.FEED,
                    now.registry()
                            .get(FeedTable.NAME, peer.name())
                            .orElseThrow()
                            .secret());
        }

        @Override
        public boolean maySendAs(String user, String address) throws IOException {
            return addresses.maySendAs(user, address);
        }

        @Override
        public Scanned scan(byte[] article, int length, Sender sender, List<String> groups) throws IOException {
            var scanner = scanners.of(context.virtualServer(), context.store());
            return scanner.isEmpty()
                    ? new Passed("")
                    : new ArticleScan(scanner.get(), context.store()).scan(article, length, sender, groups);
        }
    }
}
