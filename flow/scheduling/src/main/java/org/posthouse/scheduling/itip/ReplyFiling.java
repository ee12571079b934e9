package org.posthouse.scheduling.itip;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.calendars.format.VProperty;

/// Notes an attendee's reply in the organizer's event (RFC 6638, 4.2).
public final class ReplyFiling {
    /// A parameter of an attendee: the DTSTAMP of their last reply, since mail can overtake mail.
    static final String STAMP = "X-POSTHOUSE-REPLIED";

    private ReplyFiling() {}

    /// Edits `event`. Answers for others, from the uninvited, and to an older revision are ignored.
    ///
    /// @param isInList whether the sender is a member of the list with an identity
    public static void apply(Meeting event, Meeting reply, String sender, Predicate<String> isInList) {
        event.takeZones(reply);
        Map<String, VComponent> answers = new TreeMap<>();
        reply.parts().values().forEach(part -> answers.put(event.key(part), part));
        answers.forEach((key, answer) -> reply.attendee(answer, sender)
                .ifPresent(answered -> event.instance(key).ifPresent(part -> {
                    Optional<String> was = event.attendee(part, sender).map(Parts::status);
                    if (!note(event, part, answer, answered, isInList)) {
                        return;
                    }
                    event.put(part);
                    // Exceptions that only hold somebody else's answer follow the series.
                    event.parts().forEach((other, exception) -> {
                        if (key.equals(Meeting.SERIES)
                                && !answers.containsKey(other)
                                && event.attendee(exception, sender)
                                        .map(Parts::status)
                                        .equals(was)) {
                            boolean _ = note(event, exception, answer, answered, isInList);
                        }
                    });
                })));
    }

    private static boolean note(
            Meeting event, VComponent part, VComponent answer, VProperty answered, Predicate<String> isInList) {
        String sender = event.identity(answered);
        String stamp = answer.value("DTSTAMP")
                .filter(text -> text.matches("\\d{8}T\\d{6}Z"))
                .orElse("");
        String status = Parts.status(answered);
        if (Parts.sequence(answer) < Parts.sequence(part) || !status.matches("[A-Z-]{1,30}")) {
            return false;
        }
        if (event.attendee(part, sender).isEmpty()) {
            event.attendees(part).keySet().stream().filter(isInList).findFirst().ifPresent(list -> part.properties()
                    .add(new VProperty(
                            "ATTENDEE", Map.of("MEMBER", Parts.quoted("mailto:" + list)), "mailto:" + sender)));
        }
        if (event.attendee(part, sender)
                .filter(known -> stamp.isEmpty()
                        || stamp.compareTo(known.parameter(STAMP).orElse("")) >= 0)
                .isEmpty()) {
            return false;
        }
        event.editAttendee(part, sender, known -> {
            VProperty noted = Parts.with(Parts.with(known, "PARTSTAT", status), "RSVP", "");
            return Parts.with(Parts.with(noted, "SCHEDULE-STATUS", "2.0"), STAMP, stamp);
        });
        return true;
    }
}
