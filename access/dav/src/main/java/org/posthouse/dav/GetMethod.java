package org.posthouse.dav;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.posthouse.calendars.format.CardVersions;
import org.posthouse.calendars.format.TimeZones;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.scheduling.itip.Parts;

/// GET and HEAD of an item.
final class GetMethod {
    private static final Pattern VERSION = Pattern.compile("(?i)version=\"?([34]\\.0)");

    private GetMethod() {}

    static DavResponse run(DavCall call, DavPath path) {
        if (!(call.resource(path) instanceof DavResource.Item item)) {
            return DavResponse.text(
                    200, "text/plain; charset=utf-8", "Enter this address in a CalDAV or CardDAV client.\n");
        }
        DavRequest request = call.request();
        Optional<String> etag = Optional.of(item.summary().etag());
        request.requireIfMatch(etag);
        if (request.isCached(etag)) {
            return DavResponse.empty(304).with("ETag", item.etag());
        }
        String text = item.text().orElseThrow();
        List<String> versions = VERSION.matcher(request.header("Accept").orElse(""))
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
        if (item.dialect() == Dialect.CARDDAV && versions.size() == 1) { // RFC 6352, 5.1.1
            text = CardVersions.convert(text, versions.getFirst());
        }
        DavResponse response = DavResponse.text(200, item.dialect().contentType(), text)
                .with("ETag", item.etag())
                .with("Last-Modified", LiveProperties.modified(item));
        return call.scheduleTag(item.path())
                .map(tag -> response.with("Schedule-Tag", tag))
                .orElse(response);
    }

    /// For webmail, which has no zones of its own to put into an event.
    static DavResponse zone(String name) {
        VComponent calendar = new VComponent("VCALENDAR");
        Parts.set(calendar, "VERSION", "2.0");
        Parts.set(calendar, "PRODID", "-//Posthouse//Calendar//EN");
        calendar.components()
                .add(TimeZones.of(name.replace("%2F", "/").replace("%2B", "+")).orElseThrow(DavException::notFound));
        return DavResponse.text(200, Dialect.CALDAV.contentType(), calendar.text());
    }
}
