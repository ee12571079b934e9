package org.posthouse.wire;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.posthouse.budget.Turnstile;
import org.posthouse.wire.tls.TlsIdentity;
import org.posthouse.wire.tls.TlsProfile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A socket with TLS layered over it or not, a deadline for writes, and a way to say farewell: what the views
/// ([SocketDuplex]) of one connection before and after STARTTLS have in common.
///
/// Invariants:
/// - Whoever writes holds `writing`, and has set `busySince` for the watchdog before it blocks.
/// - A farewell is written only while the conversation waits for its client (`readingSince`), so never into the middle
///   of an answer; after it nothing more is read or written.
final class SocketConnection {
    private static final Logger LOG = LoggerFactory.getLogger(SocketConnection.class);
    private static final int IDLE_BYTES = 512; // read ahead of TLS while little comes
    private static final int BUSY_BYTES = 32 << 10;
    private static final int DRAIN_BYTES_MAX = 1 << 20;
    private static final int DRAIN_MILLIS_MAX = 1000;

    private final Socket socket;
    private volatile InetSocketAddress remote;
    private final Optional<TlsIdentity> tls;
    private final Duration writeDeadline;
    private final ReentrantLock writing = new ReentrantLock();
    private final Turnstile.Meter received = new Turnstile.Meter();
    private final Turnstile.Meter sent = new Turnstile.Meter(); // guarded by `writing`
    private volatile SSLSocket layered;
    private volatile X509Certificate certificate; // that the client is shown there
    private volatile long busySince; // nanoTime of a write or handshake under way, 0 for none
    private volatile long readingSince; // nanoTime, 0 while it does not wait for its client
    private volatile long silenceNanosMax; // 0 for ever
    private volatile boolean silentTooLong; // so its input was ended
    private volatile byte[] farewell;
    private volatile boolean farewellFits = true;
    private boolean farewellSaid; // guarded by `writing`
    private volatile boolean shakingHands;
    private volatile boolean over;

    SocketConnection(Socket socket, Optional<TlsIdentity> tls, Duration writeDeadline) {
        this.socket = socket;
        this.remote = (InetSocketAddress) socket.getRemoteSocketAddress();
        this.tls = tls;
        this.writeDeadline = writeDeadline;
        Watchdog.guard(this);
    }

    Duration writeDeadline() {
        return writeDeadline;
    }

    InetSocketAddress remote() {
        return remote;
    }

    /// This machine's address that the client connected to.
    InetAddress local() {
        return socket.getLocalAddress();
    }

    /// Who the client is, on the word of the balancer whose socket this is.
    void passedOnFor(InetSocketAddress client) {
        remote = client;
    }

    Optional<TlsIdentity> tls() {
        return tls;
    }

    /// Of the TLS that was layered over the socket, where that has any.
    Optional<ChannelBinding> channelBinding() {
        return Optional.ofNullable(layered)
                .map(tlsSocket -> new ChannelBinding(tlsSocket.getSession(), certificate))
                .filter(ChannelBinding::exists);
    }

    boolean hungUp() {
        return HungUp.of(socket);
    }

    /// Plain text would be read as something else: whoever is sent away is so without a word.
    void noFarewell() {
        farewellFits = false;
    }

    void readTimeout(Duration timeout) throws IOException {
        int millis = (int) Math.min(Integer.MAX_VALUE, timeout.toMillis());
        // A positive timeout below a millisecond must not become "for ever".
        socket.setSoTimeout(timeout.isPositive() ? Math.max(1, millis) : 0);
    }

    void silenceLimit(Duration limit) {
        silenceNanosMax = limit.toNanos();
    }

    /// What the client sends, in TLS or not. Its end by [#endIfSilent] looks like a read timeout.
    InputStream input() throws IOException {
        return new FilterInputStream(socket.getInputStream()) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int taken = super.read(into, offset, length);
                if (taken < 0 && silentTooLong) {
                    throw new SocketTimeoutException("read timed out");
                }
                if (shakingHands) {
                    Turnstile.pass(); // What the client has sent takes milliseconds to answer.
                }
                return taken;
            }
        };
    }

    SSLSocket handshake() throws IOException {
        TlsIdentity identity = tls.orElseThrow();
        TlsProfile profile = identity.profile();
        busy();
        int timeoutBefore = socket.getSoTimeout();
        try {
            TlsIdentity.Shown shown = identity.shown();
            SSLSocket upgraded = (SSLSocket) shown.context()
                    .getSocketFactory()
                    .createSocket(
                            new SocketReadAhead(socket, input(), IDLE_BYTES, BUSY_BYTES),
                            remote.getAddress().getHostAddress(),
                            remote.getPort(),
                            true);
            upgraded.setUseClientMode(false);
            upgraded.setEnabledCipherSuites(CipherSpeed.fastestFirst(upgraded.getEnabledCipherSuites()));
            upgraded.setSSLParameters(profile.applyTo(upgraded.getSSLParameters(), identity.use()));
            layered = upgraded;
            socket.setSoTimeout((int) Math.max(1, writeDeadline.toMillis()));
            shakingHands = true;
            upgraded.startHandshake();
            certificate = shown.choice().of(upgraded.getSession()).chain().getFirst();
            socket.setSoTimeout(timeoutBefore);
            return upgraded;
        } catch (IOException e) {
            if (e instanceof SSLException failure) {
                profile.advice(failure, identity.use())
                        .ifPresent(advice -> LOG.info(
                                "{}: TLS handshake on port {} failed: {}; {}",
                                remote,
                                socket.getLocalPort(),
                                e.getMessage(),
                                advice));
            }
            close();
            throw e;
        } finally {
            shakingHands = false;
            busySince = 0;
        }
    }

    /// Closes a connection whose write has been under way for longer than the deadline.
    void closeIfStuck(long now) {
        long since = busySince;
        if (since != 0 && now - since > writeDeadline.toNanos()) {
            LOG.info("{}: write timed out after {} s, closing", remote, writeDeadline.toSeconds());
            abort();
        }
    }

    /// Ends the input of a connection whose client has been silent for longer than it may.
    void endIfSilent(long now) {
        long since = readingSince;
        long most = silenceNanosMax;
        if (since != 0 && most != 0 && now - since > most && !silentTooLong) {
            silentTooLong = true;
            try {
                socket.shutdownInput();
            } catch (IOException e) {
                LOG.debug("{}: disconnected during abort: {}", remote, e.toString());
            }
        }
    }

    /// Ends the conversation with a last line: at once if it waits for its client, else as soon as it does.
    void dismiss(byte[] line) {
        farewell = line;
        if (readingSince != 0) {
            sayFarewell();
        }
    }

    void close() {
        if (over) {
            return;
        }
        SSLSocket tlsSocket = layered;
        // Another thread's write holds the lock: then there is no time for manners.
        if (tlsSocket != null && writing.tryLock()) {
            try {
                busy();
                tlsSocket.close();
            } catch (IOException e) {
                LOG.debug("{}: TLS shutdown failed: {}", remote, e.toString());
            } finally {
                busySince = 0;
                writing.unlock();
            }
        }
        abort();
    }

    /// Closes so that the client gets the last answer even if it has sent more than was read: a socket closed
    /// with unread input sends a reset, and the client's kernel then drops what it had not delivered yet.
    void closeGently() {
        if (!over) {
            try {
                endOutput();
                drain();
            } catch (IOException e) {
                LOG.debug("{}: disconnected before close: {}", remote, e.toString());
            }
        }
        close();
    }

    private void endOutput() throws IOException {
        SSLSocket tlsSocket = layered;
        if (tlsSocket != null) {
            busy();
            try {
                tlsSocket.shutdownOutput(); // a close_notify
            } finally {
                busySince = 0;
            }
        }
        if (!socket.isOutputShutdown()) {
            socket.shutdownOutput();
        }
    }

    private void drain() throws IOException {
        long until = System.nanoTime() + DRAIN_MILLIS_MAX * 1_000_000L;
        byte[] dropped = new byte[8 << 10];
        InputStream in = socket.getInputStream();
        for (long count = 0; count < DRAIN_BYTES_MAX; ) {
            int left = (int) ((until - System.nanoTime()) / 1_000_000);
            if (left <= 0) {
                return;
            }
            socket.setSoTimeout(left);
            int taken;
            try {
                taken = in.read(dropped);
            } catch (SocketTimeoutException e) {
                return; // the client keeps its side open: enough was done for it
            }
            if (taken < 0) {
                return;
            }
            count += taken;
        }
    }

    private void abort() {
        over = true;
        Watchdog.release(this);
        Sockets.closeQuietly(socket);
    }

    private void busy() {
        busySince = now();
    }

    /// By [System#nanoTime], but never 0.
    private static long now() {
        long now = System.nanoTime();
        return now == 0 ? 1 : now;
    }

    private void sayFarewell() {
        if (!writing.tryLock()) {
            return; // it is answering after all; its next read comes here again
        }
        try {
            byte[] line = farewell;
            if (over || line == null || farewellSaid) {
                return;
            }
            farewellSaid = true;
            busy();
            SSLSocket tlsSocket = layered;
            OutputStream out = tlsSocket == null ? socket.getOutputStream() : tlsSocket.getOutputStream();
            if (farewellFits) {
                out.write(line);
                out.flush();
            }
            if (tlsSocket == null) {
                socket.shutdownOutput();
            }
        } catch (IOException e) {
            LOG.debug("{}: disconnected before the closing response: {}", remote, e.toString());
        } finally {
            busySince = 0;
            writing.unlock();
        }
        close();
    }

    InputStream guarded(InputStream in) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                readingSince = now();
                try {
                    if (farewell != null) {
                        sayFarewell();
                        return -1;
                    }
                    int taken = in.read(into, offset, length);
                    readingSince = 0;
                    if (farewell != null) { // It may have been said while these bytes came.
                        sayFarewell();
                        return -1;
                    }
                    received.moved(taken);
                    return taken;
                } catch (SocketException e) {
                    if (farewell != null) {
                        return -1; // the farewell closed the socket under this read
                    }
                    throw e;
                } finally {
                    readingSince = 0;
                }
            }

            @Override
            public int available() throws IOException {
                return in.available();
            }

            @Override
            public void close() {
                SocketConnection.this.close();
            }
        };
    }

    OutputStream guarded(OutputStream out) {
        return new OutputStream() {
            @Override
            public void write(int octet) throws IOException {
                write(new byte[] {(byte) octet}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                writing.lock();
                try {
                    if (farewellSaid) {
                        throw new SocketException("the connection was closed by the server");
                    }
                    busy();
                    out.write(bytes, offset, length);
                    busySince = 0;
                    sent.moved(length);
                } finally {
                    busySince = 0;
                    writing.unlock();
                }
            }

            @Override
            public void close() {
                SocketConnection.this.close();
            }
        };
    }
}
