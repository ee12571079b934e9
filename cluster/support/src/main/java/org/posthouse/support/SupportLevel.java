package org.posthouse.support;

import com.fasterxml.jackson.annotation.JsonValue;

/// How far the project stands behind a cluster. The greater the ordinal, the less.
public enum SupportLevel {
    /// The cluster's own service on a tested platform: every fault is looked into until it is found.
    SUPPORTED("supported", "every fault is investigated until its cause is found"),
    /// Something else has a part in it, a third-party cluster service above all: help is given until that is reasonably
    /// believed to be the cause.
    LIMITED("limited", "a fault is investigated until its likely cause is found to lie outside Posthouse"),
    /// A rule says that it cannot be expected to work.
    UNSUPPORTED("unsupported", "the cluster cannot be expected to work; mend the broken rule first");

    private final String text;
    private final String meaning;

    SupportLevel(String text, String meaning) {
        this.text = text;
        this.meaning = meaning;
    }

    /// As shown and stored.
    @JsonValue
    public String text() {
        return text;
    }

    /// What it promises, as a clause.
    public String meaning() {
        return meaning;
    }

    /// The one that promises less.
    public SupportLevel or(SupportLevel other) {
        return compareTo(other) > 0 ? this : other;
    }
}
