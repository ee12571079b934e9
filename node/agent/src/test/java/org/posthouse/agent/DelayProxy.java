package org.posthouse.agent;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// A TCP proxy on the loopback address that delays the server's replies. The delay may grow, but not shrink.
final class DelayProxy implements Closeable {
    final int serverPort;
    private final Supplier<Duration> delay;
    private final ServerSocket listener;

    DelayProxy(int port, int serverPort, Supplier<Duration> delay) throws IOException {
        this.serverPort = serverPort;
        this.delay = delay;
        listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.ofPlatform().daemon().start(() -> serve(client));
            }
        } catch (IOException _) {
            // The proxy was closed.
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            Thread.ofPlatform().daemon().start(() -> copy(client, server, () -> Duration.ZERO));
            copy(server, client, delay);
        } catch (IOException _) {
            // The server is not listening; the client will retry.
        }
    }

    private static void copy(Socket from, Socket to, Supplier<Duration> delay) {
        try (to;
                var writer = Executors.newSingleThreadScheduledExecutor()) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[16_384];
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                byte[] bytes = Arrays.copyOf(buffer, count);
                var _ = writer.schedule(
                        () -> {
                            to.getOutputStream().write(bytes);
                            return null;
                        },
                        delay.get().toNanos(),
                        TimeUnit.NANOSECONDS);
            }
        } catch (IOException _) {
            // Either side has closed the connection.
        }
    }

    /// Stops listening. Connections end with their client or server.
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
