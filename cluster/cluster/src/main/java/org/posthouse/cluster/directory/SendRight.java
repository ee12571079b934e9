package org.posthouse.cluster.directory;

import java.util.Locale;

/// How someone may use an address that is not their own, from least to most.
public enum SendRight {
    NONE,
    /// In From, with their own address in Sender (RFC 5322 section 3.6.2).
    ON_BEHALF,
    /// In From; recipients need not learn who wrote.
    AS;

    /// As operators write it.
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public SendRight or(SendRight other) {
        return compareTo(other) < 0 ? other : this;
    }
}
