package org.posthouse.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ServicePorts;
import org.posthouse.dns.MailDns;
import org.posthouse.transport.route.WayOut;
import org.posthouse.transport.tls.Authorities;
import org.posthouse.transport.tls.Https;
import org.posthouse.transport.tls.Proof;
import org.posthouse.transport.tls.StsPolicies;
import org.posthouse.transport.tls.StsPolicy;
import org.posthouse.transport.tls.TlsException;
import org.posthouse.wire.SocketDeadline;
import org.posthouse.wire.tls.TlsProfile;

/// Looks at the cluster's own ports and policies as another mail server would. No message is ever sent.
public final class PortInspection {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final String HELO = ServicePorts.PROBE_HELO;

    private PortInspection() {}

    /// One of the cluster's SMTP ports.
    ///
    /// @param implicitTls whether it speaks TLS from the first byte
    public record Port(InetSocketAddress address, boolean implicitTls) {}

    /// What a domain's MTA-STS file says.
    ///
    /// @param unnamed those of its mail servers that it leaves out
    public record Policy(boolean enforced, List<String> unnamed) {}

    private interface Talk<T> {
        T with(SmtpConversation server, List<X509Certificate> chain) throws IOException;
    }

    private static <T> T talk(Port port, Talk<T> talk) throws IOException {
        try (SocketDeadline deadline = new SocketDeadline(PATIENCE)) {
            SmtpConversation server = new SmtpConversation(
                    deadline.connect(port.address(), PATIENCE), SmtpConversation.Times.DEFAULT, Deadlines.unenforced());
            String host = port.address().getHostString();
            List<X509Certificate> chain = port.implicitTls() ? server.encrypt(host, TlsProfile.STANDARD) : List.of();
            server.greeting();
            server.hello(HELO);
            if (server.offers("STARTTLS") && server.ask("STARTTLS").positive()) {
                chain = server.encrypt(host, TlsProfile.STANDARD);
                server.hello(HELO);
            }
            T found = talk.with(server, chain);
            server.quit();
            return found;
        }
    }

    /// The certificates that a port shows, its own first; none if it has no TLS.
    public static List<X509Certificate> certificates(Port port) throws IOException {
        return talk(port, (_, chain) -> chain);
    }

    /// The first of some recipients that a port takes from a client who has not logged in.
    ///
    /// @throws IOException also if it takes none, but puts one off: that proves nothing
    public static Optional<String> takenRecipient(Port port, String sender, List<String> recipients)
            throws IOException {
        return talk(port, (server, _) -> {
            List<SmtpReply> replies = new ArrayList<>(List.of(server.ask("MAIL FROM:<" + sender + ">")));
            for (String recipient : replies.getFirst().positive() ? recipients : List.<String>of()) {
                replies.add(server.ask("RCPT TO:<" + recipient + ">"));
                if (replies.getLast().positive()) {
                    return Optional.of(recipient);
                }
            }
            for (SmtpReply reply : replies) {
                if (reply.code() / 100 == 4) {
                    throw new SmtpConversation.RefusedException(reply.answer());
                }
            }
            return Optional.empty();
        });
    }

    /// Whether a sender who obeys these TLSA records accepts the certificates.
    public static boolean passesDane(List<MailDns.Tlsa> records, String host, List<X509Certificate> chain) {
        return objection(
                        new Proof.Dane(
                                records.stream().filter(Proof.Dane::usable).toList(), List.of(host)),
                        chain)
                .isEmpty();
    }

    /// Why a sender who obeys MTA-STS does not accept the certificates for any of these hosts.
    public static Optional<String> distrust(List<String> hosts, List<X509Certificate> chain) {
        return objection(new Proof.Pkix(Authorities.SYSTEM, hosts), chain);
    }

    private static Optional<String> objection(Proof proof, List<X509Certificate> chain) {
        try {
            proof.check(chain);
            return Optional.empty();
        } catch (TlsException e) {
            return Optional.of(e.getMessage());
        }
    }

    /// Whether the texts at `_mta-sts` announce a policy, as they must.
    public static boolean announcesPolicy(List<String> texts) {
        return StsPolicy.id(texts).isPresent();
    }

    /// Fetches a domain's MTA-STS file.
    ///
    /// @param hosts its mail servers
    /// @throws IOException with why senders cannot use it
    public static Policy policy(WayOut way, MailDns dns, String domain, List<String> hosts) throws IOException {
        StsPolicy policy = StsPolicies.fetch(new Https(() -> way, dns), domain);
        return new Policy(
                policy.mode() == StsPolicy.Mode.ENFORCE,
                hosts.stream()
                        .filter(host -> policy.mode() != StsPolicy.Mode.NONE && !policy.names(host))
                        .toList());
    }
}
