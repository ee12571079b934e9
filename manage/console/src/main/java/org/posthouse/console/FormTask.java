package org.posthouse.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.posthouse.admin.Task;
import org.posthouse.http.Problem;

/// A task that a form started. The URL of its page holds the form's fields and the task's id, so any node can show
/// it, and loading it again runs nothing.
record FormTask(String id, boolean running, PartialResult result) {
    private static final int URL_CHARS_MAX = 1800;

    /// What a form's fields ask for.
    record Request(PageRequest<?> asked) {
        /// Starts the task, and goes to the page at `path`.
        void start(Visit visit, String path, Map<String, String> form) {
            String url = path;
            for (var field : form.entrySet()) {
                url = Text.url(url, field.getKey(), field.getValue());
            }
            if (url.length() > URL_CHARS_MAX) {
                throw new Problem(400, "the input is too long for the console; shorten it, or use the command line");
            }
            visit.redirect(Text.url(url, "task", visit.start(asked).id()));
        }

        /// The task of the field `task`, provided that the caller started it with these arguments.
        FormTask find(Visit visit) {
            String id = visit.field("task");
            if (id.isEmpty()) {
                return empty(id, false, "");
            }
            try {
                Task task = visit.operations().task(visit.caller(), id);
                if (task.caller().equals(visit.caller().name()) && matches(visit, task)) {
                    return of(task);
                }
            } catch (Problem problem) {
                if (problem.status() != 404) {
                    throw problem;
                }
            }
            return expired(id);
        }

        /// Refuses a confirmation unless this request has run to its end as a preview.
        void requirePreviewed(Visit visit) {
            if (!find(visit).complete()) {
                throw new Problem(409, "the preview is incomplete or no longer kept; start again");
            }
        }

        private boolean matches(Visit visit, Task task) {
            return task.operation().equals(asked.name())
                    && values(task.arguments())
                            .equals(values(
                                    visit.operations().named(asked.name()).redacted(asked.arguments())));
        }

        /// A task has its arguments in their declared types; a form has text.
        private static Map<String, List<String>> values(JsonNode arguments) {
            Map<String, List<String>> values = new HashMap<>();
            arguments.forEachEntry((name, value) -> values.put(
                    name,
                    (value.isArray() ? value.valueStream() : Stream.of(value))
                            .map(JsonNode::asText)
                            .toList()));
            return values;
        }
    }

    private static FormTask of(Task task) {
        return switch (task.state()) {
            case RUNNING -> empty(task.id(), true, "");
            case FAILED, INTERRUPTED -> new FormTask(task.id(), false, PartialResult.failed(task.result()));
            case SUCCEEDED ->
                task.result().isNull() || task.result().has("omitted")
                        ? expired(task.id())
                        : new FormTask(task.id(), false, new PartialResult(task.result(), ""));
        };
    }

    private static FormTask expired(String id) {
        return empty(id, false, "This result is no longer available. Send the form again.");
    }

    private static FormTask empty(String id, boolean running, String problem) {
        return new FormTask(id, running, new PartialResult(MissingNode.getInstance(), problem));
    }

    boolean hasResult() {
        return result.json().isObject();
    }

    boolean complete() {
        return hasResult() && result.problem().isEmpty();
    }

    <T> T as(Class<T> type) {
        return Results.one(result.json(), type);
    }
}
