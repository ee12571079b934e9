package org.posthouse.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.posthouse.wire.tls.TlsProfile;

/// Makes connections to other mail servers, from where the cluster's mail leaves.
public interface Dialer {
    /// Why a connection is given up that does not last.
    String LOST = "the outbound front end is drained or unreachable";

    /// From this machine.
    Dialer DIRECT = from(Optional.empty());

    /// From one address of this machine, or from the one that its routes choose.
    static Dialer from(Optional<InetAddress> source) {
        return (to, within) -> {
            Socket socket = new Socket();
            try {
                if (source.isPresent()) {
                    socket.bind(new InetSocketAddress(source.get(), 0));
                }
                socket.connect(to, Math.toIntExact(within.toMillis()));
                socket.setTcpNoDelay(true);
                return new Line(socket, Optional.empty(), () -> true);
            } catch (IOException e) {
                socket.close();
                throw e;
            }
        };
    }

    /// A connection.
    ///
    /// @param helo the name of the address that it comes from, if that has one of its own
    /// @param lasting false once its front end is drained or lost, or that address moves: then no message is
    ///     finished over it any more, since the answer might not get back
    /// @param tls what SMTP offers over it
    record Line(Socket socket, Optional<String> helo, BooleanSupplier lasting, TlsProfile tls) {
        public Line(Socket socket, Optional<String> helo, BooleanSupplier lasting) {
            this(socket, helo, lasting, TlsProfile.STANDARD);
        }

        public Line with(TlsProfile other) {
            return new Line(socket, helo, lasting, other);
        }
    }

    /// Nothing can leave at present. That says nothing of the other server, nor of the message.
    final class NoWayException extends IOException {
        public NoWayException(String why) {
            super(why);
        }
    }

    /// Connects.
    ///
    /// @param within how long the server may take to accept
    /// @throws NoWayException if it could not be tried
    Line open(InetSocketAddress to, Duration within) throws IOException;

    /// Connects for a queue, from the same address each time while that is usable: greylisting starts over when a retry
    /// comes from another.
    default Line open(InetSocketAddress to, Duration within, String queue) throws IOException {
        return open(to, within);
    }
}
