package org.posthouse.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.delivery.Answer;
import org.posthouse.link.Authority;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServer;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkSettings;
import org.posthouse.link.Links;
import org.posthouse.link.PeerIdentity;
import org.posthouse.testkit.Wait;

/// Node n2 asks n1, over a real link.
@Timeout(120)
class HostPermitsTest {
    private static final HostLimits.Request ONE = new HostLimits.Request("mx", "vs1", 1, Long.MAX_VALUE);
    private static final HostLimits.Request OTHER = new HostLimits.Request("other", "vs1", 1, Long.MAX_VALUE);
    private static final HostLimits.Verdict GRANTED = new HostLimits.Verdict.Granted();

    @TempDir
    Path folder;

    private PeerIdentity node(Authority authority, String name) throws IOException {
        authority.issuePeer("node:" + name, List.of("127.0.0.1"), folder.resolve(name));
        return PeerIdentity.load(folder.resolve(name));
    }

    @Test
    void limitsAndPausesHoldAcrossNodesAndEndWithTheirLink() throws IOException {
        Authority authority = Authority.create(folder.resolve("ca"), "test");
        HostPermits n1 = new HostPermits(_ -> Optional.empty(), System::nanoTime);
        LinkServices services = new LinkServices();
        services.register(HostPermits.KIND, LinkServices::nodes, n1);
        LinkSettings patient = LinkSettings.DEFAULT.withLiveness(Wait.PATIENCE);
        try (LinkServer server = LinkServer.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        node(authority, "n1"),
                        services,
                        patient);
                Links links = new Links(node(authority, "n2"), new LinkServices(), patient)) {
            links.peers(Map.of("node:n1", server.address()));
            Link link = links.await("node:n1", Wait.PATIENCE);
            HostPermits n2 = new HostPermits(_ -> Optional.of(link), System::nanoTime);

            HostPermits.Permit held = n2.acquire(ONE);
            assertThat(held.verdict()).isEqualTo(GRANTED);
            assertThat(List.of(n1.acquire(ONE).verdict(), n2.acquire(ONE).verdict()))
                    .containsOnly(new HostLimits.Verdict.Busy());
            Answer notNow = new Answer(421, "4.7.0", "später");
            held.release().accept(Optional.of(new HostLimits.Pause(notNow, 600_000)));
            Wait.until("the pause", () -> n1.acquire(ONE).verdict() instanceof HostLimits.Verdict.Paused);
            assertThat(n2.acquire(ONE).verdict()).isEqualTo(new HostLimits.Verdict.Paused(notNow));

            assertThat(n2.acquire(OTHER).verdict()).isEqualTo(GRANTED);
            link.close();
            Wait.until(
                    "the lost node's permit", () -> n1.acquire(OTHER).verdict().equals(GRANTED));
            assertThat(n2.acquire(OTHER).verdict()).as("by its own count").isEqualTo(GRANTED);
        }
    }
}
