package org.posthouse.http;

import io.helidon.common.concurrency.limits.FixedLimit;
import io.helidon.common.context.Context;
import io.helidon.http.DirectHandler;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.encoding.ContentEncodingContext;
import io.helidon.http.media.MediaContext;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ListenerConfig;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.Router;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.HttpRouting;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.http1.Http1ConnectionSelector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.posthouse.frontend.HttpRelay;
import org.posthouse.wire.Duplex;
import org.posthouse.wire.Listener;
import org.posthouse.wire.ServiceGate;
import org.posthouse.wire.crash.CrashGuard;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves HTTP/1.1 by Helidon on the conversations that it is given. It has no port and no thread of its own.
public final class HttpServer {
    /// The usual limit of a request's body.
    public static final int BODY_BYTES_MAX = HttpRelay.BODY_BYTES_MAX;

    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(30);
    private static final HeaderName FETCH_SITE = HeaderNames.create("Sec-Fetch-Site");

    /// Every response has these headers, unless its handler replaces them.
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "same-origin",
            "Cache-Control",
            "no-store");

    private final Router router;
    private final Http1ConnectionSelector http =
            Http1ConnectionSelector.builder().config(Http1Config.create()).build();
    private final ListenerContext listener;

    private record Shared(
            Context context,
            MediaContext mediaContext,
            ContentEncodingContext contentEncodingContext,
            DirectHandlers directHandlers,
            ListenerConfig config,
            ExecutorService executor)
            implements ListenerContext {}

    /// @param services their routes have full paths and are tried in this order; each authenticates for itself
    public HttpServer(List<HttpService> services) {
        this(services, BODY_BYTES_MAX);
    }

    /// Creates a server with another limit for a request's body.
    public HttpServer(List<HttpService> services, int bodyBytesMax) {
        this(services, bodyBytesMax, List.of());
    }

    /// Creates a server that sets aside requests during which nodes have died.
    public HttpServer(List<HttpService> services, CrashGuard crashes) {
        this(services, BODY_BYTES_MAX, List.of(new CrashFilter(crashes)));
    }

    private HttpServer(List<HttpService> services, int bodyBytesMax, List<Filter> filters) {
        listener = new Shared(
                Context.create(),
                MediaContext.create(),
                ContentEncodingContext.create(),
                refusals(),
                ListenerConfig.builder().maxPayloadSize(bodyBytesMax).buildPrototype(),
                Executors.newVirtualThreadPerTaskExecutor());
        HttpRouting.Builder routing = HttpRouting.builder().addFilter(HttpServer::addHeaders);
        filters.forEach(routing::addFilter);
        services.forEach(service -> routing.register(service));
        routing.error(Exception.class, (_, response, failure) -> send(response, Problem.of(failure)));
        router = Router.builder().addRouting(routing).build();
        router.beforeStart();
    }

    /// The client's address as the front end saw it. No header can change it.
    public static InetAddress client(ServerRequest request) {
        return ((InetSocketAddress) request.remotePeer().address()).getAddress();
    }

    /// Whether one of this site's own pages made the request, by headers that no page can set. Browsers from before
    /// 2023 send only the second, and so does Chromium for a WebSocket.
    public static boolean sameOrigin(ServerRequest request) {
        return request.headers().first(FETCH_SITE).map("same-origin"::equals).orElseGet(() -> request.headers()
                .first(HeaderNames.ORIGIN)
                .orElse("")
                .equalsIgnoreCase(origin(request)));
    }

    /// This site as the client names it: `https://mail.example.org`.
    public static String origin(ServerRequest request) {
        return (request.isSecure() ? "https://" : "http://") + request.authority();
    }

    /// Returns the host name that the client has asked for, without the port.
    public static String host(ServerRequest request) {
        return request.authority().replaceFirst(":\\d+$", "");
    }

    /// Serves plain HTTP on a free port of the loopback address, for tests.
    public Listener listenOnLoopback() throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return Listener.open(
                new Listener.Plan(
                        "http",
                        address,
                        Listener.Limits.DEFAULT,
                        Optional.empty(),
                        false,
                        ServiceGate.alwaysOpen(),
                        _ -> ""),
                this::serve);
    }

    /// Answers requests until the client leaves, then closes the conversation.
    public void serve(Duplex client) throws IOException {
        try (client) {
            client.readTimeout(SILENCE_MAX);
            http.connection(new DuplexContext(client, listener, router)).handle(FixedLimit.create());
        } catch (CloseConnectionException e) {
            LOG.trace("An HTTP connection ended.", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Answers the requests that Helidon refuses before any route sees them.
    private static DirectHandlers refusals() {
        DirectHandler handler = (_, _, status, _, _) -> DirectHandler.TransportResponse.builder()
                .status(status)
                .header(HeaderNames.CONTENT_TYPE, Problem.MEDIA_TYPE)
                .entity(new Problem(status.code(), "the request is malformed or too large; is its URL percent-encoded?")
                        .json()
                        .toString()
                        .getBytes(StandardCharsets.UTF_8))
                .build();
        return DirectHandlers.builder()
                .addHandler(DirectHandler.EventType.BAD_REQUEST, handler)
                .build();
    }

    private static void addHeaders(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        HEADERS.forEach(response::header);
        // HSTS holds for all ports of a host, and localhost has those of other programs.
        if (request.isSecure() && !request.requestedUri().host().equalsIgnoreCase("localhost")) {
            response.header("Strict-Transport-Security", "max-age=15552000");
        }
        chain.proceed();
    }

    static void send(ServerResponse response, Problem problem) {
        if (problem.status() == 401) {
            response.header("WWW-Authenticate", "Bearer"); // RFC 9110, 15.5.2
        }
        if (problem.status() == 503) {
            response.header(HeaderNames.RETRY_AFTER, Problem.RETRY_AFTER_SECONDS);
        }
        response.status(problem.status())
                .header("Content-Type", Problem.MEDIA_TYPE)
                .send(problem.json().toString().getBytes(StandardCharsets.UTF_8));
    }
}
