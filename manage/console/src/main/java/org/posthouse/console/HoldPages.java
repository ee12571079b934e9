package org.posthouse.console;

import static org.posthouse.admin.Permission.MANAGE_HOLDS;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.http.Problem;
import org.posthouse.operations.store.HoldOperations;
import org.posthouse.operations.store.HoldOperations.HeldUser;

/// Legal holds. Listing them is audited, so these pages are not live.
final class HoldPages {
    private HoldPages() {}

    static void register(PageRoutes routes) {
        routes.get("/holds", MANAGE_HOLDS, HoldPages::list);
        routes.post("/holds", HoldPages::add);
        routes.get("/holds/release", MANAGE_HOLDS, HoldPages::release);
    }

    /// The name by which operations find a held user. A removed user's address may be somebody else's by now.
    static String name(HeldUser hold) {
        return hold.removed() ? hold.storedAs() : hold.user();
    }

    static String preserved(HeldUser hold) {
        return hold.state().equals("unknown")
                ? "unknown"
                : Text.count(hold.messages(), "message") + " (" + Text.bytes(hold.bytes()) + ")";
    }

    private static void list(Visit visit) {
        PartialResult holds = PartialResult.of(visit, PageRequest.of(new HoldOperations.ListAll()));
        Paged<HeldUser> page = Paged.matching(
                visit, Results.list(holds.json(), HeldUser.class), row -> row.reason() + " " + row.user());
        visit.show("holds", Map.of("page", page, "problem", holds.problem()));
    }

    /// The notes say whose mail is not protected yet, so they come first.
    private static void add(Visit visit) {
        JsonNode done = visit.json(new PageRequest<>(HoldOperations.Add.class, Actions.arguments(visit)));
        visit.redirect(
                "/holds",
                Stream.concat(done.path("notes").valueStream(), Stream.of(done.path("message")))
                        .map(line -> Text.sentence(line.asText()))
                        .collect(Collectors.joining("\n")));
    }

    private static void release(Visit visit) {
        PartialResult holds = PartialResult.of(visit, PageRequest.of(new HoldOperations.ListAll()));
        HeldUser hold = Results.list(holds.json(), HeldUser.class).stream()
                .filter(row -> name(row).equals(visit.field("user")))
                .findAny()
                .orElseThrow(() -> new Problem(404, "'" + visit.field("user") + "' is not on legal hold"));
        visit.show("holdRelease", Map.of("hold", hold, "problem", holds.problem()));
    }
}
