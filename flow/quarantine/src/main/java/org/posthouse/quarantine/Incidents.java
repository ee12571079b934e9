package org.posthouse.quarantine;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.posthouse.delivery.Incident;
import org.posthouse.mailstore.RecordCodec;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.Records;
import org.posthouse.mailstore.service.MailStore;

/// The incidents of a virtual server, newest first, and those of which people are still to be told.
final class Incidents {
    static final RecordKind<Incident> UNTOLD =
            RecordKind.ofServer("quarantine/untold/", RecordCodec.json(Incident.class), RecordLifetime.TRANSIENT);
    static final RecordKind<Incident> ALL =
            RecordKind.ofServer("quarantine/incident/", RecordCodec.json(Incident.class), RecordLifetime.PERMANENT);
    private static final int COUNT_MAX = 100_000;
    private static final int UNTOLD_MAX = 10_000;

    private final Records<Incident> all;
    private final Records<Incident> untold;

    Incidents(MailStore store) {
        all = ALL.in(store);
        untold = UNTOLD.in(store);
    }

    static String key(Incident incident) {
        return Records.descending(incident.seconds()) + incident.id() + "/" + incident.outcome();
    }

    /// The changes that record one, or add its new recipients; none if it is there for all of them.
    Map<String, String> adding(Incident incident, boolean tell) {
        String key = key(incident);
        Optional<Incident> before = all.get(key);
        Incident whole =
                before.map(first -> first.alsoFor(incident.recipients())).orElse(incident);
        Map<String, String> changes = new HashMap<>();
        if (!before.equals(Optional.of(whole))) {
            changes.putAll(ALL.putting(key, whole));
            if (tell) {
                Optional<Incident> pending = untold.get(key).map(first -> first.alsoFor(incident.recipients()));
                changes.putAll(UNTOLD.putting(key, pending.orElse(incident)));
            }
        }
        return changes;
    }

    /// The changes by which any number of recipients are told. A record holds only some; the next is a second later.
    Map<String, String> telling(Incident incident, List<String> recipients) {
        Map<String, String> changes = new HashMap<>();
        long seconds = incident.seconds();
        for (List<String> some : recipients.stream()
                .gather(Gatherers.windowFixed(Incident.RECIPIENTS_MAX))
                .toList()) {
            Incident part;
            do {
                part = incident.forOnly(some, seconds++);
            } while (untold.get(key(part)).isPresent());
            changes.putAll(UNTOLD.putting(key(part), part));
        }
        return changes;
    }

    /// Whether an incident is recorded for all of these users.
    boolean names(Incident incident, List<String> users) {
        return all.get(key(incident))
                .filter(known -> known.recipients().containsAll(users))
                .isPresent();
    }

    Stream<Incident> all() {
        return all.all();
    }

    List<Incident> untold() {
        return untold.all().limit(UNTOLD_MAX).toList();
    }

    void told(List<Incident> some) {
        untold.remove(some.stream().map(Incidents::key));
    }

    /// Takes some recipients out of an incident, which goes with its last one.
    void erase(Incident incident, Predicate<String> whom) {
        String key = key(incident);
        for (Records<Incident> records : List.of(all, untold)) {
            records.get(key).ifPresent(known -> {
                List<String> others =
                        known.recipients().stream().filter(whom.negate()).toList();
                records.write(
                        others.isEmpty()
                                ? records.kind().removing(key)
                                : records.kind().putting(key, known.forOnly(others, known.seconds())));
            });
        }
    }

    void expire(Instant before) {
        for (Records<Incident> records : List.of(all, untold)) {
            records.remove(records.keys(Records.descending(before.getEpochSecond())));
            records.remove(records.keys("").skip(COUNT_MAX));
        }
    }
}
