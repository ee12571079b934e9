package org.posthouse.monitoring;

import java.util.List;
import java.util.Locale;

/// Every exported metric with its help and labels. Names that end in `TOTAL` are counters, the others gauges. Only
/// those of [Costs] name users and clients.
enum Metric {
    TROUBLES("Problems that posthouse status lists.", "severity"),
    QUORUM("Whether a majority of the voting nodes can be reached."),
    VOTERS("Nodes that vote."),
    VOTERS_UP("Voting nodes that can be reached."),
    NODE_UP("Whether the node is up.", "node"),
    NODE_COORDINATOR("Whether the node is the coordinator.", "node"),
    DISK_FREE_BYTES("Free space on the node's disk.", "node"),
    DISK_SIZE_BYTES("Size of the node's disk.", "node"),
    DISK_HEALTHY("Whether the disk is neither full, read-only, failing nor slow.", "node"),
    DAMAGED_FILES("Files that are damaged, or were repaired, rebuilt or lost in the last 30 days.", "process", "state"),
    SERVER_ONLINE("Whether the virtual server is fully online.", "server"),
    SERVER_OWNER("1 for the node that owns the virtual server.", "server", "node"),
    SERVER_SURVIVES_OWNER_LOSS("Whether the virtual server could fail over now.", "server"),
    REPLICA_UP("Whether the replica is in service.", "server", "node"),
    REPLICA_LAG_ENTRIES("Committed log entries that the replica has not applied.", "server", "node"),
    REPLICA_CATCH_UP_REMAINING_BYTES("What a replica that is catching up still lacks.", "server", "node"),
    REPLICA_CATCH_UP_BYTES_PER_SECOND("Rate at which the replica is catching up.", "server", "node"),
    REPLICA_CATCH_UP_REMAINING_SECONDS("Expected time until the replica has caught up.", "server", "node"),
    REPLICA_SPACE_NEEDED_BYTES("Additional disk space that the replica needs to catch up.", "server", "node"),
    REPLICA_DIVERGED("1 from when the replica differs from the others until that is cleared.", "server", "node"),
    REPLICA_LAST_SCRUB_TIMESTAMP_SECONDS("When the last full scrub ended; 0 if none has.", "server", "node"),
    SITE_SURVIVES_LOSS("Whether mail would go on by itself without the site.", "site"),
    FAR_COPY_LAG_SECONDS("Age of the oldest write that a far copy lacks.", "server", "node"),
    FAILOVERS_TOTAL("Virtual servers that the node took over unplanned.", "process"),
    FRONT_END_UP("Whether the front end is up.", "front_end"),
    FRONT_END_CONNECTIONS("Client connections at the front end.", "front_end"),
    PUBLIC_ADDRESS_UP("Whether a front end holds the address.", "address"),
    PROCESS_START_TIMESTAMP_SECONDS("When the node or front end started.", "process"),
    SESSIONS("IMAP, POP3 and news sessions on the node.", "process"),
    LOGINS_TOTAL("Logins by IMAP, POP3, NNTP and SMTP.", "process", "result"),
    MESSAGES_ACCEPTED_TOTAL("Messages accepted by SMTP.", "process"),
    MESSAGES_REFUSED_TOTAL("Senders, recipients and messages refused or deferred by SMTP.", "process"),
    MESSAGES_SCANNED_TOTAL("Messages scanned on arrival.", "process"),
    MESSAGES_QUARANTINED_TOTAL("Messages put into quarantine.", "process"),
    DELIVERIES_TOTAL(
            "Recipients delivered to a mailbox, sent to another server, deferred or failed.", "process", "result"),
    COSTLIEST_REQUESTS("Recent requests of a user or client that costs most.", "kind", "name"),
    COSTLIEST_WORK_SECONDS("Estimated processor time of its recent requests.", "kind", "name"),
    COSTLIEST_PEAK_BYTES("Memory of its largest recent request.", "kind", "name"),
    COSTLIEST_REFUSED_REQUESTS("Its recent requests that met a limit of work or memory.", "kind", "name"),
    PASSWORD_HASHES_TOTAL("Password hashes computed for logins.", "process"),
    CACHE_BYTES("Memory that the node's caches use.", "process"),
    CACHE_LIMIT_BYTES("Memory that the node's caches may use.", "process"),
    QUEUE_MESSAGES("Messages in the queue.", "server"),
    QUEUE_BYTES("Size of the messages in the queue.", "server"),
    QUEUE_HELD_MESSAGES("Messages held by an operator or the sending limit.", "server"),
    QUEUE_LATE_MESSAGES("Messages that are not held and have waited for over an hour.", "server"),
    QUEUE_OLDEST_AGE_SECONDS("Age of the oldest message that is not held.", "server"),
    ENGINE_UP("Whether the engine scans.", "server", "engine"),
    ENGINE_OUTDATED("Whether the engine's signatures are old.", "server", "engine"),
    QUARANTINE_MESSAGES("Messages in quarantine.", "server"),
    QUARANTINE_BYTES("Size of the messages in quarantine.", "server"),
    QUARANTINE_LIMIT_BYTES("Size at which the quarantine is full.", "server"),
    QUARANTINE_FULL("Whether mail that is to be quarantined is deferred.", "server"),
    BACKUP_LAST_SUCCESS_TIMESTAMP_SECONDS("When a backup last succeeded; 0 if none has."),
    BACKUP_LAST_DRILL_TIMESTAMP_SECONDS("When a restore drill last succeeded; 0 if none has."),
    CLUSTER_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS("When the certificate for links in the cluster expires.", "process"),
    TLS_HANDSHAKE_SUCCESS("Whether the last TLS handshake with the port succeeded.", "owner", "service", "port"),
    TLS_CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS(
            "When the certificate that the port showed expires.", "owner", "service", "port"),
    ACME_FAILURES("Failed tries in a row, of the name that has the most.");

    final String help;

    @SuppressWarnings("ImmutableEnumChecker")
    // List.of is immutable.
    final List<String> labels;

    Metric(String help, String... labels) {
        this.help = help;
        this.labels = List.of(labels);
    }

    String exported() {
        return "posthouse_" + name().toLowerCase(Locale.ROOT);
    }
}
