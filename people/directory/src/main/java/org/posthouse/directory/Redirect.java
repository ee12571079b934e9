package org.posthouse.directory;

import java.util.Locale;
import java.util.Optional;

/// A recipient that is no mailbox: the message is queued for it, and the transport sends it on to those behind it.
/// Its [#name] stands among the names of users, where front ends of any release pass it on; no address looks like one.
public record Redirect(Kind kind, String address) {
    /// What it is.
    public enum Kind {
        /// A user's forward, instead of the mailbox.
        FORWARD,
        /// A user's forward, beside the mailbox.
        COPY,
        /// Those of an alias who are outside.
        ALIAS,
        /// A list.
        LIST,
        /// The sender of a forwarded message, for whom a bounce has come.
        BOUNCE,
        /// An address of ours that the old server of a migration may have.
        MIGRATION,
        /// An address in a domain for which the cluster is a backup MX.
        BACKUP,
        /// An archive that gets a journal report on the message.
        JOURNAL,
        /// The Sent folder of a user or team mailbox from whose address a delegate has sent the message.
        SENT,
        /// A [ReleaseAddress].
        RELEASE;

        private final String prefix = name().toLowerCase(Locale.ROOT) + ":";
    }

    /// As `list:all@example.org`.
    public String name() {
        return kind.prefix + address;
    }

    /// The inverse of [#name]; empty for an address.
    public static Optional<Redirect> of(String name) {
        for (Kind kind : Kind.values()) {
            if (name.startsWith(kind.prefix)) {
                return Optional.of(new Redirect(kind, name.substring(kind.prefix.length())));
            }
        }
        return Optional.empty();
    }

    /// Whether a name is that of one.
    public static boolean is(String name) {
        return of(name).isPresent();
    }

    /// The address in the name of any recipient: a user, a redirect or a [FolderAddress].
    public static String addressIn(String name) {
        return of(name).map(Redirect::address).or(() -> FolderAddress.of(name)).orElse(name);
    }

    /// Whether it belongs to a user's mailbox.
    public boolean ofUser() {
        return kind == Kind.FORWARD || kind == Kind.COPY;
    }

    /// Whether that mailbox gets the message too.
    public boolean keepsCopy() {
        return kind == Kind.COPY;
    }

    /// Whether the message is a reply to a quarantine digest, and goes no further.
    public boolean releases() {
        return kind == Kind.RELEASE;
    }

    /// Whether the message goes on unchanged, to the same address at another server.
    public boolean relays() {
        return kind == Kind.MIGRATION || kind == Kind.BACKUP;
    }

    /// In plain words.
    public String told() {
        return switch (kind) {
            case FORWARD, COPY -> "the forward of " + address;
            case ALIAS -> "the alias " + address;
            case LIST -> "the list " + address;
            case JOURNAL -> "the journal at " + address;
            case SENT -> "the Sent folder of " + address;
            case RELEASE -> "the quarantine at " + address;
            case BOUNCE -> "the way back to " + address;
            case BACKUP -> "the backup MX for " + address;
            case MIGRATION -> "the way to the old server for " + address;
        };
    }
}
