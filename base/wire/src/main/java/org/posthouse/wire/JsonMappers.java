package org.posthouse.wire;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;

/// The shared JSON mappers, one for each purpose. Do not reconfigure them.
public final class JsonMappers {
    /// The mapper for calls and stored records. It ignores unknown fields, which a later release may have added.
    public static final JsonMapper DATA = JsonMapper.builder()
            .addModule(new Jdk8Module())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private JsonMappers() {}
}
