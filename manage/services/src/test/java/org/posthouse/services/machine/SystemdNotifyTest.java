package org.posthouse.services.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.posthouse.testkit.Installed;

class SystemdNotifyTest {
    private static final String RECEIVER = """
            import socket, sys
            s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
            s.bind(sys.argv[1].replace('@', chr(0)))
            s.settimeout(120)
            print('bound', flush=True)
            print(s.recv(100).decode())
            """;

    private final String socket = "@posthouse-test-" + UUID.randomUUID();

    @Test
    void theStateArrivesAsOneDatagram() throws IOException {
        assumeTrue(Installed.hasPython(), "python3 is not installed");
        Process receiver = new ProcessBuilder(Installed.PYTHON, "-c", RECEIVER, socket).start();
        try (BufferedReader said = receiver.inputReader(StandardCharsets.UTF_8)) {
            assertThat(said.readLine()).isEqualTo("bound");
            SystemdNotify.send(socket, "READY=1");
            assertThat(said.readLine()).isEqualTo("READY=1");
        } finally {
            receiver.destroy();
        }
    }

    @Test
    void aSocketThatIsNotThereIsNamed() {
        assertThatIOException()
                .isThrownBy(() -> SystemdNotify.send(socket, "READY=1"))
                .withMessageContaining(socket);
    }
}
