package org.posthouse.console;

import static org.posthouse.admin.Permission.MANAGE_PEOPLE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.posthouse.admin.Operations;
import org.posthouse.http.Problem;
import org.posthouse.operations.people.UserFileOperations.ImportUsers;
import org.posthouse.operations.people.UserFileOperations.Report;
import org.posthouse.operations.people.UserImport;

/// Many users at once. The browser sends the file for the preview and again to apply it, so no node has to keep it.
record ImportPages(Operations operations) {
    static final int SHOWN_MAX = 200;

    void register(PageRoutes routes) {
        routes.get("/people/import", MANAGE_PEOPLE, visit -> visit.show("userImport", Map.of()));
        routes.post("/people/import", this::upload);
        routes.get("/people/import/{task}", MANAGE_PEOPLE, this::progress);
    }

    /// The rows that a preview shows: errors first, then changes to existing users.
    static List<UserImport.Outcome> shown(Report preview) {
        return Stream.of("error", "change", "add")
                .flatMap(action ->
                        preview.rows().stream().filter(row -> row.action().equals(action)))
                .limit(SHOWN_MAX)
                .toList();
    }

    private void upload(Visit visit) {
        ObjectNode file = visit.arguments("file").put("strict", true);
        if (visit.field("apply").isEmpty()) {
            visit.show("userImport", Map.of("preview", preview(visit, file)));
        } else {
            // A task, because thousands of passwords take minutes to hash.
            visit.redirect("/people/import/"
                    + visit.start(new PageRequest<>(ImportUsers.class, file)).id());
        }
    }

    private static Report preview(Visit visit, ObjectNode file) {
        try {
            return visit.run(ImportUsers.class, file.put("dry-run", true));
        } catch (Problem refused) {
            JsonNode withErrors = refused.json().path("result");
            if (!withErrors.has("rows")) {
                throw refused;
            }
            return Results.one(withErrors, Report.class);
        }
    }

    private void progress(Visit visit) {
        visit.show("userImportProgress", Map.of("task", operations.task(visit.caller(), visit.path("task"))));
    }
}
