package org.posthouse.console;

import static org.posthouse.admin.Permission.TRACE;
import static org.posthouse.admin.Permission.VIEW_CLUSTER;
import static org.posthouse.admin.Permission.VIEW_QUARANTINE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.posthouse.quarantine.Listed;
import org.posthouse.transport.QueueView;

/// Queue, trace and quarantine. They show envelopes and subjects, never the content of a message.
final class MailPages {
    static final int MESSAGES_MAX = 100;
    static final int TRACED_MAX = 20;

    /// What `trace --json` prints for a message.
    record Traced(String id, String sender, List<Step> steps) {
        record Step(long millis, String where, String event, String text, List<String> recipients) {}
    }

    private MailPages() {}

    static void register(Routes routes) {
        routes.get("/queue", VIEW_CLUSTER, MailPages::queue);
        routes.get("/trace", TRACE, MailPages::trace);
        routes.get("/quarantine", VIEW_QUARANTINE, MailPages::quarantine);
        routes.get(
                "/quarantine/export",
                VIEW_QUARANTINE,
                visit -> visit.download(
                        "quarantine.csv",
                        "quarantine list",
                        quarantineFilter(visit).put("csv", true).put("max", 10_000)));
    }

    private static void queue(Visit visit) {
        ObjectNode filter = visit.arguments("sender", "recipient", "destination");
        JsonNode found = visit.run("queue list", filter.deepCopy().put("max", MESSAGES_MAX));
        visit.show("queue", Map.of("filter", filter, "messages", Results.list(found, QueueView.Message.class)));
    }

    private static void trace(Visit visit) {
        String query = visit.field("q");
        ObjectNode arguments = visit.arguments().put("id-or-address", query).put("max", TRACED_MAX);
        List<Traced> found = query.isEmpty() ? List.of() : Results.list(visit.run("trace", arguments), Traced.class);
        visit.show("trace", Map.of("query", query, "messages", found.reversed()));
    }

    private static void quarantine(Visit visit) {
        JsonNode found = visit.run("quarantine list", quarantineFilter(visit).put("max", MESSAGES_MAX));
        visit.show(
                "quarantine", Map.of("filter", quarantineFilter(visit), "messages", Results.list(found, Listed.class)));
    }

    private static ObjectNode quarantineFilter(Visit visit) {
        return visit.arguments("sender", "recipient", "subject");
    }
}
