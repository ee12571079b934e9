package org.posthouse.http;

import java.util.Locale;

/// The `type` of a [Problem]. Programs rely on these names: add, never rename.
public enum ProblemType {
    INVALID_ARGUMENT,
    UNAUTHENTICATED,
    FORBIDDEN,
    NOT_FOUND,
    ALREADY_EXISTS,
    LIMIT_EXCEEDED,
    /// The cluster's rules or its present state do not allow the change.
    REFUSED,
    /// The request was accepted and may still take effect.
    TIMED_OUT,
    UNAVAILABLE,
    /// The operation ran to its end and reported errors.
    INCOMPLETE,
    FAILED,
    INTERNAL;

    static ProblemType of(int status) {
        return switch (status) {
            case 400, 405 -> INVALID_ARGUMENT;
            case 401 -> UNAUTHENTICATED;
            case 403 -> FORBIDDEN;
            case 404 -> NOT_FOUND;
            case 413, 429 -> LIMIT_EXCEEDED;
            case 500 -> INTERNAL;
            case 503 -> UNAVAILABLE;
            case 504 -> TIMED_OUT;
            default -> FAILED;
        };
    }

    public String uri() {
        return "urn:posthouse:problem:" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
