/// CalDAV (RFC 4791) and CardDAV (RFC 6352), with one file for each method and report. Only [DavRoute] and
/// [CalendarLinkRoute] know the HTTP server. The module checks no password, and `calendars` stores. Start at
/// [org.posthouse.dav.Dav].
package org.posthouse.dav;
