package org.posthouse.agent.validation;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.Locale;
import org.posthouse.support.MailCheck;

/// A bounded and harmless test that a node makes of itself and its surroundings, to validate the cluster.
public enum NodeTest {
    /// Processor, memory, clock, limits, networks, certificates: read, nothing is done. A node that does not
    /// answer this counts as silent, so a busy one gets time.
    MACHINE(Duration.ofSeconds(15)),
    /// The data folder's file system; 4 kB are written and brought to stable storage, for 3 s at most.
    FOLDER(Duration.ofSeconds(10)),
    /// What names and addresses of the nodes lead to.
    NAMES(Duration.ofSeconds(10)),
    /// The way to every other node: 20 questions over the link, and one connection to its replication port.
    PATHS(Duration.ofSeconds(40)),
    /// Whether other accounts get into the data folder.
    ACCESS(Duration.ofSeconds(5)),
    /// Whether the data folder, or the volume under it, is encrypted.
    ENCRYPTION(Duration.ofSeconds(5)),
    /// Whether the cluster's ports relay; what DNS says of it; one connection to a mail server outside.
    MAIL(Duration.ofSeconds(45)),
    /// What DNS says of each domain's MX, DKIM key and DMARC policy.
    DOMAINS(Duration.ofSeconds(45)),
    /// What the mail ports showed in their last TLS handshakes, and whether ACME works.
    CERTIFICATES(Duration.ofSeconds(5)),
    /// Has the content scanners scan some test messages, one of them of the largest size.
    SCANNING(MailCheck.SCANNING_WITHIN);

    private final Duration most;

    NodeTest(Duration most) {
        this.most = most;
    }

    /// As given and shown.
    @JsonValue
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// How long it may take.
    public Duration most() {
        return most;
    }

    /// Whether it disturbs what runs beside it, so that nodes make it one after the other.
    public boolean alone() {
        return this == FOLDER || this == PATHS;
    }
}
