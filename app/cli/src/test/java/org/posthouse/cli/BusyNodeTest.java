package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.budget.Computing;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.values.Reply;
import org.posthouse.formats.JsonMappers;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServer;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkSettings;
import org.posthouse.link.Opening;
import org.posthouse.link.PeerIdentity;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.operations.client.StatusPoll;
import org.posthouse.services.machine.ClusterFolder;
import org.posthouse.services.machine.SampleCluster;
import org.posthouse.testkit.FreePorts;
import org.posthouse.testkit.Wait;

/// Commands tell a node that is slow from one that is not there.
class BusyNodeTest {
    private static final Duration SHORT = Duration.ofMillis(20);
    private static final Duration LONG = Duration.ofMinutes(1);

    private final Semaphore answers = new Semaphore(0);
    private ClusterFolder folder;
    private InetSocketAddress address;

    @BeforeEach
    void create(@TempDir Path dir) throws IOException {
        int base = FreePorts.base(List.of("127.0.0.11"), List.of(801));
        folder = ClusterFolder.create(
                dir.resolve("data"), new SampleCluster("busy", UUID.randomUUID(), 0, base, 1, 1, 0, 1, List.of()));
        address = new InetSocketAddress("127.0.0.11", base + 801);
    }

    @AfterEach
    void releaseCalls() {
        answers.release(2);
    }

    @Test
    void aClosedPortIsUnreachable() throws IOException {
        try (ClusterControl control = ClusterControl.open(folder)) {
            assertThatThrownBy(() -> control.anyNode(SHORT, LONG)).hasMessageContaining("can be reached");
        }
    }

    @Test
    void anUnansweredHandshakeIsBusy() throws IOException {
        try (ServerSocket port = new ServerSocket(address.getPort(), 8, address.getAddress());
                ClusterControl control = ClusterControl.open(folder);
                Socket accepted = port.accept()) {
            assertThat(accepted.getInputStream().read())
                    .as("the start of the handshake")
                    .isPositive();
            assertThatThrownBy(() -> control.anyNode(LONG, SHORT)).hasMessageStartingWith("n1 is busy");
        }
    }

    @Test
    void anUnansweredCallIsBusy() throws IOException {
        try (LinkServer _ = node();
                ClusterControl control = ClusterControl.open(folder)) {
            assertThatThrownBy(() -> control.calls()
                            .call(
                                    LinkCall.of("status", RequestCodec.NONE, Codec.BYTES)
                                            .within(SHORT),
                                    null))
                    .hasMessageStartingWith("n1 is busy");
            assertThat(StatusPoll.of(control.standing(), LONG, SHORT).late()).containsExactly("node:n1");
        }
    }

    @Test
    void theFirstReportIsAwaitedLongerThanTheOthers() throws IOException {
        answers.release();
        try (LinkServer _ = node();
                ClusterControl control = ClusterControl.open(folder)) {
            assertThat(StatusPoll.of(List.of(control.anyNode(LONG, LONG)), Duration.ZERO, LONG)
                            .newest())
                    .isPresent();
        }
    }

    /// As when the first node's disk hangs, so that it cannot learn of a new coordinator.
    @Test
    void aNodeThatConnectsWhileAnotherFailsIsAskedNext(@TempDir Path dir) throws IOException {
        int base = FreePorts.base(List.of("127.0.0.11", "127.0.0.12"), List.of(801));
        folder = ClusterFolder.create(dir, new SampleCluster("two", UUID.randomUUID(), 0, base, 2, 1, 0, 1, List.of()));
        Semaphore asked = new Semaphore(0);
        try (ClusterControl control = ClusterControl.open(folder);
                LinkServer _ = coordinator("n1", new InetSocketAddress("127.0.0.11", base + 801), () -> {
                    asked.release();
                    Wait.until("n2 has a link", () -> control.standing().size() == 2);
                    throw new IOException("this node knows no coordinator at present");
                })) {
            var reply = new FutureTask<>(() -> control.submit(new Command.AddDomain("example.net")));
            Thread.startVirtualThread(reply);
            Wait.until("n1 is asked", asked::tryAcquire);
            try (LinkServer _ = coordinator(
                    "n2",
                    new InetSocketAddress("127.0.0.12", base + 801),
                    () -> JsonMappers.DATA.writeValueAsBytes(Reply.done("added")))) {
                assertThat(reply).succeedsWithin(Wait.PATIENCE).isEqualTo(Reply.done("added"));
            }
        }
        assertThat(asked.availablePermits()).as("further calls at n1").isZero();
    }

    private LinkServer coordinator(String name, InetSocketAddress at, Computing.Work<byte[]> answer)
            throws IOException {
        LinkServices services = new LinkServices();
        services.register("submit", LinkServices::everyone, new LinkService() {
            @Override
            public byte[] call(Link from, Opening head, byte[] request) throws IOException {
                return answer.run();
            }
        });
        return LinkServer.start(
                at, PeerIdentity.load(folder.process(name).resolve("tls")), services, LinkSettings.DEFAULT);
    }

    /// Answers one call for each permit of [#answers].
    private LinkServer node() throws IOException {
        LinkServices services = new LinkServices();
        services.register("status", LinkServices::everyone, new LinkService() {
            @Override
            public byte[] call(Link from, Opening head, byte[] request) throws IOException {
                answers.acquireUninterruptibly();
                ByteArrayOutputStream packed = new ByteArrayOutputStream();
                try (var out = new GZIPOutputStream(packed)) {
                    out.write("{\"nodes\": [{}]}".getBytes(StandardCharsets.UTF_8));
                }
                return packed.toByteArray();
            }
        });
        return LinkServer.start(
                address, PeerIdentity.load(folder.process("n1").resolve("tls")), services, LinkSettings.DEFAULT);
    }
}
