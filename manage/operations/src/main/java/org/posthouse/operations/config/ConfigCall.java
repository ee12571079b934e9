package org.posthouse.operations.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.admin.Operation;
import org.posthouse.files.TemporaryFiles;
import org.posthouse.formats.JsonMappers;
import org.posthouse.operations.Argument;
import org.posthouse.operations.Declaration;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.Prompts;
import org.posthouse.operations.client.Failures;

/// An operation with arguments from the file. An upload is given as its content.
///
/// @param prompt the secret that the operation would ask for, or a missing node
record ConfigCall(Declaration declaration, ObjectNode arguments, JsonNode prompt) implements ConfigStep {
    private static final Pattern DATA_URI = Pattern.compile("data:[\\w/+.-]+;base64,");

    static ConfigCall of(Class<?> topic, String name) {
        Class<?> request = Stream.of(topic.getDeclaredClasses())
                .filter(type -> type.isAnnotationPresent(Op.class)
                        && type.getAnnotation(Op.class).name().equals(name))
                .findFirst()
                .orElseThrow();
        return new ConfigCall(Declaration.of(request), JsonMappers.DATA.createObjectNode(), MissingNode.getInstance());
    }

    /// With its first positional arguments.
    ConfigCall on(Object... values) {
        List<Argument> positional = declaration.arguments().stream()
                .filter(each -> each.options().isEmpty())
                .toList();
        ConfigCall call = this;
        for (int i = 0; i < values.length; i++) {
            call = call.with(positional.get(i).name(), values[i]);
        }
        return call;
    }

    ConfigCall with(String argument, Object value) {
        return new ConfigCall(declaration, arguments.deepCopy().set(argument, ConfigValues.of(value)), prompt);
    }

    ConfigCall with(JsonNode fields) {
        return new ConfigCall(declaration, arguments.deepCopy().setAll((ObjectNode) fields), prompt);
    }

    ConfigCall answering(JsonNode secret) {
        return new ConfigCall(declaration, arguments, secret);
    }

    @Override
    public void run(Invocation call) throws IOException {
        List<Path> uploads = new ArrayList<>();
        Map<String, String> hidden = new HashMap<>();
        try {
            Map<Argument, List<?>> given = new HashMap<>();
            for (Argument each : declaration.arguments()) {
                given.put(each, values(each, uploads, hidden));
            }
            String answer = prompt.isMissingNode() ? "" : ConfigSecrets.read(prompt);
            ScopedValue.where(Prompts.ANSWER, answer).call(() -> {
                declaration.runWithin(given, call);
                return null;
            });
        } catch (IOException | IllegalArgumentException | Failures.UsageException e) {
            String why = String.valueOf(e.getMessage());
            for (Map.Entry<String, String> each : hidden.entrySet()) {
                why = why.replace(each.getKey(), each.getValue());
            }
            throw new IOException(why, e);
        } finally {
            for (Path each : uploads) {
                Files.deleteIfExists(each);
            }
        }
    }

    /// @param hidden gets the texts that no message should show, each with its replacement
    private List<Object> values(Argument argument, List<Path> uploads, Map<String, String> hidden) throws IOException {
        String name = "'" + argument.name() + "'";
        JsonNode value = arguments.path(argument.name());
        List<Object> values = new ArrayList<>();
        for (String text : value.isObject() ? List.of(ConfigSecrets.read(value)) : ConfigValues.texts(value)) {
            boolean upload = argument.kind() == Operation.Kind.UPLOAD
                    && !text.matches(argument.declared().literal());
            if (upload) {
                uploads.add(TemporaryFiles.create(""));
                text = Files.write(uploads.getLast(), content(text)).toString();
            }
            if (upload || value.isObject()) {
                hidden.put(text, name);
            }
            values.add(parsed(argument, text));
        }
        if (values.isEmpty() && argument.required()) {
            throw new IllegalArgumentException(value.isArray() ? "the list cannot be empty" : name + " is missing");
        }
        return values;
    }

    private static Object parsed(Argument argument, String text) {
        boolean number = argument.type() == int.class || argument.type() == Integer.class;
        if (number && !text.matches("-?\\d{1,9}")) {
            throw new IllegalArgumentException("'" + argument.name() + "' must be a whole number, not '" + text + "'");
        }
        try {
            return argument.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid '" + argument.name() + "': " + e.getMessage(), e);
        }
    }

    private static byte[] content(String text) {
        Matcher uri = DATA_URI.matcher(text);
        return uri.lookingAt()
                ? Base64.getMimeDecoder().decode(text.substring(uri.end()))
                : text.getBytes(StandardCharsets.UTF_8);
    }
}
