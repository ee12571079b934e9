package org.posthouse.transport;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Closes connections whose servers take longer for a step than they may. A read has a time-out for silence only,
/// which one byte a second never is, and a write has none.
final class Deadlines {
    private static final Logger LOG = LoggerFactory.getLogger(Deadlines.class);

    private final Map<Socket, Long> until = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    Deadlines(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /// Returns deadlines for a conversation that is limited as a whole instead.
    static Deadlines unenforced() {
        return new Deadlines(() -> 0);
    }

    /// A step begins that may take so long.
    void begin(Socket socket, Duration most) {
        until.put(socket, nanos.getAsLong() + most.toNanos());
    }

    /// It is over.
    ///
    /// @return whether it was in time
    boolean end(Socket socket) {
        return until.remove(socket) != null;
    }

    /// To be called several times a second.
    void enforce() {
        long now = nanos.getAsLong();
        until.forEach((socket, end) -> {
            if (now - end > 0 && until.remove(socket, end)) {
                try {
                    socket.close();
                } catch (IOException e) {
                    LOG.debug("closing {}: {}", socket, e.toString());
                }
            }
        });
    }
}
