package org.posthouse.http;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.common.socket.PeerInfo;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.Router;
import io.helidon.webserver.ServerConnectionException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.Principal;
import java.security.cert.Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.posthouse.wire.Duplex;

/// Presents a [Duplex] to Helidon as a connection, so that a node needs no HTTP port.
final class DuplexContext implements ConnectionContext {
    private static final Peer LOCAL = new Peer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 443));

    private final Duplex client;
    private final ListenerContext listener;
    private final Router router;
    private final byte[] buffer = new byte[8192];
    private final DataReader reader = DataReader.create(this::read);
    private final DataWriter writer = new Writer();

    DuplexContext(Duplex client, ListenerContext listener, Router router) {
        this.client = client;
        this.listener = listener;
        this.router = router;
    }

    private byte[] read() {
        try {
            int count = client.input().read(buffer);
            if (count < 0) {
                throw new CloseConnectionException("the client has disconnected");
            }
            return Arrays.copyOf(buffer, count);
        } catch (IOException e) {
            throw new ServerConnectionException("cannot read from the client", e);
        }
    }

    private final class Writer implements DataWriter {
        @Override
        public void write(BufferData... buffers) {
            Arrays.stream(buffers).forEach(this::write);
        }

        @Override
        public void write(BufferData data) {
            try {
                client.output().write(data.readBytes());
                client.output().flush();
            } catch (IOException e) {
                throw new ServerConnectionException("cannot write to the client", e);
            }
        }

        @Override
        public void writeNow(BufferData... buffers) {
            write(buffers);
        }

        @Override
        public void writeNow(BufferData data) {
            write(data);
        }
    }

    private record Peer(InetSocketAddress address) implements PeerInfo {
        @Override
        public String host() {
            return address.getHostString();
        }

        @Override
        public int port() {
            return address.getPort();
        }

        @Override
        public Optional<Principal> tlsPrincipal() {
            return Optional.empty();
        }

        @Override
        public Optional<Certificate[]> tlsCertificates() {
            return Optional.empty();
        }
    }

    @Override
    public ListenerContext listenerContext() {
        return listener;
    }

    @Override
    public ExecutorService executor() {
        return listener.executor();
    }

    @Override
    public DataWriter dataWriter() {
        return writer;
    }

    @Override
    public DataReader dataReader() {
        return reader;
    }

    @Override
    public Router router() {
        return router;
    }

    @Override
    public PeerInfo remotePeer() {
        return new Peer(client.remote());
    }

    @Override
    public PeerInfo localPeer() {
        return LOCAL;
    }

    @Override
    public boolean isSecure() {
        return client.secure();
    }

    @Override
    public String socketId() {
        return "http";
    }

    @Override
    public String childSocketId() {
        return client.remote().toString();
    }
}
