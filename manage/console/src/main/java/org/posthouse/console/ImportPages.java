package org.posthouse.console;

import static org.posthouse.admin.Permission.MANAGE_PEOPLE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.posthouse.admin.Operations;
import org.posthouse.http.Problem;

/// Many users at once. The browser sends the file for the preview and again to apply it, so no node has to keep it.
record ImportPages(Operations operations) {
    private static final String IMPORT = "user import";

    /// What `user import --json` prints.
    record Plan(int added, int changed, int unchanged, int errors, List<Row> rows, List<String> warnings) {
        static final int SHOWN_MAX = 200;

        record Row(int line, String address, String action, List<String> details) {}

        /// Errors first, then changes to existing users.
        List<Row> shown() {
            return Stream.of("error", "change", "add")
                    .flatMap(action -> rows.stream().filter(row -> row.action().equals(action)))
                    .limit(SHOWN_MAX)
                    .toList();
        }
    }

    void register(PageRoutes routes) {
        routes.get("/people/import", MANAGE_PEOPLE, visit -> visit.show("userImport", Map.of()));
        routes.post("/people/import", this::upload);
        routes.get("/people/import/{task}", MANAGE_PEOPLE, this::progress);
    }

    private void upload(Visit visit) {
        ObjectNode file = visit.arguments("file").put("strict", true);
        if (visit.field("apply").isEmpty()) {
            visit.show("userImport", Map.of("preview", preview(visit, file)));
        } else {
            // A task, because thousands of passwords take minutes to hash.
            visit.redirect("/people/import/"
                    + operations.start(visit.caller(), IMPORT, file).id());
        }
    }

    private static Plan preview(Visit visit, ObjectNode file) {
        try {
            return Results.one(visit.run(IMPORT, file.put("dry-run", true)), Plan.class);
        } catch (Problem refused) {
            JsonNode withErrors = refused.json().path("result");
            if (!withErrors.has("rows")) {
                throw refused;
            }
            return Results.one(withErrors, Plan.class);
        }
    }

    private void progress(Visit visit) {
        visit.show("userImportProgress", Map.of("task", operations.task(visit.caller(), visit.path("task"))));
    }
}
