package org.posthouse.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.posthouse.wire.Listener;

class HttpServerTest {
    private static final HttpServer SERVER = new HttpServer(List.of(rules -> rules.get(
                    "/me",
                    (request, response) -> response.send(
                            "you are " + HttpServer.client(request).getHostAddress() + " at "
                                    + request.requestedUri().host()))
            .post(
                    "/echo",
                    (request, response) -> response.send(request.content().as(String.class)))
            .get("/denied", (_, _) -> {
                throw new DeniedException("not for you");
            })
            .get("/broken", (_, _) -> {
                throw new IllegalStateException("internals");
            })));

    private static String send(String target, String rest) throws IOException {
        try (Listener listener = SERVER.listenOnLoopback();
                Socket socket = new Socket(
                        listener.address().getAddress(), listener.address().getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write((target + " HTTP/1.1\r\nHost: mail.test\r\n" + rest).getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void noHeaderChangesTheClientsAddress() throws IOException {
        assertThat(send("GET /me", "X-Forwarded-For: 192.0.2.1\r\nForwarded: for=192.0.2.1;host=other.test\r\n\r\n"))
                .contains("frame-ancestors 'none'", "nosniff", "no-store")
                .endsWith("you are 127.0.0.1 at mail.test");
    }

    @Test
    void failuresAreProblemDetailsWithoutInternals() throws IOException {
        assertThat(send("GET /nothing", "\r\n")).startsWith("HTTP/1.1 404").contains(Problem.MEDIA_TYPE);
        assertThat(send("GET /me?a=%zz", "\r\n")).startsWith("HTTP/1.1 400").contains("\"status\":400");
        assertThat(send("GET /denied", "\r\n")).startsWith("HTTP/1.1 403").contains("\"detail\":\"not for you\"");
        assertThat(send("GET /broken", "\r\n")).startsWith("HTTP/1.1 500").doesNotContain("internals");
    }

    @Test
    void bodiesHaveALimit() throws IOException {
        assertThat(send("POST /echo", "Content-Length: 5\r\n\r\nhello")).endsWith("\r\n\r\nhello");
        assertThat(send("POST /echo", "Content-Length: 99000000\r\n\r\n")).startsWith("HTTP/1.1 413");
    }
}
