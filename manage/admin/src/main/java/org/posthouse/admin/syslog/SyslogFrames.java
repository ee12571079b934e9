package org.posthouse.admin.syslog;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Set;
import org.posthouse.admin.AuditEntry;
import org.posthouse.formats.JsonMappers;

/// Turns lines of the audit log into messages (RFC 5424 section 6), framed by their length (RFC 5425 section 4.3). A
/// message's text is one JSON object in printable ASCII, so nothing that a stranger typed can end or steer it.
final class SyslogFrames {
    /// Of a message's changes, and of its other fields. Together they stay below the 8,192 bytes that receivers should
    /// take (RFC 5425 section 4.3.1), and below rsyslog's 8,096.
    private static final int HALF_BYTES_MAX = 3900;

    // Facilities and severities of RFC 5424 section 6.2.1.
    private static final int AUTHORIZATION = 10;
    private static final int LOG_AUDIT = 13;
    private static final int WARNING = 4;
    private static final int INFORMATIONAL = 6;

    private static final Set<String> USUAL = Set.of("ok", AuditEntry.DONE, AuditEntry.STARTED);
    private static final ObjectWriter ASCII = JsonMappers.DATA.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

    private final ByteArrayOutputStream frames = new ByteArrayOutputStream();
    private final String host;

    SyslogFrames(String cluster) {
        host = cluster.matches("[!-~]{1,100}") ? cluster : "-";
    }

    int size() {
        return frames.size();
    }

    byte[] bytes() {
        return frames.toByteArray();
    }

    void addLogin(String json) throws IOException {
        ObjectNode login = fitted(parse(json));
        add(AUTHORIZATION, "login", login.path("result").asText(), login);
    }

    /// Adds as many messages as the entry's changes need.
    ///
    /// @param place tells this line from all others
    void addEntry(String place, String json) throws IOException {
        ObjectNode entry = parse(json);
        JsonNode all = entry.remove("changes");
        fitted(entry);
        ArrayNode some = entry.putArray("changes");
        int bytes = 0;
        int number = 1;
        for (JsonNode change : all) {
            int length = text(fitted((ObjectNode) change)).length() + 1;
            if (bytes > 0 && bytes + length > HALF_BYTES_MAX) {
                add(LOG_AUDIT, "audit", entry.path("outcome").asText(), entry.put("event", place + "." + number++));
                some.removeAll();
                bytes = 0;
            }
            some.add(change);
            bytes += length;
        }
        add(LOG_AUDIT, "audit", entry.path("outcome").asText(), entry.put("event", place + "." + number));
    }

    private void add(int facility, String kind, String result, ObjectNode fields) throws IOException {
        int priority = facility * 8 + (USUAL.contains(result) ? INFORMATIONAL : WARNING);
        String message = "<" + priority + ">1 " + fields.path("time").asText() + " " + host + " posthouse - " + kind
                + " - " + text(fields);
        frames.writeBytes((message.length() + " " + message).getBytes(StandardCharsets.US_ASCII));
    }

    private static ObjectNode parse(String json) throws IOException {
        return JsonMappers.DATA.readValue(json, ObjectNode.class).without("crc");
    }

    /// Shortens the longest texts of an object that is too large.
    private static ObjectNode fitted(ObjectNode fields) throws IOException {
        while (text(fields).length() > HALF_BYTES_MAX) {
            var longest = fields.propertyStream()
                    .max(Comparator.comparingInt(
                            field -> field.getValue().asText().length()))
                    .orElseThrow();
            String value = longest.getValue().asText();
            int kept = value.offsetByCodePoints(0, value.codePointCount(0, value.length()) * 3 / 4);
            fields.put(longest.getKey(), value.substring(0, kept) + "...");
        }
        return fields;
    }

    private static String text(JsonNode json) throws IOException {
        return ASCII.writeValueAsString(json).replace("\177", "\\u007F");
    }
}
