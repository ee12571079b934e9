package org.posthouse.services.flow;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.flow.Connector;
import org.posthouse.cluster.flow.ConnectorLimits;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.mailauth.DkimKey;
import org.posthouse.services.machine.NodeSetup;
import org.posthouse.services.text.Reports;
import org.posthouse.support.MailCheck;
import org.posthouse.support.MailCheck.Topic;
import org.posthouse.transport.ConnectorCheck;
import org.posthouse.transport.Dialer;
import org.posthouse.transport.PortInspection;
import org.posthouse.transport.Probe;
import org.posthouse.transport.WayOut;
import org.posthouse.wire.Tool;
import org.posthouse.wire.TrustedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What only a node can try for an operator: it has the passwords, and the ways that mail takes.
///
/// Call `probe` with the field `do`: `connector` (fields `name` and `domain`), `connector-checks` (also `sender`,
/// `recipient` and `send`), or `certificates`. Answers are JSON.
///
/// @param listen the address on which this node's virtual servers listen
public record ProbeService(
        NodeSetup setup,
        NodeAgent agent,
        String listen,
        OutgoingWay way,
        Dialer dialer,
        Function<String, List<DkimKey>> keys)
        implements LinkService {
    private static final String KIND = "probe";
    private static final Logger LOG = LoggerFactory.getLogger(ProbeService.class);
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    /// Offers it to operators, and to `validate`.
    public void register(LinkServices services) {
        services.register(KIND, LinkServices::nodesAndOperators, this);
        agent.testMailBy(this::checks);
    }

    /// A sample cluster probes nothing but itself, nor does one that sends nothing.
    private List<MailCheck> checks() {
        ClusterImage image = agent.image();
        if (image.nodes().get(setup.name()).witness()) {
            return List.of();
        }
        WayOut out = way.get();
        boolean sends = setup.trial().isEmpty() && !(out.mode() instanceof WayOut.Mode.Kept);
        return new MailChecks(
                        setup.name(),
                        helo(),
                        image,
                        SmtpPort.all(agent, listen),
                        MailSite.sources(image, agent.status()),
                        out,
                        dialer,
                        Tool.REAL)
                .run(sends ? List.of(Topic.values()) : List.of(Topic.RELAY));
    }

    private String helo() {
        return SendingAddresses.helo(agent).orElse(setup.name());
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        return Reports.JSON.writeValueAsBytes(
                switch (head.field("do")) {
                    case "connector" -> steps(head.field("name"), head.field("domain"));
                    case "connector-checks" -> connectorChecks(head);
                    case "certificates" -> encodedChains();
                    default -> throw new IOException("unknown request '" + head.field("do") + "'");
                });
    }

    /// The way out with this connector for every domain; empty if a sample cluster may not take it.
    private Optional<WayOut> through(String name) throws IOException {
        Connector connector = agent.linearizableImage(Duration.ofSeconds(5))
                .mailFlow()
                .connectors()
                .get(name);
        if (connector == null) {
            throw new IOException("no connector " + name);
        }
        WayOut out = way.get();
        if (setup.trial().isPresent() && connector.hosts().isEmpty() && !(out.mode() instanceof WayOut.Mode.Direct)) {
            return Optional.empty();
        }
        return Optional.of(out.connectors(_ -> Optional.of(way.of(connector))));
    }

    private List<Probe.Step> steps(String name, String domain) throws IOException {
        return through(name)
                .map(out -> Probe.of(dialer, out, helo(), domain))
                .orElse(List.of(new Probe.Step(false, "a sample cluster tries no MX unless 'up' was given --deliver")));
    }

    private List<ConnectorCheck.Check> connectorChecks(Opening head) throws IOException {
        var request = new ConnectorCheck.Request(
                head.field("domain"),
                head.field("sender"),
                head.field("recipient"),
                Boolean.parseBoolean(head.field("send")));
        if (!ConnectorLimits.isPlainAddress(request.sender()) || !ConnectorLimits.isPlainAddress(request.recipient())) {
            throw new IOException("invalid sender or recipient");
        }
        return through(head.field("name"))
                .map(out -> ConnectorCheck.run(dialer, out, helo(), keys, TrustedClock.system(), request))
                .orElse(List.of());
    }

    private List<byte[]> encodedChains() {
        List<byte[]> chains = new ArrayList<>();
        for (SmtpPort port : SmtpPort.all(agent, listen)) {
            try {
                List<X509Certificate> chain = port.receiving() ? PortInspection.certificates(port.port()) : List.of();
                if (!chain.isEmpty()) {
                    chains.add(CertificateFactory.getInstance("X.509")
                            .generateCertPath(chain)
                            .getEncoded());
                }
            } catch (IOException | CertificateException e) {
                LOG.info("{} shows no certificate: {}", port, e.toString());
            }
        }
        return chains;
    }

    /// Has a node go the way of a connector to a domain.
    public static List<Probe.Step> test(Link node, String connector, String domain) throws IOException {
        return List.of(ask(node, Map.of("do", "connector", "name", connector, "domain", domain), Probe.Step[].class));
    }

    /// Has a node check what a connector's server accepts. Needs [ClusterImage#NEIGHBOURS_LEVEL].
    public static List<ConnectorCheck.Check> check(Link node, String connector, ConnectorCheck.Request request)
            throws IOException {
        Map<String, String> fields = Map.of(
                "do",
                "connector-checks",
                "name",
                connector,
                "domain",
                request.domain(),
                "sender",
                request.sender(),
                "recipient",
                request.recipient(),
                "send",
                Boolean.toString(request.send()));
        return List.of(ask(node, fields, ConnectorCheck.Check[].class));
    }

    /// The certificates that other servers are shown, as a node finds them.
    public static List<List<X509Certificate>> chains(Link node) throws IOException {
        List<List<X509Certificate>> chains = new ArrayList<>();
        try {
            for (byte[] chain : ask(node, Map.of("do", "certificates"), byte[][].class)) {
                chains.add(
                        CertificateFactory.getInstance("X.509")
                                .generateCertPath(new ByteArrayInputStream(chain))
                                .getCertificates()
                                .stream()
                                .map(X509Certificate.class::cast)
                                .toList());
            }
        } catch (CertificateException e) {
            throw new IOException("a certificate cannot be read", e);
        }
        return chains;
    }

    private static <T> T ask(Link node, Map<String, String> fields, Class<T> type) throws IOException {
        return Reports.JSON.readValue(node.call(new Opening(KIND, new TreeMap<>(fields)), new byte[0], DEADLINE), type);
    }
}
