package org.posthouse.dav;

import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.testkit.DavTexts.query;
import static org.posthouse.testkit.DavTexts.xml;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.calendars.format.CalendarItems;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.testkit.DavTexts;

class QueriesTest extends DavFixture {
    private static final String WEEK = " start='20270104T000000Z' end='20270111T000000Z'/>";

    private Set<String> found(String component, String filter) {
        return expect(
                        207,
                        "REPORT",
                        calendar,
                        query("<getetag/>", "<c:comp-filter name='" + component + "'>" + filter + "</c:comp-filter>"))
                .byName("getetag")
                .keySet();
    }

    @Test
    void eventsAreFoundByTimeAndText() {
        add("once", AT_TEN + "|SUMMARY:Tea\\, cake|ATTENDEE;MEMBER=\"mailto:a\",\"mailto:b\";ROLE=CHAIR:mailto:c");
        add("weekly", "DTSTART:20050103T090000Z|RRULE:FREQ=WEEKLY");
        add("eve", "DTSTART:20270103T230000Z|DURATION:PT1H");

        assertThat(found("VEVENT", "<c:time-range" + WEEK)).containsOnly("once", "weekly");
        assertThat(found("VEVENT", "<c:time-range start='20400101T000000Z'/>")).containsOnly("weekly");
        assertThat(found("VEVENT", "<c:time-range end='20000101T000000Z'/>")).isEmpty();
        assertThat(found("VTODO", "")).isEmpty();
        assertThat(found("VEVENT", "<c:prop-filter name='SUMMARY'><c:text-match>A, C</c:text-match></c:prop-filter>"))
                .containsOnly("once");
        assertThat(found("VEVENT", "<c:prop-filter name='ATTENDEE'><c:param-filter name='ROLE'/></c:prop-filter>"))
                .containsOnly("once");
        assertThat(found("VEVENT", "<c:prop-filter name='RRULE'><c:is-not-defined/></c:prop-filter>"))
                .containsOnly("once", "eve");
    }

    @Test
    void theShortCutsOfAQueryChangeNoAnswer() {
        String zone = "BEGIN:VTIMEZONE|TZID:%s|BEGIN:STANDARD|DTSTART:19700101T000000|TZOFFSETFROM:+0900|"
                + "TZOFFSETTO:+0900|END:STANDARD|END:VTIMEZONE|";
        for (String name : List.of("Tokyo", "Own")) {
            String id = name.equals("Own") ? name : "Asia/Tokyo";
            String event = "BEGIN:VEVENT|UID:" + name + "|DTSTART;TZID=" + id + ":20270111T080000|END:VEVENT";
            String zones = zone.formatted("Asia/Tokyo") + zone.formatted("Own") + zone.formatted("Asia/Seoul");
            expect(201, "PUT", calendar + name, DavTexts.calendar(zones + event));
        }
        add("inside", "DTSTART:20270107T100000Z|SUMMARY:Tea");
        add("excluded", "DTSTART:20270107T100000Z|exdate:20270107T100000Z");

        assertThat(found("VEVENT", "<c:time-range" + WEEK)).containsOnly("Tokyo", "Own", "inside");
        assertThat(found("VEVENT", "<c:time-range" + WEEK + "<c:prop-filter name='LOCATION'/>"))
                .isEmpty();
        assertThat(found("VTIMEZONE", "<c:prop-filter name='TZID'><c:text-match>Seoul</c:text-match></c:prop-filter>"))
                .containsOnly("Tokyo", "Own");
        VComponent parsed = CalendarItems.parseForTimes(
                expect(200, "GET", calendar + "Own", "").body());
        assertThat(parsed.children("VTIMEZONE"))
                .map(each -> each.value("TZID").orElseThrow())
                .containsExactly("Own");
    }

    @ParameterizedTest
    @CsvSource({
        "SUMMARY:undated, 1",
        "DUE:20270111T000000Z, 1",
        "DUE:20270104T000000Z, 0",
        "DTSTART:20260101|DUE:20280101, 1",
        "DTSTART:20260101, 0",
        "COMPLETED:20260101T000000Z, 0",
        "CREATED:20280101T000000Z, 0",
        "DTSTART:20260105|RRULE:FREQ=YEARLY, 1"
    })
    void tasksHaveRulesOfTheirOwn(String lines, int count) {
        expect(201, "PUT", calendar + "t", DavTexts.event("t", lines).replace("VEVENT", "VTODO"));
        assertThat(found("VTODO", "<c:time-range" + WEEK)).hasSize(count);
    }

    @Test
    void aDayIsThatOfTheCalendarsZone() {
        add("a", "DTSTART;VALUE=DATE:20270111");
        assertThat(found("VEVENT", "<c:time-range" + WEEK)).isEmpty();
        send(
                "PROPPATCH",
                calendar,
                xml(
                        "propertyupdate",
                        "<set><prop><c:calendar-timezone>"
                                + DavTexts.calendar("BEGIN:VTIMEZONE|TZID:Asia/Tokyo|END:VTIMEZONE")
                                + "</c:calendar-timezone></prop></set>"));
        assertThat(found("VEVENT", "<c:time-range" + WEEK)).containsOnly("a");
    }

    private Map<String, String> data(String wish) {
        return send("REPORT", calendar, query("<c:calendar-data>" + wish + "</c:calendar-data>", ""))
                .byName("calendar-data");
    }

    @Test
    void aSeriesIsExpandedOrCut() {
        add(
                "a",
                "DTSTART;TZID=Europe/Berlin:20261228T090000|DURATION:PT1H|RRULE:FREQ=WEEKLY|SUMMARY:x\u0007|"
                        + "END:VEVENT|BEGIN:VEVENT|UID:a|RECURRENCE-ID:20270201T080000Z|DTSTART:20270202T080000Z");
        add("day", "DTSTART;VALUE=DATE:20200105|RRULE:FREQ=YEARLY");
        add("flood", AT_TEN + "|RRULE:FREQ=SECONDLY");

        Map<String, String> expanded = data("<c:expand" + WEEK);

        assertThat(expanded.get("a"))
                .contains("RECURRENCE-ID:20270104T080000Z", "DTEND:20270104T090000Z")
                .containsOnlyOnce("DTSTART")
                .doesNotContain("RRULE");
        assertThat(expanded.get("day")).contains("DTSTART;VALUE=DATE:20270105", "DTEND;VALUE=DATE:20270106");
        assertThat(expanded).containsEntry("flood", "403");
        assertThat(data("").get("a")).contains("SUMMARY:x\ufffd");
        assertThat(data("<c:limit-recurrence-set" + WEEK).get("a"))
                .contains("RRULE")
                .doesNotContain("RECURRENCE-ID");
        assertThat(data("<c:comp name='VCALENDAR'><c:comp name='VEVENT'><c:prop name='UID'/></c:comp></c:comp>"))
                .containsEntry("day", DavTexts.calendar("BEGIN:VEVENT|UID:day|END:VEVENT"));
    }

    @Test
    void freeBusyTellsOnlyTimesThatAreTaken() {
        people = new DirectoryImage(
                new TreeMap<>(Map.of("example.org", new DirectoryImage.Domain("example.org"))),
                new TreeMap<>(Map.of(user, new DirectoryImage.User(user, "", "vs1", true, 0))),
                new TreeMap<>());
        add("a", AT_TEN + "|SUMMARY:secret|ATTENDEE;PARTSTAT=DECLINED:mailto:other@example.org");
        add("b", "DTSTART:20270104T110000Z|DURATION:PT1H");
        add("c", "DTSTART:20270110T230000Z|DURATION:PT5H|STATUS:TENTATIVE");
        add("d", "DTSTART:20270105|TRANSP:TRANSPARENT");
        add("e", "DTSTART:20270106|STATUS:CANCELLED");
        add("f", "DTSTART:20270107|ATTENDEE;PARTSTAT=DECLINED:MAILTO:" + user.toUpperCase(Locale.ROOT));

        String text = expect(200, "REPORT", calendar, xml("c:free-busy-query", "<c:time-range" + WEEK))
                .body();

        assertThat(text).doesNotContain("secret");
        assertThat(text.lines().filter(line -> line.startsWith("FREEBUSY")))
                .containsExactly(
                        "FREEBUSY;FBTYPE=BUSY:20270104T100000Z/20270104T120000Z",
                        "FREEBUSY;FBTYPE=BUSY-TENTATIVE:20270110T230000Z/20270111T000000Z");
    }

    @Test
    void contactsAreFoundByAnyOrAllOfTheirFields() {
        expect(201, "PUT", contacts + "a", DavTexts.contact("3.0", "a", "FN:Özil|item1.EMAIL;TYPE=work,pref:a@x"));
        expect(201, "PUT", contacts + "b", DavTexts.contact("3.0", "b", "FN:Götz|EMAIL;WORK:b@x"));
        String tests =
                "<a:prop-filter name='FN'><a:text-match match-type='starts-with'>ö</a:text-match></a:prop-filter>"
                        + "<a:prop-filter name='EMAIL'><a:param-filter name='TYPE'>"
                        + "<a:text-match match-type='equals'>work</a:text-match>"
                        + "</a:param-filter></a:prop-filter></a:filter>";
        Function<String, Map<String, String>> search =
                start -> send("REPORT", contacts, xml("a:addressbook-query", start + tests))
                        .byName("getetag");

        assertThat(search.apply("<a:filter>")).containsOnlyKeys("a", "b");
        assertThat(search.apply("<a:filter test='allof'>")).containsOnlyKeys("a");
        assertThat(search.apply("<a:limit><a:nresults>1</a:nresults></a:limit><a:filter>"))
                .hasSize(2)
                .containsEntry("default/", "507");
    }
}
