package org.posthouse.delivery;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Something was found in a message, and something was done about it.
///
/// @param id of the delivery, as `trace` knows it
/// @param seconds Unix time; the same in each retry of a delivery
/// @param sender of the envelope, `""` for none
/// @param account who logged in to send it, `""` for nobody
/// @param recipients whom it concerns; the first 100 are kept
/// @param bytes of the message
public record Incident(
        String id,
        long seconds,
        Source source,
        String sender,
        String account,
        List<String> recipients,
        Heading heading,
        long bytes,
        Find find,
        Outcome outcome) {
    public static final int RECIPIENTS_MAX = 100;

    public Incident {
        recipients = recipients.stream().limit(RECIPIENTS_MAX).toList();
    }

    /// This incident with further recipients.
    public Incident alsoFor(List<String> more) {
        List<String> all = Stream.concat(recipients.stream(), more.stream().filter(each -> !recipients.contains(each)))
                .toList();
        return new Incident(id, seconds, source, sender, account, all, heading, bytes, find, outcome);
    }

    /// This incident for other recipients, at another time.
    public Incident forOnly(List<String> others, long at) {
        return new Incident(id, at, source, sender, account, others, heading, bytes, find, outcome);
    }

    /// The address in From, or else the sender.
    public String author() {
        return heading.from().isEmpty() ? sender : heading.from();
    }

    /// Where the message was.
    public enum Source {
        INCOMING,
        OUTGOING,
        INTERNAL,
        /// In a mailbox.
        STORE
    }

    /// What was found.
    ///
    /// @param kind one word, such as `virus` or `spam`
    /// @param reason in words; may quote strangers
    /// @param doubtful whether the message is withheld without a clear find, as when it could not be scanned
    public record Find(
            String kind,
            String reason,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean doubtful) {
        /// The kind of what a recall has taken.
        public static final String RECALLED = "recalled";

        public static final String VIRUS = "virus";

        public Find {
            reason = Heading.shortened(reason);
        }

        /// One without doubt.
        public Find(String kind, String reason) {
            this(kind, reason, false);
        }

        /// Only that may users release themselves.
        public boolean spam() {
            return kind.equals("spam") || kind.equals("suspect");
        }

        public boolean worseThan(Find other) {
            return needsForce() || (other.spam() && !spam());
        }

        public boolean needsForce() {
            return kind.equals(VIRUS) || kind.equals(RECALLED);
        }
    }

    /// What was done.
    public enum Outcome {
        REFUSED,
        DELETED,
        QUARANTINED,
        /// Delivered without an attachment.
        STRIPPED,
        /// Delivered with a mark in subject or header.
        MARKED,
        JUNK;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
