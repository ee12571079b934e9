package org.posthouse.scheduling.itip;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.calendars.format.VProperty;

/// The reply that follows from an attendee's change (RFC 6638, 3.2.2).
public final class ItipReplies {
    /// Times and title are optional (RFC 5546, 3.2.3), but Outlook shows them.
    private static final Set<String> REPEATED =
            Set.of("UID", "SEQUENCE", "RECURRENCE-ID", "ORGANIZER", "DTSTART", "DTEND", "DURATION", "SUMMARY", "RRULE");

    private ItipReplies() {}

    /// Undoes a client's changes to what tells a newer invitation from an older one.
    public static void keepRevisions(Meeting old, Meeting next) {
        next.parts().forEach((key, part) -> old.part(key)
                .or(() -> old.part(Meeting.SERIES))
                .ifPresent(before -> {
                    Parts.sequence(part, Parts.sequence(before));
                    before.first(RequestFiling.STAMP).ifPresent(stamp -> Parts.set(part, stamp));
                }));
    }

    /// @param old without events if the attendee had none, as is `next` if it is deleted
    /// @param sentBy who answers for the attendee; `""` for nobody
    public static Optional<ItipMessage> of(
            Meeting old, Meeting next, String attendee, String sentBy, Optional<String> comment, Instant now) {
        Meeting latest = next.parts().isEmpty() ? old : next;
        VProperty organizer = latest.organizer().orElseThrow();
        if (!Parts.isServed(organizer) || latest.isOver(now)) {
            return Optional.empty();
        }
        boolean forced = next.organizer()
                .flatMap(each -> each.parameter("SCHEDULE-FORCE-SEND"))
                .isPresent();
        SortedSet<String> keys = new TreeSet<>(old.parts().keySet());
        keys.addAll(next.parts().keySet());
        keys.addAll(next.excluded());
        Meeting reply = latest.blank();
        var earlier = old.instances();
        var later = next.instances();
        for (String key : keys) {
            Optional<VComponent> before = earlier.apply(key);
            Optional<VComponent> after = later.apply(key);
            String was = status(old, before, attendee).orElse(Parts.NEEDS_ACTION);
            String is = status(next, after, attendee).orElse(Parts.DECLINED);
            // The answer to a series would otherwise count for this exception too.
            boolean differs = next.parts().containsKey(key)
                    && status(reply, reply.part(Meeting.SERIES), attendee)
                            .filter(all -> !all.equals(is))
                            .isPresent()
                    && !is.equals(Parts.NEEDS_ACTION);
            after.filter(part -> next.attendee(part, attendee).isPresent())
                    .or(() -> before)
                    .filter(part -> (forced || differs || !is.equals(was)) && !Parts.isCancelled(part))
                    .flatMap(part -> answer(latest, part, attendee, is, sentBy))
                    .ifPresent(reply::put);
        }
        comment.ifPresent(text -> reply.parts().values().forEach(part -> Parts.set(part, "COMMENT", text)));
        return Optional.of(reply)
                .filter(_ -> !reply.parts().isEmpty())
                .map(_ -> new ItipMessage(
                        reply.message("REPLY", now), List.of(latest.identity(organizer)), ItipMessage.News.REPLY));
    }

    private static Optional<String> status(Meeting meeting, Optional<VComponent> part, String attendee) {
        return part.flatMap(each -> meeting.attendee(each, attendee)).map(Parts::status);
    }

    private static Optional<VComponent> answer(
            Meeting meeting, VComponent part, String person, String status, String sentBy) {
        return meeting.attendee(part, person).map(attendee -> {
            VComponent answer = new VComponent(part.name());
            Parts.take(answer, part, REPEATED::contains);
            VProperty answered = Parts.with(Parts.with(attendee, "PARTSTAT", status), "RSVP", "");
            answer.properties()
                    .add(Parts.with(answered, "SENT-BY", sentBy.isEmpty() ? "" : Parts.quoted("mailto:" + sentBy)));
            return answer;
        });
    }
}
