package org.posthouse.console;

import static org.posthouse.admin.Permission.MANAGE_HOLDS;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.http.Problem;

/// Legal holds. Listing them is audited, so these pages are not live.
final class HoldPages {
    /// A row of `hold list --json`.
    record Row(
            String user,
            String storedAs,
            boolean removed,
            String state,
            String reason,
            String by,
            long sinceSeconds,
            long endsSeconds,
            long messages,
            long bytes) {
        /// As operations take it: a removed user's address may be somebody else's by now.
        String name() {
            return removed ? storedAs : user;
        }

        String preserved() {
            return state.equals("unknown")
                    ? "unknown"
                    : Text.count(messages, "message") + " (" + Text.bytes(bytes) + ")";
        }
    }

    private HoldPages() {}

    static void register(PageRoutes routes) {
        routes.get("/holds", MANAGE_HOLDS, HoldPages::list);
        routes.post("/holds", HoldPages::add);
        routes.get("/holds/release", MANAGE_HOLDS, HoldPages::release);
    }

    private static void list(Visit visit) {
        PartialResult holds = PartialResult.of(visit, "hold list", visit.arguments());
        Paged<Row> page =
                Paged.matching(visit, Results.list(holds.json(), Row.class), row -> row.reason() + " " + row.user());
        visit.show("holds", Map.of("page", page, "problem", holds.problem()));
    }

    /// The notes say whose mail is not protected yet, so they come first.
    private static void add(Visit visit) {
        JsonNode done = visit.run("hold add", Actions.arguments(visit));
        visit.redirect(
                "/holds",
                Stream.concat(done.path("notes").valueStream(), Stream.of(done.path("message")))
                        .map(line -> Text.sentence(line.asText()))
                        .collect(Collectors.joining("\n")));
    }

    private static void release(Visit visit) {
        PartialResult holds = PartialResult.of(visit, "hold list", visit.arguments());
        Row hold = Results.list(holds.json(), Row.class).stream()
                .filter(row -> row.name().equals(visit.field("user")))
                .findAny()
                .orElseThrow(() -> new Problem(404, "'" + visit.field("user") + "' is not on legal hold"));
        visit.show("holdRelease", Map.of("hold", hold, "problem", holds.problem()));
    }
}
