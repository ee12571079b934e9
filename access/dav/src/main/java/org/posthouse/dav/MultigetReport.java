package org.posthouse.dav;

import static org.posthouse.dav.DavNames.dav;

import java.util.regex.Pattern;

/// `calendar-multiget` (RFC 4791, 7.9) and `addressbook-multiget` (RFC 6352, 8.7).
final class MultigetReport {
    /// As nearly all are: it needs no decoding and no check.
    private static final Pattern PLAIN_NAME = Pattern.compile("\\w[\\w.@-]{0,99}");

    private MultigetReport() {}

    /// Each answer has the href as the client wrote it.
    static DavResponse run(
            DavCall call, DavResource.Collection collection, XmlElement report, PropertyRequest properties) {
        return Multistatus.of(report.children(dav("href")).stream()
                .map(href -> href.text().strip())
                .distinct()
                .map(href -> properties.response(href, () -> find(call, collection, href))));
    }

    private static DavResource find(DavCall call, DavResource.Collection collection, String href) {
        String parent = collection.path().href();
        if (href.startsWith(parent)
                && PLAIN_NAME
                        .matcher(href)
                        .region(parent.length(), href.length())
                        .matches()) {
            return collection.item(href.substring(parent.length())).orElseThrow(DavException::notFound);
        }
        DavPath path = call.path(href.contains("/") ? href : collection.path().href() + href);
        return path instanceof DavPath.Item item && item.parent().equals(collection.path())
                ? collection.item(item.name()).orElseThrow(DavException::notFound)
                : call.resource(path);
    }
}
