package org.posthouse.scheduling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.calendars.format.VProperty;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.mail.NewField;
import org.posthouse.scheduling.itip.ItipMessage;
import org.posthouse.scheduling.itip.Meeting;
import org.posthouse.scheduling.itip.Parts;

/// How a user's messages reach people: a colleague's calendar directly, and everybody but rooms by mail.
record Addressing(CalendarScheduler scheduler, People people, User sender) {
    /// Every SMTP server takes as many (RFC 5321, 4.5.3.1.8).
    private static final int RECIPIENTS_MAX = 100;

    private Optional<User> direct(String identity) {
        return people.colleague(sender, identity).filter(scheduler::hasCalendar);
    }

    boolean isRoom(String identity) {
        return direct(identity).flatMap(people::room).isPresent();
    }

    /// What SCHEDULE-STATUS says unless delivery fails (RFC 6638, 3.2.9). The outbox will see to it.
    String status(String identity) {
        return direct(identity).isPresent() ? "1.2" : isAddress(identity) ? "1.1" : "3.7";
    }

    private static boolean isAddress(String identity) {
        return Addresses.canonical(identity).isPresent();
    }

    /// A member who has answered for a list is still reached by the list.
    boolean reaches(Meeting meeting, VComponent part, VProperty attendee) {
        return attendee.parameter("MEMBER")
                .map(list -> meeting.identity(Parts.address(list)))
                .filter(list -> people.isInList(list, meeting.identity(attendee)))
                .flatMap(list -> meeting.attendee(part, list))
                .isEmpty();
    }

    /// @param as the sender's address as the event has it, which recipients will compare with From
    void post(Outbox outbox, ItipMessage message, String as) {
        List<User> direct = message.recipients().stream()
                .flatMap(each -> direct(each).stream())
                .toList();
        List<Outbox.Mailing> letters = new ArrayList<>();
        if (message.news() != ItipMessage.News.ATTENDEES) {
            mail(direct.stream().filter(each -> people.room(each).isEmpty()).map(User::address), true, letters);
            mail(
                    message.recipients().stream().filter(each -> direct(each).isEmpty() && isAddress(each)),
                    false,
                    letters);
        }
        if (!direct.isEmpty() || !letters.isEmpty()) {
            var from = new NewField.Person(
                    sender.displayName(),
                    sender.team() ? sender.address() : Addresses.canonical(as).orElse(sender.address()));
            outbox.add(
                    from,
                    new ItipMessage(message.text(), List.of(), message.news()),
                    direct.stream().map(User::storedAs).toList(),
                    letters);
        }
    }

    private static void mail(Stream<String> to, boolean filed, List<Outbox.Mailing> into) {
        to.gather(Gatherers.windowFixed(RECIPIENTS_MAX)).forEach(some -> into.add(new Outbox.Mailing(some, filed)));
    }
}
