package org.posthouse.console;

import static org.posthouse.admin.Permission.VIEW_CLUSTER;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.posthouse.http.Problem;
import org.posthouse.monitoring.Alert;
import org.posthouse.monitoring.Receiver;

/// Who is told of alerts, and the recent alerts.
final class AlertPages {
    static final int ALERTS_MAX = 30;

    /// What `alert list --json` prints.
    record Listed(List<Receiver> receivers, List<Alert> alerts) {}

    private AlertPages() {}

    static void register(PageRoutes routes) {
        routes.get(
                "/alerts",
                VIEW_CLUSTER,
                visit -> visit.show(
                        "alerts",
                        Map.of("listed", Results.one(visit.run("alert list", visit.arguments()), Listed.class))));
        routes.post("/alerts", Actions.adjusting((visit, arguments) -> {
            String to = visit.field("to");
            arguments.put(to.contains("://") ? "webhook" : "mail", to).remove("to");
        }));
        routes.post("/alerts/test", AlertPages::test);
    }

    private static void test(Visit visit) {
        JsonNode tries =
                PartialResult.of(visit, "alert test", visit.arguments("name")).json();
        String errors = tries.valueStream()
                .map(each -> each.path("error").asText())
                .filter(error -> !error.isEmpty())
                .collect(Collectors.joining("; "));
        if (!errors.isEmpty()) {
            throw new Problem(409, "the test failed: " + errors);
        }
        visit.redirect("/alerts", "The test was sent to " + visit.field("name") + ". Check that it has arrived.");
    }
}
