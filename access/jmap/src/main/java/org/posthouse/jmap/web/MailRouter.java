package org.posthouse.jmap.web;

import io.helidon.http.HeaderNames;
import io.helidon.http.Method;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.util.function.Predicate;
import org.posthouse.dav.DavRoute;
import org.posthouse.frontend.JmapRelay;
import org.posthouse.frontend.WebCredentials;
import org.posthouse.http.HttpServer;
import org.posthouse.http.Problem;
import org.posthouse.jmap.protocol.RequestException;
import org.posthouse.mailstore.StoreException;
import org.posthouse.wire.Actor;
import org.posthouse.wire.budget.Budget;
import org.posthouse.wire.budget.BudgetException;
import org.posthouse.wire.budget.RequestGate;
import org.posthouse.wire.budget.Requester;

/// Where [MailRoutes] are registered. Nothing reaches one without a user, and this is the one place that turns their
/// failures into answers.
public final class MailRouter {
    private static final String PROBLEM = "application/problem+json";

    private final HttpRules rules;
    private final OwnerLogins logins;
    private final RequestGate gate;
    private final RunningRequests running;

    /// Answers a request, or throws a [Problem], a [RequestException] or a [StoreException].
    public interface Route {
        void serve(MailVisit visit) throws IOException;
    }

    MailRouter(HttpRules rules, OwnerLogins logins, RequestGate gate, RunningRequests running) {
        this.running = running;
        this.gate = gate;
        this.rules = rules;
        this.logins = logins;
    }

    /// @param path as Helidon writes it: `/jmap/html/{accountId}/{emailId}`
    public void get(String path, Route route) {
        rules.route(Method.GET, path, (request, response) -> serve(route, request, response));
    }

    public void post(String path, Route route) {
        rules.route(Method.POST, path, (request, response) -> serve(route, request, response));
    }

    /// Registers a route for any method and path.
    void any(Predicate<ServerRequest> serves, Route route) {
        rules.any((request, response) -> {
            if (serves.test(request)) {
                serve(route, request, response);
            } else {
                response.next();
            }
        });
    }

    private void serve(Route route, ServerRequest request, ServerResponse response) throws IOException {
        try {
            MailVisit visit = logins.visit(request, response, JmapService.arrival());
            Requester who = new Requester(
                    visit.user(),
                    HttpServer.client(request).getHostAddress(),
                    DavRoute.serves(request) ? "dav" : "jmap");
            gate.serve(who, () -> !visit.arrival().stands().getAsBoolean(), () -> {
                Budget.report(visit.length());
                return actor(visit, who).run(() -> {
                    running.serve(route, visit);
                    return visit;
                });
            });
        } catch (BudgetException e) {
            refuse(request, response, Problem.of(e), e.reason() == BudgetException.Reason.ABANDONED);
        } catch (RequestException e) {
            response.status(RequestException.STATUS).header(HeaderNames.CONTENT_TYPE, PROBLEM);
            response.send(MailVisit.bytes(e.problem()));
        } catch (StoreException e) {
            refuse(
                    request,
                    response,
                    problem(e),
                    e.kind() == StoreException.Kind.NOT_OPEN || e.kind() == StoreException.Kind.UNKNOWN);
        } catch (Problem problem) {
            refuse(request, response, problem, problem.status() == OwnerLogins.NOT_HERE);
        }
    }

    private static Actor actor(MailVisit visit, Requester who) {
        String protocol = visit.caller().byCookie() ? "webmail" : who.protocol();
        String device = visit.caller().device();
        return new Actor(
                who.user(),
                protocol,
                who.client(),
                device.isEmpty() ? visit.header("User-Agent").orElse("") : device);
    }

    private static Problem problem(StoreException e) {
        int status =
                switch (e.kind()) {
                    case NOT_OPEN, UNKNOWN, OVERLOADED, CORRUPT -> 503;
                    case FULL -> 507;
                    case NO_SUCH_MAILBOX, GONE -> 404;
                    case MAILBOX_EXISTS,
                            HAS_CHILDREN,
                            TOO_MANY_ANNOTATIONS,
                            REFUSED,
                            HISTORY_GONE,
                            REPEAT_DIFFERS,
                            LIMIT -> 409;
                };
        return new Problem(status, e.getMessage());
    }

    /// @param again whether the front end is to repeat the request
    private static void refuse(ServerRequest request, ServerResponse response, Problem problem, boolean again) {
        if (response.isSent()) {
            throw new CloseConnectionException("response aborted", problem);
        }
        if (again) {
            response.header(JmapRelay.AGAIN, "yes");
        }
        if (problem.status() == 503) {
            response.header(HeaderNames.RETRY_AFTER, Problem.RETRY_AFTER_SECONDS);
        }
        if (problem.status() == 401) {
            WebCredentials.challenges(
                            name -> request.headers().contains(HeaderNames.create(name)), DavRoute.serves(request))
                    .forEach(challenge -> response.headers().add(HeaderNames.WWW_AUTHENTICATE, challenge));
        }
        // Webmail may ask for a mail's frame just as the mail or the session goes.
        response.header("Content-Security-Policy", "default-src 'none'; frame-ancestors 'self'");
        response.status(problem.status()).header(HeaderNames.CONTENT_TYPE, PROBLEM);
        response.send(MailVisit.bytes(problem.json()));
    }
}
