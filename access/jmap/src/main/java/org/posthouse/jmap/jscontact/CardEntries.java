package org.posthouse.jmap.jscontact;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.posthouse.calendars.format.VProperty;
import org.posthouse.jmap.Jmap;

/// Converts between a property and an entry of an [EntryKind].
final class CardEntries {
    static final Pattern NAME = Pattern.compile("[A-Za-z0-9-]{1,100}");

    /// By the word in TYPE.
    private static final Map<String, String> CONTEXTS =
            new TreeMap<>(Map.of("home", "private", "work", "work", "billing", "billing", "delivery", "delivery"));

    private static final Map<String, String> FEATURES = new TreeMap<>(Map.of(
            "cell",
            "mobile",
            "fax",
            "fax",
            "main-number",
            "main-number",
            "pager",
            "pager",
            "text",
            "text",
            "textphone",
            "textphone",
            "video",
            "video",
            "voice",
            "voice"));

    /// Parameters that are an entry's properties as they are.
    private static final Map<String, Map<String, String>> PLAIN = Map.of(
            "/addresses",
                    new TreeMap<>(Map.of("LABEL", "full", "CC", "countryCode", "GEO", "coordinates", "TZ", "timeZone")),
            "/onlineServices", new TreeMap<>(Map.of("SERVICE-TYPE", "service", "USERNAME", "user")),
            "/media", Map.of("MEDIATYPE", "mediaType"),
            "/links", Map.of("MEDIATYPE", "mediaType"),
            "/calendars", Map.of("MEDIATYPE", "mediaType"),
            "/cryptoKeys", Map.of("MEDIATYPE", "mediaType"),
            "/directories", Map.of("MEDIATYPE", "mediaType"));

    /// They say how a value is written, and go when it changes.
    static final Set<String> OF_VALUE = Set.of("VALUE", "ENCODING", "CHARSET", "JSCOMPS", CardDates.OMIT_YEAR);

    private static final Set<String> CONVERTED = Set.of("TYPE", "PREF", "PROP-ID");
    private static final Pattern PREF = Pattern.compile("[1-9]\\d?|100");

    private CardEntries() {}

    /// Empty if the value is blank or cannot be converted.
    static Optional<ObjectNode> read(EntryKind kind, VProperty property) {
        ObjectNode entry = Jmap.object();
        Map<String, String> plain = PLAIN.getOrDefault(kind.map(), Map.of());
        plain.forEach((name, key) -> CardSyntax.parameter(property, name)
                .ifPresent(value -> entry.put(key, name.equals("LABEL") ? value.replace("\\n", "\n") : value)));
        List<String> types = CardSyntax.types(property);
        readValue(kind, property, types, entry);
        if (entry.isEmpty() || (!entry.has(kind.valueName()) && kind.binary())) {
            return Optional.empty();
        }
        if (!kind.kind().isEmpty()) {
            entry.put("kind", kind.kind());
        } else if (kind.property().equals("IMPP")) {
            entry.put("vCardName", "impp");
        }
        for (String type : kind.hasContexts() ? types : List.<String>of()) {
            if (CONTEXTS.containsKey(type)) {
                entry.withObjectProperty("contexts").put(CONTEXTS.get(type), true);
            } else if (kind.property().equals("TEL") && FEATURES.containsKey(type)) {
                entry.withObjectProperty("features").put(FEATURES.get(type), true);
            }
        }
        String pref = property.parameters().getOrDefault("PREF", types.contains("pref") ? "1" : "");
        if (kind.hasContexts() && PREF.matcher(pref).matches()) {
            entry.put("pref", Integer.parseInt(pref));
        }
        for (String name : property.parameters().keySet()) {
            if (foreign(name) && !plain.containsKey(name)) {
                entry.withObjectProperty("vCardParams")
                        .put(
                                name.toLowerCase(Locale.ROOT),
                                CardSyntax.parameter(property, name).orElseThrow());
            }
        }
        return Optional.of(entry);
    }

    private static boolean foreign(String parameter) {
        return !CONVERTED.contains(parameter)
                && !OF_VALUE.contains(parameter)
                && NAME.matcher(parameter).matches();
    }

    private static void readValue(EntryKind kind, VProperty property, List<String> types, ObjectNode entry) {
        switch (kind.valueName()) {
            case "components" -> ComponentLayout.ADDRESS.read(property, entry);
            case "date" -> CardDates.read(property).ifPresent(date -> entry.set("date", date));
            case "units" -> {
                List<String> names = CardSyntax.split(property.value(), ';');
                for (int at = 0; at < names.size(); at++) {
                    if (!names.get(at).isBlank()) {
                        (at == 0 ? entry : entry.withArrayProperty("units").addObject())
                                .put("name", CardSyntax.unescape(names.get(at)));
                    }
                }
            }
            default -> {
                String text = CardSyntax.unescape(property.value());
                if (text.isBlank()) {
                    return;
                }
                if (kind.binary() && property.parameters().containsKey("ENCODING")) {
                    text = "data:" + mediaType(kind, types) + ";base64," + text.replace(" ", "");
                }
                boolean user = kind.property().equals("SOCIALPROFILE")
                        && "text".equalsIgnoreCase(property.parameters().get("VALUE"));
                entry.put(user ? "user" : kind.valueName(), text);
            }
        }
    }

    private static String mediaType(EntryKind kind, List<String> types) {
        String top =
                switch (kind.property()) {
                    case "SOUND" -> "audio/";
                    case "KEY" -> "application/";
                    default -> "image/";
                };
        return types.stream()
                .filter(type -> !type.equals("pref") && !CONTEXTS.containsKey(type))
                .map(type -> type.contains("/") ? type : top + type)
                .findFirst()
                .orElse("application/octet-stream");
    }

    /// Without its label and id.
    ///
    /// @param three whether it is for version 3
    static VProperty write(EntryKind kind, JsonNode entry, boolean three) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (var each : entry.path("vCardParams").properties()) {
            String name = each.getKey().toUpperCase(Locale.ROOT);
            if (foreign(name) && !name.equals("GROUP") && each.getValue().isTextual()) {
                parameters.put(name, CardSyntax.quote(each.getValue().textValue()));
            }
        }
        PLAIN.getOrDefault(kind.map(), Map.of()).forEach((name, key) -> {
            if (entry.path(key).isTextual()) {
                parameters.put(name, CardSyntax.quote(entry.get(key).textValue()));
            }
        });
        List<String> types = new ArrayList<>();
        String value = writeValue(kind, entry, three, parameters, types);
        CONTEXTS.keySet().stream()
                .filter(type -> entry.path("contexts").has(CONTEXTS.get(type)))
                .forEach(types::add);
        FEATURES.keySet().stream()
                .filter(type -> entry.path("features").has(FEATURES.get(type)))
                .forEach(types::add);
        if (three && entry.path("pref").asInt() == 1) {
            types.add("pref");
        } else if (entry.has("pref")) {
            parameters.put("PREF", entry.get("pref").asText());
        }
        if (!types.isEmpty()) {
            parameters.put("TYPE", String.join(",", types));
        }
        return new VProperty(kind.property(), parameters, value);
    }

    private static String writeValue(
            EntryKind kind, JsonNode entry, boolean three, Map<String, String> parameters, List<String> types) {
        String text = entry.path(kind.valueName()).asText();
        switch (kind.valueName()) {
            case "components" -> text = ComponentLayout.ADDRESS.write(entry, parameters);
            case "date" -> text = CardDates.write(entry.get("date"), three);
            case "units" -> {
                List<String> names = new ArrayList<>(List.of(entry.path("name").asText()));
                entry.path("units").forEach(unit -> names.add(unit.path("name").asText()));
                text = CardSyntax.join(names, ";");
            }
            case "uri" -> {
                Optional<DataUri> inline = DataUri.of(text).filter(_ -> three && kind.binary());
                if (inline.isPresent()) {
                    parameters.remove("MEDIATYPE");
                    parameters.put("ENCODING", "b");
                    types.add(inline.get().mediaType().replaceFirst(".*/", "").toUpperCase(Locale.ROOT));
                    text = inline.get().base64();
                } else if (text.isEmpty()) {
                    parameters.remove("USERNAME");
                    parameters.put("VALUE", "text");
                    text = CardSyntax.escape(entry.path("user").asText());
                } else if (three && kind.binary()) {
                    parameters.put("VALUE", "uri");
                }
            }
            default -> {
                if (!three && kind.property().equals("TEL") && text.matches("tel:[^\\s\\\\]+")) {
                    parameters.put("VALUE", "uri");
                } else {
                    text = CardSyntax.escape(text);
                }
            }
        }
        return text;
    }
}
