package org.posthouse.session;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.posthouse.wire.LinkStream;
import org.posthouse.wire.Said;
import org.posthouse.wire.Unit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Passes bytes between a front end and an [Upstream]. To the front end they are one long line without a plan: it says
/// nothing of its own in between, and hangs up when this ends, since no other owner could go on.
final class ProxiedSession {
    private static final Logger LOG = LoggerFactory.getLogger(ProxiedSession.class);
    private static final byte[] NOTHING = new byte[0];

    private final LinkStream stream;
    private final Login.Proxy proxy;
    private final Upstream upstream;
    private final AtomicLong passedOn = new AtomicLong();

    ProxiedSession(LinkStream stream, Login.Proxy proxy, Upstream upstream) {
        this.stream = stream;
        this.proxy = proxy;
        this.upstream = upstream;
    }

    /// Until either side has had enough.
    void run() throws IOException {
        String signature = proxy.signature().isEmpty() ? "" : SessionService.SIGNATURE + proxy.signature() + "\r\n";
        Relayed.say(stream, Unit.Kind.LINES, signature + upstream.answer() + "\r\n");
        Relayed.say(stream, Unit.Kind.TICKET, "");
        Relayed.say(stream, Unit.Kind.PLAN, "");
        Thread.ofVirtual().name("proxy").start(this::fromClient);
        byte[] buffer = new byte[16 << 10];
        long told = 0;
        // Asked after each read: what the client hears is done was done before its mailbox began to move.
        for (int taken = upstream.read(buffer);
                taken >= 0 && proxy.current().getAsBoolean();
                taken = upstream.read(buffer)) {
            if (passedOn.get() - told > buffer.length) { // The front end keeps what is not answered.
                told = passedOn.get();
                Unit.write(stream.output(), Unit.Kind.PLAN, told, 0, Map.of(), NOTHING, 0, 0);
                Relayed.say(stream, Unit.Kind.LAST_PIECE, "");
                Relayed.say(stream, Unit.Kind.PLAN, "");
            }
            Unit.write(stream.output(), Unit.Kind.PIECE, 0, 0, null, buffer, 0, taken);
        }
        Relayed.say(stream, Unit.Kind.END, "");
    }

    private void fromClient() {
        Said.Reader reader = new Said.Reader(stream.input());
        try {
            for (Said said = reader.next(); said != null && proxy.current().getAsBoolean(); said = reader.next()) {
                if (said.kind() == Said.Kind.BYTES) {
                    passedOn.addAndGet(said.bytes().length);
                    upstream.write(said.bytes());
                } else if (said.kind() == Said.Kind.END) {
                    stream.readTimeout(Duration.ofSeconds(5)); // for its last answers
                }
            }
        } catch (IOException e) {
            LOG.debug("The proxied session of {} ends: {}", proxy.user(), e.getMessage());
        } finally {
            end();
        }
    }

    /// Ends it if the user has moved or was signed out.
    void review() {
        if (!proxy.current().getAsBoolean()) {
            end();
        }
    }

    void end() {
        upstream.close();
    }
}
