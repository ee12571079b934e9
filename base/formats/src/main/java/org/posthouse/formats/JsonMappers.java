package org.posthouse.formats;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MutableConfigOverride;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// The shared JSON mappers, one for each purpose. Do not reconfigure them. An instant is in ISO 8601.
public final class JsonMappers {
    /// The mapper for calls, stored records and trees. It ignores unknown fields, which a later release may have added.
    public static final JsonMapper DATA =
            builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    /// The mapper for reports and files that people read. It indents, and ignores unknown fields.
    public static final JsonMapper INDENTED = builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(SerializationFeature.INDENT_OUTPUT)
            .build();

    /// The mapper for input that must be understood in full. It rejects unknown fields.
    public static final JsonMapper STRICT = builder().build();

    /// The mapper for records that have `is...()` methods, which [#DATA] would write as fields. It ignores unknown
    /// fields.
    public static final JsonMapper COMPONENTS = builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .build();

    /// The mapper for requests that name only what they need. It rejects unknown fields. A missing string, list or map
    /// is empty, and a constant may be in any case.
    public static final JsonMapper SPARSE = builder()
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .withConfigOverride(String.class, JsonMappers::emptyIfMissing)
            .withConfigOverride(List.class, JsonMappers::emptyIfMissing)
            .withConfigOverride(Map.class, JsonMappers::emptyIfMissing)
            .build();

    private static final class IsoInstants extends StdConverter<String, Instant> {
        @Override
        public Instant convert(String text) {
            return Instant.parse(text);
        }
    }

    private static void emptyIfMissing(MutableConfigOverride type) {
        type.setSetterInfo(JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL));
    }

    private JsonMappers() {}

    private static JsonMapper.Builder builder() {
        return JsonMapper.builder()
                .addModule(new Jdk8Module())
                .addModule(new SimpleModule()
                        .addSerializer(Instant.class, ToStringSerializer.instance)
                        .addDeserializer(Instant.class, new StdDelegatingDeserializer<>(new IsoInstants())));
    }
}
