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
import org.posthouse.admin.Operations;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.http.Problem;

/// Searching, reading and removing users' mail. Each operation is audited, so no page here is live.
record MailSearchPages(ClusterView cluster, Operations operations) {
    private static final String REMOVE = "mail remove";
    private static final List<String> CONDITIONS = List.of(
            "from", "to", "subject", "text", "folder", "message-id", "header", "larger", "id", "since", "before");
    private static final List<String> FIELDS =
            Stream.concat(Stream.of("whose", "as-of"), CONDITIONS.stream()).toList();

    /// What `mail search --json` prints.
    record Found(long count, long bytes, int users, List<String> skipped, List<Match> messages) {}

    record Match(
            String user,
            String id,
            String folder,
            boolean held,
            long dateSeconds,
            long size,
            String from,
            String subject) {
        String title() {
            return subject.isBlank() ? "(no subject)" : subject;
        }
    }

    /// What `mail show --json` prints.
    record Source(Match message, String source) {
        boolean cut() {
            return message.size() > 64 << 10;
        }
    }

    /// A row of `mail jobs --json`.
    record Job(String id, String by, long startedSeconds, String state, long removed, long unreadable) {}

    /// A row of `mail folders --json`.
    record Folder(String name, long messages, long bytes) {}

    void register(PageRoutes routes) {
        routes.get("/search", SEARCH_MAIL, visit -> show(visit, "mailSearch", "mail search"));
        routes.post("/search", visit -> start(visit, "/search", "mail search", visit.form(FIELDS)));
        routes.get("/search/remove", SEARCH_MAIL, visit -> show(visit, "mailRemove", REMOVE));
        routes.post("/search/remove", this::preview);
        routes.post("/search/removals", this::remove);
        routes.get(
                "/search/removals",
                SEARCH_MAIL,
                visit -> visit.show(
                        "mailRemovals", Map.of("jobs", PartialResult.of(visit, "mail jobs", visit.arguments()))));
        routes.get("/search/message", SEARCH_MAIL, MailSearchPages::message);
        routes.get("/search/message.eml", SEARCH_MAIL, MailSearchPages::download);
        routes.get("/people/user/folders", SEARCH_MAIL, this::folders);
    }

    /// The names of the conditions that are filled in.
    static List<String> conditions(Map<String, String> form) {
        return CONDITIONS.stream().filter(name -> !form.get(name).isEmpty()).toList();
    }

    private void start(Visit visit, String path, String operation, Map<String, String> form) {
        request(visit, operation, form).start(visit, path, form);
    }

    private void show(Visit visit, String template, String operation) {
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
        start(visit, "/search/remove", REMOVE, form);
    }

    private void remove(Visit visit) {
        FormTask.Request preview = request(visit, REMOVE, visit.form(FIELDS));
        preview.requirePreviewed(visit);
        ObjectNode arguments = visit.arguments("permanent").put("yes", true).put("background", true);
        PartialResult job = PartialResult.of(visit, REMOVE, arguments.setAll(preview.arguments()));
        String started = "Removal " + job.json().path("id").asText() + " has started";
        if (!job.problem().isEmpty()) {
            throw new Problem(409, started + ", but will leave some mail. " + job.problem());
        }
        visit.redirect("/search/removals", started + ".");
    }

    private FormTask.Request request(Visit visit, String operation, Map<String, String> form) {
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
        return new FormTask.Request(operations, operation, arguments);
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
        Source shown = Results.one(visit.run("mail show", visit.arguments("user", "id")), Source.class);
        visit.show("mailMessage", Map.of("shown", shown));
    }

    private static void download(Visit visit) throws IOException {
        JsonNode saved = visit.run("mail show", visit.arguments("user", "id").put("save", true));
        visit.download("message.eml", saved.path("save").binaryValue());
    }

    private void folders(Visit visit) throws IOException {
        User user = PeoplePages.online(visit, cluster);
        List<Folder> all =
                Results.list(visit.run("mail folders", visit.arguments().put("user", user.address())), Folder.class);
        visit.show("userFolders", Map.of("user", user, "page", Paged.matching(visit, all, Folder::name)));
    }
}
