package org.posthouse.services.machine;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells systemd that this process has started (`Type=notify`, sd_notify(3)). That takes a Unix datagram socket, which
/// Java has only by way of the C library.
public final class SystemdNotify {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotify.class);
    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final FunctionDescriptor SOCKET = FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final FunctionDescriptor SENDTO =
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
    private static final FunctionDescriptor CLOSE = FunctionDescriptor.ofVoid(JAVA_INT);

    private SystemdNotify() {}

    /// Does nothing unless systemd waits for it.
    public static void ready() {
        tell("READY=1\nSTATUS=");
    }

    /// Has `systemctl status` show what this process waits for. Units that start after it are not held up meanwhile.
    public static void waiting(String why) {
        tell("READY=1\nSTATUS=" + why);
    }

    private static void tell(String state) {
        String socket = System.getenv().getOrDefault("NOTIFY_SOCKET", "");
        if (socket.isEmpty()) {
            return;
        }
        try {
            send(socket, state);
        } catch (IOException e) {
            LOG.warn("Failed to notify systemd of readiness: {}", e.getMessage());
        }
    }

    /// @param socket a path, or `@` and a name in the abstract namespace (unix(7))
    static void send(String socket, String state) throws IOException {
        byte[] name = socket.replaceFirst("^@", "\0").getBytes(StandardCharsets.UTF_8);
        int descriptor = (int) call("socket", SOCKET, AF_UNIX, SOCK_DGRAM, 0);
        try (Arena arena = Arena.ofConfined()) {
            int length = Short.BYTES + name.length;
            MemorySegment address = arena.allocate(length, Short.BYTES);
            address.set(JAVA_SHORT, 0, (short) AF_UNIX);
            address.asSlice(Short.BYTES).copyFrom(MemorySegment.ofArray(name));
            MemorySegment text = arena.allocateFrom(JAVA_BYTE, state.getBytes(StandardCharsets.UTF_8));
            if ((long) call("sendto", SENDTO, descriptor, text, text.byteSize(), 0, address, length) < 0) {
                throw new IOException("nothing can be sent to " + socket);
            }
        } finally {
            var _ = call("close", CLOSE, descriptor);
        }
    }

    @SuppressWarnings("restricted")
    // The launcher enables native access.
    private static Object call(String function, FunctionDescriptor type, Object... arguments) throws IOException {
        try {
            Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(linker.defaultLookup().findOrThrow(function), type)
                    .invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IOException(function + ": " + e, e);
        }
    }
}
