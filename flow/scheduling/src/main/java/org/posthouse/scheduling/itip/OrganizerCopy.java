package org.posthouse.scheduling.itip;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.calendars.format.VProperty;

/// Brings what an organizer saves into line with what attendees have answered (RFC 6638, 3.2.1 and 3.2.8).
public final class OrganizerCopy {
    private OrganizerCopy() {}

    /// Edits `next`.
    ///
    /// @param old without events if the meeting is new
    /// @param unseenReplies whether the client's copy may lack replies that `old` has
    public static void reconcile(Meeting old, Meeting next, boolean unseenReplies, Predicate<String> isRoom) {
        String organizer = next.identity(next.organizer().orElseThrow());
        if (unseenReplies) {
            keepAnsweredOccurrences(old, next);
        }
        boolean restored = !next.excluded().containsAll(old.excluded());
        next.parts().forEach((key, part) -> {
            Optional<VComponent> before = old.instance(key);
            boolean moved = before.map(was -> next.reschedules(part, old, was)
                                    || (Parts.isCancelled(was) && !Parts.isCancelled(part)))
                            .orElse(old.parts().containsKey(Meeting.SERIES))
                    || (restored && key.equals(Meeting.SERIES));
            long floor = before.or(() -> old.part(Meeting.SERIES))
                            .map(Parts::sequence)
                            .orElse(0L)
                    + (moved ? 1 : 0);
            Parts.sequence(part, Math.max(Parts.sequence(part), floor));
            Map<String, VProperty> answers = before.map(old::attendees).orElse(Map.of());
            part.properties().replaceAll(each -> {
                if (!each.name().equals("ATTENDEE")
                        || !Parts.isServed(each)
                        || next.identity(each).equals(organizer)) {
                    return each;
                }
                boolean room = isRoom.test(next.identity(each));
                VProperty was = answers.get(next.identity(each));
                if (moved || (room && was == null)) {
                    return withAnswer(each, new VProperty("ATTENDEE", ""));
                }
                boolean keep = unseenReplies || room || Parts.status(each).equals(Parts.NEEDS_ACTION);
                return was != null && keep ? withAnswer(each, was) : each;
            });
        });
    }

    /// A reply to one occurrence has made an exception that the client does not know.
    private static void keepAnsweredOccurrences(Meeting old, Meeting next) {
        old.parts().forEach((key, part) -> {
            if (!next.parts().containsKey(key)
                    && old.derived(key)
                            .filter(plain -> Invitations.content(old, plain).equals(Invitations.content(old, part)))
                            .isPresent()) {
                next.derived(key).ifPresent(next::put);
            }
        });
    }

    private static VProperty withAnswer(VProperty attendee, VProperty from) {
        VProperty stamped =
                Parts.with(attendee, ReplyFiling.STAMP, from.parameters().getOrDefault(ReplyFiling.STAMP, ""));
        return Parts.status(attendee).equals(Parts.status(from))
                ? stamped
                : Parts.with(stamped, "PARTSTAT", Parts.status(from));
    }
}
