package org.posthouse.dav;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.posthouse.calendars.CollectionHandOver;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.StoredCollection;
import org.posthouse.calendars.StoredItem;
import org.posthouse.calendars.UserCollections;
import org.posthouse.calendars.format.TimeRange;
import org.posthouse.testkit.DavTexts;

/// Cat leaves her calendar to Ann, at whose meeting she was a guest.
class InheritedCalendarsTest extends OfficeFixture {
    private static final String ALARM = "|BEGIN:VALARM|ACTION:DISPLAY|DESCRIPTION:x|TRIGGER:-PT15M|END:VALARM";
    private static final String AT_FOUR = "DTSTART:20270104T160000Z|DTEND:20270104T170000Z";

    @BeforeEach
    void meet() {
        put("ann", "plan", AT_TEN + "|" + ANN_INVITES + "bob@o|ATTENDEE:mailto:cat@o");
        put("bob", "lunch", AT_FOUR + "|ORGANIZER:mailto:bob@o|ATTENDEE:mailto:ann@o|ATTENDEE:mailto:cat@o");
        answer("cat", "plan", "ACCEPTED");
        answer("ann", "lunch", "DECLINED");
        put("cat", "doctor", AT_TWO + "|CLASS:PRIVATE|TRANSP:OPAQUE" + ALARM);
        sent();
    }

    private UserCollections of(String name) {
        return UserCollections.open(server("vs1").store(), user(name).address(), () -> now);
    }

    private StoredCollection handOver() {
        CollectionHandOver.copy(of("cat"), of("ann"), own("cat@o"));
        return of("ann").all(CollectionId.Type.CALENDAR).getLast();
    }

    private List<String> busy() {
        String question = DavTexts.calendar("METHOD:REQUEST|BEGIN:VFREEBUSY|UID:q|DTSTART:20270104T120000Z"
                + "|DTEND:20270105T000000Z|ORGANIZER:mailto:bob@o|ATTENDEE:mailto:ann@o|END:VFREEBUSY");
        return expect(200, "bob", "POST", "_outbox/", question)
                .texts("calendar-data")
                .getFirst()
                .lines()
                .filter(line -> line.startsWith("FREEBUSY"))
                .toList();
    }

    private void assertAnnsCalendarIsHerOwn() {
        assertThat(busy()).isEmpty();
        expect(204, "ann", "DELETE", "default/plan", "");
        assertThat(status("bob", "plan", "bob")).containsExactly("CANCELLED");
    }

    @Test
    void theHeirCancelsAndIsNeitherBusyNorReminded() {
        StoredCollection archive = handOver();
        assertAnnsCalendarIsHerOwn();
        assertThat(archive.list(TimeRange.ALWAYS).keySet())
                .hasSize(3)
                .map(name -> expect(200, "ann", "GET", archive.id().name() + "/" + name, "")
                        .body())
                .allSatisfy(text -> assertThat(text)
                        .contains("SUMMARY:", "TRANSP:TRANSPARENT")
                        .doesNotContain("VALARM", "OPAQUE"));
    }

    @Test
    void changingOrDeletingTheArchiveTellsNobody() {
        StoredCollection archive = handOver();
        String folder = archive.id().name() + "/";
        for (String name : archive.list(TimeRange.ALWAYS).keySet()) {
            String text = expect(200, "ann", "GET", folder + name, "").body();
            expect(204, "ann", "PUT", folder + name, text.replace("20270104T", "20270105T"));
        }
        expect(204, "ann", "DELETE", folder, "");
        assertThat(sent()).isEmpty();
        assertThat(text("bob", "plan")).contains("20270104T10").doesNotContain("CANCELLED");
    }

    @Test
    void whatTheHeirAddsToTheArchiveCounts() {
        expect(201, "ann", "PUT", handOver().id().name() + "/new", DavTexts.event("new", AT_TWO));
        assertThat(busy()).hasSize(1);
    }

    @Test
    void aCopyThatAnEarlierReleaseMadeIsPassedOver() {
        StoredCollection source = of("cat").all(CollectionId.Type.CALENDAR).getFirst();
        var id = new CollectionId(CollectionId.Type.CALENDAR, StoredItem.hash("any"));
        of("ann").change(change -> {
            change.configure(id, source.settings().named(own("cat@o")));
            source.itemsAfter("")
                    .forEach(row -> change.put(id, row.getKey(), row.getValue().orElseThrow()));
        });
        assertAnnsCalendarIsHerOwn();
    }
}
