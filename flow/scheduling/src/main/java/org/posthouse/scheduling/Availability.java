package org.posthouse.scheduling;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.StoredCollection;
import org.posthouse.calendars.UserCollections;
import org.posthouse.calendars.format.CalendarItems;
import org.posthouse.calendars.format.FreeBusy;
import org.posthouse.calendars.format.TimeRange;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.calendars.format.WorkBudget;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.mailstore.StoreException;

/// When colleagues are busy (RFC 6638, 5). The answer is computed where their calendars are, and has only times.
public final class Availability {
    private static final ServerCalls.Topic<Question, String> BUSY =
            new ServerCalls.Topic<>("busy", Question.class, String.class);
    private static final Pattern TZID = Pattern.compile("TZID:([\\w/+-]+)");

    private final CalendarScheduler scheduler;

    private record Question(String user, long start, long end) {}

    /// @param status a REQUEST-STATUS
    /// @param busy a calendar with a VFREEBUSY, if the status is success
    public record Answer(String status, Optional<VComponent> busy) {}

    Availability(CalendarScheduler scheduler) {
        this.scheduler = scheduler;
        scheduler.calls().register(BUSY, (server, question) -> {
            People people = scheduler.people();
            User user = people.storedAs(question.user).orElseThrow(StoreException::moving);
            TimeRange range = new TimeRange(Instant.ofEpochSecond(question.start), Instant.ofEpochSecond(question.end));
            try {
                return busy(server.open(user, scheduler.clock()), people, range, WorkBudget.ofRequest(), "")
                        .text(scheduler.clock().instant());
            } catch (WorkBudget.ExhaustedException e) {
                throw new StoreException(StoreException.Kind.LIMIT, e.getMessage());
            }
        });
    }

    public Answer of(User asker, String address, TimeRange range) {
        Optional<User> user = scheduler.people().colleague(asker, address).filter(scheduler::hasCalendar);
        if (user.isEmpty()) {
            return new Answer("3.7;Invalid calendar user", Optional.empty());
        }
        try {
            var question = new Question(
                    user.get().storedAs(),
                    range.start().getEpochSecond(),
                    range.end().getEpochSecond());
            return new Answer(
                    "2.0;Success",
                    Optional.of(
                            CalendarItems.parse(scheduler.calls().ask(user.get().virtualServer(), BUSY, question))));
        } catch (StoreException _) {
            return new Answer("5.1;Service unavailable", Optional.empty());
        }
    }

    /// From all of a user's calendars that count (RFC 6638, 9.1).
    static FreeBusy busy(
            UserCollections collections, People people, TimeRange range, WorkBudget budget, String exceptUid) {
        FreeBusy busy = new FreeBusy(range, address -> people.identity(address).equals(collections.user()));
        for (StoredCollection calendar : collections.all(CollectionId.Type.CALENDAR)) {
            if (!property(calendar, "schedule-calendar-transp").contains("transparent")) {
                Optional<String> except = calendar.nameOfUid(exceptUid);
                busy.addAll(calendar, name -> !except.equals(Optional.of(name)), budget, zone(calendar));
            }
        }
        return busy;
    }

    /// For dates and floating times: the one that a client has set, else the machine's.
    static Function<LocalDateTime, Instant> zone(StoredCollection calendar) {
        Matcher named = TZID.matcher(property(calendar, "calendar-timezone"));
        ZoneId zone = named.find() && ZoneId.getAvailableZoneIds().contains(named.group(1))
                ? ZoneId.of(named.group(1))
                : ZoneId.systemDefault();
        return local -> local.atZone(zone).toInstant();
    }

    private static String property(StoredCollection calendar, String name) {
        return calendar.settings().properties().getOrDefault("{urn:ietf:params:xml:ns:caldav}" + name, "");
    }
}
