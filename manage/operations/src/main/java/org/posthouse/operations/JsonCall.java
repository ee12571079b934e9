package org.posthouse.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.posthouse.admin.Operation;
import org.posthouse.formats.JsonMappers;
import org.posthouse.http.Problem;
import org.posthouse.http.ProblemType;
import org.posthouse.operations.client.Failures;
import org.posthouse.replication.Durable;
import org.posthouse.services.machine.Installation;

/// One call with arguments and result in JSON. Uploads and downloads lie in a folder of their own while it runs.
public final class JsonCall {
    /// Of a result, and of a download.
    public static final int BYTES_MAX = 32 << 20;

    private final Declaration operation;
    private final Installation workplace;
    private final Consumer<String> progress;
    private final Path files;
    private final List<String> notes = new ArrayList<>();

    public JsonCall(Declaration operation, Installation workplace, Consumer<String> progress) {
        this.operation = operation;
        this.workplace = workplace;
        this.progress = progress;
        this.files = workplace.dir().resolve(UUID.randomUUID().toString());
    }

    /// @param arguments checked against the operation's parameters
    public JsonNode run(ObjectNode arguments) {
        Consumer<String> out = operation.is(Op.Trait.TEXT) ? this::report : _ -> {};
        try (Closeable _ = () -> Durable.deleteTree(files);
                Invocation call = new Invocation(() -> workplace, true, out, this::note)) {
            Map<Argument, List<?>> given = bind(arguments);
            boolean text = operation.is(Op.Trait.TEXT) || operation.formatted(given);
            return withDownloads(result(operation.run(given, call), text));
        } catch (IOException | RuntimeException e) {
            throw Failures.problem(e, this::plain);
        }
    }

    private Map<Argument, List<?>> bind(ObjectNode arguments) throws IOException {
        Map<Argument, List<?>> given = new HashMap<>();
        String missing = "";
        for (Argument each : operation.arguments()) {
            boolean present = each.offered() && arguments.has(each.name());
            if (each.options().isEmpty() && !present) {
                missing = each.name();
            } else if (each.options().isEmpty() && !missing.isEmpty()) {
                throw wrong(each, "needs '" + missing + "'");
            }
            given.put(each, present ? values(each, arguments.get(each.name())) : List.of());
        }
        return given;
    }

    private List<?> values(Argument argument, JsonNode given) throws IOException {
        if (given.equals(BooleanNode.FALSE) && !argument.is(Arg.Mark.NEGATABLE)) {
            return List.of();
        }
        if (argument.is(Arg.Mark.DOWNLOAD)) {
            return List.of(file(argument.name()));
        }
        String most = argument.most();
        if (!most.equals("*") && given.size() > Integer.parseInt(most)) {
            throw wrong(argument, "takes up to " + most + " values");
        }
        List<Object> values = new ArrayList<>();
        Arg declared = argument.declared();
        for (JsonNode value : given.isArray() ? given : List.of(given)) {
            String text = value.asText();
            if (argument.kind() == Operation.Kind.UPLOAD && !text.matches(declared.literal())) {
                Path file = file(argument.name() + (given.isArray() ? "-" + (values.size() + 1) : ""));
                text = Files.write(file, decoded(argument, text)).toString();
            }
            for (String part : declared.split().isEmpty() ? new String[] {text} : text.split(declared.split())) {
                try {
                    values.add(argument.parse(part));
                } catch (IllegalArgumentException e) {
                    throw wrong(argument, "is invalid: " + plain(String.valueOf(e.getMessage())));
                }
            }
        }
        return List.copyOf(values);
    }

    private static byte[] decoded(Argument argument, String base64) {
        try {
            return Base64.getDecoder().decode(base64.replaceAll("\\s", ""));
        } catch (IllegalArgumentException _) {
            throw wrong(argument, "is a file's content in Base64");
        }
    }

    private static Problem wrong(Argument argument, String why) {
        return new Problem(400, "the argument '" + argument.name() + "' " + why);
    }

    private JsonNode result(Declaration.Finished finished, boolean text) throws IOException {
        String json = finished.json().toString();
        if (json.length() > BYTES_MAX) {
            throw Failures.of(
                    ProblemType.LIMIT_EXCEEDED, "the output is too large: ask for less, or use the command line");
        }
        JsonNode result = Files.exists(files) ? JsonMappers.INDENTED.readTree(plain(json)) : finished.json();
        if (finished.exitStatus() != 0 && (text || !operation.is(Op.Trait.REPORT))) {
            String detail = (String.join("\n", notes) + "\n"
                            + (text ? result.path("message").asText() : ""))
                    .strip();
            throw new Problem(
                    409, ProblemType.INCOMPLETE, detail.isEmpty() ? "the command has reported errors" : detail, result);
        }
        if (result instanceof ObjectNode done && done.has("done") && !notes.isEmpty()) {
            notes.forEach(done.putArray("notes")::add);
        }
        return result;
    }

    /// The result alone, or as `result` beside the files that were written.
    private JsonNode withDownloads(JsonNode result) throws IOException {
        ObjectNode all = JsonMappers.INDENTED.createObjectNode();
        for (String name : operation.marked(Arg.Mark.DOWNLOAD)) {
            Path file = files.resolve(name);
            if (Files.exists(file)) {
                if (Files.size(file) > BYTES_MAX) {
                    throw Failures.of(
                            ProblemType.LIMIT_EXCEEDED,
                            "the file has more than " + BYTES_MAX + " bytes: use the command line");
                }
                all.put(name, Files.readAllBytes(file));
            }
        }
        return all.isEmpty() ? result : all.set("result", result);
    }

    private Path file(String name) throws IOException {
        return Files.createDirectories(files).resolve(name);
    }

    private void note(String text) {
        plain(text).lines().forEach(notes::add);
        report(text);
    }

    private void report(String text) {
        text.lines().filter(line -> !line.isEmpty()).map(this::plain).forEach(progress);
    }

    /// Names files by their arguments.
    private String plain(String text) {
        return text.replace(files + "/", "").replaceAll("(?m)^posthouse: ", "").strip();
    }
}
