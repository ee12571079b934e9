package org.posthouse.console;

import static org.posthouse.admin.Permission.MANAGE_TENANT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.posthouse.admin.AuditEntry;
import org.posthouse.admin.ClusterView;
import org.posthouse.cluster.directory.Tenant;
import org.posthouse.http.Problem;
import org.posthouse.operations.people.TenantOperations;
import org.posthouse.operations.people.TenantOperations.Usage;

/// Tenants: their use, limits, look and audit entries.
record TenantPages(ClusterView cluster) {
    static final String ONE = "/tenants/tenant";
    private static final int AUDIT_ENTRIES = 20;

    void register(PageRoutes routes) {
        routes.get(
                "/tenants",
                MANAGE_TENANT,
                visit -> visit.show("tenants", Map.of("page", Paged.matching(visit, all(visit), Usage::name))));
        routes.get(ONE, MANAGE_TENANT, this::show);
    }

    /// Returns `3 of 10`, or `3` if there is no limit.
    static String of(String used, long limit, String limitText) {
        return limit == 0 ? used : used + " of " + limitText;
    }

    private static List<Usage> all(Visit visit) {
        return Results.list(visit.json(PageRequest.of(new TenantOperations.ListAll())), Usage.class);
    }

    private void show(Visit visit) {
        Usage tenant = all(visit).stream()
                .filter(each -> each.name().equals(visit.field("name")))
                .findAny()
                .orElseThrow(() -> new Problem(404, "there is no such tenant"));
        var audit = new TenantOperations.Audit(tenant.name(), Optional.empty(), Optional.empty(), AUDIT_ENTRIES);
        visit.show(
                "tenant",
                Map.of(
                        "tenant", tenant,
                        "hasLogo",
                                cluster.image()
                                        .registry()
                                        .get(Tenant.LOGOS, tenant.name())
                                        .isPresent(),
                        "entries", Results.list(visit.json(PageRequest.of(audit)), AuditEntry.class)));
    }
}
