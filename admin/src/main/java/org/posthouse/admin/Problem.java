package org.posthouse.admin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.Status;

/// Why a request failed (RFC 9457). One that leaves a handler becomes the response.
public final class Problem extends RuntimeException {
    static final String MEDIA_TYPE = "application/problem+json";
    private static final long serialVersionUID = 1;

    private final int status;

    /// @param status 400 wrong arguments, 401, 403, 404, 409 the cluster refuses, 429, 503 try again
    /// @param detail for a person: what happened and what to do
    public Problem(int status, String detail) {
        super(detail);
        this.status = status;
    }

    /// Of HTTP.
    public int status() {
        return status;
    }

    /// The problem details object.
    public ObjectNode json() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("type", "about:blank")
                .put("title", Status.create(status).reasonPhrase())
                .put("status", status)
                .put("detail", getMessage());
    }
}
