package org.posthouse.console;

import static org.posthouse.admin.Permission.MANAGE_PEOPLE;
import static org.posthouse.admin.Permission.VIEW_PEOPLE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.store.RetentionOperations;
import org.posthouse.operations.store.RetentionOperations.Effect;
import org.posthouse.operations.store.RetentionOperations.ListedRule;

/// Retention rules. Each change that can delete mail is previewed, then confirmed.
final class RetentionPages {
    private static final List<String> FIELDS = List.of("for", "folder", "days", "yes");

    /// The operations behind the forms, by the last word of their paths.
    private static final Map<String, Class<? extends OperationRequest<Effect>>> VERBS = Map.of(
            "set", RetentionOperations.SetRule.class,
            "remove", RetentionOperations.RemoveRule.class,
            "preview", RetentionOperations.Preview.class);

    private RetentionPages() {}

    /// Whose rule it is, as the field `for` takes it.
    static String scope(ListedRule rule) {
        return rule.domain().isEmpty() ? rule.user() : "@" + rule.domain();
    }

    static void register(PageRoutes routes) {
        routes.get("/retention", VIEW_PEOPLE, RetentionPages::list);
        for (String verb : VERBS.keySet()) {
            routes.post("/retention/" + verb, visit -> start(visit, verb));
            routes.get("/retention/" + verb, MANAGE_PEOPLE, visit -> show(visit, verb));
        }
    }

    private static void list(Visit visit) {
        List<ListedRule> rules = visit.run(new RetentionOperations.ListAll());
        visit.show("retention", Map.of("page", Paged.matching(visit, rules, RetentionPages::scope)));
    }

    private static void start(Visit visit, String verb) {
        Map<String, String> form = visit.form(FIELDS);
        if (verb.equals("set") && form.get("days").equalsIgnoreCase("never")) {
            // An exemption deletes nothing, and must not wait for a preview.
            visit.json(request(visit, verb, true).asked());
            visit.redirect("/retention", "The change is saved.");
            return;
        }
        boolean confirmed = !form.get("yes").isEmpty();
        if (confirmed) {
            request(visit, verb, false).requirePreviewed(visit);
        }
        request(visit, verb, confirmed).start(visit, "/retention/" + verb, form);
    }

    private static void show(Visit visit, String verb) {
        FormTask task = request(visit, verb, !visit.field("yes").isEmpty()).find(visit);
        visit.show("retentionEffect", Map.of("verb", verb, "form", visit.form(FIELDS), "task", task));
    }

    private static FormTask.Request request(Visit visit, String verb, boolean confirmed) {
        ObjectNode arguments = Actions.withScope(visit, visit.arguments("folder", "days"));
        return new FormTask.Request(
                new PageRequest<>(VERBS.get(verb), confirmed ? arguments.put("yes", true) : arguments));
    }
}
