package org.posthouse.admin.scim;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.stream.Stream;

/// `attribute[filter].part`, with names in lower case. That of an extension begins with its URN.
///
/// @param part `""` for none
record ScimPath(String attribute, Optional<ScimFilter> filter, String part) {
    Stream<JsonNode> in(JsonNode resource) {
        return ScimJson.values(ScimJson.field(resource, attribute))
                .filter(this::selects)
                .flatMap(value -> ScimJson.values(part.isEmpty() ? value : ScimJson.field(value, part)));
    }

    boolean selects(JsonNode value) {
        return filter.isEmpty() || filter.get().matches(value);
    }
}
