package org.posthouse.services;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.agent.NodeAgent;
import org.posthouse.certificates.CertificateKeys;
import org.posthouse.certificates.Distributor;
import org.posthouse.certificates.DnsHook;
import org.posthouse.certificates.MailPort;
import org.posthouse.certificates.PortTable;
import org.posthouse.certificates.PortWatch;
import org.posthouse.certificates.Renewer;
import org.posthouse.cluster.Acme;
import org.posthouse.cluster.ClientProtocol;
import org.posthouse.cluster.ClientProtocol.Port;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Outsider;
import org.posthouse.cluster.ResourceState;
import org.posthouse.cluster.ServicePorts;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.change.AcmeCommand;
import org.posthouse.cluster.change.Reply;
import org.posthouse.dns.DnsClient;
import org.posthouse.dns.MailDns;
import org.posthouse.feature.FrontEndExit;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.link.PeerIdentity;
import org.posthouse.link.TrustService;
import org.posthouse.resources.IpAddress;
import org.posthouse.services.machine.NodeSetup;
import org.posthouse.services.text.Reports;
import org.posthouse.support.MailCheck;
import org.posthouse.support.Rule;
import org.posthouse.transport.Dialer;
import org.posthouse.transport.node.HostDialer;
import org.posthouse.transport.node.OutgoingWay;
import org.posthouse.wire.Balancers;
import org.posthouse.wire.TlsIdentity;
import org.posthouse.wire.TrustedClock;

/// Wires a node to `certificates`. Its call `certificates` answers with a [CertificateReport] as JSON.
public final class NodeCertificates implements Renewer.Cluster, Distributor.Source, CertificateKeys, LinkService {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /// After its start a node does not know yet which front ends there are.
    private static final Duration SETTLING = Duration.ofSeconds(10);

    private final NodeSetup setup;
    private final NodeAgent agent;
    private final Secrets secrets;
    private final Dialer dialer;
    private final TlsIdentity tls;
    private final MailDns dns;
    private final DnsHook hook;
    private final Distributor distributor;
    private final PortTable table = new PortTable(TrustedClock.system());

    private volatile Supplier<List<X509Certificate>> authorities = List::of;

    public NodeCertificates(
            NodeSetup setup, NodeAgent agent, Secrets secrets, OutgoingWay way, Dialer dialer, TlsIdentity tls) {
        this.tls = tls;
        this.setup = setup;
        this.agent = agent;
        this.secrets = secrets;
        this.dialer = dialer;
        this.dns = new DnsClient(() -> way.get().nameServers(), DEADLINE);
        this.hook = DnsHook.in(setup.folder());
        this.distributor = new Distributor(this, this, setup.tls(), TrustedClock.system());
    }

    public void register(LinkServices services, PeerIdentity identity) {
        authorities = identity::authorities;
        TrustService.ofNode(services, identity, setup.authority(), this::frontEnds);
        services.register(PortTable.KIND, LinkServices::nodesAndFrontEnds, table);
        services.registerVital(CertificateReport.KIND, LinkServices::nodesAndOperators, this);
        agent.testCertificatesBy(this::checks);
    }

    /// For as long as the process lives.
    ///
    /// @param listen the address of virtual servers that have none of their own
    public void start(String listen) {
        Renewer renewer =
                new Renewer(this, this, new HostDialer(dns, dialer)::connect, dns, hook, TrustedClock.system());
        long settled = System.nanoTime() + SETTLING.toNanos();
        Repeating.start("certificate-renewal", () -> {
            if (agent.coordinates() && System.nanoTime() - settled > 0) {
                renewer.step();
            }
        });
        Repeating.start("certificate-delivery", distributor::deliver);
        PortWatch watch = new PortWatch(tls, Balancers.NONE, TrustedClock.system());
        Repeating.start(
                "certificate-ports",
                () -> watch.report(ports(listen), agent.links().standing()).forEach(table::put));
    }

    /// Those on which this node's virtual servers serve clients themselves.
    private List<MailPort> ports(String listen) {
        List<MailPort> all = new ArrayList<>();
        ClusterImage image = agent.image();
        for (VirtualServer server : image.virtualServers().values()) {
            String name = image.names().getOrDefault(server.name(), server.name());
            String host = IpAddress.of(server).stream().findFirst().orElse(listen);
            Map<String, ResourceState> states = agent.owned(server.name()).orElseGet(TreeMap::new);
            for (var resource : server.resources().values()) {
                for (String property : ServicePorts.PORTS) {
                    String port = resource.properties().getOrDefault(property, "");
                    if (states.get(resource.name()) == ResourceState.ONLINE && !port.isEmpty()) {
                        Port service = property.equals(ServicePorts.SUBMISSION_PORT)
                                ? Port.SUBMISSION
                                : ClientProtocol.port(resource.type(), property.equals(ServicePorts.TLS_PORT));
                        all.add(new MailPort(
                                name, service.word(), new InetSocketAddress(host, Integer.parseInt(port))));
                    }
                }
            }
        }
        return all;
    }

    public CertificateReport report() {
        return CertificateReport.of(acme(), table.all()).trusting(AuthorityStatus.of(authorities.get()));
    }

    private List<MailCheck> checks() {
        List<MailCheck> checks =
                new ArrayList<>(report().checks(TrustedClock.system().millis()));
        acme().request()
                .filter(Acme.Request::dns)
                .flatMap(_ -> hook.missing())
                .ifPresent(why ->
                        checks.add(new MailCheck(MailCheck.Topic.CERTIFICATE, setup.name(), Rule.Outcome.BROKEN, why)));
        return checks;
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        return Reports.JSON.writeValueAsBytes(report());
    }

    @Override
    public Acme acme() {
        return agent.image().certificates().acme();
    }

    @Override
    public ClusterImage newest() throws IOException {
        return agent.linearizableImage(DEADLINE);
    }

    @Override
    public void note(AcmeCommand.NoteAcme step) throws IOException {
        Reply reply = agent.submit(step, DEADLINE);
        if (!newest().certificates().acme().equals(step.next())) {
            throw new IOException("the ACME state changed concurrently: " + reply.message());
        }
    }

    @Override
    public boolean challengesEverywhere() throws IOException {
        return distributor.everywhere();
    }

    @Override
    public List<Link> frontEnds() {
        return agent.exits().stream().map(FrontEndExit::link).filter(Link::up).toList();
    }

    @Override
    public Set<String> expected() {
        Stream<String> admitted = agent.image().certificates().outsiders().values().stream()
                .filter(one -> !one.evicted())
                .map(Outsider::peer)
                .filter(peer -> peer.startsWith(Outsider.FRONT_END));
        return Stream.concat(
                        admitted, agent.exits().stream().map(exit -> exit.link().peer()))
                .collect(Collectors.toSet());
    }

    @Override
    public String seal(String secret) throws IOException {
        return secrets.seal(Keyring.Purpose.ACME, secret);
    }

    @Override
    public String open(String sealed) throws IOException {
        return secrets.open(Keyring.Purpose.ACME, sealed);
    }
}
