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

/// What became of messages. It shows addresses and Message-IDs, never subjects or content.
final class TracePage {
    private static final int MESSAGES_MAX = 20;
    private static final List<String> FIELDS = List.of("q", "since", "until");

    /// What `trace --paged --json` prints.
    record Found(List<Message> messages, String next, long keptSince, List<String> gaps) {
        record Message(String id, String sender, String from, String messageId, List<Step> steps) {
            String title() {
                String address = from.isEmpty() ? sender : from;
                return "From " + (address.isEmpty() ? "<>" : address);
            }
        }

        record Step(long millis, String where, String event, String text, List<String> recipients) {}
    }

    private TracePage() {}

    static void register(PageRoutes routes) {
        routes.get("/trace", TRACE, TracePage::show);
    }

    /// The same search from a cursor on, or with `""` from its start.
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
        Optional<Found> found = sent ? Optional.of(search(visit)) : Optional.empty();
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

    private static Found search(Visit visit) {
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
        return Results.one(visit.run("trace", arguments), Found.class);
    }
}
