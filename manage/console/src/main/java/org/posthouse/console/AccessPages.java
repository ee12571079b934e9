package org.posthouse.console;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.posthouse.admin.Access;
import org.posthouse.admin.AccessRules;
import org.posthouse.admin.AuditEntry;
import org.posthouse.admin.AuditQuery;
import org.posthouse.admin.BearerTokens;
import org.posthouse.admin.ClusterView;
import org.posthouse.admin.Operations;
import org.posthouse.admin.Permission;
import org.posthouse.admin.Roles;
import org.posthouse.admin.Unconfirmed;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.http.HttpRouter;
import org.posthouse.http.HttpService;
import org.posthouse.http.Problem;
import org.posthouse.http.WebSession;
import org.posthouse.operations.Done;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.access.RoleOperations;
import org.posthouse.operations.access.TokenOperations;
import org.posthouse.operations.access.WebAccessOperations;

/// Roles, tokens and the audit log; it also registers the pages for signing in and people's own.
public record AccessPages(ClusterView cluster, Operations operations, Access access) implements HttpService {
    private static final String ROLES = "/access/roles";
    private static final String TOKENS = "/access/tokens";
    private static final int SHOWN_MAX = 50;

    /// Of an entry of the audit log.
    static final int CHANGES_SHOWN_MAX = 5;

    @Override
    public void routing(HttpRouter router) {
        PageRoutes routes = new PageRoutes(router, cluster, operations, new SessionCookie(access)::caller);
        new SignInPages(access.web()).register(routes);
        new PasswordLinkPages(access.web().resets()).register(routes);
        new AccountPages(routes, access).register();
        routes.get(ROLES, Permission.VIEW_AUDIT, this::roles);
        routes.post(ROLES + "/grant", change(ROLES, AccessPages::grant));
        routes.post(ROLES + "/revoke", change(ROLES, visit -> new RoleOperations.Revoke(visit.field("user"))));
        routes.post("/access/rules", visit -> {
            visit.run(WebAccessOperations.SetRules.class, visit.arguments("networks", "second-factor"));
            visit.redirect(ROLES);
        });
        routes.post("/access/confirm", change(ROLES, _ -> new WebAccessOperations.Confirm()));
        routes.post(
                "/access/end-session", change(ROLES, visit -> new WebAccessOperations.EndSession(visit.field("id"))));
        routes.post(
                "/access/reset-second-factor",
                change("/people", visit -> new WebAccessOperations.ResetSecondFactor(visit.field("user"))));
        routes.get(
                TOKENS,
                Permission.VIEW_AUDIT,
                visit -> visit.show("tokens", Map.of("tokens", BearerTokens.list(cluster.image(), access.now()))));
        routes.post(
                TOKENS,
                visit -> showOnce(
                        visit,
                        "Your token",
                        "Send it in the header Authorization, after the word Bearer.",
                        List.of(visit.run(
                                        TokenOperations.Create.class,
                                        visit.arguments("name", "scope", "domain", "days"))
                                .token()),
                        TOKENS));
        routes.post(TOKENS + "/revoke", change(TOKENS, visit -> new TokenOperations.Revoke(visit.field("name"))));
        routes.get(
                "/audit",
                Permission.VIEW_AUDIT,
                visit -> visit.show(
                        "audit",
                        Map.of(
                                "found",
                                access.audit().find(query(visit, SHOWN_MAX), CHANGES_SHOWN_MAX + 1),
                                "form",
                                visit.form(List.of("who", "text", "first-day", "last-day", "until")))));
        routes.get("/audit.csv", Permission.VIEW_AUDIT, visit -> {
            String csv = AuditEntry.csv(
                    access.audit().find(query(visit, AuditQuery.ENTRIES_MAX)).entries());
            visit.download("audit.csv", csv);
        });
    }

    /// Secrets that are not kept.
    static void showOnce(Visit visit, String title, String lead, List<String> secrets, String back) {
        visit.show("shownOnce", Map.of("title", title, "lead", lead, "secrets", secrets, "back", back));
    }

    private static PageRoutes.Page change(String back, Function<Visit, OperationRequest<Done>> request) {
        return visit -> visit.redirect(
                back, Text.sentence(visit.run(request.apply(visit)).message()));
    }

    private static RoleOperations.Give grant(Visit visit) {
        var domains =
                new RoleOperations.Domains(visit.optional("domain").stream().toList(), Optional.empty());
        return new RoleOperations.Give(domains, visit.field("user"), visit.field("role"));
    }

    private void roles(Visit visit) {
        ClusterImage image = cluster.image();
        long now = access.now();
        visit.show(
                "roles",
                Map.of(
                        "holders", Roles.list(image, now),
                        "rules", AccessRules.of(image, now),
                        "unconfirmed", Unconfirmed.list(image, now),
                        "sessions",
                                WebSession.list(image, now).stream()
                                        .limit(SHOWN_MAX)
                                        .toList()));
    }

    private static AuditQuery query(Visit visit, int max) {
        long until = visit.field("until").matches("\\d{1,13}") ? Long.parseLong(visit.field("until")) : 0;
        long since = midnight(visit, "first-day", 0).orElse(0L);
        Optional<Long> end = midnight(visit, "last-day", 1);
        if (end.isPresent() && end.get() <= since) {
            throw new Problem(400, "the last day is before the first");
        }
        return new AuditQuery(visit.field("who"), visit.field("text"), since, until > 0 ? until : end.orElse(0L), max);
    }

    /// The start of the day in a field, or of a later one, in the reader's time zone.
    private static Optional<Long> midnight(Visit visit, String field, int daysLater) {
        try {
            return visit.optional(field)
                    .map(day -> LocalDate.parse(day).plusDays(daysLater).atStartOfDay(visit.zone()))
                    .map(start -> start.toInstant().toEpochMilli());
        } catch (DateTimeException | ArithmeticException _) {
            throw new Problem(400, "'" + visit.field(field) + "' is not a date like 2026-03-01");
        }
    }

    /// The address of a page or file with the form's filters, and only entries before `until`.
    static String auditUrl(String path, Map<String, String> form, String until) {
        String url = Text.url(path, "until", until);
        for (String field : List.of("who", "text", "first-day", "last-day")) {
            url = Text.url(url, field, form.get(field));
        }
        return url;
    }
}
