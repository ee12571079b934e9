/// Copies calendars and address books from another CalDAV or CardDAV server. Start at [DavPull].
package org.posthouse.migration.dav;
