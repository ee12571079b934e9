package org.posthouse.services.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Gatherers;
import org.posthouse.agent.NodeAgent;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.monitoring.Activity;
import org.posthouse.monitoring.Alert;
import org.posthouse.monitoring.Channel;
import org.posthouse.monitoring.Monitor;
import org.posthouse.monitoring.Monitoring;
import org.posthouse.monitoring.Notice;
import org.posthouse.monitoring.Reading;
import org.posthouse.monitoring.Receiver;
import org.posthouse.services.CertificateReport;
import org.posthouse.services.NodeCertificates;
import org.posthouse.services.Repeating;
import org.posthouse.services.machine.NodeSetup;
import org.posthouse.services.text.Reports;
import org.posthouse.wire.TrustedClock;

/// Wires a node to `monitoring`. The call `monitoring` has the field `do`: `activity`, `alerts`, or `test` (with
/// `receiver`, `""` for all). Answers are JSON.
public final class NodeMonitoring implements Monitor.Node, LinkService {
    public static final String KIND = "monitoring";
    private static final Duration FRESH = Duration.ofSeconds(1);
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    private final String name;
    private final NodeAgent agent;
    private final Readings readings;
    private final NodeCertificates certificates;
    private final AlertChannels channels;
    private final Monitor monitor;
    private ObjectNode status;
    private long gathered;

    public record Listed(List<Receiver> receivers, List<Alert> alerts) {}

    /// @param error `""` if the notice was taken
    public record Tested(String receiver, String to, String error) {}

    public NodeMonitoring(
            NodeSetup setup,
            NodeAgent agent,
            Readings readings,
            NodeCertificates certificates,
            AlertChannels channels) {
        this.name = setup.name();
        this.agent = agent;
        this.readings = readings;
        this.certificates = certificates;
        this.channels = channels;
        this.monitor = new Monitor(
                this, setup.folder().resolve("monitoring"), Thread::startVirtualThread, TrustedClock.system());
    }

    public Monitoring monitor() {
        return monitor;
    }

    public void register(LinkServices services) {
        services.registerVital(KIND, LinkServices::nodesAndOperators, this);
        services.registerVital(Reading.KIND, LinkServices::nodes, Reading.service(readings::own));
        monitor.services().forEach((kind, service) -> services.register(kind, LinkServices::nodes, service));
    }

    /// For as long as the process lives.
    public void start() {
        Duration pause = Duration.ofMillis(Long.getLong("posthouse.monitoring.millis", Monitor.PAUSE.toMillis()));
        Repeating.start("monitoring", pause, monitor::round);
        Repeating.start("monitoring-files", pause, monitor::save);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public synchronized JsonNode status() {
        if (status == null || System.nanoTime() - gathered > FRESH.toNanos()) {
            ObjectNode fresh = membership();
            fresh.set(CertificateReport.KIND, Reports.JSON.valueToTree(certificates.report()));
            fresh.set(Activity.FIELD, Reports.JSON.valueToTree(readings.activity()));
            status = Troubles.addTo(fresh);
            gathered = System.nanoTime();
        }
        return status;
    }

    @Override
    public ObjectNode membership() {
        try {
            return (ObjectNode) Reports.JSON.readTree(agent.status().json());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<Link> peers() {
        return agent.links().standing();
    }

    @Override
    public List<Channel> channels() {
        return channels.all();
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        return Reports.JSON.writeValueAsBytes(
                switch (head.field("do")) {
                    case "activity" -> readings.activity();
                    case "alerts" ->
                        new Listed(AlertChannels.RECEIVERS.all(agent.image()).toList(), monitor.alerts());
                    case "test" -> sendTest(head.field("receiver"));
                    default -> throw new IOException("unknown request '" + head.field("do") + "'");
                });
    }

    private List<Tested> sendTest(String receiver) throws IOException {
        Notice notice = Notice.test(
                agent.linearizableImage(DEADLINE).name(),
                name,
                TrustedClock.system().millis());
        return channels().stream()
                .filter(channel ->
                        receiver.isEmpty() || channel.receiver().name().equals(receiver))
                .gather(Gatherers.mapConcurrent(
                        Receiver.COUNT_MAX,
                        channel -> new Tested(
                                channel.receiver().name(),
                                channel.to(),
                                channel.attempt(notice).orElse(""))))
                .toList();
    }
}
