package org.posthouse.dav;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import org.posthouse.http.Problem;
import org.posthouse.mailstore.StoreException;
import org.posthouse.scheduling.share.CalendarLinks;

/// Serves [CalendarLinks] on any node, without a login.
public record CalendarLinkRoute(CalendarLinks links) implements HttpService {
    @Override
    public void routing(HttpRules rules) {
        rules.get(CalendarLinks.PREFIX + "*", this::serve);
    }

    private void serve(ServerRequest request, ServerResponse response) {
        String known =
                request.headers().first(HeaderNames.IF_NONE_MATCH).orElse("").replaceAll("^W/|\"", "");
        CalendarLinks.Feed feed;
        try {
            feed = links.fetch(request.prologue().uriPath().rawPath(), known)
                    .orElseThrow(() -> new Problem(404, "there is no such calendar, or its link was withdrawn"));
        } catch (StoreException e) {
            throw new Problem(e.kind() == StoreException.Kind.LIMIT ? 507 : 503, e.getMessage());
        }
        response.header(HeaderNames.ETAG, '"' + feed.tag() + '"');
        if (feed.text().isEmpty()) {
            response.status(304).send();
        } else {
            response.header(HeaderNames.CONTENT_TYPE, "text/calendar; charset=utf-8")
                    .send(feed.text().getBytes(UTF_8));
        }
    }
}
