package org.posthouse.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.posthouse.admin.Permission.TRACE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.posthouse.http.Problem;
import org.posthouse.operations.flow.TraceOperations;

/// What became of messages. It shows addresses and Message-IDs, never subjects or content.
final class TracePage {
    private static final int MESSAGES_MAX = 20;
    private static final List<String> FIELDS = List.of("q", "since", "until");

    private TracePage() {}

    static void register(PageRoutes routes) {
        routes.get("/trace", TRACE, TracePage::show);
    }

    static String title(TraceOperations.Message message) {
        String address = message.from().isEmpty() ? message.sender() : message.from();
        return "From " + (address.isEmpty() ? "<>" : address);
    }

    /// The URL of this search from a cursor on, or with `""` from its start.
    static String url(Map<String, String> form, String next) {
        return Text.url(
                "/trace?q=" + URLEncoder.encode(form.get("q"), UTF_8),
                "since",
                form.get("since"),
                "until",
                form.get("until"),
                "next",
                next);
    }

    /// An empty form that was sent asks for all mail.
    private static void show(Visit visit) {
        boolean sent = FIELDS.stream().anyMatch(visit.fields()::containsKey);
        Optional<TraceOperations.Page> found = sent ? Optional.of(search(visit)) : Optional.empty();
        visit.show(
                "trace",
                Map.of(
                        "form",
                        visit.form(FIELDS),
                        "found",
                        found,
                        "first",
                        visit.field("next").isEmpty()));
    }

    private static TraceOperations.Page search(Visit visit) {
        ObjectNode arguments = visit.arguments("next").put("paged", true).put("max", MESSAGES_MAX);
        if (!visit.field("q").isEmpty()) {
            arguments.put("id-or-address", visit.field("q"));
        }
        for (String end : List.of("since", "until")) {
            String typed = visit.field(end);
            try {
                if (!typed.isEmpty()) {
                    arguments.put(
                            end,
                            LocalDateTime.parse(typed)
                                    .atZone(visit.zone())
                                    .toInstant()
                                    .toString());
                }
            } catch (DateTimeParseException _) {
                throw new Problem(400, "'" + typed + "' is not a time like 2026-03-01T14:00");
            }
        }
        return Results.one(
                visit.json(new PageRequest<>(TraceOperations.Find.class, arguments)), TraceOperations.Page.class);
    }
}
