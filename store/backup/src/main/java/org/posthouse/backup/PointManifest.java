package org.posthouse.backup;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.function.IOBiConsumer;
import org.posthouse.formats.JsonMappers;

/// Streams the JSON of a manifest: a [Point], followed by `packs`, which has over a million entries for 5 TB.
final class PointManifest {
    private static final String PACKS = "packs";

    /// Each pack name is a field name that occurs once.
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build()
            .setCodec(JsonMappers.COMPONENTS);

    private PointManifest() {}

    static void write(WorkFile file, Point point, PackSet names, PackTable packs) throws IOException {
        var entries = JsonMappers.COMPONENTS.writer().without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);
        try (JsonGenerator out = JSON.createGenerator(file.write(), JsonEncoding.UTF8)) {
            out.writeStartObject();
            out.writeObjectField("summary", point.summary());
            out.writeObjectField("cluster", point.cluster());
            out.writeObjectField("servers", point.servers());
            if (point.audit().isPresent()) {
                out.writeObjectField("audit", point.audit().get());
            }
            out.writeObjectFieldStart(PACKS);
            for (String name : names) {
                out.writeFieldName(name);
                entries.writeValue(out, packs.get(name));
            }
            out.writeEndObject();
            out.writeEndObject();
        }
    }

    /// @param packs is given each entry; if empty, they are not parsed
    /// @return empty if it is another point's manifest
    static Optional<Point> read(Path file, String id, Optional<IOBiConsumer<String, Point.Pack>> packs)
            throws IOException {
        try (JsonParser in = JSON.createParser(file.toFile());
                TokenBuffer head = new TokenBuffer(in)) {
            in.nextToken();
            head.writeStartObject();
            while (in.nextToken() == JsonToken.FIELD_NAME && !in.currentName().equals(PACKS)) {
                head.copyCurrentStructure(in);
            }
            head.writeEndObject();
            Point point = JsonMappers.COMPONENTS.readValue(head.asParser(), Point.class);
            if (!point.id().equals(id) || in.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            while (packs.isPresent() && in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                in.nextToken();
                packs.get().accept(name, in.readValueAs(Point.Pack.class));
            }
            return Optional.of(point);
        }
    }
}
