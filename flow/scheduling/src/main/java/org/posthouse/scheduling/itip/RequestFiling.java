package org.posthouse.scheduling.itip;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.calendars.format.VProperty;

/// Merges an organizer's REQUEST or CANCEL into an attendee's event (RFC 6638, 4.1).
///
/// @param byMail if so, messages may come in any order, and a series may come without its exceptions
public record RequestFiling(String attendee, boolean byMail) {
    /// The organizer's DTSTAMP. An attendee's client overwrites the real one.
    static final String STAMP = "X-POSTHOUSE-SENT";

    private static final Set<String> PERSONAL = Set.of("TRANSP", "CATEGORIES", "COLOR");

    /// @param old without events if the attendee has none
    public Meeting request(Meeting old, Meeting message) {
        Meeting merged = old.copy();
        merged.takeZones(message);
        boolean dropsExceptions = false;
        Set<String> named = new HashSet<>();
        for (VComponent sent : message.copy().parts().values()) {
            String key = merged.key(sent);
            Optional<VComponent> before = old.instance(key);
            named.add(key);
            // An exception has a sequence of its own in some programs, so only its like, or the end of its series,
            // makes it old.
            if (old.part(key)
                    .or(() -> old.part(Meeting.SERIES).filter(Parts::isCancelled))
                    .filter(own -> isOlder(sent, own))
                    .isPresent()) {
                if (key.equals(Meeting.SERIES)) {
                    return old;
                }
                continue;
            }
            boolean moved = before.map(own -> Parts.isCancelled(own) || merged.reschedules(sent, old, own))
                    .orElse(true);
            dropsExceptions |= key.equals(Meeting.SERIES) && (!byMail || (moved && before.isPresent()));
            personalise(merged, sent, before.or(() -> old.part(Meeting.SERIES)), moved);
            merged.put(sent);
        }
        if (dropsExceptions) {
            merged.parts().keySet().retainAll(named);
        }
        Set<String> excluded = merged.excluded();
        if (named.contains(Meeting.SERIES)) { // Some programs also exclude what they have moved.
            excluded.removeAll(named);
        }
        merged.parts().keySet().removeAll(excluded);
        return merged;
    }

    private boolean isOlder(VComponent sent, VComponent own) {
        int order = Long.compare(Parts.sequence(sent), Parts.sequence(own));
        return byMail
                && (order < 0
                        || (order == 0
                                && sent.value("DTSTAMP")
                                                .orElse("9")
                                                .compareTo(own.value(STAMP).orElse(""))
                                        < 0));
    }

    private void personalise(Meeting merged, VComponent sent, Optional<VComponent> own, boolean moved) {
        sent.properties().replaceAll(Meeting::withoutServerParameters);
        Parts.remove(sent, name -> name.startsWith("X-POSTHOUSE-"));
        sent.value("DTSTAMP").ifPresent(stamp -> Parts.set(sent, STAMP, stamp));
        Parts.removeAlarms(sent);
        own.ifPresent(before -> {
            Parts.takeAlarms(sent, before);
            Parts.take(sent, before, PERSONAL::contains);
            if (Parts.isPrivate(before)) {
                Parts.take(sent, before, "CLASS"::equals);
            }
        });
        if (merged.attendee(sent, attendee).isEmpty()) { // invited by a list, or by a forward
            sent.properties().add(new VProperty("ATTENDEE", Map.of("RSVP", "TRUE"), "mailto:" + attendee));
        }
        Optional<String> answer = own.filter(_ -> !moved)
                .flatMap(before -> merged.attendee(before, attendee))
                .map(Parts::status);
        merged.editAttendee(
                sent,
                attendee,
                listed -> Parts.with(
                        listed, "PARTSTAT", answer.orElse(byMail ? Parts.NEEDS_ACTION : Parts.status(listed))));
    }

    /// What is cancelled stays, marked so: the attendee sees it, and a late invitation does not bring it back.
    public Meeting cancel(Meeting old, Meeting message) {
        Meeting merged = old.copy();
        merged.takeZones(message);
        for (VComponent sent : message.parts().values()) {
            String key = merged.key(sent);
            if (old.part(key).filter(own -> isOlder(sent, own)).isPresent()) {
                continue;
            }
            List<VComponent> cancelled = key.equals(Meeting.SERIES)
                    ? List.copyOf(merged.parts().values())
                    : merged.instance(key).stream().toList();
            for (VComponent part : cancelled) {
                Parts.set(part, "STATUS", "CANCELLED");
                Parts.sequence(part, Math.max(Parts.sequence(part), Parts.sequence(sent)));
                sent.value("DTSTAMP").ifPresent(stamp -> Parts.set(part, STAMP, stamp));
                sent.first("RECURRENCE-ID")
                        .filter(id -> id.parameter("RANGE").isPresent())
                        .ifPresent(id -> Parts.set(part, id));
                merged.put(part);
            }
        }
        return merged;
    }
}
