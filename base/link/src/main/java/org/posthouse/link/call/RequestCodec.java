package org.posthouse.link.call;

import java.io.IOException;
import java.util.Map;
import org.posthouse.link.Opening;

/// Converts a request to the head fields and the body that travel, and back.
public record RequestCodec<Q>(Codec.Conversion<Q, Encoded> encoder, Decoder<Q> decoder) {
    /// The codec of an empty request, whose value is null.
    public static final RequestCodec<Void> NONE = body(Codec.NONE);

    /// The codec of a request that is all head fields, for a released message whose fields have no fixed list.
    public static final RequestCodec<Map<String, String>> FIELDS = fields(fields -> fields, Opening::fields);

    /// A request as it travels.
    public record Encoded(Map<String, String> fields, byte[] body) {}

    /// Reads a request that has arrived.
    @FunctionalInterface
    public interface Decoder<Q> {
        Q decode(Opening head, byte[] body) throws IOException;
    }

    /// Returns a codec that puts the whole request in the body.
    public static <Q> RequestCodec<Q> body(Codec<Q> codec) {
        return new RequestCodec<>(
                request -> new Encoded(Map.of(), codec.encode(request)), (_, body) -> codec.decode(body));
    }

    /// Returns a codec that puts the whole request in head fields.
    public static <Q> RequestCodec<Q> fields(
            Codec.Conversion<Q, Map<String, String>> encoder, Codec.Conversion<Opening, Q> decoder) {
        return new RequestCodec<>(
                request -> new Encoded(encoder.apply(request), new byte[0]), (head, _) -> decoder.apply(head));
    }

    /// Returns the codec of a request that is one head field.
    public static RequestCodec<String> field(String name) {
        return fields(value -> Map.of(name, value), head -> head.field(name));
    }

    /// Returns the codec of a value that travels as text in one head field.
    public static <Q> RequestCodec<Q> field(
            String name, Codec.Conversion<Q, String> writer, Codec.Conversion<String, Q> reader) {
        return fields(value -> Map.of(name, writer.apply(value)), head -> reader.apply(head.field(name)));
    }

    public Encoded encode(Q request) throws IOException {
        return encoder.apply(request);
    }

    public Q decode(Opening head, byte[] body) throws IOException {
        return decoder.decode(head, body);
    }
}
