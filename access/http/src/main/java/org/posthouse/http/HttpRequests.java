package org.posthouse.http;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the parts of a request that a front end has relayed.
public final class HttpRequests {
    /// RFC 9110, 12.5.3: a weight of 0 means "not".
    private static final Pattern GZIP = Pattern.compile("(?i)\\s*gzip\\s*(;\\s*q=(?!0(\\.0*)?\\s*$).*)?");

    private HttpRequests() {}

    /// Returns the first header field of that name.
    public static Optional<String> header(ServerRequest request, String name) {
        return request.headers().all(HeaderNames.create(name), List::of).stream()
                .findFirst();
    }

    /// Returns the body. Front ends always give its length.
    public static InputStream body(ServerRequest request) {
        return request.headers().contentLength().orElse(0) == 0
                ? InputStream.nullInputStream()
                : request.content().inputStream();
    }

    public static boolean takesGzip(ServerRequest request) {
        return Stream.of(header(request, "Accept-Encoding").orElse("").split(","))
                .anyMatch(GZIP.asMatchPredicate());
    }
}
