package org.posthouse.services;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.posthouse.certificates.CertificateReceiver;
import org.posthouse.certificates.HttpResponder;
import org.posthouse.certificates.MailPort;
import org.posthouse.certificates.PortWatch;
import org.posthouse.frontend.FrontEnd;
import org.posthouse.link.LinkServices;
import org.posthouse.services.machine.FrontEndSetup;
import org.posthouse.wire.Balancers;
import org.posthouse.wire.TrustedClock;

/// Wires a front end to `certificates`.
public final class FrontEndCertificates {
    private FrontEndCertificates() {}

    /// For as long as the process lives.
    public static void start(FrontEndSetup setup, FrontEnd frontEnd) {
        Balancers balancers = frontEnd.settings().balancers();
        HttpResponder responder = new HttpResponder(() -> addresses(setup.http(), frontEnd), balancers);
        frontEnd.services()
                .register(
                        CertificateReceiver.KIND, LinkServices::nodes, new CertificateReceiver(setup.tls(), responder));
        PortWatch watch = new PortWatch(frontEnd.settings().tls(), balancers, TrustedClock.system());
        Repeating.start("certificate-ports", () -> {
            List<MailPort> ports = setup.listeners().keySet().stream()
                    .filter(port ->
                            !frontEnd.shut() && frontEnd.status().ports().containsKey(port.word()))
                    .map(port -> new MailPort(
                            setup.name(), port.word(), frontEnd.address(port).orElseThrow()))
                    .toList();
            watch.report(ports, frontEnd.nodes());
            responder.bind();
        });
    }

    private static List<InetSocketAddress> addresses(InetSocketAddress own, FrontEnd frontEnd) {
        List<InetSocketAddress> all = new ArrayList<>(List.of(own));
        if (!own.getAddress().isAnyLocalAddress()) {
            frontEnd.publicAddresses().forEach(held -> all.add(new InetSocketAddress(held, own.getPort())));
        }
        return own.getPort() == 0 ? List.of() : all;
    }
}
