package org.posthouse.dav;

import javax.xml.namespace.QName;
/// XML names in the namespaces that clients use.

final class DavNames {
    static final String DAV = "DAV:";
    static final String CALDAV = "urn:ietf:params:xml:ns:caldav";
    static final String CARDDAV = "urn:ietf:params:xml:ns:carddav";
    static final String APPLE = "http://calendarserver.org/ns/";

    private DavNames() {}

    static QName dav(String name) {
        return new QName(DAV, name);
    }

    static QName cal(String name) {
        return new QName(CALDAV, name);
    }

    static QName apple(String name) {
        return new QName(APPLE, name);
    }

    static QName card(String name) {
        return new QName(CARDDAV, name);
    }
}
