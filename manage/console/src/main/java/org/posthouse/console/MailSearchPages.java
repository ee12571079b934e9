package org.posthouse.console;

import static org.posthouse.admin.Permission.SEARCH_MAIL;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.admin.ClusterView;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.http.Problem;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.store.MailOperations;

/// Searching, reading and removing users' mail. Each operation is audited, so no page here is live.
record MailSearchPages(ClusterView cluster) {
    private static final List<String> CONDITIONS = List.of(
            "from", "to", "subject", "text", "folder", "message-id", "header", "larger", "id", "since", "before");
    private static final List<String> FIELDS =
            Stream.concat(Stream.of("whose", "as-of"), CONDITIONS.stream()).toList();

    void register(PageRoutes routes) {
        routes.get("/search", SEARCH_MAIL, visit -> show(visit, "mailSearch", MailOperations.Search.class));
        routes.post("/search", visit -> start(visit, "/search", MailOperations.Search.class, visit.form(FIELDS)));
        routes.get("/search/remove", SEARCH_MAIL, visit -> show(visit, "mailRemove", MailOperations.Remove.class));
        routes.post("/search/remove", this::preview);
        routes.post("/search/removals", this::remove);
        routes.get(
                "/search/removals",
                SEARCH_MAIL,
                visit -> visit.show(
                        "mailRemovals",
                        Map.of("jobs", PartialResult.of(visit, PageRequest.of(new MailOperations.ListJobs())))));
        routes.get("/search/message", SEARCH_MAIL, MailSearchPages::message);
        routes.get("/search/message.eml", SEARCH_MAIL, MailSearchPages::download);
        routes.get("/people/user/folders", SEARCH_MAIL, this::folders);
    }

    static String title(MailOperations.Match message) {
        return message.subject().isBlank() ? "(no subject)" : message.subject();
    }

    /// The names of the conditions that are filled in.
    static List<String> conditions(Map<String, String> form) {
        return CONDITIONS.stream().filter(name -> !form.get(name).isEmpty()).toList();
    }

    private static <R> void start(
            Visit visit, String path, Class<? extends OperationRequest<R>> operation, Map<String, String> form) {
        request(visit, operation, form).start(visit, path, form);
    }

    private static <R> void show(Visit visit, String template, Class<? extends OperationRequest<R>> operation) {
        Map<String, String> form = visit.form(FIELDS);
        visit.show(
                template,
                Map.of("form", form, "task", request(visit, operation, form).find(visit)));
    }

    /// Adds the present time as a condition, so that mail which arrives after the preview stays.
    private void preview(Visit visit) {
        Map<String, String> form = visit.form(FIELDS);
        if (conditions(form).isEmpty()) {
            throw new Problem(400, "a removal needs a condition, such as a sender, subject or folder");
        }
        if (form.get("id").isEmpty()) {
            form.put(
                    "as-of",
                    Instant.ofEpochSecond(Instant.now().getEpochSecond() + 1).toString());
        }
        start(visit, "/search/remove", MailOperations.Remove.class, form);
    }

    private void remove(Visit visit) {
        FormTask.Request preview = request(visit, MailOperations.Remove.class, visit.form(FIELDS));
        preview.requirePreviewed(visit);
        ObjectNode arguments = visit.arguments("permanent").put("yes", true).put("background", true);
        PartialResult job = PartialResult.of(
                visit,
                new PageRequest<>(
                        MailOperations.Remove.class,
                        arguments.setAll(preview.asked().arguments())));
        String started = "Removal " + job.json().path("id").asText() + " has started";
        if (!job.problem().isEmpty()) {
            throw new Problem(409, started + ", but will leave some mail. " + job.problem());
        }
        visit.redirect("/search/removals", started + ".");
    }

    private static <R> FormTask.Request request(
            Visit visit, Class<? extends OperationRequest<R>> operation, Map<String, String> form) {
        ObjectNode arguments = visit.arguments(CONDITIONS.toArray(String[]::new));
        if (form.get("whose").isEmpty()) {
            arguments.put("all-users", true);
        }
        Actions.items(form.get("whose"))
                .forEach(name ->
                        arguments.withArrayProperty(Actions.scopeArgument(name)).add(name));
        time(visit, form.get("since")).ifPresent(since -> arguments.put("since", since.toString()));
        Stream.of("before", "as-of")
                .flatMap(name -> time(visit, form.get(name)).stream())
                .min(Instant::compareTo)
                .ifPresent(before -> arguments.put("before", before.toString()));
        return new FormTask.Request(new PageRequest<>(operation, arguments));
    }

    /// A day begins in the browser's time zone, not the node's.
    private static Optional<Instant> time(Visit visit, String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    text.endsWith("Z")
                            ? Instant.parse(text)
                            : LocalDate.parse(text).atStartOfDay(visit.zone()).toInstant());
        } catch (DateTimeParseException _) {
            throw new Problem(400, "'" + text + "' is not a date like 2026-03-01");
        }
    }

    private static void message(Visit visit) {
        var shown = visit.run(new MailOperations.Show(visit.field("user"), visit.field("id"), Optional.empty()));
        visit.show("mailMessage", Map.of("shown", shown));
    }

    private static void download(Visit visit) throws IOException {
        JsonNode saved = visit.json(new PageRequest<>(
                MailOperations.Show.class, visit.arguments("user", "id").put("save", true)));
        visit.download("message.eml", saved.path("save").binaryValue());
    }

    private void folders(Visit visit) throws IOException {
        User user = PeoplePages.online(visit, cluster);
        var all = visit.run(new MailOperations.ListFolders(user.address()));
        visit.show(
                "userFolders",
                Map.of("user", user, "page", Paged.matching(visit, all, MailOperations.FolderSize::name)));
    }
}
