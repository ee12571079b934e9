package org.posthouse.scheduling.share;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.ItemSource;
import org.posthouse.calendars.UserCollections;
import org.posthouse.calendars.format.CalendarItems;
import org.posthouse.calendars.format.TimeRange;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.mailstore.StoreException;
import org.posthouse.scheduling.CalendarScheduler;
import org.posthouse.scheduling.ServerCalls;

/// Secret links to subscribe to. Whoever has one reads the calendar as a colleague would.
public final class CalendarLinks {
    public static final String PREFIX = "/calendar/";
    public static final int CHARS_MAX = 16 << 20;

    private static final Pattern PATH = Pattern.compile(PREFIX + "([\\w-]{1,2000})/([0-9a-f]{32})\\.ics");
    private static final ServerCalls.Topic<Question, Feed> FETCH =
            new ServerCalls.Topic<>("link", Question.class, Feed.class);

    private final CalendarScheduler scheduler;

    private record Question(String owner, String calendar, String secret, String knownTag) {}

    /// @param tag `""` if there is no such link
    /// @param text `""` if the client has it already
    public record Feed(String tag, String text) {}

    public CalendarLinks(CalendarScheduler scheduler) {
        this.scheduler = scheduler;
        scheduler.calls().register(FETCH, this::read);
    }

    /// It names owner and calendar, so that any node finds them.
    public static String path(User owner, String calendar, String secret) {
        return PREFIX
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString((calendar + "/" + owner.storedAs()).getBytes(UTF_8))
                + "/" + secret + ".ics";
    }

    /// @throws StoreException `LIMIT` if the calendar is too large
    public Optional<Feed> fetch(String path, String knownTag) {
        Matcher parts = PATH.matcher(path);
        if (!parts.matches()
                || parts.group(1).length() % 4 == 1
                || !scheduler.people().schedule()) {
            return Optional.empty();
        }
        String[] names = new String(Base64.getUrlDecoder().decode(parts.group(1)), UTF_8).split("/", 2);
        return scheduler
                .people()
                .storedAs(names[names.length - 1])
                .filter(User::takesMail)
                .map(owner -> scheduler
                        .calls()
                        .ask(
                                owner.virtualServer(),
                                FETCH,
                                new Question(owner.storedAs(), names[0], parts.group(2), knownTag)))
                .filter(feed -> !feed.tag.isEmpty());
    }

    private Feed read(ServerCalls.Server server, Question question) {
        User owner = scheduler.people().storedAs(question.owner).orElseThrow(StoreException::moving);
        UserCollections collections = server.open(owner, scheduler.clock());
        return collections
                .find(new CollectionId(CollectionId.Type.CALENDAR, question.calendar))
                .filter(_ -> MessageDigest.isEqual(
                        Grants.of(collections, question.calendar).secret().getBytes(UTF_8),
                        question.secret.getBytes(UTF_8)))
                .map(calendar -> new SharedView(calendar, "", CalendarAccess.READ))
                .map(view -> new Feed(view.tag(), view.tag().equals(question.knownTag) ? "" : text(view)))
                .orElse(new Feed("", ""));
    }

    private static String text(ItemSource calendar) {
        StringBuilder text =
                new StringBuilder("BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Posthouse//Calendar//EN\r\n");
        Set<Optional<String>> zones = new HashSet<>();
        for (String name : calendar.list(TimeRange.ALWAYS).keySet()) {
            calendar.item(name)
                    .map(item -> CalendarItems.parse(item.text()))
                    .ifPresent(item -> item.components().stream()
                            .filter(each -> !each.name().equals("VTIMEZONE") || zones.add(each.value("TZID")))
                            .forEach(each -> each.write(text)));
            if (text.length() > CHARS_MAX) {
                throw new StoreException(
                        StoreException.Kind.LIMIT, "a link serves calendars of up to " + (CHARS_MAX >> 20) + " MB");
            }
        }
        return text.append("END:VCALENDAR\r\n").toString();
    }
}
