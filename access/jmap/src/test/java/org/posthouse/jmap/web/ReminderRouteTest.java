package org.posthouse.jmap.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReminderRouteTest {
    private static final String NOW = "2027-01-10T08:00:00Z";

    private final WebClient client = WebClient.of(SharedWeb.WEB);

    private void put(String kind, String lines) {
        put("a", kind, lines);
    }

    /// @param lines separated by `|`, and components by `&`; `<…>` is an alarm that shows
    private void put(String uid, String kind, String lines) {
        String text = "BEGIN:VCALENDAR|VERSION:2.0|PRODID:x|BEGIN:%1$s|UID:%3$s|%2$s|END:%1$s|END:VCALENDAR|"
                .formatted(kind, lines.replace(" & ", "|END:%1$s|BEGIN:%1$s|UID:%2$s|".formatted(kind, uid)), uid)
                .replace("<", "|BEGIN:VALARM|ACTION:DISPLAY|DESCRIPTION:x|TRIGGER")
                .replace(">", "|END:VALARM")
                .replace(":ME", ":mailto:" + client.user())
                .replaceAll("\\b(\\d\\dT\\d{4})\\b", "202701$100Z")
                .replace("|", "\r\n");
        assertThat(client.dav("PUT", "/dav/calendars/" + client.user() + "/default/" + uid + ".ics", text)
                        .statusCode())
                .isEqualTo(201);
    }

    /// Each as when it is due and until when, by day and time.
    private List<String> reminders(String zone) {
        String target = "/jmap/reminders?at=" + Instant.parse(NOW).toEpochMilli() + "&zone=" + zone;
        return WebClient.json(client.get(target))
                .get("list")
                .valueStream()
                .map(each -> time(each.get("due").asLong()) + "-"
                        + time(each.get("until").asLong()))
                .toList();
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString().substring(8, 16).replace(":", "");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " = ", textBlock = """
            VEVENT = DTSTART:10T0900|DURATION:PT1H|STATUS:CANCELLED<:-PT15M> = none
            VEVENT = DTSTART:10T0900|ATTENDEE;PARTSTAT=DECLINED:ME<:-PT15M> = none
            VEVENT = DTSTART:10T0900|BEGIN:VALARM|ACTION:EMAIL|TRIGGER:-PT15M|END:VALARM = none
            VEVENT = DTSTART:10T0900<:-PT15M|ACKNOWLEDGED:10T0846> = none
            VEVENT = DTSTART:10T0900|X-MOZ-LASTACK:10T0846<:-PT15M> = none
            VEVENT = DTSTART:10T0600|DURATION:PT1H<:-PT15M> = none
            VEVENT = DTSTART:10T1100|DURATION:PT1H<:-PT15M> = none
            VEVENT = DTSTART:10T0900|DURATION:PT1H|X-MOZ-LASTACK:never<:soon><:-PT15M> = 10T0845-10T1000
            VEVENT = DTSTART:10T0900|DURATION:PT1H<:-PT15M><;RELATED=END:-PT5M> = 10T0845-10T0955 10T0955-10T1010
            VEVENT = DTSTART:10T0900<;VALUE=DATE-TIME:10T0700> = 10T0700-10T0900
            VEVENT = DTSTART:31T0900<:-P3W> = 10T0900-31T0900
            VEVENT = DTSTART:03T0900|RRULE:FREQ=DAILY<:PT0S><;VALUE=DATE-TIME:03T0800> = 10T0900-10T0915
            VEVENT = DTSTART:03T0900|RRULE:FREQ=DAILY<:PT0S> & RECURRENCE-ID:10T0900\
            |DTSTART:10T0930<:-PT5M> = 10T0925-10T0940
            VEVENT = DTSTART;VALUE=DATE:20270111<:-PT15H> = 10T0800-11T2300
            VTODO = DUE:10T0900<;RELATED=END:-PT30M> = 10T0830-11T0830
            VTODO = DTSTART:05T0900|DUE:10T0900<;RELATED=END:-PT30M> = 10T0830-11T0830
            VTODO = SUMMARY:undated<;VALUE=DATE-TIME:10T0830><:-PT5M> = 10T0830-11T0830
            VTODO = DUE:10T0900|STATUS:COMPLETED<;RELATED=END:-PT30M> = none
            VTODO = DTSTART:03T0900|RRULE:FREQ=WEEKLY<:PT0S> = 10T0900-11T0900
            VTODO = DTSTART:03T0900|RRULE:FREQ=WEEKLY<:PT0S> & RECURRENCE-ID:10T0900\
            |DTSTART:10T0900|COMPLETED:09T1000<:PT0S> = none
            """)
    void areDueAsTheItemSays(String kind, String lines, String expected) {
        put(kind, lines);
        assertThat(String.join(" ", reminders("Europe/Berlin"))).isEqualTo(expected.replace("none", ""));
    }

    @Test
    void aWholeDayBeginsInTheReadersZone() {
        put("VEVENT", "DTSTART;VALUE=DATE:20270110<:PT0S>");
        assertThat(reminders("America/Los_Angeles")).containsExactly("10T0800-11T0800");
        assertThat(reminders("Nowhere")).hasSize(1);
        assertThat(client.get("/jmap/reminders?at=soon").statusCode()).isEqualTo(400);
    }

    @Test
    void anEndlessFloodIsCutOff() {
        put("VEVENT", "DTSTART:10T0800|RRULE:FREQ=MINUTELY;BYSECOND=0,20,40<:PT0S>");
        assertThat(reminders("UTC")).hasSize(200).startsWith("10T0800-10T0815");
    }

    /// With COUNT, every occurrence since the first must be counted.
    @Test
    void anItemTooCostlyToExpandGivesNoneAndSpoilsNoOther() {
        put("a", "VEVENT", "DTSTART:01T0000|RRULE:FREQ=SECONDLY;COUNT=9999999<:PT0S>");
        put("b", "VEVENT", "DTSTART:10T0900<:PT0S>");
        assertThat(reminders("UTC")).containsExactly("10T0900-10T0915");
    }
}
