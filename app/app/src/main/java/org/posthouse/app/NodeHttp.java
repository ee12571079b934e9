package org.posthouse.app;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.posthouse.admin.Access;
import org.posthouse.admin.AccessGuard;
import org.posthouse.admin.Api;
import org.posthouse.admin.ClientSettings;
import org.posthouse.admin.ClientSetup;
import org.posthouse.admin.Guard;
import org.posthouse.admin.GuardedOperations;
import org.posthouse.admin.Operations;
import org.posthouse.admin.Tasks;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.Node;
import org.posthouse.console.AccessPages;
import org.posthouse.console.Console;
import org.posthouse.console.SessionCookie;
import org.posthouse.dns.DnsClient;
import org.posthouse.frontend.HttpRelay;
import org.posthouse.http.HttpServer;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkStream;
import org.posthouse.monitoring.Monitoring;
import org.posthouse.operations.catalog.ServedOperations;
import org.posthouse.scheduling.share.CalendarLinks;
import org.posthouse.services.ServingNode;
import org.posthouse.services.flow.NameServers;
import org.posthouse.services.machine.ClusterFolder;
import org.posthouse.jmap.web.WebType;
import org.posthouse.webmail.AccountApi;
import org.posthouse.webmail.CollectionRoutes;
import org.posthouse.webmail.HtmlRoutes;
import org.posthouse.webmail.ImageFetcher;
import org.posthouse.jmap.web.JmapService;
import org.posthouse.jmap.web.MailRoutes;
import org.posthouse.webmail.RuleRoutes;
import org.posthouse.jmap.web.WebPush;
import org.posthouse.webmail.WebmailPages;
import org.posthouse.dav.CalendarLinkRoute;
import org.posthouse.wire.TrustedClock;

/// Wires a node to `admin` and `webmail`: answers the requests that an [HttpRelay] brings. The server is built at
/// the first one.
final class NodeHttp implements LinkService {
    private static final Duration QUERY_MAX = Duration.ofSeconds(2);

    private final ServingNode node;
    private final Monitoring monitoring;
    private final Tasks tasks;
    private final Access access;
    private CalendarLinks calendarLinks; // once it is registered
    private HttpServer server;

    NodeHttp(ServingNode node, Access access, Monitoring monitoring) {
        this.node = node;
        this.access = access;
        this.monitoring = monitoring;
        this.tasks = new Tasks(
                node.node(),
                node::links,
                TrustedClock.system().stamps(),
                node.workplace().dir().resolveSibling("tasks.json"));
    }

    void register(LinkServices services, WebType web) throws IOException {
        ClusterFolder.delete(node.workplace().dir()); // uploads that a crash has left
        calendarLinks = web.calendarLinks();
        services.register(Tasks.KIND, LinkServices::nodes, tasks);
        services.register(HttpRelay.KIND, LinkServices::everyone, this);
        web.pushThrough(new WebPush(node::image, access.web(), new DnsClient(this::nameServers, QUERY_MAX)));
        new JmapService(web, access.web().webmail(), this::mailRoutes).register(services);
    }

    private List<MailRoutes> mailRoutes() {
        return List.of(
                new HtmlRoutes(access.web()::signingKey, new ImageFetcher(new DnsClient(this::nameServers, QUERY_MAX))),
                new CollectionRoutes(node::image, TrustedClock.system().stamps()),
                new RuleRoutes(
                        access.web().webmail(),
                        () -> node.image().featureLevel(),
                        TrustedClock.system().stamps()));
    }

    private List<InetSocketAddress> nameServers() {
        try {
            return NameServers.of(node.image(), node.trial());
        } catch (IOException _) {
            return List.of(); // of a sample cluster whose file cannot be read: nobody is asked
        }
    }

    @Override
    public void stream(Link from, LinkStream stream) throws IOException {
        Node self = node.image().nodes().get(node.node());
        if (self == null || self.witness()) {
            stream.reset(node.node() + " is a witness, or still starting");
            return;
        }
        HttpRelay.accept(from, stream);
        server().serve(stream);
    }

    private synchronized HttpServer server() {
        if (server == null) {
            Guard guard = new AccessGuard(access);
            Operations operations = new GuardedOperations(new ServedOperations(node), guard, tasks);
            server = new HttpServer(List.of(
                    new ClientSetup(address -> ClientSettings.of(node.image(), node.status(), address)),
                    new Api(operations, guard, monitoring::metrics, NodeAgent.RELEASE),
                    new AccountApi(access.web(), operations),
                    new WebmailPages(),
                    new CalendarLinkRoute(calendarLinks),
                    new AccessPages(node, operations, access),
                    new Console(node, operations, monitoring, new SessionCookie(access)::caller)));
        }
        return server;
    }
}
